//! What both planners know about a topic: its dates, whether it still holds, and its card.

mod candidate;
mod card;
pub(crate) mod dates;
mod page_state;
pub(crate) mod phrases;
pub(crate) mod prose;

use std::collections::BTreeSet;

pub use candidate::Candidate;
pub use card::card;
pub use dates::last_day;
pub use page_state::{SoldOut, is_old_article};

pub(crate) type Keywords = BTreeSet<String>;

/// Texts that are compared must be read in the same language, or their stems differ.
pub(crate) fn keywords(text: &str, language: &str) -> Keywords {
    meaning::keywords(text, Some(language)).into_iter().map(|(_, stem)| stem).collect()
}

pub(crate) fn shared(one: &Keywords, other: &Keywords) -> usize {
    one.intersection(other).count()
}

/// Without them, claims, negations and weekdays aren't recognised. `language` is an ISO 639-1 code.
pub fn has_word_lists(language: &str) -> bool {
    meaning::Text::new("", Some(language)).is_understood()
}
