use super::{Address, AppGuide, DeliveryClass, Descriptor, MediaTransport, Network, WayBack, Words};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Instagram,
    summary: Words {
        en: "Professional accounts, with your own Meta app.",
        de: "Professionelle Konten, mit Ihrer eigenen Meta-App.",
    },
    address: Address::Api("https://graph.instagram.com"),
    ways_back: &[WayBack::Https],
    app: Some(AppGuide {
        console: "https://developers.facebook.com/apps",
        needs: NEEDS,
        steps: STEPS,
        labels: ["Redirect URL", "Instagram app ID", "Instagram app secret"],
        ..super::USUAL_APP
    }),
    placements: &[("placement", "story", super::Placement::Story)],
    // a download or upload failed, or the container isn't ready or is gone
    temporary_errors: &[
        "2207001", "2207003", "2207006", "2207008", "2207020", "2207027", "2207032", "2207052", "2207053", "2207082",
    ],
    delivery: DeliveryClass::Staged,
    key_lifetime_s: super::STAGED_LIFETIME_S,
    media: MediaTransport::Fetched,
    options: OPTIONS,
    ..super::USUAL
};

const NEEDS: Words = Words {
    en: "Instagram fetches every picture from the internet, so you need online storage first: an S3 bucket (Settings > Public files) or a team server. You also need a business or creator account and a free Meta developer account.",
    de: "Instagram holt jedes Bild aus dem Internet. Sie brauchen also zuerst Online-Speicher: einen S3-Bucket (Einstellungen > Öffentliche Dateien) oder einen Teamserver. Dazu ein Business- oder Creator-Konto und ein kostenloses Meta-Entwicklerkonto.",
};

const STEPS: &[Words] = &[
    Words {
        en: "Create an app with the Instagram use case.",
        de: "Erstellen Sie eine App mit dem Anwendungsfall für Instagram.",
    },
    Words {
        en: "Under “Permissions and features”, add all of these: instagram_business_basic, instagram_business_content_publish, instagram_business_manage_comments, instagram_business_manage_insights, instagram_business_manage_messages.",
        de: "Fügen Sie unter „Permissions and features“ alle diese hinzu: instagram_business_basic, instagram_business_content_publish, instagram_business_manage_comments, instagram_business_manage_insights, instagram_business_manage_messages.",
    },
    Words {
        en: "Under “App roles”, add your account as an Instagram Tester. Accept the invitation in Instagram.",
        de: "Fügen Sie Ihr Konto unter „App roles“ als Instagram-Tester hinzu. Nehmen Sie die Einladung in Instagram an.",
    },
    Words {
        en: "Under “Set up Instagram business login”, add the URL shown below.",
        de: "Tragen Sie unter „Set up Instagram business login“ die unten gezeigte URL ein.",
    },
    Words {
        en: "Copy the two keys from “API setup with Instagram login” into the fields below.",
        de: "Kopieren Sie die beiden Schlüssel aus „API setup with Instagram login“ in die Felder unten.",
    },
];

const OPTIONS: &[OptionSpec] = &[OptionSpec::new(
    "placement",
    Words { en: "Post as", de: "Posten als" },
    OptionKind::Choice {
        unset: Words { en: "Post or reel", de: "Beitrag oder Reel" },
        choices: &[
            ("reel_only", Words { en: "Reel, not shown in the feed", de: "Reel, nicht im Feed" }),
            ("story", Words { en: "Story (no caption)", de: "Story (ohne Text)" }),
        ],
    },
)];
