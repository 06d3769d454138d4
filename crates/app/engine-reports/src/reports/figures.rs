//! The figures that reports show, by the names that `get_insights` defines them under.

use contract::analytics::{Insights, PostResult};
use domain::metrics::{Figures, Summary};
use engine_core::texts::ReportsTexts;
use report::Value;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Figure {
    Posts,
    Views,
    Engagements,
    Likes,
    Replies,
    Reposts,
    Quotes,
    Saves,
    Clicks,
    RateByViews,
    RateByFollowers,
}

impl Figure {
    pub const ALL: [Self; 11] = [
        Self::Posts,
        Self::Views,
        Self::Engagements,
        Self::Likes,
        Self::Replies,
        Self::Reposts,
        Self::Quotes,
        Self::Saves,
        Self::Clicks,
        Self::RateByViews,
        Self::RateByFollowers,
    ];

    pub const fn key(self) -> &'static str {
        match self {
            Self::Posts => "posts",
            Self::Views => "views",
            Self::Engagements => "engagements",
            Self::Likes => "likes",
            Self::Replies => "replies",
            Self::Reposts => "reposts",
            Self::Quotes => "quotes",
            Self::Saves => "saves",
            Self::Clicks => "clicks",
            Self::RateByViews => "rate_by_views",
            Self::RateByFollowers => "rate_by_followers",
        }
    }

    pub fn name(self, insights: &Insights) -> String {
        name(insights, self.key())
    }

    pub fn of(self, summary: &Summary) -> Value {
        let rates = [summary.rate_by_views, summary.rate_by_followers].map(|rate| rate.map(|rate| rate.value));
        self.pick(summary.posts, &summary.figures, summary.engagements, rates)
    }

    pub fn of_post(self, post: &PostResult) -> Value {
        self.pick(1, &post.measured.figures, post.engagements, [post.rate_by_views, post.rate_by_followers])
    }

    fn pick(self, posts: u64, figures: &Figures, engagements: Option<u64>, rates: [Option<f64>; 2]) -> Value {
        let [by_views, by_followers] = rates.map(|rate| rate.map_or(Value::Empty, Value::Rate));
        match self {
            Self::Posts => count(Some(posts)),
            Self::Views => count(figures.views),
            Self::Engagements => count(engagements),
            Self::Likes => count(figures.likes),
            Self::Replies => count(figures.replies),
            Self::Reposts => count(figures.reposts),
            Self::Quotes => count(figures.quotes),
            Self::Saves => count(figures.saves),
            Self::Clicks => count(figures.clicks),
            Self::RateByViews => by_views,
            Self::RateByFollowers => by_followers,
        }
    }
}

pub(super) fn name(insights: &Insights, key: &str) -> String {
    let definition = insights.definitions.iter().find(|definition| definition.figure == key);
    definition.map_or(key, |definition| definition.name.as_str()).to_owned()
}

pub(super) fn count(count: Option<u64>) -> Value {
    count.and_then(|count| i64::try_from(count).ok()).map_or(Value::Empty, Value::Count)
}

pub(super) fn number(value: &Value) -> Option<f64> {
    match value {
        Value::Count(count) => Some(*count as f64),
        Value::Rate(rate) => Some(*rate),
        Value::Empty | Value::Text(_) | Value::Time(_) => None,
    }
}

pub(super) fn shown(value: &Value, t: &ReportsTexts) -> String {
    match value {
        Value::Count(count) => t.count(count.unsigned_abs()),
        Value::Rate(rate) => t.percent(*rate, 2),
        Value::Empty => t.known(None),
        Value::Text(text) | Value::Time(text) => text.clone(),
    }
}
