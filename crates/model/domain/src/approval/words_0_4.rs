//! How versions up to 0.4 looked for a step's words. Their logs only replay with exactly this, so it never changes.

use std::collections::BTreeSet;

use super::chain::{as_read, folded, texts};
use crate::post::Draft;
use crate::shown::contents;

pub(super) fn mentions(draft: &Draft, words: &BTreeSet<String>) -> bool {
    let words: Vec<String> = words.iter().map(|word| folded(word)).collect();
    let mentions = |text: &str| {
        let forms = [folded(text), as_read(text).to_lowercase()];
        words.iter().any(|word| forms.iter().any(|text| stands_in(text, word)))
    };
    let mentioned = draft.mentioned(&draft.mentions).into_iter();
    let mut handles = mentioned.flat_map(|contact| contact.handles.keys().map(|on| contact.shown_on(*on)));
    contents(draft).flat_map(texts).any(mentions)
        || handles.any(|handle| mentions(&handle))
        || draft.short_links.0.values().any(|short| mentions(short))
}

/// As a word of its own: "ad" does not stand in "bread".
fn stands_in(text: &str, word: &str) -> bool {
    let word = word.trim();
    let is_part = |c: Option<char>| c.is_some_and(char::is_alphanumeric);
    !word.is_empty()
        && text.match_indices(word).any(|(start, found)| {
            let before = text.get(..start).and_then(|before| before.chars().next_back());
            let after = text.get(start + found.len()..).and_then(|after| after.chars().next());
            // at an end that is no letter nothing can go on
            let open = |edge: Option<char>, beside| is_part(edge) && is_part(beside);
            !open(word.chars().next(), before) && !open(word.chars().next_back(), after)
        })
}
