use super::{Address, AppGuide, Descriptor, Network, Verified, WayBack, Words};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::LinkedIn,
    summary: Words {
        en: "With your own app. Profiles at once, pages after LinkedIn’s review.",
        de: "Mit Ihrer eigenen App. Profile sofort, Seiten nach Prüfung durch LinkedIn.",
    },
    address: Address::Api("https://api.linkedin.com"),
    ways_back: &[WayBack::Https],
    app: Some(AppGuide {
        console: "https://www.linkedin.com/developers/apps",
        needs: NEEDS,
        steps: STEPS,
        labels: ["Authorized redirect URL", "Client ID", "Primary Client Secret"],
        kind_steps: KIND_STEPS,
        kinds: &[
            ("member", Words { en: "My profile", de: "Mein Profil" }),
            ("organization", Words { en: "Company pages", de: "Unternehmensseiten" }),
        ],
        ..super::USUAL_APP
    }),
    temporary_errors: &["POST_NOT_READY"],
    verified: Verified::Documentation,
    carries_cards: true,
    options: OPTIONS,
    ..super::USUAL
};

const NEEDS: Words = Words {
    en: "You need a free LinkedIn developer app. Profiles and company pages each need their own.",
    de: "Sie brauchen eine kostenlose LinkedIn-Entwickler-App. Profile und Unternehmensseiten brauchen je eine eigene.",
};

const STEPS: &[Words] = &[
    Words {
        en: "Choose “Create app” and fill in the form.",
        de: "Wählen Sie „Create app“ und füllen Sie das Formular aus.",
    },
    Words {
        en: "Under “Auth”, add the URL shown below.", de: "Tragen Sie unter „Auth“ die unten gezeigte URL ein."
    },
    Words {
        en: "Copy the two keys from “Auth” into the fields below.",
        de: "Kopieren Sie die beiden Schlüssel aus „Auth“ in die Felder unten.",
    },
];

const KIND_STEPS: &[(&str, Words)] = &[
    (
        "member",
        Words {
            en: "For a profile, add “Share on LinkedIn” and “Sign In with LinkedIn using OpenID Connect” under “Products”. There is no review. You sign in again every 60 days.",
            de: "Fügen Sie für ein Profil unter „Products“ „Share on LinkedIn“ und „Sign In with LinkedIn using OpenID Connect“ hinzu. Es gibt keine Prüfung. Sie melden sich alle 60 Tage neu an.",
        },
    ),
    (
        "organization",
        Words {
            en: "For company pages, request only the “Community Management API” under “Products”, and wait for LinkedIn’s approval.",
            de: "Beantragen Sie für Unternehmensseiten unter „Products“ nur die „Community Management API“ und warten Sie auf LinkedIns Zusage.",
        },
    ),
];

const OPTIONS: &[OptionSpec] = &[OptionSpec::new(
    "visibility",
    Words { en: "Who can see it (profiles)", de: "Wer es sehen darf (Profile)" },
    OptionKind::Choice {
        unset: Words { en: "Anyone", de: "Alle" },
        choices: &[("CONNECTIONS", Words { en: "Connections only", de: "Nur Kontakte" })],
    },
)];
