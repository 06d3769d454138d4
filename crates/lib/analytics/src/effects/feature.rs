//! The features of a post that are compared.

use std::collections::BTreeSet;

use domain::metrics::Format;
use domain::queue::Day;
use domain::text::{graphemes, x};
use jiff::civil::DateTime;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Factor {
    Format,
    Link,
    Length,
    Label,
    Subject,
    Weekday,
    Block,
}

impl Factor {
    /// Each estimate behaves as if this many more posts had shown no difference. Time matters less than content.
    pub(super) const fn prior_posts(self) -> f64 {
        match self {
            Self::Format | Self::Link | Self::Length | Self::Label | Self::Subject => 10.0,
            Self::Block => 20.0,
            Self::Weekday => 40.0,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Feature {
    Format(Format),
    Link(bool),
    Length(Length),
    Label(String),
    /// A hashtag or a topic.
    Subject(String),
    Weekday(Day),
    /// One of the day's six blocks of four hours, from 0.
    Block(u8),
}

impl Feature {
    pub const BLOCK_HOURS: u8 = 4;

    pub const fn factor(&self) -> Factor {
        match self {
            Self::Format(_) => Factor::Format,
            Self::Link(_) => Factor::Link,
            Self::Length(_) => Factor::Length,
            Self::Label(_) => Factor::Label,
            Self::Subject(_) => Factor::Subject,
            Self::Weekday(_) => Factor::Weekday,
            Self::Block(_) => Factor::Block,
        }
    }

    pub fn block(local: DateTime) -> Self {
        Self::Block(local.hour().unsigned_abs() / Self::BLOCK_HOURS)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Length {
    /// Under 100 characters.
    Short,
    Medium,
    /// From 200 characters.
    Long,
}

impl Length {
    pub fn of(text: &str) -> Self {
        // finding graphemes takes longer than the statistics
        let is_plain = text.is_ascii() && !text.contains('\r');
        let exceeds = |limit| if is_plain { text.len() > limit } else { graphemes::exceed(text, limit) };
        if exceeds(199) {
            Self::Long
        } else if exceeds(99) {
            Self::Medium
        } else {
            Self::Short
        }
    }
}

/// A text's hashtags in lower case, each with its `#`.
pub fn hashtags(text: &str) -> BTreeSet<String> {
    let tags = x::hashtags(text).into_iter().filter_map(|range| text.get(range));
    tags.map(|tag| format!("#{}", tag.trim_start_matches(['#', '＃']).to_lowercase())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hashtags_are_counted_once_whatever_their_case() {
        let found = hashtags("#Rye and #rye, ＃パン, loaf #1 at https://example.com/#menu");
        assert_eq!(Vec::from_iter(found), ["#rye", "#パン"]);
    }

    #[test]
    fn length_counts_characters_as_people_see_them() {
        for letter in ["👩‍🍳", "a", "\r\n"] {
            let lengths = [99, 100, 199, 200].map(|count| Length::of(&letter.repeat(count)));
            assert_eq!(lengths, [Length::Short, Length::Medium, Length::Medium, Length::Long]);
        }
    }
}
