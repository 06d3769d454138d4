use super::{Address, AppGuide, DeliveryClass, Descriptor, Network, WayBack, Words};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::YouTube,
    summary: Words {
        en: "With your own Google project. Public videos need Google’s audit.",
        de: "Mit Ihrem eigenen Google-Projekt. Öffentliche Videos erst nach Googles Audit.",
    },
    address: Address::Api("https://www.googleapis.com"),
    ways_back: &[WayBack::Loopback],
    app: Some(AppGuide {
        console: "https://console.cloud.google.com/apis/credentials",
        needs: NEEDS,
        steps: STEPS,
        labels: ["", "Client ID", "Client secret"],
        port: 17_464,
        ..super::USUAL_APP
    }),
    delivery: DeliveryClass::Staged,
    key_lifetime_s: super::STAGED_LIFETIME_S,
    options: OPTIONS,
    ..super::USUAL
};

const NEEDS: Words = Words {
    en: "You need a free Google Cloud project. Until Google has audited it, YouTube keeps its uploads private.",
    de: "Sie brauchen ein kostenloses Google-Cloud-Projekt. Bis Google es geprüft hat, bleiben seine Uploads auf YouTube privat.",
};

const STEPS: &[Words] = &[
    Words {
        en: "Create a project and enable the “YouTube Data API v3”.",
        de: "Erstellen Sie ein Projekt und aktivieren Sie die „YouTube Data API v3“.",
    },
    Words {
        en: "Set the consent screen to “In production”. In testing, you are signed out every 7 days.",
        de: "Stellen Sie den Zustimmungsbildschirm auf „In Produktion“. Im Testmodus werden Sie alle 7 Tage abgemeldet.",
    },
    Words {
        en: "Create an OAuth client of the type “Desktop app”, and copy its two keys into the fields below.",
        de: "Erstellen Sie einen OAuth-Client vom Typ „Desktopanwendung“ und kopieren Sie seine beiden Schlüssel in die Felder unten.",
    },
];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec::new(
        "privacy",
        Words { en: "Visibility", de: "Sichtbarkeit" },
        OptionKind::Choice {
            unset: Words { en: "Public", de: "Öffentlich" },
            choices: &[
                ("unlisted", Words { en: "Unlisted", de: "Nicht gelistet" }),
                ("private", Words { en: "Private", de: "Privat" }),
            ],
        },
    ),
    OptionSpec::must_choose(
        "made_for_kids",
        Words { en: "Made for kids", de: "Speziell für Kinder" },
        &[("no", Words { en: "No", de: "Nein" }), ("yes", Words { en: "Yes", de: "Ja" })],
    ),
    OptionSpec::flag(
        "synthetic",
        Words { en: "Altered or synthetic content", de: "Veränderte oder synthetische Inhalte" },
    ),
];
