//! The values of a post that neither its quotation nor the rest of the material has.
//!
//! A *rival* is a quoted value of the same kind that the post leaves out, and whose place another may have taken. A price, a time,
//! a date or a figure always needs a source. A small count, a weekday or a month is wrong only in a rival's place, because a writer
//! also counts tips and sets a scene.

use super::lists::{self, COUNT_MAX};
use super::negations::is_negative;
use super::rows::{Row, has_form, share_word};
use super::values::{has_digits, is_in, is_same, is_supplied, weekdays_in};
use super::{Change, Difference, Pair, Subject};
use crate::lexicon::Class;
use crate::read::Found;
use crate::tokens::{Gap, Shape, is_form_of};
use crate::{Kind, Span, Text, Unit, Value};

const WEEKEND: u8 = 0b110_0000;
const PHONE_DIGITS_MIN: usize = 7;
/// Of one text's values, and of the places where the material has one of them.
const COMPARED_MAX: usize = 100;

pub(super) fn unsupported(pair: Pair<'_>) -> Vec<Difference> {
    let Pair { original, text, .. } = pair;
    let mut changes = Vec::new();
    let mut settled = Vec::new();
    for (tokens, digits) in phone_numbers(text) {
        let mut parts = text.values_in(tokens.clone());
        let is_given =
            |source: &Text<'_>| phone_numbers(source).iter().any(|(_, theirs)| is_same_phone(&digits, theirs));
        if pair.everything().any(is_given) {
            settled.push(tokens);
        } else if parts.clone().all(|part| matches!(part.value.kind(), Kind::Number | Kind::Code))
            && !parts.all(|part| is_supplied(pair, part))
        {
            changes.push(Change::Added(text.span(tokens.clone())));
            settled.push(tokens);
        }
    }
    let dropped = original.values.iter().filter(|old| !old.weak).take(4 * COMPARED_MAX);
    let is_dropped = |old: &&Found| match old.value {
        Value::Weekdays(_) => text.values.iter().all(|new| new.value != old.value),
        _ => !is_in(old, original, text),
    };
    let dropped = Vec::from_iter(dropped.filter(is_dropped).map(|old| Row::of(original, old)));
    for new in text.values.iter().filter(|new| !new.weak).take(COMPARED_MAX) {
        let rivals = Vec::from_iter(dropped.iter().filter(|old| is_rival(pair, old.value, new)));
        let is_settled = settled.iter().any(|phone| phone.contains(&new.tokens.start));
        let is_quoted = is_supplied(pair, new) && !rivals.iter().any(|old| is_narrowed(old.value, new));
        let is_quoted = is_quoted || original.values.iter().any(|old| lacks_only_unit(original, old, new));
        if is_settled || is_quoted || !needs_source(pair, new, &rivals) || is_in_material(pair, new, &rivals) {
            continue;
        }
        // a bouquet's price doesn't correct that of a workshop
        let words = text.keywords(0..usize::MAX);
        let corrects = |old: &Row<'_>| words.is_empty() || old.context.is_empty() || share_word(&words, &old.context);
        changes.push(match rivals.as_slice() {
            [only] if new.value.kind() != Kind::Number && corrects(only) => {
                Change::Replaced(only.value.span.clone(), new.span.clone())
            }
            _ => Change::Added(new.span.clone()),
        });
    }
    changes.into_iter().map(|change| change.of(Subject::Value, true)).collect()
}

/// The groups of digits that read as one long number, as "(020) 555-0142" does, and their digits.
fn phone_numbers(text: &Text<'_>) -> Vec<(Span, String)> {
    let mut groups: Vec<(Span, String)> = Vec::new();
    for (at, token) in text.tokens.iter().enumerate().filter(|(_, token)| token.shape == Shape::Digits) {
        let is_joined = |(last, _): &&mut (Span, String)| {
            (last.end..at).all(|at| ["-", "/", "(", ")"].contains(&text.word(at)))
                && (last.end..=at).all(|at| text.gap(at) != Gap::Line)
        };
        // a call from abroad drops the zero in "+49 (0)30"
        let digits: String = token.word.chars().filter(|digit| digit.is_ascii_digit() && token.word != "0").collect();
        match groups.last_mut().filter(is_joined) {
            Some((last, all)) => (last.end, *all) = (at + 1, format!("{all}{digits}")),
            None => groups.push((at..at + 1, digits)),
        }
    }
    groups.retain(|(_, digits)| digits.trim_start_matches('0').len() >= PHONE_DIGITS_MIN);
    groups
}

/// Their line may list two numbers, and only one side may have the country's code.
fn is_same_phone(ours: &str, theirs: &str) -> bool {
    theirs.contains(ours.trim_start_matches('0')) || ours.ends_with(theirs.trim_start_matches('0'))
}

/// "9.00–17.00", or the "45" of a price list. A small number by itself could be anything.
fn lacks_only_unit(original: &Text<'_>, old: &Found, new: &Found) -> bool {
    let is_telling = old.value.amount() > Some(COUNT_MAX)
        || original.quote(&old.span).contains(['.', ','])
        || neighbours(original, old).into_iter().flatten().any(|at| original.word(at) == "-");
    old.value.kind() == Kind::Number && is_telling && is_same(&new.value, &old.value)
}

fn is_year(found: &Found) -> bool {
    matches!(found.value, Value::Amount(1800.0..2200.0, Unit::None))
}

fn is_rival(pair: Pair<'_>, old: &Found, new: &Found) -> bool {
    let is_hour = old.value.kind() == Kind::Time && new.value.kind() == Kind::Number;
    (old.value.comparable(&new.value) && is_year(old) == is_year(new))
        || (is_hour && shares_neighbour(pair.original, old, pair.text, new))
}

/// "Wednesday to Saturday" for "Tuesday to Saturday".
fn is_narrowed(old: &Found, new: &Found) -> bool {
    let is_range = |found: &Found| {
        found.tokens.len() > 1 && matches!(found.value, Value::Weekdays(days) if (3..7).contains(&days.count_ones()))
    };
    is_range(old) && is_range(new) && new.value.follows_from(&old.value)
}

/// Whether a dash or a word such as "to" joins two weekdays. "Or" and "and" can't be told from it, so the earlier day must be first.
fn is_range_end(text: &Text<'_>, one: &Found, other: &Found) -> bool {
    let [ours, theirs] = [one, other].map(|day| weekdays_in(text, day.tokens.clone()));
    theirs != 0 && theirs != ours && (ours < theirs) == (one.tokens.start < other.tokens.start)
}

/// The positions of the words on either side of a value, within its line.
fn neighbours(text: &Text<'_>, found: &Found) -> [Option<usize>; 2] {
    let end = found.tokens.end;
    // a comma may stand between a street and its number
    let start = found.tokens.start - usize::from(text.word(found.tokens.start.wrapping_sub(1)) == ",");
    [start.checked_sub(1).filter(|_| text.gap(start) != Gap::Line), (text.gap(end) != Gap::Line).then_some(end)]
}

/// Whether both count the same thing, follow the same street, or are the same end of a range.
fn shares_neighbour(source: &Text<'_>, old: &Found, text: &Text<'_>, new: &Found) -> bool {
    let mut sides = neighbours(source, old).into_iter().zip(neighbours(text, new));
    sides.any(|(theirs, ours)| {
        theirs.zip(ours).is_some_and(|(theirs, ours)| {
            let is_telling = !text.keywords(ours..ours + 1).is_empty()
                || text.word(ours) == "-"
                || (ours == new.tokens.end
                    && text.is(ours, |token| token.is_content() && token.word.as_str() < "\u{3040}"))
                || text.has(ours, Class::Bound);
            let is_range = source.has(theirs, Class::Range)
                && text.has(ours, Class::Range)
                && text.shape(ours + 1) == Some(Shape::Digits);
            is_range || (is_telling && is_form_of(source.word(theirs), text.word(ours)))
        })
    })
}

/// Whether the material has another number beside the same name, as it has for a street.
fn renumbers_name(pair: Pair<'_>, new: &Found) -> bool {
    let text = pair.text;
    let [before, after] = neighbours(text, new);
    let names = [before, after.filter(|_| !text.lexicon.capitalises_nouns)];
    let names = names.map(|at| at.filter(|at| text.is(*at, |token| token.capitalised && token.word.len() > 4)));
    let has_it = |source: &Text<'_>| {
        let numbers = source.values.iter().filter(|old| old.value.kind() == Kind::Number);
        let mut sides = numbers.flat_map(|old| neighbours(source, old).into_iter().zip(names));
        sides
            .any(|(theirs, ours)| theirs.zip(ours).is_some_and(|(theirs, ours)| source.word(theirs) == text.word(ours)))
    };
    text.word(new.tokens.end) != ":" && pair.everything().any(has_it)
}

fn needs_source(pair: Pair<'_>, new: &Found, rivals: &[&Row<'_>]) -> bool {
    let Pair { original, text, .. } = pair;
    let sentence = text.sentence(new.tokens.start);
    let words = text.keywords(sentence.clone());
    let shared = |old: &Row<'_>| words.iter().filter(|word| has_form(&old.context, word)).count();
    let mut others = text.values_in(sentence.clone()).filter(|other| !other.weak && other.span != new.span);
    let retells = rivals.iter().any(|old| words.is_empty() || share_word(&words, &old.words))
        || (!rivals.is_empty() && others.any(|other| is_in(other, text, original)));
    match new.value {
        Value::Period(_) => false,
        Value::Code(ref code) => code.len() > 3 || !rivals.is_empty(),
        Value::Weekdays(days) => {
            let quoted = weekdays_in(original, 0..usize::MAX);
            let is_closed = text.clause(new.tokens.start).any(|at| is_negative(text, at));
            let is_denied = |old: &&Row<'_>| old.tokens.clone().any(|at| is_negative(original, at));
            let is_other_day = !rivals.is_empty() && days.count_ones() == 1 && quoted.count_ones() == 1;
            let is_harmless =
                (days == WEEKEND && quoted & WEEKEND != 0) || (is_closed && !rivals.iter().any(is_denied));
            // "open daily, except on Sundays"
            let is_rest = days.count_ones() > 4 && !is_closed && rivals.iter().all(is_denied);
            // without word lists, a range is read as its two ends
            let ends = Vec::from_iter(original.values.iter().map(|old| weekdays_in(original, old.tokens.clone())));
            let is_between = !text.is_understood()
                && !text
                    .values_in(new.tokens.start.saturating_sub(2)..new.tokens.end + 2)
                    .any(|other| is_range_end(text, new, other))
                && ends.windows(2).any(|ends| matches!(ends, [from, to] if *from > 0 && (*from..*to).contains(&days)));
            !is_harmless && !is_between && !is_rest && (retells || is_other_day)
        }
        Value::Date { day: None, .. } => retells,
        Value::Amount(count, Unit::None) if count <= COUNT_MAX && count.fract() == 0.0 => {
            // a sentence that opens with a number more often announces a list
            let leads = usize::from(new.tokens.start < sentence.start + 2);
            let is_figure = has_digits(text, new) && !lists::counts_own_list(text, new) && !lists::is_label(text, new);
            // in Chinese and Japanese, one character says too little about a sentence
            let is_figure = is_figure && text.word(new.tokens.end) < "\u{2e80}";
            rivals.iter().any(|old| shares_neighbour(original, old.value, text, new))
                || (is_figure && rivals.iter().any(|old| shared(old) > leads || words.is_empty()))
                || (is_figure && renumbers_name(pair, new))
        }
        Value::Amount(_, Unit::Currency(_)) => true,
        Value::Amount(100.0, Unit::Percent) => !rivals.is_empty(),
        _ => has_digits(text, new) || retells,
    }
}

/// Whether the writer only forgot a quotation. With a rival, or for a price or a small number, the material's row must be about
/// something that the post names and no rival's row does.
fn is_in_material(pair: Pair<'_>, new: &Found, rivals: &[&Row<'_>]) -> bool {
    let Pair { original, text, .. } = pair;
    let is_common = new.value.kind() == Kind::Money || matches!(new.value, Value::Amount(..=COUNT_MAX, Unit::None));
    let sentence = text.sentence(new.tokens.start);
    let mut words = text.keywords(sentence.clone());
    if words.is_empty() || (rivals.is_empty() && new.value.kind() == Kind::Money) {
        words = text.keywords(0..sentence.end);
    }
    // beside the name that a rival year belongs to, it isn't enough that another year's paragraph has a word of the post
    let names_rival = |old: &&Row<'_>| words.iter().filter(|word| has_form(&old.words, word)).count() > 1;
    let is_redated = is_year(new) && rivals.iter().any(names_rival);
    words.retain(|word| !rivals.iter().any(|old| has_form(&old.context, word)));
    let mut partners = Vec::from_iter(text.values_in(sentence).filter(|other| !other.weak && other.span != new.span));
    partners.retain(|partner| rivals.is_empty() || !is_in(partner, text, original));
    let places = pair.material.iter().flat_map(|source| source.values.iter().map(move |known| (source, known)));
    let is_it = |(source, known): &(&Text<'_>, &Found)| match new.value {
        Value::Weekdays(days) => known.value.kind() == Kind::Weekday && days & !weekdays_in(source, 0..usize::MAX) == 0,
        // neither "2 guests" nor "14 days" is 14:00
        Value::Time { .. } if known.value.kind() == Kind::Number => lacks_only_unit(source, known, new),
        Value::Time { .. } if known.value.amount().is_some() && !source.has(known.tokens.end - 1, Class::Clock) => {
            false
        }
        _ => is_same(&new.value, &known.value),
    };
    places.filter(is_it).take(COMPARED_MAX).any(|(source, known)| {
        let row = Row::of(source, known);
        let has =
            |partner: &&Found| source.values_in(row.tokens.clone()).any(|old| is_same(&partner.value, &old.value));
        let is_plain = rivals.is_empty() && !is_common && (known.value.comparable(&new.value) || is_year(new));
        is_plain || share_word(&words, if is_redated { &row.words } else { &row.context }) || partners.iter().any(has)
    })
}
