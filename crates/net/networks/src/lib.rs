//! The social networks, each behind the one trait [`Adapter`].
//!
//! An adapter signs in, makes a post ready, sends it once, and looks it up. It never retries by itself, never reads the
//! clock and never touches a disk; every address goes through [`egress`]. What came of a send is told in the classes of
//! [`domain::job::Outcome`]: only what a network itself said counts as definite.

mod adapter;
pub mod alarm;
mod avatar;
pub mod bluesky;
pub mod bucket;
pub mod clock;
mod credential;
mod discord;
pub mod editor;
mod entropy;
pub mod error;
pub mod extras;
mod facebook;
pub mod fetch;
pub mod inbox;
pub mod inspection;
mod instagram;
pub mod language;
pub mod link;
mod linkedin;
pub mod listener;
pub mod mastodon;
mod mentions;
mod message_text;
mod meta;
mod oauth;
pub mod page;
pub mod phone;
mod pinterest;
mod platform;
pub mod plugin;
pub mod reader;
mod reddit;
pub mod repost;
pub mod scheduler;
mod server;
pub mod services;
mod telegram;
mod threads;
mod tiktok;
pub mod webhook;
mod wire;
pub mod writers;
pub mod x;
mod youtube;

#[cfg(test)]
mod testing;

pub use adapter::{
    Adapter, AppKeys, Callback, CardFile, Checked, ImageFile, ImportedTokens, MediaHelp, OAuthPending, OAuthStart,
    Person, PrepareInput, Reply, SignedIn,
};
pub use bluesky::{Bluesky, BlueskyConfig};
pub use credential::{Credential, Unreadable};
pub use egress::{Bytes, Egress, EgressError, Proxy, ProxyProblem, ProxySource, Routing, Upload};
pub use error::{CallError, ConnectError, Detail, PrepareError, RefreshError, TakeDownError};
pub use mastodon::Mastodon;
pub use server::{Server, ServerError};
pub use x::X;

/// The registry: one adapter for each network that has a descriptor.
pub fn adapters(egress: &egress::Egress, bluesky: BlueskyConfig) -> Vec<std::sync::Arc<dyn Adapter>> {
    use std::sync::Arc;

    use platform::Api;
    vec![
        Arc::new(Bluesky::new(egress.clone(), bluesky)),
        Arc::new(Mastodon::new(egress.clone())),
        Arc::new(X::new(egress.clone())),
        Arc::new(Api::new(egress, linkedin::LinkedIn::default())),
        Arc::new(Api::new(egress, threads::Threads)),
        Arc::new(Api::new(egress, instagram::Instagram)),
        Arc::new(Api::new(egress, facebook::Facebook)),
        Arc::new(Api::new(egress, tiktok::TikTok::default())),
        Arc::new(Api::new(egress, youtube::YouTube)),
        Arc::new(Api::new(egress, pinterest::Pinterest)),
        Arc::new(Api::new(egress, reddit::Reddit)),
        Arc::new(Api::new(egress, telegram::Telegram::default())),
        Arc::new(Api::new(egress, discord::Discord)),
    ]
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_descriptor_has_an_adapter() {
        let egress = egress::Egress::new(egress::Policy::default()).unwrap();
        let adapters = super::adapters(&egress, super::BlueskyConfig::default());
        let networks: Vec<_> = adapters.iter().map(|adapter| adapter.network()).collect();
        assert_eq!(networks, domain::network::Network::PUBLISHED);
    }
}
