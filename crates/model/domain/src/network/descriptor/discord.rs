use super::{Address, Descriptor, MediaTransport, Network, TextKey, TokenGuide};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Discord,
    summary: TextKey("discord-summary"),
    address: Address::Api("https://discord.com"),
    token: Some(TokenGuide {
        steps: STEPS,
        token_label: TextKey("discord-token"),
        target_label: TextKey("discord-target"),
        target_hint: TextKey("discord-target-hint"),
    }),
    settles_after_s: 30,
    media: MediaTransport::InRequest,
    options: OPTIONS,
    inbox: Some(&super::inbox::DISCORD),
    ..super::USUAL
};

const STEPS: &[TextKey] = &[TextKey("discord-use-webhook"), TextKey("discord-use-bot")];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec::flag("mention_everyone", TextKey("discord-mention-everyone")),
    OptionSpec::new("forum_title", TextKey("discord-forum-title"), OptionKind::Text { length: 100, suggested: false }),
];
