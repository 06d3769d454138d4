//! Prepares stored posts for the statistics, and their results for the reply.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use contract::analytics::PostResult;
use contract::insights::{Estimate, Finding};
use domain::id::AccountId;
use domain::network::Network;
use jiff::SignedDuration;
use jiff::tz::TimeZone;

use crate::effects::{self, Effect, Feature, Observation, Origin, Published, Study, originals};

/// The newest posts that are compared.
pub const POSTS_MAX: u32 = 1_000;
/// Younger posts are still collecting engagements, and would look worse than they are.
const AGE_MIN: SignedDuration = SignedDuration::from_hours(48);
/// Labels, hashtags or topics that are compared.
const NAMES_MAX: usize = 12;
/// Keeps the ratios of absurd figures finite, as JSON needs.
const LOG_MAX: f64 = 50.0;

/// The posts that can be compared, by account and then by time.
#[derive(Debug)]
pub struct History<'a> {
    posts: Vec<&'a PostResult>,
    origins: Vec<Origin>,
    /// The number of posts if copies count once.
    pub distinct: usize,
}

impl<'a> History<'a> {
    /// `posts` is newest first.
    pub fn of(posts: &'a [PostResult], zone: &TimeZone) -> Self {
        let mut posts = combinable(posts, |post| post.network);
        posts.retain(|post| {
            let age = post.measured.read_at.duration_since(post.measured.published_at);
            post.engagements.is_some()
                && age >= AGE_MIN
                && !crate::matching::is_imported_reply(&post.measured, post.network)
        });
        posts.reverse();
        let mut accounts: BTreeMap<AccountId, usize> = BTreeMap::new();
        let published = posts.iter().map(|PostResult { measured, .. }| {
            let next = accounts.len();
            let account = *accounts.entry(measured.account).or_insert(next);
            Published { account, post: measured.post, at: measured.published_at.as_second(), text: &measured.text }
        });
        let published: Vec<Published> = published.collect();
        let originals = originals(&published);
        let distinct = originals.iter().enumerate().filter(|(position, original)| position == *original).count();
        let rows = posts.iter().zip(&published).zip(originals).map(|((post, own), original)| {
            let first = posts.get(original).unwrap_or(post).measured.published_at;
            let day = (first.as_second() + i64::from(zone.to_offset(first).seconds())).div_euclid(24 * 60 * 60);
            (*post, Origin { account: own.account, original, day })
        });
        let mut rows: Vec<(&PostResult, Origin)> = rows.collect();
        rows.sort_by_key(|(_, origin)| origin.account);
        let (posts, origins) = rows.into_iter().unzip();
        Self { posts, origins, distinct }
    }

    pub fn posts(&self) -> impl Iterator<Item = &'a PostResult> {
        self.posts.iter().copied()
    }

    pub fn study(&self, mut features: impl FnMut(&PostResult) -> Vec<Feature>) -> Study {
        let observations = self.posts().map(|post| Observation {
            result: (post.engagements.unwrap_or(0) as f64).ln_1p(),
            features: features(post),
        });
        Study::of_accounts(&observations.collect::<Vec<_>>(), &self.origins)
    }
}

/// YouTube's terms forbid combining its figures with those of other networks, so it counts only on its own.
pub fn combinable<T>(all: &[T], network: fn(&T) -> Network) -> Vec<&T> {
    let others: Vec<&T> = all.iter().filter(|one| network(one) != Network::YouTube).collect();
    if others.is_empty() { all.iter().collect() } else { others }
}

/// The most frequent names among those that occur more than once.
pub fn most_used(names: impl Iterator<Item = String>) -> Vec<String> {
    let mut counts: BTreeMap<String, u32> = BTreeMap::new();
    for name in names {
        *counts.entry(name).or_default() += 1;
    }
    let mut counts: Vec<(String, u32)> = counts.into_iter().filter(|(_, count)| *count > 1).collect();
    counts.sort_by_key(|(_, count)| Reverse(*count));
    counts.into_iter().take(NAMES_MAX).map(|(name, _)| name).collect()
}

pub fn estimate<K>(key: K, effect: &Effect) -> Estimate<K> {
    Estimate {
        key,
        posts: u32::try_from(effect.posts).unwrap_or(u32::MAX),
        change: effect.estimate.min(LOG_MAX).exp_m1(),
        low: (effect.measured - effect.margin).exp_m1(),
        high: (effect.measured + effect.margin).min(LOG_MAX).exp_m1(),
        finding: match effect.finding {
            effects::Finding::Better => Finding::Better,
            effects::Finding::Worse => Finding::Worse,
            effects::Finding::Unclear => Finding::Unclear,
            effects::Finding::TooFewPosts => Finding::TooFewPosts,
        },
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn replies_that_an_earlier_import_stored_are_left_out() {
        let id = "01234567-89ab-7def-8123-456789abcdef";
        let posts = [
            ("x", "import", "@kari thanks!"),
            ("x", "import", "Thanks, @kari!"),
            ("x", "api", "@mill has new flour"),
            ("instagram", "import", "@mill came by"),
        ];
        let posts: [PostResult; 4] = posts.map(|(network, source, text)| {
            let post = json!({
                "id": id, "account": id, "network": network, "handle": "ada", "source": source, "text": text,
                "remote_id": "", "url": "", "published_at": "2026-03-01T09:00:00Z", "read_at": "2026-04-01T09:00:00Z",
                "has_time": true, "format": "text", "has_link": false, "figures": {}, "labels": [], "engagements": 3,
            });
            serde_json::from_value(post).unwrap()
        });
        let history = History::of(&posts, &TimeZone::UTC);
        let texts: Vec<&str> = history.posts().map(|post| post.measured.text.as_str()).collect();
        assert_eq!(texts, ["@mill came by", "@mill has new flour", "Thanks, @kari!"]);
    }
}
