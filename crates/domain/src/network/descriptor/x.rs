//! Option limits are those of `POST /2/tweets` in X's OpenAPI document, version 2.167.

use super::{Address, AppGuide, DeliveryClass, Descriptor, Network, Verified, WayBack, Words};
use crate::network::cost::Prices;
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::X,
    summary: Words {
        en: "With your own developer app. X charges for each post.",
        de: "Mit Ihrer eigenen Entwickler-App. X berechnet jeden Beitrag.",
    },
    address: Address::Api("https://api.x.com"),
    app_password: false,
    ways_back: &[WayBack::Loopback],
    app: Some(AppGuide {
        console: "https://console.x.com",
        needs: NEEDS,
        steps: STEPS,
        labels: ["Callback URI / Redirect URL", "Client ID", "Client Secret"],
        port: 17_463,
        secret_required: false,
        ..super::USUAL_APP
    }),
    delivery: DeliveryClass::ReadBack,
    key_lifetime_s: Some(0),
    settles_after_s: 90,
    verified: Verified::Specification,
    options: OPTIONS,
    prices: Some(Prices {
        as_of: "2026-08-13",
        source: "https://docs.x.com/x-api/getting-started/pricing",
        post: 15,
        post_with_link: 200,
        alt_text: 5,
    }),
    carries_cards: false,
    ..super::USUAL
};

const NEEDS: Words = Words {
    en: "You need an X developer account with prepaid credits. There is no review.",
    de: "Sie brauchen ein X-Entwicklerkonto mit Guthaben. Eine Prüfung ist nicht nötig.",
};

const STEPS: &[Words] = &[
    Words { en: "Create an app and buy credits.", de: "Erstellen Sie eine App und kaufen Sie Guthaben." },
    Words {
        en: "Under “User authentication settings”, choose “Read and write and Direct message” and “Native App”.",
        de: "Wählen Sie unter „User authentication settings“ „Read and write and Direct message“ und „Native App“.",
    },
    Words {
        en: "On the same page, add the URL shown below and save.",
        de: "Tragen Sie auf derselben Seite die unten gezeigte URL ein und speichern Sie.",
    },
    Words {
        en: "Copy the OAuth 2.0 Client ID, not the API key, into the field below. A Native App needs no secret.",
        de: "Kopieren Sie die OAuth-2.0-Client-ID, nicht den API-Key, in das Feld unten. Eine Native App braucht kein Secret.",
    },
];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec {
        key: "reply_settings",
        label: Words { en: "Who can reply", de: "Wer antworten darf" },
        kind: OptionKind::Choice {
            unset: Words { en: "Everyone", de: "Alle" },
            choices: &[
                ("following", Words { en: "Accounts you follow", de: "Konten, denen Sie folgen" }),
                ("verified", Words { en: "Verified accounts", de: "Verifizierte Konten" }),
                ("mentionedUsers", Words { en: "Only accounts you mention", de: "Nur erwähnte Konten" }),
                ("subscribers", Words { en: "Your subscribers", de: "Ihre Abonnenten" }),
            ],
        },
        only_with: None,
        excludes_media: false,
        required: false,
    },
    OptionSpec {
        key: "poll",
        label: Words { en: "Poll", de: "Umfrage" },
        kind: OptionKind::List { least: 2, most: 4, length: 25 },
        only_with: None,
        excludes_media: true,
        required: false,
    },
    OptionSpec {
        key: "poll_minutes",
        label: Words { en: "Poll length", de: "Dauer der Umfrage" },
        kind: OptionKind::Minutes { least: 5, most: 10_080, default: 1_440 },
        only_with: Some("poll"),
        excludes_media: false,
        required: false,
    },
];
