//! Words that are slipped into a sentence that otherwise stays as it was: "our spelt loaf" for "our loaf".

use std::collections::{HashMap, HashSet};

use super::{Change, Difference, Keep, Pair, Subject};
use crate::Text;
use crate::lexicon::Class;
use crate::senses::{Group, List, Sense};
use crate::tokens::{Gap, Token};

/// How many tokens on either side of the place must have kept their content.
const INTACT: usize = 2;
/// How far from the place a word with the same meaning may have stood.
const RELATED: usize = 10;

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

fn is_adverb(token: &Token) -> bool {
    ["ly", "mente"].iter().any(|ending| token.word.ends_with(ending))
}

/// Praise is, unless it claims something that the lists know, as "healthy" does.
fn is_friendly(text: &Text<'_>, at: usize) -> bool {
    text.senses_at(at).any(Sense::is_friendly)
        || (text.senses_at(at).any(|sense| sense == Sense { group: Group::TONE, side: 0 })
            && text.senses_at(at).all(|sense| sense.group.list == List::Thesaurus))
}

fn describes(text: &Text<'_>, at: usize) -> bool {
    let is_telling = |sense: Sense| match sense.group.list {
        List::Thesaurus => sense == Sense { group: Group::TONE, side: 1 },
        _ => true,
    };
    text.senses_at(at).any(is_telling)
        || ["ly", "ous", "ful", "less", "ish"].iter().any(|end| text.word(at).ends_with(end))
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
    // the words that nothing describes
    let bare = (0..original.tokens.len()).filter(|at| !original.is(at.wrapping_sub(1), Token::is_content));
    let bare: HashMap<&str, usize> = bare.map(|at| (anchor(original, at), at)).collect();
    let inserted = text.tokens.iter().enumerate().filter(|(at, token)| {
        let (before, after) = (at.wrapping_sub(1), at + 1);
        let is_plain_word = is_new(token) && !token.capitalised && (token.word.len() > 3 || describes(text, *at));
        let stands_apart = token.gap == Gap::Space && text.gap(after) != Gap::Hyphen;
        let precedes = text.is(after, Token::is_content);
        // an English or German adjective comes before its noun
        let may_follow = is_adverb(token) || !["en", "de"].contains(&text.language());
        let modifies = precedes || (may_follow && text.is(before, Token::is_content));
        if !is_plain_word || !stands_apart || !modifies || is_friendly(text, *at) {
            return false;
        }
        let lost = |place: usize, reach: usize| {
            (place.saturating_sub(reach)..place + reach).filter(|at| original.is(*at, is_lost))
        };
        let gap = gaps.get(&(anchor(text, before), anchor(text, after)));
        // a word that plainly judges or describes needs less proof, unless it may stand for one that is gone
        let leads = precedes && (is_adverb(token) || text.has(before, Class::Article));
        let may_stand_for = |old: usize| {
            (is_adverb(token) && original.is(old, is_adverb))
                || original.senses_at(old).any(|old| text.senses_at(*at).any(|new| new == old))
        };
        let is_unexplained =
            |place: &usize| lost(*place, 1).next().is_none() && !lost(*place, RELATED).any(may_stand_for);
        gap.is_some_and(|place| lost(*place, INTACT).next().is_none() && is_unexplained(place))
            || (describes(text, *at)
                && gap.or(bare.get(anchor(text, after)).filter(|_| leads)).is_some_and(is_unexplained))
    });
    inserted.map(|(_, token)| Change::Added(token.span.clone()).of(Subject::Wording, false)).collect()
}
