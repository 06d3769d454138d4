//! What a text changes, adds or leaves out.

mod lists;
mod names;
pub(crate) mod negations;
mod order;
mod promises;
mod quotation;
mod rows;
mod values;

use crate::{Span, Text};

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
    /// Words such as "tomorrow" and "up to".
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
}

#[derive(Debug, Clone, Copy)]
struct Pair<'a> {
    original: &'a Text<'a>,
    background: &'a [Text<'a>],
    material: &'a [Text<'a>],
    text: &'a Text<'a>,
    keep: Keep,
}

impl<'a> Pair<'a> {
    fn sources(self) -> impl Iterator<Item = &'a Text<'a>> + Clone {
        std::iter::once(self.original).chain(self.background)
    }

    fn everything(self) -> impl Iterator<Item = &'a Text<'a>> + Clone {
        self.sources().chain(self.material)
    }

    fn is_understood(self) -> bool {
        self.original.is_understood() && self.text.is_understood()
    }

    fn is_translation(self) -> bool {
        self.original.language() != self.text.language()
    }

    /// Adds to the differences of the `values` those of what is said about them.
    fn with_statements(self, mut all: Vec<Difference>) -> Vec<Difference> {
        let swap = order::swaps(self).filter(|_| self.is_understood() || !self.is_translation());
        let moved = if self.is_translation() || self.keep > Keep::Nothing { Vec::new() } else { rows::moved(self) };
        all.extend(swap.filter(|swap| swap.certain || moved.is_empty()).map_or(moved, |swap| vec![swap]));
        if self.is_understood() {
            all.extend(order::bounds(self));
            all.extend(negations::compare(self.original, self.text, self.keep));
        } else {
            all.extend(negations::dropped_word(self.original, self.text));
        }
        all.extend(negations::turned_answer(self.original, self.text));
        all.extend(names::compare(self));
        all.extend(promises::compare(self));
        all
    }
}

/// How `text` differs from `original`. It may also use anything in `background`.
pub fn compare(original: &Text<'_>, background: &[Text<'_>], text: &Text<'_>, keep: Keep) -> Vec<Difference> {
    let pair = Pair { original, background, material: &[], text, keep };
    pair.with_statements(values::compare(pair))
}

/// What is certainly wrong in a post that rests on `quotation`. It may use anything in `background`, and what the rest of the
/// `material` says of the same thing.
pub fn mistakes(
    quotation: &Text<'_>,
    background: &[Text<'_>],
    material: &[Text<'_>],
    text: &Text<'_>,
) -> Vec<Difference> {
    let pair = Pair { original: quotation, background, material, text, keep: Keep::Nothing };
    let mut all = pair.with_statements(quotation::unsupported(pair));
    all.retain(|difference| difference.certain);
    if all.iter().all(|difference| difference.subject != Subject::Negation) {
        all.extend(negations::added_word(quotation, text));
    }
    all
}
