use super::{Address, DeliveryClass, Descriptor, MediaTransport, Network, TextKey, TokenGuide};
use crate::network::options::OptionSpec;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Telegram,
    summary: TextKey("telegram-summary"),
    address: Address::Api("https://api.telegram.org"),
    token: Some(TokenGuide {
        steps: STEPS,
        token_label: TextKey("telegram-token"),
        target_label: TextKey("telegram-target"),
        target_hint: TextKey("telegram-target-hint"),
    }),
    delivery: DeliveryClass::Unconfirmable,
    settles_after_s: 0,
    media: MediaTransport::InRequest,
    options: OPTIONS,
    inbox: Some(&super::inbox::TELEGRAM),
    ..super::USUAL
};

const STEPS: &[TextKey] = &[TextKey("telegram-create-bot"), TextKey("telegram-add-bot"), TextKey("telegram-limits")];

const OPTIONS: &[OptionSpec] = &[
    OptionSpec::flag("silent", TextKey("telegram-silent")),
    OptionSpec::flag("no_preview", TextKey("telegram-no-preview")),
];
