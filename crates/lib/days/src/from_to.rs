//! Reads "from … to …" around two values that are no days.

use std::ops::Range;

use crate::Reading;
use crate::tokens::{Sentence, before};
use crate::words::Word::{And, Except, From, Of, Shift, To, Until};

impl Reading<'_> {
    /// Whether the text leads from the value at `first` to the one at `second`, as both a change and a range do.
    pub fn leads_between(&self, first: &Range<usize>, second: &Range<usize>) -> bool {
        let leads = |sentence: &Sentence| {
            let at = |place: usize| sentence.tokens.partition_point(|token| token.span.start < place);
            let link = at(first.end);
            // "von 30 € auf 32 €"
            let is_other_link = sentence.tokens.get(link).is_some_and(|token| !token.text.is_empty())
                && !sentence.is(link, &[And, Until, Shift, Except]);
            sentence.is(before(at(first.start)), &[From, Of])
                && (sentence.is(link, &[To]) || is_other_link)
                && sentence.tokens.get(link + 1).is_some_and(|token| token.span.start == second.start)
        };
        self.sentences.iter().any(leads)
    }
}
