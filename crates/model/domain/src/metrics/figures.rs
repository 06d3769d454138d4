//! Counts, and what is calculated from them. A count that a network doesn't give is `None`, never 0.

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Metric {
    Views,
    Reach,
    Likes,
    Replies,
    Reposts,
    Quotes,
    Saves,
    Clicks,
    ReportedEngagements,
}

impl Metric {
    pub const ALL: [Self; 9] = [
        Self::Views,
        Self::Reach,
        Self::Likes,
        Self::Replies,
        Self::Reposts,
        Self::Quotes,
        Self::Saves,
        Self::Clicks,
        Self::ReportedEngagements,
    ];
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Figures {
    pub views: Option<u64>,
    /// Distinct people. It is never added up.
    pub reach: Option<u64>,
    /// Likes, favourites or reactions.
    pub likes: Option<u64>,
    /// Replies or comments.
    pub replies: Option<u64>,
    /// Reposts, boosts or shares.
    pub reposts: Option<u64>,
    pub quotes: Option<u64>,
    /// Bookmarks or saves.
    pub saves: Option<u64>,
    /// Link clicks. They are not engagements.
    pub clicks: Option<u64>,
    /// The network's own total. It counts as engagements only where the network gives none of their parts.
    pub reported_engagements: Option<u64>,
}

impl Figures {
    /// Larger counts are treated as missing, so that no sum overflows.
    pub const COUNT_MAX: u64 = 1_000_000_000_000;

    pub fn from_fn(mut count: impl FnMut(Metric) -> Option<u64>) -> Self {
        Self {
            views: count(Metric::Views),
            reach: count(Metric::Reach),
            likes: count(Metric::Likes),
            replies: count(Metric::Replies),
            reposts: count(Metric::Reposts),
            quotes: count(Metric::Quotes),
            saves: count(Metric::Saves),
            clicks: count(Metric::Clicks),
            reported_engagements: count(Metric::ReportedEngagements),
        }
    }

    pub const fn get(&self, metric: Metric) -> Option<u64> {
        match metric {
            Metric::Views => self.views,
            Metric::Reach => self.reach,
            Metric::Likes => self.likes,
            Metric::Replies => self.replies,
            Metric::Reposts => self.reposts,
            Metric::Quotes => self.quotes,
            Metric::Saves => self.saves,
            Metric::Clicks => self.clicks,
            Metric::ReportedEngagements => self.reported_engagements,
        }
    }

    /// Likes, replies, reposts, quotes and saves together.
    pub fn engagements(&self) -> Option<u64> {
        let parts = [self.likes, self.replies, self.reposts, self.quotes, self.saves];
        parts.into_iter().flatten().reduce(u64::saturating_add).or(self.reported_engagements)
    }

    /// These figures, and those of `other` where one is missing.
    #[must_use]
    pub fn or(&self, other: &Self) -> Self {
        Self::from_fn(|metric| self.get(metric).or(other.get(metric)))
    }

    #[must_use]
    pub fn bounded(&self) -> Self {
        Self::from_fn(|metric| self.get(metric).filter(|count| *count <= Self::COUNT_MAX))
    }

    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// Engagements divided by views or by followers, over the posts that have both.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
pub struct Rate {
    /// A fraction: 0.031 is 3.1%.
    pub value: f64,
    pub engagements: u64,
    /// The denominator.
    pub base: u64,
    pub posts: u64,
}

impl Rate {
    /// `None` without a denominator.
    pub fn of(engagements: u64, base: u64, posts: u64) -> Option<Self> {
        (base > 0).then(|| Self { value: engagements as f64 / base as f64, engagements, base, posts })
    }
}

/// The lifetime figures of a set of posts.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
pub struct Summary {
    pub posts: u64,
    /// Each sum is over the posts that have the figure. `reach` and `reported_engagements` are always absent.
    pub figures: Figures,
    pub engagements: Option<u64>,
    /// The two rates have different denominators. Never add or compare one with the other.
    pub rate_by_views: Option<Rate>,
    pub rate_by_followers: Option<Rate>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_figure_is_not_zero() {
        assert_eq!(Figures { views: Some(9), clicks: Some(2), ..Figures::default() }.engagements(), None);
        let reported = Figures { reported_engagements: Some(40), ..Figures::default() };
        assert_eq!(reported.engagements(), Some(40));
        assert_eq!(Figures { likes: Some(0), saves: Some(3), ..reported }.engagements(), Some(3));
        assert_eq!(Rate::of(3, 0, 1), None);
    }
}
