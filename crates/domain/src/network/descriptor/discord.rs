use super::{Address, Descriptor, MediaTransport, Network, TokenGuide, Words};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Discord,
    summary: Words {
        en: "With a webhook or your own bot. Free, no review.",
        de: "Mit einem Webhook oder Ihrem eigenen Bot. Kostenlos, ohne Prüfung.",
    },
    address: Address::Api("https://discord.com"),
    token: Some(TokenGuide {
        steps: STEPS,
        token_label: Words { en: "Webhook URL or bot token", de: "Webhook-URL oder Bot-Token" },
        target_label: Words { en: "Channel link", de: "Link zum Kanal" },
        target_hint: Words {
            en: "Only for a bot. Right-click the channel and choose Copy Link.",
            de: "Nur für einen Bot. Klicken Sie mit rechts auf den Kanal und wählen Sie „Link kopieren“.",
        },
    }),
    settles_after_s: 30,
    media: MediaTransport::InRequest,
    options: OPTIONS,
    ..super::USUAL
};

const STEPS: &[Words] = &[
    Words {
        en: "Quickest: in the channel’s settings, open Integrations, create a webhook and copy its URL.",
        de: "Am schnellsten: Öffnen Sie in den Kanaleinstellungen „Integrationen“, erstellen Sie einen Webhook und kopieren Sie seine URL.",
    },
    Words {
        en: "A bot can also reply, count reactions and confirm a post after a lost reply. It needs Send Messages, Attach Files and Read Message History.",
        de: "Ein Bot kann außerdem antworten, Reaktionen zählen und einen Beitrag nach einer verlorenen Antwort bestätigen. Er braucht die Rechte, Nachrichten zu senden, Dateien anzuhängen und den Verlauf zu lesen.",
    },
];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec::flag(
        "mention_everyone",
        Words { en: "Let @everyone and roles notify", de: "@everyone und Rollen benachrichtigen" },
    ),
    OptionSpec::new(
        "forum_title",
        Words { en: "Title (forum channel)", de: "Titel (Forum)" },
        OptionKind::Text { length: 100, suggested: false },
    ),
];
