//! Claims to avoid.

use std::ops::Range;

use crate::words::{Class, Word, avoid_leads, slice, words};

#[derive(Debug, Clone)]
pub(crate) struct Phrase {
    /// As it was written.
    pub text: String,
    stems: Vec<String>,
}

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
pub(crate) fn phrases(line: &str) -> Vec<Phrase> {
    let mut items: Vec<&str> =
        line.split(['"', '“', '”', '\u{201E}', '«', '»', '「', '」']).skip(1).step_by(2).collect();
    let is_quoted = !items.is_empty();
    if !is_quoted {
        let rule = after_lead(line).unwrap_or(line);
        items = rule.split('(').next().unwrap_or(rule).split([',', ';', '、', '，']).collect();
    }
    let mut phrases = Vec::new();
    for item in items {
        for claim in words(item).split(|word| !is_quoted && word.is(Class::Conjunction)) {
            // "our bread is organic" also rules out "organic rolls"
            let mut parts = claim.rsplit(|word| !is_quoted && word.is(Class::Copula) && !word.is(Class::Price));
            phrases.extend(parts.find_map(|part| phrase(item, part)));
        }
    }
    phrases
}

fn phrase(item: &str, words: &[Word]) -> Option<Phrase> {
    let content: Vec<&Word> = words.iter().filter(|word| !word.is_function_word()).collect();
    let (start, end) = (content.first()?.span.start, content.last()?.span.end);
    // a word's span ends before a final combining accent or Thai tone mark
    let rest =
        slice(item, end..item.len()).trim_start_matches(|c| matches!(c, '\u{300}'..='\u{36F}' | '\u{E47}'..='\u{E4E}'));
    let text = slice(item, start..item.len() - rest.len()).to_owned();
    Some(Phrase { text, stems: content.iter().map(|word| word.stem.clone()).collect() })
}

/// Where a text first makes the claim without denying it. `content` is its words without function words, links and mentions.
/// `literal` are the places that have the phrase itself, as opposed to another form of its words.
pub(crate) fn find(text: &str, content: &[&Word], phrase: &Phrase, literal: Vec<Range<usize>>) -> Option<Range<usize>> {
    let runs = content.windows(phrase.stems.len()).filter(|run| run.iter().map(|word| &word.stem).eq(&phrase.stems));
    runs.filter_map(|run| Some(run.first()?.span.start..run.last()?.span.end)).chain(literal).find(|span| {
        let (before, rest) = content.split_at(content.partition_point(|word| word.span.end <= span.start));
        let denies = |word: &&Word| {
            word.is(Class::Negation) && !slice(text, word.span.end..span.start).contains(['.', ',', '!', '?', '\n'])
        };
        rest.first().is_some_and(|word| word.span.start < span.end) && !before.last().is_some_and(denies)
    })
}
