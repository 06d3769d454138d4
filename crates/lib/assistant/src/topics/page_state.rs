//! What a page's state means for posts: an old article is no news, and a product is sold out wherever it is named.

use facts::page_state::PageState;
use jiff::ToSpan as _;
use jiff::civil::Date;

use super::phrases::Phrases;

/// An older article's "soon" and "new" can't be trusted.
const ARTICLE_DAYS: i32 = 30;

/// Whether a page is an article that is no longer news on `day`.
pub fn is_old_article(state: &PageState, day: Date) -> bool {
    let published = state.published.as_ref().and_then(|published| published.parse::<Date>().ok());
    published.is_some_and(|published| published.saturating_add(ARTICLE_DAYS.days()) < day)
}

/// What any of a persona's pages calls sold out.
#[derive(Debug, Default)]
pub struct SoldOut(Vec<(String, Phrases)>);

impl SoldOut {
    /// `texts` are those of the facts.
    pub fn of<'a>(texts: impl IntoIterator<Item = &'a str>) -> Self {
        let names = texts.into_iter().flat_map(|text| PageState::of(text).sold_out);
        Self(names.map(|name| (name.clone(), Phrases::of(&name))).collect())
    }

    /// The name of one that a text mentions.
    pub fn named_in(&self, text: &str) -> Option<&str> {
        let words = Phrases::of(text);
        self.0.iter().find(|(_, name)| words.contains(name)).map(|(name, _)| name.as_str())
    }
}
