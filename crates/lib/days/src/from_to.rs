//! Reads "from … to …" around two values that are no days, or an arrow between them.

use std::ops::Range;

use crate::Reading;
use crate::tokens::{Sentence, before};
use crate::words::Word::{And, Except, From, Of, Shift, To, Until};
use crate::words::{LANGUAGES, fold};

impl Reading<'_> {
    /// Whether the text leads from the value at `first` to the one at `second`, as both a change and a range do.
    pub fn leads_between(&self, first: &Range<usize>, second: &Range<usize>) -> bool {
        let leads = |sentence: &Sentence| {
            let at = |place: usize| sentence.tokens.partition_point(|token| token.span.start < place);
            let link = at(first.end);
            let next = at(second.start);
            let between = self.text.get(sentence.span(&(link..next))).unwrap_or_default();
            let is_arrow = at(first.start) < link && matches!(between, "→" | "->");
            // "up to" ends as "to" does, unlike "by"
            let last = fold(between.split_whitespace().next_back().unwrap_or_default());
            let ends_in_to =
                LANGUAGES.iter().filter_map(|language| language.get(&last)).any(|words| words.contains(&To));
            // "von 30 € auf 32 €"
            let is_other_link = sentence.tokens.get(link).is_some_and(|token| !token.text.is_empty())
                && !sentence.is(link, &[And, Until, Shift, Except]);
            let is_from_to =
                sentence.is(before(at(first.start)), &[From, Of]) && next == link + 1 && (ends_in_to || is_other_link);
            (is_arrow || is_from_to) && sentence.tokens.get(next).is_some_and(|token| token.span.start == second.start)
        };
        self.sentences.iter().any(leads)
    }
}
