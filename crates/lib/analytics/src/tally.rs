//! Sums of posts' figures that can be added up further.

use domain::metrics::{Figures, Metric, Rate, Summary};

/// The numerator and denominator of a rate, over the posts that have both.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Ratio {
    pub engagements: u64,
    pub base: u64,
    pub posts: u64,
}

impl Ratio {
    const fn add(&mut self, other: &Self) {
        self.engagements = self.engagements.saturating_add(other.engagements);
        self.base = self.base.saturating_add(other.base);
        self.posts = self.posts.saturating_add(other.posts);
    }

    fn rate(&self) -> Option<Rate> {
        Rate::of(self.engagements, self.base, self.posts)
    }
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Sums {
    pub posts: u64,
    pub figures: Figures,
    pub engagements: Option<u64>,
    pub by_views: Ratio,
    pub by_followers: Ratio,
}

impl Sums {
    pub fn add(&mut self, other: &Self) {
        self.posts = self.posts.saturating_add(other.posts);
        self.figures = Figures::from_fn(|metric| match metric {
            Metric::Reach | Metric::ReportedEngagements => None,
            _ => add(self.figures.get(metric), other.figures.get(metric)),
        });
        self.engagements = add(self.engagements, other.engagements);
        self.by_views.add(&other.by_views);
        self.by_followers.add(&other.by_followers);
    }

    pub fn summary(&self) -> Summary {
        Summary {
            posts: self.posts,
            figures: self.figures,
            engagements: self.engagements,
            rate_by_views: self.by_views.rate(),
            rate_by_followers: self.by_followers.rate(),
        }
    }
}

/// Missing only if both are.
pub const fn add(one: Option<u64>, other: Option<u64>) -> Option<u64> {
    match (one, other) {
        (Some(one), Some(other)) => Some(one.saturating_add(other)),
        (Some(only), None) | (None, Some(only)) => Some(only),
        (None, None) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn engagements_without_views_stay_out_of_the_rate_by_views() {
        let on_x = Sums {
            posts: 1,
            figures: Figures { views: Some(200), reach: Some(150), likes: Some(10), ..Figures::default() },
            engagements: Some(10),
            by_views: Ratio { engagements: 10, base: 200, posts: 1 },
            by_followers: Ratio::default(),
        };
        let mut sums = Sums { posts: 1, engagements: Some(90), ..Sums::default() };
        sums.add(&on_x);
        let summary = sums.summary();
        assert_eq!((summary.engagements, summary.rate_by_views), (Some(100), Rate::of(10, 200, 1)));
        assert_eq!((summary.figures.reach, summary.figures.saves, summary.rate_by_followers), (None, None, None));
    }
}
