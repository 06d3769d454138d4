use super::{Address, AppGuide, DeliveryClass, Descriptor, MediaTransport, Network, WayBack, Words};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Threads,
    summary: Words {
        en: "With your own Meta app. No review for its testers.",
        de: "Mit Ihrer eigenen Meta-App. Für ihre Tester ohne Prüfung.",
    },
    address: Address::Api("https://graph.threads.net"),
    ways_back: &[WayBack::Https],
    app: Some(AppGuide {
        console: "https://developers.facebook.com/apps",
        needs: NEEDS,
        steps: STEPS,
        labels: ["Redirect Callback URL", "Threads app ID", "Threads app secret"],
        ..super::USUAL_APP
    }),
    // a new container or carousel item isn't visible yet, or a download failed
    temporary_errors: &["4279009", "4279004", "2207052", "2207027", "FAILED_DOWNLOADING"],
    delivery: DeliveryClass::Staged,
    key_lifetime_s: super::STAGED_LIFETIME_S,
    media: MediaTransport::Fetched,
    options: OPTIONS,
    ..super::USUAL
};

const NEEDS: Words = Words {
    en: "You need a free Meta developer account, and a team server or a website of your own. Pictures and videos need that server or an S3 bucket (Settings > Public files).",
    de: "Sie brauchen ein kostenloses Meta-Entwicklerkonto und einen Teamserver oder eine eigene Website. Bilder und Videos brauchen diesen Server oder einen S3-Bucket (Einstellungen > Öffentliche Dateien).",
};

const STEPS: &[Words] = &[
    Words {
        en: "Create an app with the use case “Access the Threads API”.",
        de: "Erstellen Sie eine App mit dem Anwendungsfall „Access the Threads API“.",
    },
    Words {
        en: "Under “Permissions and features”, add all of these: threads_basic, threads_content_publish, threads_delete, threads_manage_insights, threads_manage_mentions, threads_manage_replies, threads_read_replies.",
        de: "Fügen Sie unter „Permissions and features“ alle diese hinzu: threads_basic, threads_content_publish, threads_delete, threads_manage_insights, threads_manage_mentions, threads_manage_replies, threads_read_replies.",
    },
    Words {
        en: "Under “App roles”, add your account as a Threads Tester. Accept the invitation in Threads.",
        de: "Fügen Sie Ihr Konto unter „App roles“ als Threads-Tester hinzu. Nehmen Sie die Einladung in Threads an.",
    },
    Words {
        en: "Threads refuses localhost. If the URL below says localhost, replace it with an https page of your own.",
        de: "Threads lehnt localhost ab. Steht es in der URL unten, ersetzen Sie sie durch eine eigene https-Seite.",
    },
    Words {
        en: "Add that URL in the use case’s “Settings”, and copy the two keys from there into the fields below.",
        de: "Tragen Sie diese URL in den „Settings“ des Anwendungsfalls ein und kopieren Sie die beiden Schlüssel von dort in die Felder unten.",
    },
];

const OPTIONS: &[OptionSpec] = &[OptionSpec::new(
    "reply_control",
    Words { en: "Who can reply", de: "Wer antworten darf" },
    OptionKind::Choice {
        unset: Words { en: "Everyone", de: "Alle" },
        choices: &[
            ("accounts_you_follow", Words { en: "Accounts you follow", de: "Konten, denen Sie folgen" }),
            ("mentioned_only", Words { en: "Only accounts you mention", de: "Nur erwähnte Konten" }),
        ],
    },
)];
