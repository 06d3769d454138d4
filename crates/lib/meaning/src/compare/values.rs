//! Values that are changed, invented or left out.

use super::{Change, Difference, Keep, Pair, Subject, lists, order};
use crate::lexicon::Class;
use crate::read::Found;
use crate::tokens::{Gap, Shape};
use crate::value::{equal, within};
use crate::{Kind, Span, Text, Unit, Value};

const WEEKEND: u8 = 0b110_0000;
const EVERY_DAY: u8 = 0b111_1111;

/// The weekdays that these tokens name.
pub(super) fn weekdays_in(text: &Text<'_>, tokens: Span) -> u8 {
    text.values_in(tokens).fold(0, |all, found| if let Value::Weekdays(days) = found.value { all | days } else { all })
}

fn weekdays(text: &Text<'_>) -> u8 {
    weekdays_in(text, 0..usize::MAX)
}

/// As [`Value::follows`], but a range of weekdays needs all of its days.
pub(super) fn is_same(new: &Value, old: &Value) -> bool {
    if new.kind() == Kind::Weekday { new.follows_from(old) } else { new.follows(old) }
}

pub(super) fn has_digits(text: &Text<'_>, found: &Found) -> bool {
    text.slice(found.tokens.clone()).iter().any(|token| token.shape == Shape::Digits)
}

fn share_number(one: &Value, other: &Value) -> bool {
    let others = other.bare_numbers();
    one.bare_numbers().into_iter().any(|one| others.iter().any(|other| equal(one, *other)))
}

/// Whether `short`, in `text`, is `full` without its unit.
fn abbreviates(text: &Text<'_>, short: &Found, full: &Value) -> bool {
    let counts_something =
        text.is_understood() && text.is(short.tokens.end, |token| token.is_content() && token.gap != Gap::Line);
    match (&short.value, full) {
        (Value::Amount(_, Unit::None), Value::Amount(_, Unit::Percent | Unit::Currency(_))) if counts_something => {
            false
        }
        (Value::Amount(number, Unit::None), Value::Date { month, .. })
            if !text.is_understood() && equal(*number, f64::from(*month)) =>
        {
            true
        }
        (Value::Amount(number, Unit::None), Value::Time { minutes, .. }) if !text.is_understood() => {
            [minutes / 60, minutes / 60 % 12, minutes % 60].iter().any(|part| equal(*number, f64::from(*part)))
                || share_number(&short.value, full)
        }
        (Value::Amount(number, Unit::None), Value::Code(code)) => {
            code.get(1..).and_then(|rest| rest.parse().ok()) == Some(*number)
        }
        (Value::Amount(_, Unit::None), _) => share_number(&short.value, full),
        (Value::Amount(cents, Unit::Measure { dimension: "cent", .. }), Value::Amount(whole, Unit::Currency(_))) => {
            equal(cents / 100.0, *whole)
        }
        (Value::Amount(hours, _), Value::Time { minutes, .. }) => {
            text.has(short.tokens.end - 1, Class::Clock) && equal(hours * 60.0, f64::from(*minutes))
        }
        (Value::Time { minutes, .. }, Value::Amount(amount, Unit::Measure { dimension: "time", factor })) => {
            (text.has(short.tokens.start + 1, Class::Unit) || minutes % 60 > 0)
                && equal(f64::from(*minutes) * 60.0, amount * factor)
        }
        _ => false,
    }
}

/// The share that a percentage or a fraction states, or a ratio such as "9 out of 10" that `found` is part of.
fn share(text: &Text<'_>, found: &Found) -> Option<f64> {
    let ratio = |pair: &[Found]| {
        let [part, whole] = pair else { return None };
        let is_linked = part.tokens.end + text.term(part.tokens.end, Class::Ratio)?.length == whole.tokens.start;
        let is_own = is_linked && [part, whole].iter().any(|end| end.span == found.span);
        Some(part.value.amount()? / whole.value.amount()?).filter(|share| is_own && *share < 1.0)
    };
    match found.value {
        Value::Amount(percent, Unit::Percent) => Some(percent / 100.0),
        Value::Amount(fraction, Unit::None) if fraction < 1.0 => Some(fraction),
        Value::Amount(_, Unit::None) => text.values.windows(2).find_map(ratio),
        _ => None,
    }
}

/// Whether `other` says what `found` says in `own`.
pub(super) fn is_in(found: &Found, own: &Text<'_>, other: &Text<'_>) -> bool {
    match &found.value {
        Value::Weekdays(days) => return days & !weekdays(other) == 0,
        // "2 April nights" for "2 nights in April"
        Value::Date { day: Some(day), .. } if own.is(found.tokens.end, |next| next.is_content()) => {
            let is_count = |theirs: &Found| {
                theirs.value == Value::Amount(f64::from(*day), Unit::None)
                    && other.word(theirs.tokens.end) == own.word(found.tokens.end)
            };
            if other.values.iter().any(is_count) {
                return true;
            }
        }
        Value::Code(code) => {
            let mut words = other.written.split(|letter: char| !letter.is_alphanumeric() && !"-_".contains(letter));
            // the code SPRING isn't the season
            if words.any(|word| {
                word == own.quote(&found.span)
                    || (word.starts_with(char::is_uppercase) && word.len() > 7 && word.to_lowercase() == *code)
            }) {
                return true;
            }
        }
        // "a designer" for "1 designer"
        Value::Amount(1.0, Unit::None) if own.word(found.tokens.start.wrapping_sub(1)) != "#" => {
            let is_same_noun =
                |at: usize| own.language() != other.language() || own.word(found.tokens.end) == other.word(at + 1);
            if other.all(Class::Vague).any(|(at, term)| term.key == "1" && is_same_noun(at)) {
                return true;
            }
        }
        _ => {}
    }
    let has_share = |ours: f64| {
        let mut others = other.values.iter().filter(|theirs| {
            theirs.value.kind() != found.value.kind()
                || theirs.value.amount() < Some(1.0)
                || found.value.amount() < Some(1.0)
        });
        others.any(|theirs| share(other, theirs).is_some_and(|theirs| within(ours, theirs, 0.015)))
    };
    // "£6" isn't the "6" of a text whose "£2" is gone
    let replaces_another = || {
        let mut rivals = other.values.iter().filter(|rival| !rival.weak && rival.value.comparable(&found.value));
        rivals.any(|rival| !own.values.iter().any(|ours| ours.value.agrees(&rival.value)))
    };
    let is_price = |theirs: &Found| theirs.value.kind() == Kind::Money && found.value.kind() == Kind::Money;
    other.values.iter().any(|theirs| {
        found.value.follows_from(&theirs.value) || (is_price(theirs) && found.value.is_same_price(&theirs.value))
    }) || share(own, found).is_some_and(has_share)
        || other.values.iter().any(|theirs| {
            let is_taken = || own.values.iter().any(|ours| ours.value == theirs.value);
            (abbreviates(own, found, &theirs.value)
                && (!is_taken() || !own.is(found.tokens.end, |next| next.is_content())))
                || (abbreviates(other, theirs, &found.value) && !is_taken() && !replaces_another())
        })
}

/// Whether `new` is `old`, rounded, and a word such as "over" says so.
fn is_rounded(text: &Text<'_>, new: &Found, old: &Found) -> bool {
    let (Value::Amount(round, unit), Value::Amount(exact, theirs)) = (&new.value, &old.value) else { return false };
    let zeros = |number: f64| (0..12).take_while(|power| number % 10_f64.powi(*power) == 0.0).count();
    let fits = || match order::bound(text, new).map(|(key, _)| key) {
        Some("over") => round < exact,
        Some("under" | "nearly") => round > exact,
        Some("about") => true,
        _ => text.has(new.tokens.end - 1, Class::Scale) && within(*round, *exact, 0.01),
    };
    unit == theirs && within(*round, *exact, 0.1) && fits() && zeros(*round) > zeros(*exact)
}

/// Whether a source has the value, in any spelling or rounded.
pub(super) fn is_supplied(pair: Pair<'_>, new: &Found) -> bool {
    let text = pair.text;
    pair.sources().any(|source| is_in(new, text, source) || source.values.iter().any(|old| is_rounded(text, new, old)))
}

fn is_numeric(found: &Found) -> bool {
    !found.value.bare_numbers().is_empty()
}

pub(super) fn compare(pair: Pair<'_>) -> Vec<Difference> {
    let Pair { original, text, .. } = pair;
    let has_kind =
        |text: &Text<'_>, found: &Found| text.values.iter().any(|other| other.value.comparable(&found.value));
    let is_checked = |found: &&Found| {
        !found.weak
            && (pair.is_understood()
                || is_numeric(found)
                || found.value.kind() == Kind::Code
                || (has_kind(original, found) && has_kind(text, found)))
    };
    let mut lost: Vec<&Found> = original.values.iter().filter(is_checked).collect();
    lost.retain(|old| !is_in(old, original, text) && !text.values.iter().any(|new| is_rounded(text, new, old)));
    let mut all = Vec::new();
    for new in text.values.iter().filter(is_checked) {
        if is_supplied(pair, new)
            || (lists::counts_own_list(text, new)
                && !lost.iter().any(|old| original.word(old.tokens.end) == text.word(new.tokens.end)))
        {
            continue;
        }
        let same_number = lost.iter().position(|old| share_number(&old.value, &new.value));
        match same_number.or_else(|| lost.iter().position(|old| old.value.comparable(&new.value))) {
            Some(place) => all.extend(replaced(pair, lost.remove(place), new)),
            None => all.extend(added(pair, new)),
        }
    }
    all.extend(lost.into_iter().filter_map(|old| left_out(pair, old)));
    all.extend(changed_weak_value(pair));
    all
}

fn replaced(pair: Pair<'_>, old: &Found, new: &Found) -> Option<Difference> {
    let change = Change::Replaced(old.span.clone(), new.span.clone());
    Some(match (&old.value, &new.value) {
        // "order today" names no day
        (Value::Period(old), Value::Period("today"))
            if !["tomorrow", "yesterday"].contains(old) && !old.starts_with("next") =>
        {
            return None;
        }
        (Value::Period(_), _) => change.of(Subject::Wording, false),
        _ if is_numeric(new) && !share_number(&old.value, &new.value) => change.of(Subject::Number, true),
        (Value::Weekdays(days), _) if days.count_ones() == 6 => change.of(Subject::Value, false),
        (_, Value::Amount(_, Unit::None)) => change.of(Subject::Value, false),
        _ => change.of(Subject::Value, pair.is_understood() || new.value.kind() != Kind::Time),
    })
}

fn added(pair: Pair<'_>, new: &Found) -> Option<Difference> {
    let (change, text, known) = (Change::Added(new.span.clone()), pair.text, weekdays(pair.original));
    let names_day = pair.original.values.iter().any(|old| matches!(old.value.kind(), Kind::Weekday | Kind::Date));
    Some(match new.value {
        Value::Period("today") => return None,
        Value::Period(period) if period.starts_with("this") && (names_day || period == "this year") => return None,
        Value::Period(_) => change.of(Subject::Wording, false),
        Value::Weekdays(EVERY_DAY) if known == 0 => return None,
        Value::Weekdays(WEEKEND) if known & WEEKEND != 0 => return None,
        Value::Weekdays(_) | Value::Date { day: None, .. } => change.of(Subject::Value, false),
        Value::Code(ref code) => change.of(Subject::Value, code.len() > 3),
        _ => {
            let may_be_spelled = pair.original.lexicon.numbers.is_none() && pair.is_translation();
            let may_be_figurative = !has_digits(text, new) && new.value.kind() == Kind::Time;
            change.of(Subject::Number, !may_be_spelled && !may_be_figurative && !lists::is_label(text, new))
        }
    })
}

/// Whether it is the price, time or date of a statement that the text keeps.
fn is_essential(pair: Pair<'_>, old: &Found) -> bool {
    let clause = pair.original.slice(pair.original.clause(old.tokens.start));
    let words = clause.iter().filter(|token| token.is_content() && !token.in_value);
    let kept = words.clone().filter(|word| pair.text.tokens.iter().any(|token| token.stem == word.stem)).count();
    let has_another = pair.text.values.iter().any(|new| !new.weak && new.value.comparable(&old.value));
    !matches!(old.value.kind(), Kind::Number | Kind::Measure)
        && !has_another
        && kept >= 2
        && 4 * kept >= 3 * words.count()
}

fn left_out(pair: Pair<'_>, old: &Found) -> Option<Difference> {
    let Pair { original, text, keep, .. } = pair;
    let change = Change::Lost(old.span.clone());
    if old.value.kind() == Kind::Code {
        let is_new = |span| {
            !pair
                .sources()
                .any(|source| source.tokens.iter().any(|token| source.quote(&token.span) == text.quote(span)))
        };
        let other = text.tokens.iter().find(|token| token.all_capitals && token.word.len() > 3 && is_new(&token.span));
        if let Some(other) = other {
            return Some(Change::Replaced(old.span.clone(), other.span.clone()).of(Subject::Value, false));
        }
    }
    let keeps_date = text.values.iter().any(|new| matches!(new.value, Value::Date { day: Some(_), .. }));
    let is_beside_date = original.values.iter().any(|date| {
        date.value.kind() == Kind::Date
            && date.tokens.start <= old.tokens.end + 2
            && old.tokens.start <= date.tokens.end + 1
    });
    Some(match old.value {
        _ if keep == Keep::Nothing || lists::counts_own_list(original, old) => return None,
        // the date says it already
        Value::Weekdays(_) | Value::Period(_) | Value::Amount(2000.0..2100.0, Unit::None)
            if keeps_date && is_beside_date =>
        {
            return None;
        }
        Value::Period("tomorrow") if weekdays(text) == 0 => change.of(Subject::Wording, false),
        Value::Period(_) => return None,
        Value::Weekdays(EVERY_DAY) if weekdays(text) == 0 => return None,
        Value::Weekdays(WEEKEND | EVERY_DAY)
            if original.values.iter().any(|day| day.value == Value::Weekdays(weekdays(text))) =>
        {
            return None;
        }
        _ if is_numeric(old) => change.of(
            Subject::Number,
            (keep == Keep::Everything || is_essential(pair, old))
                && has_digits(original, old)
                && (text.is_understood() || !pair.is_translation()),
        ),
        _ => change.of(Subject::Value, false),
    })
}

/// "A month" for "a week", or "second shop" for "first shop".
fn changed_weak_value(pair: Pair<'_>) -> Option<Difference> {
    let Pair { original, text, .. } = pair;
    let lost: Vec<&Found> = original.values.iter().filter(|old| !is_in(old, original, text)).collect();
    let mut added = text.values.iter().filter(|new| new.weak && !pair.sources().any(|source| is_in(new, text, source)));
    added.find_map(|new| {
        let counts_the_same = |old: &Found| {
            original
                .is(old.tokens.end, |noun| noun.is_content() && text.is(new.tokens.end, |next| next.stem == noun.stem))
        };
        let old = lost.iter().find(|old| {
            (old.weak || pair.keep == Keep::Nothing)
                && old.value.comparable(&new.value)
                && (new.value.kind() != Kind::Number || counts_the_same(old))
        })?;
        Some(Change::Replaced(old.span.clone(), new.span.clone()).of(Subject::Value, false))
    })
}
