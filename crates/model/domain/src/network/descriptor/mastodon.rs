use super::{Address, DeliveryClass, Descriptor, Network, TextKey, Verified, WayBack, fields};
use crate::network::options::{OptionKind, OptionSpec};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    network: Network::Mastodon,
    summary: TextKey("mastodon-summary"),
    address: Address::Server,
    app_password: false,
    ways_back: &[WayBack::DeepLink, WayBack::Loopback],
    app: None,
    delivery: DeliveryClass::ExpiringKey,
    // documented as "up to 1 hour" (docs.joinmastodon.org/methods/statuses, read 2026-11)
    key_lifetime_s: Some(50 * 60),
    // Mastodon checks a key before it creates the post and stores it afterwards, without a lock (mastodon/mastodon
    // app/services/post_status_service.rb, read 2026-11), so two requests at once are two posts. A request whose connection is
    // gone may still wait in a proxy.
    settles_after_s: 180,
    verified: Verified::CompatibleServer,
    options: OPTIONS,
    prices: None,
    carries_cards: false,
    inbox: Some(&super::inbox::MASTODON),
    ..super::USUAL
};

const OPTIONS: &[OptionSpec] = &[
    // Mastodon's defaults; GoToSocial and Akkoma allow more
    fields::poll(50),
    fields::poll_length(OptionKind::Minutes { least: 5, most: 43_200, default: 1_440 }),
    OptionSpec::flag("poll_multiple", TextKey("poll-multiple")).only_with(&["poll"]).since(5),
];
