//! What each figure is called, and what it means.

use std::ops::Deref;
use std::sync::LazyLock;

use domain::metrics::{Format, Metric};
use domain::network::descriptor::Words;
use locale::Language;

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

/// Behaves like the slice that version 0.2.0 offered.
#[derive(Debug)]
pub struct Definitions;

impl Deref for Definitions {
    type Target = [Definition];

    fn deref(&self) -> &[Definition] {
        &LOADED
    }
}

impl IntoIterator for &Definitions {
    type Item = &'static Definition;
    type IntoIter = std::slice::Iter<'static, Definition>;

    fn into_iter(self) -> Self::IntoIter {
        LOADED.iter()
    }
}

static LOADED: LazyLock<Vec<Definition>> = LazyLock::new(|| {
    let [english, german] = english_and_german().map(MetricsTexts::figures);
    let pair = |((figure, en, text_en), (_, de, text_de))| Definition {
        figure,
        name: Words { en, de },
        text: Words { en: text_en, de: text_de },
    };
    english.into_iter().zip(german).map(pair).collect()
});

pub fn format_name(format: Format) -> Words {
    let [en, de] = english_and_german().map(|t| t.format_name(format));
    Words { en, de }
}

pub fn metric_name(metric: Metric) -> Words {
    let [en, de] = english_and_german().map(|t| t.metric_name(metric));
    Words { en, de }
}

fn english_and_german() -> [MetricsTexts; 2] {
    [Language::English, Language::German].map(|language| texts(language).metrics)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_released_names_give_english_and_german() {
        assert_eq!((DEFINITIONS[0].figure, DEFINITIONS[0].name), ("posts", Words { en: "Posts", de: "Beiträge" }));
        let slice: &'static [Definition] = DEFINITIONS;
        assert_eq!((slice.len(), Vec::from_iter(DEFINITIONS).len()), (16, 16));
        assert_eq!(format_name(Format::Poll).get("de-AT"), "Umfrage");
        assert_eq!(metric_name(Metric::Reach).get("fr"), "reach");
    }
}
