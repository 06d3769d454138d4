//! Stories: one upright picture or video without a caption. Each network has its own option for them.

use crate::account::Account;
use crate::id::{DocumentId, PostId};
use crate::network::Network;
use crate::network::options::{OptionValue, Options};
use crate::post::Draft;
use crate::publishing_service::Service;
use crate::text::rulebook::Placement;

/// The option that makes a post a Story there, and its value.
fn option(network: Network) -> Option<(&'static str, &'static str)> {
    let mut placements = network.descriptor()?.placements.iter();
    placements.find(|(.., placement)| *placement == Placement::Story).map(|(key, value, _)| (*key, *value))
}

impl Account {
    pub fn takes_stories(&self) -> bool {
        let Some((key, value)) = option(self.network).filter(|_| !self.removed) else { return false };
        match Service::of(self) {
            Some(service) => service.carries_option(self.network, key, Some(value)),
            // Facebook's own scheduler has none
            None => !(self.network == Network::Facebook && self.remote_scheduling),
        }
    }
}

impl Options {
    /// Makes a post a Story on every network that has them, so an account that joins later gets a Story too.
    pub fn of_story() -> Self {
        let mut options = Self::default();
        for network in Network::ALL {
            if let Some((key, value)) = option(network) {
                options.set(network, key, Some(OptionValue::Text(value.to_owned())));
            }
        }
        options
    }

    /// Whether the post is a Story there, however it is delivered.
    pub fn is_story(&self, network: Network) -> bool {
        option(network).is_some_and(|(key, value)| self.get(network, key).and_then(OptionValue::text) == Some(value))
    }
}

impl Draft {
    /// Whether it is a Story on every network that has them.
    pub fn is_story(&self) -> bool {
        let mut networks = Network::ALL.into_iter().filter(|network| option(*network).is_some());
        networks.all(|network| self.base.options.is_story(network))
    }
}

impl PostId {
    /// The id of this post's Story. Derived, so that two computers add it once.
    #[must_use]
    pub fn story(self) -> Self {
        Self::new(DocumentId::of("story", self.uuid()).uuid())
    }
}
