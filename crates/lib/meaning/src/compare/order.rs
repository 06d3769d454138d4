//! Values that are all still there, but say something else: they are swapped, or "until" has become "from".

use std::collections::BTreeMap;

use super::rows::{Row, has_form};
use super::{Change, Difference, Pair, Subject, negations};
use crate::lexicon::Class;
use crate::read::Found;
use crate::tokens::Gap;
use crate::{Kind, Span, Text, Value};

/// Limits the work on a text that is mostly numbers.
const COMPARED_MAX: usize = 40;
const ROOT: usize = 5;

type Context = BTreeMap<String, f64>;

/// The phrase of this class before a value, and the bytes of both. Words such as "the" may stand between them.
fn lead(text: &Text<'_>, found: &Found, class: Class) -> Option<(&'static str, Span)> {
    let start = found.tokens.start;
    let skips = text.term_before(start, Class::Role).is_some_and(|role| role.key == "filler");
    let at = start - usize::from(skips);
    text.term_before(at, class).map(|term| (term.key, text.span(at - term.length..found.tokens.end)))
}

pub(super) fn bound(text: &Text<'_>, found: &Found) -> Option<(&'static str, Span)> {
    let has_plus = [found.tokens.end, found.tokens.start + 1].iter().any(|at| text.word(*at) == "+");
    lead(text, found, Class::Bound).or_else(|| has_plus.then(|| ("over", found.span.clone())))
}

/// Each value that both texts have exactly once.
fn shared<'a>(pair: Pair<'a>) -> Vec<(&'a Found, &'a Found)> {
    let only = |text: &'a Text<'a>, value: &Value| {
        let mut same = text
            .values
            .iter()
            .filter(|found| !found.weak && found.value.follows_from(value) && value.follows_from(&found.value));
        same.next().filter(|_| same.next().is_none())
    };
    let both = |new: &Found| only(pair.original, &new.value).zip(only(pair.text, &new.value));
    pair.text.values.iter().take(COMPARED_MAX).filter_map(both).collect()
}

/// Positive if `one` is the start or the old value and `other` the end or the new one; negative for the reverse.
fn direction(text: &Text<'_>, one: &Found, other: &Found) -> i32 {
    let rank = |found: &Found, partner: &Found| match lead(text, found, Class::Role) {
        Some(("old", _)) => -2,
        Some(("new", _)) => 1,
        _ => i32::from(text.skip_range(partner.tokens.end) == Some(found.tokens.start)),
    };
    (rank(other, one) - rank(one, other)).signum()
}

impl Text<'_> {
    fn skip_range(&self, at: usize) -> Option<usize> {
        self.term(at, Class::Range).map(|range| at + range.length)
    }
}

/// The words and values in a value's clause, weighted by their nearness. `partner` ends the clause.
fn context(text: &Text<'_>, found: &Found, partner: &Found) -> Context {
    let own = &found.tokens;
    let mut clause = text.clause(own.start);
    // a cell that has only the value is about the cells before it
    if text.word(clause.start) == "|" && text.keywords(clause.clone()).is_empty() {
        clause.start = text.line(own.start).start;
    }
    let feature = |at: usize| match text.values.iter().find(|other| !other.weak && other.tokens.contains(&at)) {
        Some(other) => (other.tokens.start == at).then(|| format!("{:?}", other.value)),
        None => {
            let token = text.tokens.get(at)?;
            let pole = negations::pole(text, at).map(|(term, holds)| format!("{} {holds}", term.key));
            // without a stemmer, a word's start stands for it
            let stem = token.stem.chars().take(if text.is_understood() { usize::MAX } else { ROOT }).collect();
            pole.or((token.is_content() || token.gap == Gap::Hyphen).then_some(stem))
        }
    };
    let is_own = |at: &usize| !partner.tokens.contains(at);
    let weights = [1.0, 0.5, 0.25];
    let before = (clause.start..own.start).rev().take_while(is_own).filter_map(feature).zip(weights);
    let noun = if text.is(own.end, |next| next.is_content()) && found.value.kind() == Kind::Number { 2.0 } else { 1.0 };
    before.chain((own.end..clause.end).take_while(is_own).filter_map(feature).zip([noun, 0.5, 0.25])).collect()
}

fn likeness(one: &Context, other: &Context) -> f64 {
    one.iter().filter_map(|(word, weight)| Some(weight * other.get(word)?)).sum()
}

/// "Saturday and Sunday" can be said in any order.
fn are_listed(text: &Text<'_>, one: &Found, other: &Found) -> bool {
    let between = one.tokens.end.min(other.tokens.end)..one.tokens.start.max(other.tokens.start);
    between.clone().any(|at| text.has(at, Class::Join) || text.word(at) == ",")
        && text.slice(between).iter().all(|token| token.in_value || !token.is_content())
        && !text.is(one.tokens.end.max(other.tokens.end), |next| next.is_content() && one.value.amount().is_some())
}

pub(super) fn swaps(pair: Pair<'_>) -> Option<Difference> {
    let (Pair { original, text, .. }, shared) = (pair, shared(pair));
    let pairs =
        shared.iter().enumerate().flat_map(|(at, one)| shared.iter().skip(at + 1).map(move |other| (*one, *other)));
    pairs.filter(|(one, other)| one.0.value.comparable(&other.0.value)).find_map(|((old_a, a), (old_b, b))| {
        let is_near = |one: &Found, other: &Found| one.tokens.start.abs_diff(other.tokens.start) <= 12;
        let turn = if is_near(a, b) && is_near(old_a, old_b) {
            direction(original, old_a, old_b) * direction(text, a, b)
        } else {
            0
        };
        let (was_a, was_b) = (context(original, old_a, old_b), context(original, old_b, old_a));
        let (is_a, is_b) = (context(text, a, b), context(text, b, a));
        let kept = likeness(&was_a, &is_a) + likeness(&was_b, &is_b);
        let crossed = [likeness(&was_a, &is_b), likeness(&was_b, &is_a)];
        let (is_reordered, both_crossed) =
            (old_a.tokens.start > old_b.tokens.start, crossed.iter().all(|score| *score > 0.0));
        let margin = crossed.iter().sum::<f64>() - kept;
        let in_one_clause = original.clause(old_a.tokens.start).contains(&old_b.tokens.start);
        let certain = match turn {
            -1 if margin > -1.5 || in_one_clause => is_reordered && margin >= 0.0,
            1 if margin < 1.5 || in_one_clause || is_reordered => return None,
            _ if a.value.kind() == Kind::Weekday
                && are_listed(original, old_a, old_b)
                && are_listed(text, a, b)
                && margin < 2.0 =>
            {
                return None;
            }
            // nothing ties either date to its subject in the original
            _ if is_day(a)
                && is_day(b)
                && kept == 0.0
                && (is_reordered || margin > 0.0)
                && !is_tied(pair, (a, b), (old_a, old_b))
                && !is_tied(pair, (b, a), (old_b, old_a)) =>
            {
                true
            }
            _ if margin > 0.0 && (both_crossed || is_reordered) => both_crossed && margin >= 1.5,
            _ if is_reordered
                && kept == 0.0
                && is_near(a, b)
                && a.value.amount().zip(b.value.amount()).is_none_or(|(a, b)| is_year(a) == is_year(b)) =>
            {
                false
            }
            _ => return None,
        };
        Some(Change::Swapped(a.span.clone(), b.span.clone()).of(Subject::Value, certain))
    })
}

/// Whether the first of the `new` values stands beside a word that only the row of the first `old` one has.
fn is_tied(pair: Pair<'_>, new: (&Found, &Found), old: (&Found, &Found)) -> bool {
    let row = Row::of(pair.text, new.0);
    let is_shared = row.tokens.contains(&new.1.tokens.start);
    let words = if is_shared { pair.text.keywords(pair.text.clause(new.0.tokens.start)) } else { row.context };
    let [own, other] = [old.0, old.1].map(|old| Row::of(pair.original, old).context);
    words.iter().any(|word| has_form(&own, word) && !has_form(&other, word))
}

/// The unit of time after a price, as in "£9 a month".
fn rate(text: &Text<'_>, found: &Found) -> Option<(&'static str, Span)> {
    let at = found.tokens.end + 1;
    let unit =
        text.term(at, Class::Unit).filter(|unit| unit.key.starts_with("time") && found.value.kind() == Kind::Money)?;
    Some((unit.key, text.span(found.tokens.start..at + unit.length)))
}

const fn is_day(found: &Found) -> bool {
    matches!(found.value, Value::Date { day: Some(_), .. })
}

fn is_year(number: f64) -> bool {
    (1900.0..2100.0).contains(&number)
}

pub(super) fn bounds(pair: Pair<'_>) -> Vec<Difference> {
    let side = |key: &str| match key {
        "over" | "from" => 1,
        "under" | "up-to" | "until" | "nearly" => -1,
        _ => 0,
    };
    let is_negative =
        |text: &Text<'_>, found: &Found| text.clause(found.tokens.start).any(|at| negations::is_negative(text, at));
    let changed = |(old, new): (&Found, &Found)| {
        if let Some(((was, from), (is, to))) = rate(pair.original, old).zip(rate(pair.text, new))
            && was != is
        {
            return Some(Change::Replaced(from, to).of(Subject::Value, true));
        }
        let (was, from) = bound(pair.original, old)?;
        let to = match bound(pair.text, new) {
            // "closed until Monday" is "open from Monday"
            Some((is, to))
                if side(was) * side(is) < 0 && is_negative(pair.original, old) == is_negative(pair.text, new) =>
            {
                to
            }
            None if was == "up-to" && new.value.kind() == Kind::Percent => new.span.clone(),
            _ => return None,
        };
        Some(Change::Replaced(from, to).of(Subject::Wording, false))
    };
    shared(pair).into_iter().filter_map(changed).collect()
}
