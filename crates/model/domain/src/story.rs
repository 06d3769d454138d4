//! Stories: one upright picture or video without a caption. Each network has its own option for them.

use jiff::SignedDuration;
use jiff::civil::{DateTime, Time, time};

use crate::account::Account;
use crate::id::{DocumentId, PostId};
use crate::network::Network;
use crate::network::options::{OptionValue, Options};
use crate::post::Draft;
use crate::publishing_service::Service;
use crate::text::rulebook::Placement;

/// The odd minutes keep a Story off the queues' times.
const DELAY: SignedDuration = SignedDuration::from_mins(185);
const DELAY_MIN: SignedDuration = SignedDuration::from_mins(5);
const EVENING: Time = time(20, 35, 0, 0);

/// When the Story of a post at this time goes out: some hours later, but not at night. It keeps the day, so "today" stays true.
pub fn time_after(post: DateTime) -> DateTime {
    let usual = post.saturating_add(DELAY).min(post.date().to_datetime(EVENING));
    usual.max(post.saturating_add(DELAY_MIN)).min(post.date().at(23, 59, 0, 0)).max(post)
}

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

    pub fn is_story_for(&self, account: &Account) -> bool {
        self.content_for(account.id).is_some_and(|content| content.options.is_story(account.network))
    }

    /// Where a person posts it for this account, such as "Instagram" or "Instagram Stories".
    pub fn destination(&self, account: &Account) -> String {
        let name = account.network.name();
        if self.is_story_for(account) { format!("{name} Stories") } else { name.to_owned() }
    }
}

impl PostId {
    /// The id of this post's Story. Derived, so that two computers add it once.
    #[must_use]
    pub fn story(self) -> Self {
        Self::new(DocumentId::of("story", self.uuid()).uuid())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_story_follows_its_post_on_the_same_day() {
        let day = jiff::civil::date(2030, 1, 7);
        assert_eq!(time_after(day.at(8, 30, 0, 0)), day.at(11, 35, 0, 0));
        assert_eq!(time_after(day.at(19, 0, 0, 0)), day.at(20, 35, 0, 0));
        for post in day.at(0, 0, 0, 0).series(jiff::Span::new().minutes(1)).take(24 * 60) {
            let story = time_after(post);
            assert!(story >= post && story.date() == day, "{post}");
        }
    }
}
