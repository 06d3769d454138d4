//! Numbers that count a list, as in "three reasons", and so invent nothing.

use crate::lexicon::Class;
use crate::read::Found;
use crate::tokens::{Gap, Shape};
use crate::{Kind, Span, Text, Unit, Value};

pub(super) const COUNT_MAX: f64 = 12.0;

fn small_count(found: &Found) -> Option<usize> {
    match found.value {
        Value::Amount(count @ 2.0..=COUNT_MAX, Unit::None) if count.fract() == 0.0 => Some(count as usize),
        _ => None,
    }
}

/// Whether the tokens can be read as a list of `count` items. An "and" may be part of an item.
fn has_items(text: &Text<'_>, tokens: Span, count: usize) -> bool {
    let marks = |mark: &str| tokens.clone().filter(|at| text.word(*at) == mark).count();
    let is_and = |at: &usize| text.term(*at, Class::Join).is_some_and(|join| join.key == "list");
    let ands: Vec<usize> = tokens.clone().filter(is_and).filter(|at| text.word(at.wrapping_sub(1)) != ",").collect();
    let last_comma = tokens.clone().rfind(|at| text.word(*at) == ",");
    let ends_with_and = ands.last().copied() > last_comma && !last_comma.is_some_and(|at| is_and(&(at + 1)));
    let least = marks(",") + 1 + usize::from(ends_with_and);
    marks(";") + 1 == count || (least..=marks(",") + 1 + ands.len()).contains(&count)
}

/// Whether a word such as "reasons" follows.
fn announces_list(text: &Text<'_>, found: &Found) -> bool {
    (found.tokens.end..found.tokens.end + 3).any(|at| text.has(at, Class::Counted))
}

/// Whether the text has a series such as "mango, pistachio and cherry", of three items or more.
fn has_series(text: &Text<'_>, found: &Found, count: usize) -> bool {
    let mut ands = text.all(Class::Join).filter(|(_, join)| join.key == "list");
    count >= 3
        && ands.any(|(and, _)| {
            let start = text.sentence(and).start;
            let commas = (start..and.saturating_sub(1)).filter(|at| text.word(*at) == ",").count();
            // the first comma may only introduce the series
            commas + 2 == count || (commas + 1 == count && (start..and).contains(&found.tokens.start))
        })
}

pub(super) fn counts_own_list(text: &Text<'_>, found: &Found) -> bool {
    let Some(count) = small_count(found) else { return false };
    let (sentence, end) = (text.sentence(found.tokens.start), text.tokens.len());
    // "Third, …" and "Tip 3:"
    let is_label = text.is_initial(found.tokens.start) || text.has(found.tokens.start.wrapping_sub(1), Class::Counted);
    if is_label && [",", ":"].contains(&text.word(found.tokens.end)) {
        return text.values.iter().any(|earlier| earlier.value.amount() == Some(count as f64 - 1.0));
    }
    let colon = (found.tokens.end..sentence.end)
        .find(|at| [":", "-", "("].contains(&text.word(*at)) && !text.is(*at, |token| token.in_value));
    let start = colon.map_or(sentence.end, |colon| colon + 1);
    let is_bullet = |at: &usize| {
        text.list_marker(*at).is_some() || (text.gap(*at) == Gap::Line && text.shape(*at) == Some(Shape::Symbol))
    };
    let bullets = (start..end).filter(is_bullet).count();
    if bullets > 1 {
        return bullets == count;
    }
    // "only three left" counts something else
    let is_limit = text.term_before(found.tokens.start, Class::Role).is_some()
        || text.term_before(found.tokens.start, Class::Bound).is_some();
    if !is_limit && has_series(text, found, count) {
        return true;
    }
    let announces = announces_list(text, found);
    let sentences = text.slice(start..end).chunk_by(|one, next| one.sentence == next.sentence);
    let sentences = sentences.filter(|tokens| tokens.iter().any(|token| token.shape == Shape::Word)).count();
    ((colon.is_some() || announces) && has_items(text, start..text.sentence(start).end, count))
        // a closing sentence may follow the list
        || (announces && (count..=count + 1).contains(&sentences))
        || (announces && {
            let last = found.tokens.start.saturating_sub(2);
            has_items(text, text.sentence(last).start..last, count)
        })
}

/// Whether it numbers or announces the points of a list that this text may not have.
pub(super) fn is_label(text: &Text<'_>, found: &Found) -> bool {
    let is_mark =
        [".", ")", ":", "/"].contains(&text.word(found.tokens.end)) || text.gap(found.tokens.end) == Gap::Line;
    let leads = text.line(found.tokens.start).start + 1 >= found.tokens.start;
    found.value.amount() <= Some(COUNT_MAX)
        && found.value.kind() == Kind::Number
        && (announces_list(text, found)
            || (leads && is_mark && !text.is(found.tokens.start.wrapping_sub(1), |word| word.word.len() > 6)))
}
