//! Promises that no source makes, and words that are replaced by a contrasting one.

use std::collections::{HashMap, HashSet};

use super::negations::{is_suffix, negator};
use super::{Change, Difference, Pair, Subject};
use crate::lexicon::{Class, Term};
use crate::{Kind, Text};

fn supports(source: &Text<'_>, key: &str) -> bool {
    let count = |kind: Kind| source.values.iter().filter(|found| found.value.kind() == kind).count();
    let mut terms = [Class::Promise, Class::Claim, Class::Support].into_iter().flat_map(|class| source.all(class));
    terms.any(|(at, term)| term.key == key && !is_suffix(source, at))
        || (key == "discount" && (count(Kind::Percent) + count(Kind::Code) > 0 || count(Kind::Money) > 1))
}

pub(super) fn promises(pair: Pair<'_>) -> Vec<Difference> {
    let text = pair.text;
    let (mut all, mut supported) = (Vec::<(&str, Difference)>::new(), HashMap::new());
    for (at, term) in text.all(Class::Promise).chain(text.all(Class::Claim)) {
        if is_suffix(text, at) || negator(text, at).is_some() || all.iter().any(|(key, _)| *key == term.key) {
            continue;
        }
        let (clause, end) = (text.clause(at), at + term.length);
        // what is free
        let near =
            (end..end + 2).chain(at.saturating_sub(2)..=at).filter(|near| term.key == "free" && clause.contains(near));
        let offer = near.into_iter().find_map(|near| Some((near, text.term(near, Class::Offer)?.key)));
        let is_offered = |key: &str| {
            let is_free = |source: &Text<'_>, at: usize| {
                source.slice(source.sentence(at)).iter().flat_map(|token| &token.terms).any(|term| term.key == "free")
            };
            key.is_empty()
                || pair
                    .sources()
                    .any(|source| source.all(Class::Offer).any(|(at, term)| term.key == key && is_free(source, at)))
        };
        let is_supported =
            *supported.entry(term.key).or_insert_with(|| pair.sources().any(|source| supports(source, term.key)));
        if !is_supported || offer.is_some_and(|(_, key)| !is_offered(key)) {
            let tokens = offer.map_or(at..end, |(near, _)| at.min(near)..end.max(near + 1));
            let certain = !is_supported && (term.class == Class::Promise || offer.is_some());
            all.push((term.key, Change::Added(text.span(tokens)).of(Subject::Promise, certain)));
        }
    }
    all.into_iter().map(|(_, difference)| difference).collect()
}

/// A key such as `season spring` names a group and one of its members.
pub(super) fn choices(pair: Pair<'_>) -> Vec<Difference> {
    let Pair { original, text, .. } = pair;
    let keys = |text: &Text<'_>| text.all(Class::Choice).map(|(_, term)| term.key).collect::<HashSet<_>>();
    let (kept, mut known) = (keys(text), pair.sources().flat_map(keys).collect::<HashSet<_>>());
    let group = |term: Term| term.key.split(' ').next();
    let is_denied =
        |text: &Text<'_>, at: usize| text.clause(at).any(|at| text.has(at, Class::Not) || text.has(at, Class::No));
    let added = text.all(Class::Choice).filter(|(_, new)| known.insert(new.key));
    let replaced = |(at, new): (usize, Term)| {
        let mut lost =
            original.all(Class::Choice).filter(|(_, old)| group(*old) == group(new) && !kept.contains(old.key));
        let is_in_place = |was_at: usize| {
            let near = |at: usize| at.saturating_sub(3)..at + 4;
            let mut words = text.slice(near(at)).iter().filter(|word| word.is_content() || word.in_value);
            !pair.is_excerpt() || words.any(|word| original.slice(near(was_at)).iter().any(|old| old.stem == word.stem))
        };
        let (was_at, old) =
            lost.find(|(was_at, _)| is_denied(original, *was_at) == is_denied(text, at) && is_in_place(*was_at))?;
        let change = Change::Replaced(original.span(was_at..was_at + old.length), text.span(at..at + new.length));
        Some(change.of(Subject::Wording, false))
    };
    added.filter_map(replaced).collect()
}
