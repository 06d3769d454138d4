use super::{Address, DeliveryClass, Descriptor, MediaTransport, Network, TokenGuide, Words};
use crate::network::options::OptionSpec;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Telegram,
    summary: Words {
        en: "With your own bot. Free, no review.", de: "Mit Ihrem eigenen Bot. Kostenlos, ohne Prüfung."
    },
    address: Address::Api("https://api.telegram.org"),
    token: Some(TokenGuide {
        steps: STEPS,
        token_label: Words { en: "Bot token", de: "Bot-Token" },
        target_label: Words { en: "Channel or group", de: "Kanal oder Gruppe" },
        target_hint: Words {
            en: "Its @name or link, or the link to a topic. For a private one, the link to any of its messages.",
            de: "Der @Name oder Link, auch zu einem Thema. Bei einem privaten der Link zu einer seiner Nachrichten.",
        },
    }),
    delivery: DeliveryClass::Unconfirmable,
    settles_after_s: 0,
    media: MediaTransport::InRequest,
    options: OPTIONS,
    ..super::USUAL
};

const STEPS: &[Words] = &[
    Words {
        en: "In Telegram, send /newbot to @BotFather and copy the token.",
        de: "Senden Sie in Telegram /newbot an @BotFather und kopieren Sie das Token.",
    },
    Words {
        en: "Add the bot to your channel as an administrator who may post.",
        de: "Fügen Sie den Bot Ihrem Kanal als Administrator hinzu, der posten darf.",
    },
    Words {
        en: "Bots can’t read a channel. Sendoff shows subscribers but no views, and asks you if Telegram’s reply is lost.",
        de: "Bots können einen Kanal nicht lesen. Sendoff zeigt Abonnenten, aber keine Aufrufe, und fragt Sie, wenn Telegrams Antwort verloren geht.",
    },
];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec::flag("silent", Words { en: "Send without sound", de: "Ohne Ton senden" }),
    OptionSpec::flag("no_preview", Words { en: "Hide the link preview", de: "Linkvorschau ausblenden" }),
];
