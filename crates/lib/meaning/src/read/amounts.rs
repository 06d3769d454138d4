//! Numbers in digits and in words, with their currency or unit.

use text2num::LangInterpreter as _;
use text2num::error::Error;

use super::Found;
use crate::lexicon::{Class, Term};
use crate::tokens::{Gap, Shape};
use crate::{Text, Unit, Value};

#[derive(Debug, Clone, Copy)]
pub(super) struct Number {
    pub value: f64,
    /// The token after it.
    pub end: usize,
    pub ordinal: bool,
    /// An article, or a word such as "half".
    pub vague: bool,
}

/// Reads `1,200.50` and `1.200,5`. A separator before exactly three digits groups thousands.
fn decimal(written: &str) -> Option<f64> {
    let mut groups = written.split(|letter: char| !letter.is_ascii_digit());
    let mut plain = groups.next()?.to_owned();
    for group in groups {
        if group.len() != 3 || plain == "0" || plain.contains('.') {
            plain.push('.');
        }
        plain.push_str(group);
    }
    plain.parse().ok().filter(|value: &f64| *value < 1e13)
}

fn spelled(text: &Text<'_>, at: usize) -> Option<Number> {
    let (language, mut longest) = (text.lexicon.numbers.as_ref()?, None);
    for end in at + 1..at + 9 {
        let is_word = text.is(end - 1, |token| token.shape == Shape::Word && !token.in_idiom && token.word.len() < 60);
        let after_first = end > at + 1;
        if !is_word
            || text.word(at).len() < 2
            || (after_first
                && (text.gap(end - 1) == Gap::Line
                    || text.term(end - 1, Class::Unit).is_some_and(|unit| unit.key.starts_with("time"))))
        {
            break;
        }
        // the parser needs ß, which tokens don't keep
        let words: Vec<String> =
            text.slice(at..end).iter().map(|token| text.quote(&token.span).to_lowercase()).collect();
        match language.exec_group(words.iter().map(String::as_str)) {
            Ok(digits) if !digits.is_empty() => {
                let value = language.format_and_value(&digits).1;
                longest = Some(Number { value, end, ordinal: digits.is_ordinal(), vague: false });
            }
            Err(Error::Incomplete) if after_first => {}
            _ => break,
        }
    }
    longest
}

pub(super) fn number(text: &Text<'_>, at: usize) -> Option<Number> {
    if text.shape(at)? == Shape::Digits {
        let plain = Number { value: decimal(text.word(at))?, end: at + 1, ordinal: false, vague: false };
        let divisor =
            text.integer(at + 2).map(f64::from).filter(|by| text.links(at + 1, "/") && plain.value < *by && *by <= 4.0);
        let ordinal = text.gap(at + 1) == Gap::None && text.has(at + 1, Class::Ordinal);
        return Some(match divisor {
            Some(divisor) => Number { value: plain.value / divisor, end: at + 3, ..plain },
            None => Number { end: plain.end + usize::from(ordinal), ordinal, ..plain },
        });
    }
    let listed = |class: Class| {
        let term = text.term(at, class)?;
        Some(Number {
            value: term.key.parse().ok()?,
            end: at + term.length,
            ordinal: false,
            vague: class == Class::Vague,
        })
    };
    let all = [spelled(text, at), listed(Class::Number), listed(Class::Vague)];
    all.into_iter().flatten().max_by_key(|number| number.end)
}

/// Reads a key such as `%`, `EUR` or `length 1000`.
fn unit(key: &'static str) -> Unit {
    match key.split_once(' ') {
        Some((dimension, factor)) => Unit::Measure { dimension, factor: factor.parse().unwrap_or(1.0) },
        None if key == "%" => Unit::Percent,
        None => Unit::Currency(key),
    }
}

fn unit_at(text: &Text<'_>, at: usize) -> Option<Term> {
    // in "2 $5 tickets", the sign belongs to the next number
    let starts_next =
        text.gap(at) != Gap::None && text.gap(at + 1) == Gap::None && text.shape(at + 1) == Some(Shape::Digits);
    let terms = [Class::Unit, Class::Currency, Class::Percent].into_iter().filter_map(|class| text.term(at, class));
    terms.max_by_key(|term| term.length).filter(|_| text.gap(at) != Gap::Line && !starts_next)
}

/// A phrase such as "half price", or a number and a unit in one word.
fn fixed(text: &Text<'_>, at: usize) -> Option<Found> {
    if let Some(term) = text.term(at, Class::Amount) {
        let (amount, key) = term.key.split_once(' ')?;
        return Some(text.found(at..at + term.length, Value::Amount(amount.parse().ok()?, unit(key))));
    }
    let mut units = text.lexicon.prefixes.iter().filter(|(_, term)| term.class == Class::Unit);
    let (count, term) = units.find_map(|(word, term)| Some((text.word(at).split_once(word)?.0, term)))?;
    let language = text.lexicon.numbers.as_ref().filter(|_| (3..40).contains(&count.len()))?;
    let digits = language.exec_group([count].into_iter()).ok().filter(|digits| !digits.is_empty())?;
    Some(text.found(at..at + 1, Value::Amount(language.format_and_value(&digits).1, unit(term.key))))
}

pub(super) fn amount(text: &Text<'_>, at: usize, first: Option<Number>) -> Option<Found> {
    if let Some(found) = fixed(text, at) {
        return Some(found);
    }
    let sign = text.term(at, Class::Currency).filter(|sign| text.shape(at + sign.length) == Some(Shape::Digits));
    let start = at + sign.map_or(0, |sign| sign.length);
    let in_digits = text.shape(start) == Some(Shape::Digits);
    let Some(Number { mut value, mut end, ordinal, mut vague }) =
        first.or_else(|| sign.and_then(|_| number(text, start)))
    else {
        // a version such as 2.1.3
        return in_digits.then(|| text.found(start..start + 1, Value::Code(text.word(start).to_owned())));
    };
    if let Some(half) = text.term(end, Class::Fraction) {
        (value, end) = (value + 0.5, end + half.length);
    }
    while let Some(scale) = text.term(end, Class::Scale).filter(|_| text.gap(end) != Gap::Line && value < 1e13) {
        let is_money = sign.is_some() || text.has(end + 1, Class::Currency);
        let is_metres = text.has(end, Class::Unit) && !is_money && !text.is(end, |token| token.capitalised);
        if is_metres || (!in_digits && text.word(end).len() == 1) {
            break;
        }
        (value, end, vague) = (value * scale.key.parse::<f64>().ok()?, end + scale.length, false);
    }
    let unit_start = match (text.word(end), text.word(end + 1)) {
        ("," | ".", "-") => end + 2,
        ("+", _) => end + 1,
        _ if value >= 1e6 => text.skip(end, Class::Of),
        _ => end,
    };
    let after = unit_at(text, unit_start).filter(|term| !ordinal && (sign.is_none() || term.class == Class::Currency));
    end = after.map_or(end, |term| unit_start + term.length);
    let mut unit = after.or(sign).map_or(Unit::None, |term| unit(term.key));
    match unit {
        Unit::None if vague && value == 1.0 => return None,
        Unit::Measure { dimension, factor } => {
            // "an hour and a half", "1 h 30 min"
            let next = end + usize::from(text.has(end, Class::Join));
            let rest = text.integer(next).zip(unit_at(text, next + 1));
            if let Some(half) = text.term(end, Class::Fraction) {
                (value, end, vague) = (value + 0.5, end + half.length, false);
            } else if let Some((minutes, term)) =
                rest.filter(|(_, term)| (term.key == "time 60" || text.word(next + 1) == "m") && factor == 3_600.0)
            {
                (value, end) = (value + f64::from(minutes) / 60.0, next + 1 + term.length);
            } else if dimension == "GBP" {
                (value, unit) = (value * factor, Unit::Currency(dimension));
            }
        }
        _ => {}
    }
    let is_round = matches!(unit, Unit::None | Unit::Measure { factor: 86_400.0, .. }) && value <= 1.0;
    let weak = vague || (!in_digits && (is_round || (ordinal && value <= 2.0)));
    Some(Found { weak, ..text.found(at..end, Value::Amount(value, unit)) })
}
