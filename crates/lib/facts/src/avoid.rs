//! Claims to avoid.

use std::ops::Range;

use crate::words::{Class, Word, avoid_leads, slice, words};

/// The rest of a line that starts like "Never claim".
pub(crate) fn after_lead(line: &str) -> Option<&str> {
    avoid_leads().iter().find_map(|lead| {
        let mut rest = line.chars();
        let is_next =
            |wanted| rest.next().is_some_and(|c| c.to_ascii_lowercase() == wanted || (c, wanted) == ('’', '\''));
        lead.chars().all(is_next).then_some(rest.as_str())
    })
}

/// The phrases that a line rules out: those in quotation marks, or else the items of its list.
pub(crate) fn phrases(line: &str) -> Vec<Vec<String>> {
    let mut items: Vec<&str> = line.split(['"', '“', '”', '\u{201E}', '«', '»']).skip(1).step_by(2).collect();
    let is_quoted = !items.is_empty();
    if !is_quoted {
        let rule = after_lead(line).unwrap_or(line);
        items = rule.split('(').next().unwrap_or(rule).split([',', ';']).collect();
    }
    let stems = |words: &[Word]| {
        words.iter().filter(|word| !word.is_function_word()).map(|word| word.stem.clone()).collect::<Vec<_>>()
    };
    let mut phrases = Vec::new();
    for item in items.into_iter().map(words) {
        for claim in item.split(|word| !is_quoted && word.is(Class::Conjunction)) {
            // "our bread is organic" also rules out "organic rolls"
            let mut parts = claim.rsplit(|word| !is_quoted && word.is(Class::Copula) && !word.is(Class::Price));
            phrases.extend(parts.find_map(|part| Some(stems(part)).filter(|stems| !stems.is_empty())));
        }
    }
    phrases
}

/// Where a text first makes the claim without denying it. `content` is its words without function words.
pub(crate) fn find(text: &str, content: &[&Word], phrase: &[String]) -> Option<Range<usize>> {
    content.windows(phrase.len()).enumerate().find_map(|(at, run)| {
        let span = run.first()?.span.start..run.last()?.span.end;
        let denies = |word: &&Word| {
            word.is(Class::Negation) && !slice(text, word.span.end..span.start).contains(['.', ',', '!', '?', '\n'])
        };
        let is_denied = || at.checked_sub(1).and_then(|before| content.get(before)).is_some_and(denies);
        (run.iter().map(|word| &word.stem).eq(phrase) && !is_denied()).then_some(span)
    })
}
