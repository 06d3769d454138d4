//! What each figure is called, and what it means.

use std::ops::Deref;

use domain::metrics::{Format, Metric};
use domain::network::descriptor::Words;

locale::texts! { "engine-": metrics }

impl MetricsTexts {
    /// Each figure's field name in replies, its name and its definition.
    fn figures(self) -> [(&'static str, &'static str, &'static str); 16] {
        [
            ("posts", self.posts(), self.posts_definition()),
            ("followers", self.followers(), self.followers_definition()),
            ("follower_change", self.follower_change(), self.follower_change_definition()),
            ("views", self.views(), self.views_definition()),
            ("reach", self.reach(), self.reach_definition()),
            ("engagements", self.engagements(), self.engagements_definition()),
            ("likes", self.likes(), self.likes_definition()),
            ("replies", self.replies(), self.replies_definition()),
            ("reposts", self.reposts(), self.reposts_definition()),
            ("quotes", self.quotes(), self.quotes_definition()),
            ("saves", self.saves(), self.saves_definition()),
            ("clicks", self.clicks(), self.clicks_definition()),
            ("rate_by_views", self.rate_by_views(), self.rate_by_views_definition()),
            ("rate_by_followers", self.rate_by_followers(), self.rate_by_followers_definition()),
            ("activity", self.activity(), self.activity_definition()),
            ("usual", self.usual(), self.usual_definition()),
        ]
    }

    pub fn definitions(self) -> Vec<contract::analytics::Definition> {
        self.figures()
            .map(|(figure, name, text)| contract::analytics::Definition {
                figure: figure.into(),
                name: name.into(),
                text: text.into(),
            })
            .into()
    }

    pub fn format_name(self, format: Format) -> &'static str {
        match format {
            Format::Text => self.format_text(),
            Format::Image => self.format_image(),
            Format::Carousel => self.format_carousel(),
            Format::Video => self.format_video(),
            Format::Poll => self.format_poll(),
            Format::Unknown => self.format_unknown(),
        }
    }

    pub fn metric_name(self, metric: Metric) -> &'static str {
        match metric {
            Metric::Views => self.metric_views(),
            Metric::Reach => self.metric_reach(),
            Metric::Likes => self.metric_likes(),
            Metric::Replies => self.metric_replies(),
            Metric::Reposts => self.metric_reposts(),
            Metric::Quotes => self.metric_quotes(),
            Metric::Saves => self.metric_saves(),
            Metric::Clicks => self.metric_clicks(),
            Metric::ReportedEngagements => self.metric_reported_engagements(),
        }
    }
}

/// A definition in English and German, as version 0.2.0 offered it. [`MetricsTexts`] has every language.
#[derive(Debug, Clone, Copy)]
pub struct Definition {
    pub figure: &'static str,
    pub name: Words,
    pub text: Words,
}

pub const DEFINITIONS: &Definitions = &Definitions;

/// Behaves like the slice that version 0.2.0 offered. Where only a slice will do, use [`Definitions::as_slice`].
#[derive(Debug)]
pub struct Definitions;

/// `Deref` can't be used in constants, so the slice's methods that they need are repeated here.
impl Definitions {
    pub const fn as_slice(&self) -> &'static [Definition] {
        &ALL
    }

    pub const fn len(&self) -> usize {
        ALL.len()
    }

    pub const fn is_empty(&self) -> bool {
        self.as_slice().is_empty()
    }

    pub const fn first(&self) -> Option<&'static Definition> {
        self.as_slice().first()
    }

    pub const fn last(&self) -> Option<&'static Definition> {
        self.as_slice().last()
    }
}

impl Deref for Definitions {
    type Target = [Definition];

    fn deref(&self) -> &[Definition] {
        &ALL
    }
}

impl AsRef<[Definition]> for Definitions {
    fn as_ref(&self) -> &[Definition] {
        &ALL
    }
}

impl IntoIterator for &Definitions {
    type Item = &'static Definition;
    type IntoIter = std::slice::Iter<'static, Definition>;

    fn into_iter(self) -> Self::IntoIter {
        ALL.iter()
    }
}

static ALL: [Definition; 16] = [
    define("posts", "posts", "posts-definition"),
    define("followers", "followers", "followers-definition"),
    define("follower_change", "follower-change", "follower-change-definition"),
    define("views", "views", "views-definition"),
    define("reach", "reach", "reach-definition"),
    define("engagements", "engagements", "engagements-definition"),
    define("likes", "likes", "likes-definition"),
    define("replies", "replies", "replies-definition"),
    define("reposts", "reposts", "reposts-definition"),
    define("quotes", "quotes", "quotes-definition"),
    define("saves", "saves", "saves-definition"),
    define("clicks", "clicks", "clicks-definition"),
    define("rate_by_views", "rate-by-views", "rate-by-views-definition"),
    define("rate_by_followers", "rate-by-followers", "rate-by-followers-definition"),
    define("activity", "activity", "activity-definition"),
    define("usual", "usual", "usual-definition"),
];

const fn define(figure: &'static str, name: &str, text: &str) -> Definition {
    Definition { figure, name: words(name), text: words(text) }
}

const fn words(id: &str) -> Words {
    let english = include_str!("../../../../locales/en/engine-metrics.ftl");
    Words::read([english, include_str!("../../../../locales/de/engine-metrics.ftl")], id)
}

pub const fn format_name(format: Format) -> Words {
    words(match format {
        Format::Text => "format-text",
        Format::Image => "format-image",
        Format::Carousel => "format-carousel",
        Format::Video => "format-video",
        Format::Poll => "format-poll",
        Format::Unknown => "format-unknown",
    })
}

pub const fn metric_name(metric: Metric) -> Words {
    words(match metric {
        Metric::Views => "metric-views",
        Metric::Reach => "metric-reach",
        Metric::Likes => "metric-likes",
        Metric::Replies => "metric-replies",
        Metric::Reposts => "metric-reposts",
        Metric::Quotes => "metric-quotes",
        Metric::Saves => "metric-saves",
        Metric::Clicks => "metric-clicks",
        Metric::ReportedEngagements => "metric-reported-engagements",
    })
}
