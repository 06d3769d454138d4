//! What a text changes, adds or leaves out.

mod insertions;
mod lists;
pub(crate) mod names;
pub(crate) mod negations;
mod order;
mod senses;
mod values;
mod wording;

use crate::{Span, Text};

/// Of replaced and added words. Nobody reads more warnings.
const WORDS_MAX: usize = 40;
/// In tokens.
const SHORT_SOURCE: usize = 60;

/// How much of the original a text has to keep.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Keep {
    /// A draft or a summary picks what it needs.
    Nothing,
    /// A shorter text may drop a statement.
    Essentials,
    Everything,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Subject {
    /// The number in an amount, a time or a date.
    Number,
    /// A unit, a currency, a month, a weekday, a code, or am and pm.
    Value,
    Name,
    Negation,
    Promise,
    /// Words such as "indoors", "tomorrow" and "up to".
    Wording,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Change {
    /// In the original.
    Lost(Span),
    /// In the new text.
    Added(Span),
    /// In the original, and in the new text.
    Replaced(Span, Span),
    /// Both in the new text.
    Swapped(Span, Span),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Difference {
    pub subject: Subject,
    pub change: Change,
    /// Otherwise it may be a harmless rewording.
    pub certain: bool,
}

impl Change {
    const fn of(self, subject: Subject, certain: bool) -> Difference {
        Difference { subject, change: self, certain }
    }

    /// Whether both are about the same words of the new text.
    fn overlaps(&self, other: &Self) -> bool {
        let written = |change: &Self| match change {
            Self::Added(span) | Self::Replaced(_, span) | Self::Swapped(_, span) => span.clone(),
            Self::Lost(_) => 0..0,
        };
        let (ours, theirs) = (written(self), written(other));
        ours.start < theirs.end && theirs.start < ours.end
    }
}

#[derive(Debug, Clone, Copy)]
struct Pair<'a> {
    original: &'a Text<'a>,
    background: &'a [Text<'a>],
    text: &'a Text<'a>,
    keep: Keep,
}

impl<'a> Pair<'a> {
    fn sources(self) -> impl Iterator<Item = &'a Text<'a>> + Clone {
        std::iter::once(self.original).chain(self.background)
    }

    fn is_understood(self) -> bool {
        self.original.is_understood() && self.text.is_understood()
    }

    fn is_translation(self) -> bool {
        self.original.language() != self.text.language()
    }

    /// Whether the text picks from a long source, which has many words that the text lacks.
    fn is_excerpt(self) -> bool {
        self.keep == Keep::Nothing && self.original.tokens.len() > SHORT_SOURCE
    }

    /// The token that is as far into the original as `new` is into the text.
    fn place_in_original(self, new: usize) -> usize {
        new * self.original.tokens.len() / self.text.tokens.len().max(1)
    }

    /// Whether two tokens stand at about the same place, given that words move within a sentence.
    fn is_near(self, old: usize, new: usize) -> bool {
        old.abs_diff(self.place_in_original(new)) <= 6 + self.original.tokens.len() / 20
    }
}

/// How `text` differs from `original`. It may also use anything in `background`.
pub fn compare(original: &Text<'_>, background: &[Text<'_>], text: &Text<'_>, keep: Keep) -> Vec<Difference> {
    let pair = Pair { original, background, text, keep };
    let mut all = values::compare(pair);
    if pair.is_understood() {
        all.extend(order::swaps(pair));
        all.extend(order::bounds(pair));
        all.extend(negations::compare(original, text, keep));
        all.extend(names::compare(pair));
        all.extend(wording::promises(pair));
        all.extend(wording::choices(pair));
        for found in senses::compare(pair).into_iter().chain(insertions::compare(pair)).take(WORDS_MAX) {
            if !all.iter().any(|earlier| earlier.change.overlaps(&found.change)) {
                all.push(found);
            }
        }
    }
    all
}
