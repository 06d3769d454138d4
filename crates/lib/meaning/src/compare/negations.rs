//! Statements that are turned into their opposite.

use std::collections::{HashMap, HashSet};

use super::{Change, Difference, Keep, Subject};
use crate::lexicon::{Class, Term};
use crate::tokens::{Gap, Shape, Token};
use crate::{Span, Text};

/// Limits the work on a long source.
const COMPARED_MAX: usize = 40;
/// In tokens.
const SHORT_SOURCE: usize = 60;
/// So many words in a row repeat a statement.
const REPEATED_MIN: usize = 3;
/// Letters that a verb shares with its noun.
const ROOT: usize = 5;
const NOTS: [&str; 6] = ["ne", "nie", "nem", "non", "niet", "не"];

fn is_not(word: &str) -> bool {
    NOTS.iter().any(|not| word.starts_with(not))
}

/// The "free" of "gluten-free".
pub(super) fn is_suffix(text: &Text<'_>, at: usize) -> bool {
    text.has(at, Class::Without)
        && (text.gap(at) == Gap::Hyphen
            || text.term(at.wrapping_sub(1), Class::Claim).is_some_and(|claim| claim.length == 2))
}

/// Whether the word denies something, as "not", "closed" and "avoid" do.
pub(super) fn is_negative(text: &Text<'_>, at: usize) -> bool {
    [Class::Not, Class::Negative, Class::No].into_iter().any(|class| text.has(at, class)) || is_suffix(text, at)
}

/// The "not" that applies to the word at `at`.
pub(super) fn negator(text: &Text<'_>, at: usize) -> Option<usize> {
    let is_content = |at: &usize| text.is(*at, |token| token.is_content() && !token.in_value);
    let clause = text.clause(at);
    let applies = |not: &usize| match text.term(*not, Class::Not).map(|term| term.key) {
        None => false,
        Some("noun") => *not < at && !(*not + 1..at).any(|at| is_content(&at)),
        Some(_) if *not < at => {
            (*not + 1..at).filter(is_content).count() <= 2 && !(*not..at).any(|at| text.word(at) == ":")
        }
        Some(key) => key == "late" && *not - at <= 6,
    };
    (clause.start.max(at.saturating_sub(8))..clause.end.min(at + 7)).find(applies)
}

/// A word that has an opposite, and whether its positive form holds: both "closed" and "not open" give `false`.
pub(super) fn pole(text: &Text<'_>, at: usize) -> Option<(Term, bool)> {
    let term =
        [Class::Yes, Class::No].into_iter().filter_map(|class| text.term(at, class)).max_by_key(|term| term.length)?;
    (!is_suffix(text, at)).then(|| (term, (term.class == Class::Yes) == negator(text, at).is_none()))
}

/// The bytes of a clause, without the punctuation and the conjunction around it.
fn quote(text: &Text<'_>, at: usize) -> Span {
    let clause = text.clause(at);
    let near = clause.start.max(at.saturating_sub(7))..clause.end.min(at + 8);
    let mut words = near.filter(|at| {
        text.is(*at, |token| token.shape != Shape::Symbol || token.in_value) && !text.has(*at, Class::Join)
    });
    let first = words.next().unwrap_or(at);
    text.span(first..words.next_back().unwrap_or(first) + 1)
}

pub(super) fn is_question(text: &Text<'_>, at: usize) -> bool {
    text.word(text.sentence(at).end.wrapping_sub(1)) == "?"
}

fn opposites(original: &Text<'_>, text: &Text<'_>) -> Option<Difference> {
    let poles = |text: &Text<'_>| -> Vec<(usize, Term, bool)> {
        let all = (0..text.tokens.len()).filter_map(|at| pole(text, at).map(|(term, holds)| (at, term, holds)));
        all.filter(|(at, ..)| !is_question(text, *at)).collect()
    };
    let (old, new) = (poles(original), poles(text));
    let says = |all: &[(usize, Term, bool)], key: &str, holds: bool| {
        all.iter().copied().find(|one| one.1.key == key && one.2 == holds)
    };
    let is_bounded = |text: &Text<'_>, at: usize| {
        text.clause(at).any(|at| text.term(at, Class::Bound).is_some_and(|term| term.key == "until"))
    };
    new.iter().find_map(|&(at, term, holds)| {
        let (was_at, was, _) = says(&old, term.key, !holds)?;
        // "open until 6" is "closed at 6"
        let is_rephrased = is_bounded(original, was_at) != is_bounded(text, at);
        if is_rephrased || says(&old, term.key, holds).is_some() || says(&new, term.key, !holds).is_some() {
            return None;
        }
        let is_same_word = original.word(was_at) == text.word(at) && was.class == term.class;
        let denies = |text: &Text<'_>, at: usize| {
            let is_near = |other: usize| {
                text.has(other, Class::Not) || (text.clause(at).contains(&other) && is_negative(text, other))
            };
            text.sentence(at).any(|other| other != at && text.clause(other).start <= at && is_near(other))
        };
        let is_certain = denies(original, was_at) != denies(text, at);
        (is_certain || !is_same_word)
            .then(|| Change::Replaced(quote(original, was_at), quote(text, at)).of(Subject::Negation, is_same_word))
    })
}

/// What the other text does with a negated statement.
enum Fate {
    Kept,
    Absent,
    Affirmed { at: usize, certain: bool },
}

fn stems(tokens: &[Token]) -> Vec<&str> {
    tokens.iter().filter(|token| token.is_content()).map(|token| token.stem.as_str()).collect()
}

/// Whether `word` is `base` with a prefix such as "un".
fn is_prefixed(text: &Text<'_>, word: &str, base: &str) -> bool {
    base.len() > 3 && word.strip_suffix(base).is_some_and(|prefix| text.lexicon.negative_prefixes.contains(&prefix))
}

/// "Unwilling", which a translation may spell as "not willing".
fn is_english_negative(text: &Text<'_>, at: usize) -> bool {
    text.language() == "en"
        && text.word(at).strip_prefix("un").is_some_and(|base| base.len() > 4 && !base.starts_with("der"))
}

fn fate(own: &Text<'_>, not: usize, other: &Text<'_>) -> Fate {
    let mut clause = own.clause(not);
    let is_copy =
        |theirs: &[Token]| theirs.iter().map(|token| token.word.as_str()).eq(own.clause(not).map(|at| own.word(at)));
    if other.tokens.chunk_by(|one, next| one.clause == next.clause).any(is_copy) {
        return Fate::Kept;
    }
    clause.end = (not + 3..clause.end)
        .find(|at| own.is(*at, |token| token.word == ":" && !token.in_value))
        .unwrap_or(clause.end);
    let (before, after) = (stems(own.slice(clause.start..not)), stems(own.slice(not + 1..clause.end)));
    let Some(head) = after.first().filter(|_| !is_suffix(own, not)).or(before.last()).copied() else {
        return Fate::Kept;
    };
    let words = [before, after].concat();
    // "isn't closing" affirms
    let is_double = (not + 1..clause.end).any(|at| {
        own.is(at, |token| token.stem == head) && own.term(at, Class::Negative).is_some_and(|term| term.key.is_empty())
    });
    if is_double && !(0..other.tokens.len()).any(|at| is_negative(other, at)) {
        return Fate::Kept;
    }
    let elsewhere: HashSet<&str> =
        [0..clause.start, clause.end..usize::MAX].into_iter().flat_map(|tokens| stems(own.slice(tokens))).collect();
    let has_own_source = (0..own.tokens.len()).any(|at| !clause.contains(&at) && is_negative(own, at));
    let repeats_head = stems(&own.tokens).iter().filter(|word| **word == head).count() > 1;
    let keeps_head = stems(&other.tokens).contains(&head);
    // in "not cancelled", another "cancelled" doesn't stand for the "not"
    let denies = |at: usize| {
        // "card only" can stand for "no cash", but "cash only" can't
        if other.term(at, Class::Negative).is_some_and(|term| term.key == "only") {
            return !keeps_head
                && !other.is(at.wrapping_sub(1), |token| {
                    token.is_content() && !token.in_value && words.contains(&token.stem.as_str())
                });
        }
        other.has(at, Class::Not)
            || other.is(at, |token| {
                is_prefixed(other, &token.stem, head)
                    || ((is_negative(other, at)
                        || (is_english_negative(other, at) && !elsewhere.contains(token.stem.as_str())))
                        && !words.contains(&token.stem.as_str()))
            })
    };
    let (mut best, mut start, mut has_stand_in) = (None, 0, false);
    for tokens in other.tokens.chunk_by(|one, next| one.clause == next.clause) {
        let (range, theirs) = (start..start + tokens.len(), stems(tokens));
        start = range.end;
        let (shared, has_head) = (words.iter().filter(|word| theirs.contains(word)).count(), theirs.contains(&head));
        // the "eggs" of "no nuts, eggs or milk"
        let is_item = tokens.iter().filter(|token| token.shape != Shape::Symbol).count() <= 3
            && !theirs.is_empty()
            && theirs.len() + 2 >= tokens.len()
            && other.term(range.start, Class::Join).is_none_or(|join| join.key == "list");
        let is_denied =
            range.clone().any(denies) || (is_item && (other.sentence(range.start).start..range.start).any(denies));
        let is_about_something_else = || theirs.iter().filter(|word| elsewhere.contains(*word)).count() > shared;
        let is_plain = shared > 0 || theirs.len() <= 1 || range.clone().any(|at| other.has(at, Class::No));
        if is_denied && (has_head || (is_plain && !is_about_something_else())) {
            return Fate::Kept;
        }
        has_stand_in |= is_denied && (!is_about_something_else() || !has_own_source);
        let matches = if has_head {
            !(repeats_head && is_about_something_else())
        } else {
            // "alcohol-free" denies only the alcohol
            !is_suffix(own, not) && shared >= 2 && 2 * shared >= words.len()
        };
        if !is_denied && matches && !is_question(other, range.start) {
            let at = range.clone().find(|at| other.is(*at, |token| token.stem == head)).unwrap_or(range.start);
            let certain = has_head && shared >= 2 && 4 * shared >= 3 * words.len()
                && (3 * shared > 2 * theirs.len() || (shared == words.len() && shared > 2))
                // an aside such as "(no glass bottles)" has no verb, so a text with its own may still forbid the thing
                && own.word(not.wrapping_sub(1)) != "(";
            best = best.max(Some((certain, shared, at)));
        }
    }
    best.map_or(if has_stand_in { Fate::Kept } else { Fate::Absent }, |(certain, _, at)| Fate::Affirmed { at, certain })
}

fn negators(text: &Text<'_>) -> Vec<usize> {
    let all = (0..text.tokens.len()).filter(|at| text.has(*at, Class::Not) || is_suffix(text, *at));
    all.filter(|at| !is_question(text, *at)).take(COMPARED_MAX).collect()
}

/// Whether the other text says the same with an opposite: "still on" for "not cancelled".
fn is_restated(own: &Text<'_>, not: usize, other: &Text<'_>) -> bool {
    let meaning = |text: &Text<'_>, at: usize| pole(text, at).map(|(term, holds)| (term.key, holds));
    let mut negated = own.clause(not).filter_map(|at| meaning(own, at).filter(|_| negator(own, at) == Some(not)));
    negated.any(|ours| ours.1 && (0..other.tokens.len()).any(|at| meaning(other, at) == Some(ours)))
}

pub(crate) fn compare(original: &Text<'_>, text: &Text<'_>, keep: Keep) -> Vec<Difference> {
    if let Some(difference) = opposites(original, text) {
        return vec![difference];
    }
    let is_translation = original.language() != text.language();
    let judge = |own: &Text<'_>, not: usize, other: &Text<'_>| {
        // "Thursday, not Tuesday" for "moved to Thursday"
        let names_old_value = own.has(not, Class::Role)
            && own.is(not + 1, |next| next.in_value)
            && other.all(Class::Role).any(|(_, role)| role.key == "move");
        if names_old_value || is_restated(own, not, other) {
            return Fate::Kept;
        }
        if !is_translation {
            return fate(own, not, other);
        }
        let mut clauses: Vec<usize> = negators(own).into_iter().map(|at| own.sentence(at).start).collect();
        clauses.dedup();
        let theirs = (0..other.tokens.len()).filter(|at| {
            is_negative(other, *at)
                || is_english_negative(other, *at)
                || other.term(*at, Class::Idiom).is_some_and(|idiom| idiom.key == "not")
        });
        if theirs.count() >= clauses.len() { Fate::Kept } else { Fate::Absent }
    };
    let lost = negators(original).into_iter().filter_map(|not| match judge(original, not, text) {
        Fate::Affirmed { at, certain } => Some((Change::Replaced(quote(original, not), quote(text, at)), certain)),
        Fate::Absent if keep > Keep::Nothing => Some((Change::Lost(quote(original, not)), false)),
        _ => None,
    });
    let added = negators(text).into_iter().filter_map(|not| match judge(text, not, original) {
        Fate::Affirmed { certain: false, .. }
            if text.term(not, Class::Not).is_some_and(|term| term.key == "relief") =>
        {
            None
        }
        Fate::Affirmed { at, certain } => {
            // "Not with our pumps." denies the sentence before it
            let is_reply = text.is_initial(not) && !text.is(not + 1, Token::is_content);
            Some((Change::Replaced(quote(original, at), quote(text, not)), certain && !is_reply))
        }
        Fate::Absent if is_translation && keep > Keep::Nothing => Some((Change::Added(quote(text, not)), false)),
        _ => None,
    });
    let mut all: Vec<Difference> =
        lost.chain(added).map(|(change, certain)| change.of(Subject::Negation, certain)).collect();
    all.extend(changed_prefix(original, text).filter(|_| all.is_empty() && !is_translation));
    all.dedup();
    all
}

/// Without word lists: the text repeats a statement word for word, but for a word or a prefix that looks like the "not" of most
/// European languages.
pub(super) fn dropped_word(original: &Text<'_>, text: &Text<'_>) -> Option<Difference> {
    let denials =
        original.tokens.iter().enumerate().filter(|(at, token)| is_not(&token.word) && !is_question(original, *at));
    denials.take(COMPARED_MAX).find_map(|(not, token)| {
        let prefixed = ["ne", "nie", "не"].iter().filter_map(|prefix| token.word.strip_prefix(prefix));
        let prefixed = prefixed.filter(|base| base.chars().count() > 3).map(|base| (base, not + 1));
        let is_apart = NOTS.contains(&token.word.as_str()) && original.sentence(not).contains(&(not + 1));
        let apart = is_apart.then(|| (original.word(not + 1), not + 2));
        let repeats = |at: usize, (word, next): (&str, usize)| {
            let is_beside = |ours: usize, theirs: usize| {
                text.shape(ours) == Some(Shape::Word) && text.word(ours) == original.word(theirs)
            };
            text.shape(at) == Some(Shape::Word)
                && text.word(at) == word
                && (is_beside(at + 1, next) || is_beside(at.wrapping_sub(1), not.wrapping_sub(1)))
                && !text.sentence(at).any(|at| is_not(text.word(at)))
                && !is_question(text, at)
        };
        let at =
            apart.into_iter().chain(prefixed).find_map(|rest| (0..text.tokens.len()).find(|at| repeats(*at, rest)))?;
        Some(Change::Replaced(quote(original, not), quote(text, at)).of(Subject::Negation, true))
    })
}

/// A "not" and its verb stand before the very words that the original affirms, of the same verb or the same subject.
pub(super) fn added_word(original: &Text<'_>, text: &Text<'_>) -> Option<Difference> {
    let is_plain_not = |at: &usize| match text.term(*at, Class::Not) {
        Some(term) => term.key.is_empty(),
        // the Italian "ne" is a pronoun
        None => !text.is_understood() && text.word(*at) != "ne" && NOTS.contains(&text.word(*at)),
    };
    let denies = |at: usize| is_negative(original, at) || (!original.is_understood() && is_not(original.word(at)));
    let nots = (0..text.tokens.len()).filter(is_plain_not).filter(|at| !is_question(text, *at));
    nots.take(COMPARED_MAX).find_map(|not| {
        let clause = text.clause(not);
        let verb = not + text.term(not, Class::Not).map_or(1, |term| term.length);
        let root = text.keywords(verb..verb + 1).pop()?.chars().take(ROOT).collect::<String>();
        let subject = if text.is_understood() { text.keywords(clause.start..not).pop() } else { None };
        let is_repeated = |ours: usize, theirs: usize| {
            let is_same = |step: usize| {
                text.shape(ours + step) == Some(Shape::Word) && text.word(ours + step) == original.word(theirs + step)
            };
            (0..REPEATED_MIN).all(is_same)
                && ours + REPEATED_MIN <= clause.end
                && text.keywords(verb + 1..ours).is_empty()
                && !text.keywords(ours..ours + REPEATED_MIN).is_empty()
        };
        let is_affirmed = |at: usize| {
            let has_verb = original.keywords(original.sentence(at)).iter().any(|word| word.starts_with(&root));
            let has_subject = subject.is_some_and(|subject| original.keywords(original.line(at)).contains(&subject));
            let is_denied = (original.sentence(at).start..original.clause(at).end).any(denies);
            (has_verb || has_subject) && !is_denied && !is_question(original, at)
        };
        let mut repeated = (0..original.tokens.len()).filter(|at| (verb..verb + 3).any(|ours| is_repeated(ours, *at)));
        // the original may say both, of different things
        let at = repeated.clone().next().filter(|_| repeated.all(is_affirmed))?;
        Some(Change::Replaced(quote(original, at), quote(text, not)).of(Subject::Negation, true))
    })
}

/// The questions with a short answer that stands alone: each one's tokens with the answer, and whether that is a "no".
fn answers(text: &Text<'_>) -> Vec<(Span, bool)> {
    let is_answered = |mark: &usize| {
        let stands_alone = ["", ".", ",", "!"].contains(&text.word(mark + 2));
        text.word(*mark) == "?"
            && text.is(mark + 1, |answer| answer.shape == Shape::Word && answer.word.chars().count() <= 4)
            && stands_alone
    };
    // in most European languages, "no" starts with an N and "yes" doesn't
    let answer = |mark: usize| (text.sentence(mark).start..mark + 2, text.word(mark + 1).starts_with(['n', 'н']));
    (0..text.tokens.len()).filter(is_answered).take(COMPARED_MAX).map(answer).collect()
}

/// A question of the original that the text answers the other way.
pub(super) fn turned_answer(original: &Text<'_>, text: &Text<'_>) -> Option<Difference> {
    let about = |text: &Text<'_>, tokens: &Span| {
        HashSet::<String>::from_iter(stems(text.slice(tokens.start..tokens.end - 1)).into_iter().map(str::to_owned))
    };
    let known = answers(original);
    answers(text).into_iter().find_map(|(ours, is_no)| {
        let asked = Some(about(text, &ours)).filter(|asked| !asked.is_empty())?;
        let (theirs, _) = known.iter().find(|(theirs, was_no)| *was_no != is_no && about(original, theirs) == asked)?;
        Some(Change::Replaced(original.span(theirs.clone()), text.span(ours)).of(Subject::Negation, true))
    })
}

/// Where each word first stands.
fn places<'a>(text: &'a Text<'_>) -> HashMap<&'a str, usize> {
    text.tokens.iter().enumerate().rev().map(|(at, token)| (token.word.as_str(), at)).collect()
}

/// "Suitable" for "unsuitable", or the reverse.
fn changed_prefix(original: &Text<'_>, text: &Text<'_>) -> Option<Difference> {
    let find = |own: &Text<'_>, other: &Text<'_>| {
        let (ours, others) = (places(own), places(other));
        own.tokens.iter().enumerate().find_map(|(at, token)| {
            let mut bases = own.lexicon.negative_prefixes.iter().filter_map(|prefix| token.word.strip_prefix(prefix));
            let base = bases.find(|base| base.len() > 3)?;
            let theirs =
                *others.get(base).filter(|_| !ours.contains_key(base) && !others.contains_key(token.word.as_str()))?;
            // "display" isn't the opposite of a "play" somewhere else
            let is_beside =
                |step: isize| own.word(at.wrapping_add_signed(step)) == other.word(theirs.wrapping_add_signed(step));
            let is_in_place = own.tokens.len().max(other.tokens.len()) <= SHORT_SOURCE || is_beside(-1) || is_beside(1);
            (is_in_place && negator(own, at).is_some() == negator(other, theirs).is_some())
                .then(|| (token.span.clone(), other.span(theirs..theirs + 1)))
        })
    };
    let (from, to) = find(original, text).or_else(|| find(text, original).map(|(to, from)| (from, to)))?;
    Some(Change::Replaced(from, to).of(Subject::Negation, false))
}
