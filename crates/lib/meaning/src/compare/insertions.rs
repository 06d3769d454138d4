//! Words that are slipped into a sentence that otherwise stays as it was: "our spelt loaf" for "our loaf".

use std::collections::{HashMap, HashSet};

use super::{Change, Difference, Keep, Pair, Subject};
use crate::Text;
use crate::lexicon::Class;
use crate::tokens::{Gap, Shape, Token};

/// How many tokens on either side of the place must have kept their content.
const INTACT: usize = 3;

/// Articles and their like stand for each other.
fn anchor<'a>(text: &'a Text<'a>, at: usize) -> &'a str {
    match text.tokens.get(at) {
        Some(token) if token.term(Class::Article).is_some() => "the",
        Some(token) => &token.stem,
        None => ".",
    }
}

/// The beginning of a word, which "closure" shares with "closing".
fn root(token: &Token) -> &str {
    token.stem.char_indices().nth(4).and_then(|(end, _)| token.stem.get(..end)).unwrap_or(&token.stem)
}

pub(super) fn compare(pair: Pair<'_>) -> Vec<Difference> {
    let Pair { original, text, keep, .. } = pair;
    if keep == Keep::Nothing || pair.is_translation() {
        return Vec::new();
    }
    let known: HashSet<&str> = pair.sources().flat_map(|source| &source.tokens).map(root).collect();
    let kept: HashSet<&str> = text.tokens.iter().map(root).collect();
    let is_new = |token: &Token| token.is_content() && !token.in_value && !known.contains(root(token));
    let is_lost = |token: &Token| token.is_content() && !token.in_value && !kept.contains(root(token));
    let gaps: HashMap<(&str, &str), usize> =
        (1..original.tokens.len()).map(|at| ((anchor(original, at - 1), anchor(original, at)), at)).collect();
    let friendly: HashSet<usize> =
        text.senses().iter().filter(|one| one.sense.is_friendly()).flat_map(|one| one.tokens.clone()).collect();
    let inserted = text.tokens.iter().enumerate().filter(|(at, token)| {
        let before = at.wrapping_sub(1);
        let is_plain_word = is_new(token) && !token.capitalised && token.word.len() > 3 && !friendly.contains(at);
        let stands_apart = token.gap == Gap::Space && text.gap(at + 1) != Gap::Hyphen;
        let has_subject = [before, at + 1].into_iter().any(|at| text.is(at, Token::is_content));
        let is_intact = |place: &usize| {
            !original.slice(place.saturating_sub(INTACT)..place + INTACT).iter().any(is_lost)
                && text.shape(before) != Some(Shape::Symbol)
        };
        is_plain_word
            && stands_apart
            && has_subject
            && gaps.get(&(anchor(text, before), anchor(text, at + 1))).is_some_and(is_intact)
    });
    inserted.map(|(_, token)| Change::Added(token.span.clone()).of(Subject::Wording, false)).collect()
}
