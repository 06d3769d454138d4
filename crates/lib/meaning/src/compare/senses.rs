//! Words that are replaced by their opposite or by another thing, and added words that change what is said.

use std::collections::{BTreeMap, HashSet};

use super::negations::{is_question, negator};
use super::{Change, Difference, Keep, Pair, Subject};
use crate::lexicon::Class;
use crate::senses::{Group, List, Sense, Use};
use crate::spelling::are_cognates;
use crate::{Span, Text};

/// How many uses of a group on either side of a place are compared with it. Keeps the work linear.
const REACH: usize = 16;
/// By how much an opposite must fit a place better than any word that would explain it.
const CLEAR: usize = 3;

/// A use of a sense, with what surrounds it.
struct Placed<'a> {
    sense: Sense,
    tokens: Span,
    word: &'a str,
    stem: &'a str,
    /// The stems of the nearest content words: before it, after it, and further away.
    context: [Option<&'a str>; 6],
    /// "Not expensive" and "less expensive" can stand for either side.
    is_denied: bool,
}

struct Side<'a> {
    text: &'a Text<'a>,
    groups: BTreeMap<Group, Vec<Placed<'a>>>,
    stems: HashSet<&'a str>,
}

fn is_denied(text: &Text<'_>, at: usize) -> bool {
    let before = text.clause(at).start.max(at.saturating_sub(4))..at;
    negator(text, at).is_some()
        || before.into_iter().any(|at| text.has(at, Class::Not))
        || text.has(at.wrapping_sub(1), Class::Less)
        || text.has(at + 1, Class::Without)
}

impl<'a> Side<'a> {
    fn new(text: &'a Text<'a>) -> Self {
        let mut groups = BTreeMap::<Group, Vec<Placed<'a>>>::new();
        for Use { sense, tokens } in text.senses() {
            let Some(token) = text.tokens.get(tokens.start) else { continue };
            let stem = |at: usize| {
                let near = text.tokens.get(at).filter(|near| near.sentence == token.sentence)?;
                (near.is_content() || near.in_value).then_some(near.stem.as_str())
            };
            let mut before = (tokens.start.saturating_sub(8)..tokens.start).rev().filter_map(stem);
            let mut after = (tokens.end..tokens.end + 8).filter_map(stem);
            groups.entry(sense.group).or_default().push(Placed {
                sense: *sense,
                tokens: tokens.clone(),
                word: &token.word,
                stem: &token.stem,
                context: [before.next(), after.next(), before.next(), after.next(), before.next(), after.next()],
                is_denied: is_denied(text, tokens.start),
            });
        }
        Self { text, groups, stems: text.tokens.iter().map(|token| token.stem.as_str()).collect() }
    }

    /// The uses of a group around the token at `at`.
    fn around(&self, group: Group, at: usize) -> &[Placed<'a>] {
        let all = self.groups.get(&group).map_or(&[][..], Vec::as_slice);
        let middle = all.partition_point(|one| one.tokens.start < at);
        all.get(middle.saturating_sub(REACH)..all.len().min(middle + REACH)).unwrap_or_default()
    }

    /// Whether the use is a word of its own, and no part of a name, a value, an idiom or a question.
    fn states(&self, one: &Placed<'_>) -> bool {
        let (text, at) = (self.text, one.tokens.start);
        let is_name = !text.lexicon.capitalises_nouns
            && !text.is_initial(at)
            && text.is(at, |token| token.capitalised && !token.all_capitals);
        !(one.is_denied || is_name || is_question(text, at) || text.is(at, |token| token.in_idiom || token.in_value))
    }
}

/// How much two uses stand in the same place: by the words around them, and by their position in a rewrite.
fn likeness(pair: Pair<'_>, old: &Placed<'_>, new: &Placed<'_>) -> usize {
    let near = usize::from(pair.keep > Keep::Nothing && pair.is_near(old.tokens.start, new.tokens.start));
    if pair.is_translation() {
        return CLEAR * near;
    }
    let shared = new.context.iter().filter(|stem| stem.is_some() && old.context.contains(stem)).count();
    let beside = old.context.iter().zip(&new.context).take(2).filter(|(old, new)| old.is_some() && old == new).count();
    near + shared + beside
}

/// The word of the original that `new` replaces with one of another side.
fn replaced<'a>(pair: Pair<'_>, original: &'a Side<'a>, text: &Side<'_>, new: &Placed<'_>) -> Option<&'a Placed<'a>> {
    let group = new.sense.group;
    let is_kept = |one: &Placed<'_>| original.stems.contains(one.stem) && text.stems.contains(one.stem);
    let olds = original.around(group, pair.place_in_original(new.tokens.start));
    let opposites = olds.iter().filter(|old| old.sense != new.sense && old.stem != new.stem && original.states(old));
    let (fit, old) =
        opposites.map(|old| (likeness(pair, old, new), old)).max_by_key(|(fit, old)| (!is_kept(old), *fit))?;
    // another word may stand for either of them, unless both texts have that word
    let stands_for = |one: &Placed<'_>, other: &Placed<'_>| {
        (one.sense == other.sense || (one.is_denied && group.list != List::Things))
            && (one.stem == other.stem || !is_kept(one) || pair.keep == Keep::Nothing)
    };
    let sources = olds.iter().filter(|other| stands_for(other, new)).map(|other| likeness(pair, other, new));
    let keepers = text.around(group, new.tokens.start).iter().filter(|other| stands_for(other, old));
    let rival = sources.chain(keepers.map(|other| likeness(pair, old, other))).max();
    let least = match (group.list, pair.keep) {
        (List::Thesaurus, keep) => CLEAR + usize::from(group == Group::TONE || keep == Keep::Nothing),
        (_, Keep::Nothing) => 2 + usize::from(pair.is_excerpt()),
        _ => 1,
    };
    let is_clear = match rival {
        Some(rival) => fit >= rival + CLEAR.max(least),
        None if pair.is_translation() => fit > 0 && !are_cognates(old.word, new.word),
        None => fit >= least && !is_kept(new) && !is_kept(old),
    };
    let is_shared = |sense: Sense| pair.text.senses_at(new.tokens.start).any(|other| other == sense);
    let mut meanings = pair.original.senses_at(old.tokens.start).filter(|sense| sense.group.list == List::Opposites);
    (is_clear && !meanings.any(is_shared)).then_some(old)
}

/// Whether no source can stand behind a thing or a loaded word.
fn is_invented(pair: Pair<'_>, known: &HashSet<Sense>, new: &Placed<'_>) -> bool {
    let Sense { group, side } = new.sense;
    let is_checked = match group.list {
        List::Opposites | List::Thesaurus => false,
        // the lists can't know every dish that a translator spells out
        List::Things => !new.sense.is_friendly() && (pair.keep == Keep::Nothing || !pair.is_translation()),
        // a draft or a reply may well call something else awful
        List::Loaded => {
            side == 0
                && !new.sense.is_friendly()
                && pair.keep > Keep::Nothing
                && !known.contains(&Sense { group, side: 1 })
        }
    };
    let has_word = |source: &Text<'_>| {
        let is_foreign = source.language() != pair.text.language();
        source.tokens.iter().any(|old| old.word.contains(new.stem) || (is_foreign && are_cognates(&old.word, new.word)))
    };
    is_checked && !known.contains(&new.sense) && !pair.sources().any(has_word)
}

pub(super) fn compare(pair: Pair<'_>) -> Vec<Difference> {
    let (original, text) = (Side::new(pair.original), Side::new(pair.text));
    let known: HashSet<Sense> = pair.sources().flat_map(Text::senses).map(|one| one.sense).collect();
    let given: HashSet<&str> =
        pair.background.iter().flat_map(|source| &source.tokens).map(|token| token.stem.as_str()).collect();
    let (mut all, mut seen) = (Vec::new(), HashSet::new());
    for new in text.groups.values().flatten().filter(|new| text.states(new) && !given.contains(new.stem)) {
        let span = pair.text.span(new.tokens.clone());
        let old = (new.sense.group.list != List::Loaded).then(|| replaced(pair, &original, &text, new)).flatten();
        if let Some(old) = old {
            all.push(Change::Replaced(pair.original.span(old.tokens.clone()), span));
        } else if seen.insert(new.sense) && is_invented(pair, &known, new) {
            all.push(Change::Added(span));
        }
    }
    all.sort_by_key(|change| matches!(change, Change::Added(_)));
    all.into_iter().map(|change| change.of(Subject::Wording, false)).collect()
}

/// Whether `other` says with an opposite what the "not" at `not` denies: "cheap" for "not expensive".
pub(super) fn restates(own: &Text<'_>, not: usize, other: &Text<'_>) -> bool {
    let has = |text: &Text<'_>, sense: Sense| text.senses().iter().any(|one| one.sense == sense);
    let denied = own.senses().iter().filter(|one| (not + 1..not + 4).contains(&one.tokens.start));
    denied.filter(|one| one.sense.group.list == List::Opposites && negator(own, one.tokens.start) == Some(not)).any(
        |one| {
            let opposite = one.sense.opposite();
            has(other, opposite) && !has(other, one.sense) && !has(own, opposite)
        },
    )
}
