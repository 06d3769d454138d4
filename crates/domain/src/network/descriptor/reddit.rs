use super::{Address, AppGuide, Descriptor, Network, Verified, WayBack, Words};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Reddit,
    summary: Words {
        en: "Post manually, with a reminder. Reddit rarely approves apps.",
        de: "Manuell posten, mit Erinnerung. Reddit genehmigt Apps selten.",
    },
    address: Address::Api("https://oauth.reddit.com"),
    ways_back: &[WayBack::Loopback],
    app: Some(AppGuide {
        console: "https://www.reddit.com/prefs/apps",
        needs: NEEDS,
        steps: STEPS,
        labels: ["Redirect URI", "Client ID", "Secret"],
        is_rarely_approved: true,
        port: 17_466,
        secret_required: false,
        ..super::USUAL_APP
    }),
    settles_after_s: 300,
    verified: Verified::Documentation,
    options: OPTIONS,
    ..super::USUAL
};

const NEEDS: Words = Words {
    en: "Reddit approves almost no new apps, so posting manually is the normal way.",
    de: "Reddit genehmigt fast keine neuen Apps. Manuelles Posten ist daher der übliche Weg.",
};

const STEPS: &[Words] = &[
    Words {
        en: "Create an “installed app” with the URL shown below.",
        de: "Erstellen Sie eine „installed app“ mit der unten gezeigten URL.",
    },
    Words {
        en: "Copy the client ID, the code under the app’s name, into the field below. An installed app has no secret.",
        de: "Kopieren Sie die Client-ID, den Code unter dem Namen der App, in das Feld unten. Eine „installed app“ hat kein Secret.",
    },
];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec::new(
        "subreddit",
        Words { en: "Subreddit", de: "Subreddit" },
        OptionKind::Text { length: 30, suggested: true },
    )
    .required(),
    OptionSpec::new("flair", Words { en: "Flair", de: "Flair" }, OptionKind::Text { length: 64, suggested: true }),
    OptionSpec::flag("nsfw", Words { en: "NSFW", de: "NSFW" }),
];
