use super::{Address, AppGuide, Descriptor, MediaTransport, Network, WayBack, Words};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Pinterest,
    summary: Words {
        en: "With your own app, after Pinterest’s review.",
        de: "Mit Ihrer eigenen App, nach Prüfung durch Pinterest.",
    },
    address: Address::Api("https://api.pinterest.com"),
    ways_back: &[WayBack::Loopback],
    app: Some(AppGuide {
        console: "https://developers.pinterest.com/apps",
        needs: NEEDS,
        steps: STEPS,
        labels: ["Redirect URI", "App ID", "App secret key"],
        prefers_localhost: true,
        port: 17_465,
        ..super::USUAL_APP
    }),
    temporary_errors: &["could not fetch the image", "Unable to reach the URL"],
    media: MediaTransport::InRequest,
    follow_ups: false,
    options: OPTIONS,
    ..super::USUAL
};

const NEEDS: Words = Words {
    en: "You need a business account and Pinterest’s approval. Its review asks for a video of the app in use.",
    de: "Sie brauchen ein Unternehmenskonto und Pinterests Genehmigung. Für die Prüfung brauchen Sie ein Video der App.",
};

const STEPS: &[Words] = &[
    Words {
        en: "Create an app and apply for standard access. With trial access, pins aren’t public.",
        de: "Erstellen Sie eine App und beantragen Sie Standardzugriff. Mit Testzugriff sind Pins nicht öffentlich.",
    },
    Words {
        en: "Under “Configure”, add the URL shown below.",
        de: "Tragen Sie unter „Configure“ die unten gezeigte URL ein.",
    },
    Words {
        en: "Copy the two keys from “Configure” into the fields below.",
        de: "Kopieren Sie die beiden Schlüssel aus „Configure“ in die Felder unten.",
    },
];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec::new("board", Words { en: "Board", de: "Pinnwand" }, OptionKind::Text { length: 180, suggested: true })
        .required(),
    OptionSpec::new(
        "link",
        Words { en: "Destination link", de: "Ziel-Link" },
        OptionKind::Text { length: 1000, suggested: false },
    ),
];
