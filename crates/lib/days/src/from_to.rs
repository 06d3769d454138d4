//! Reads "from … to …" around two values that are no days.

use std::ops::Range;

use crate::Reading;
use crate::tokens::before;
use crate::words::Word::{And, Change, Except, From, Of, Shift, To, Until};

/// The words around the values of "goes from $30 to $32". The same words may give a range.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FromTo {
    /// Where "from" starts, in bytes.
    pub start: usize,
    /// The word before it.
    pub verb: Range<usize>,
    /// Whether its sentence says that something changes.
    pub says_change: bool,
    /// French, Spanish, Portuguese or Italian.
    pub is_romance: bool,
}

impl Reading<'_> {
    /// `None` unless the text leads from the value at `first` to the one at `second`.
    pub fn around_values(&self, first: &Range<usize>, second: &Range<usize>) -> Option<FromTo> {
        let sentence = self.sentences.iter().find(|one| one.span(&(0..one.tokens.len())).contains(&first.start))?;
        let at = |place: usize| sentence.tokens.partition_point(|token| token.span.start < place);
        let lead = before(at(first.start));
        let link = at(first.end);
        let says_change = sentence.says(&[Change]);
        // "steigt von 30 € auf 32 €"
        let is_other_link = says_change
            && sentence.tokens.get(link).is_some_and(|token| !token.text.is_empty())
            && !sentence.is(link, &[And, Until, Shift, Except]);
        let is_linked = sentence.is(link, &[To]) || is_other_link;
        let is_next = sentence.tokens.get(link + 1)?.span.start == second.start;
        (sentence.is(lead, &[From, Of]) && is_linked && is_next).then_some(FromTo {
            start: sentence.tokens.get(lead)?.span.start,
            verb: sentence.tokens.get(before(lead))?.span.clone(),
            says_change,
            is_romance: sentence.is_romance(),
        })
    }
}
