//! Finds the values of a text.

mod amounts;
mod calendar;

use crate::lexicon::Class;
use crate::tokens::{Gap, Shape};
use crate::{Kind, Span, Text, Unit, Value};

#[derive(Debug, Clone)]
pub(crate) struct Found {
    pub value: Value,
    pub tokens: Span,
    pub span: Span,
    /// Words such as "one", "first" and "half" can stand for a value, but often don't.
    pub weak: bool,
}

impl Text<'_> {
    fn found(&self, tokens: Span, value: Value) -> Found {
        Found { value, span: self.span(tokens.clone()), tokens, weak: false }
    }

    fn integer(&self, at: usize) -> Option<u32> {
        self.word(at).parse().ok()
    }

    /// Whether `symbol` stands at `at`, without a space on either side.
    fn links(&self, at: usize, symbol: &str) -> bool {
        self.word(at) == symbol && self.gap(at) == Gap::None && self.gap(at + 1) == Gap::None
    }

    /// The position after the phrase of this class, if one continues the line at `at`.
    fn skip(&self, at: usize, class: Class) -> usize {
        at + self.term(at, class).filter(|_| self.gap(at) != Gap::Line).map_or(0, |term| term.length)
    }

    /// The length of a list item's number, such as "2." or "2/5".
    pub(crate) fn list_marker(&self, at: usize) -> Option<usize> {
        let number = self.integer(at).filter(|number| (1..=25).contains(number))?;
        let mark = self.word(at + 1);
        if mark == "\u{fe0f}" || mark == "\u{20e3}" {
            return Some(2);
        }
        let is_marker = |at: usize, number: u32| {
            let stands_apart = mark == ")" || self.is_initial(at) || (mark == "/" && self.gap(at + 3) == Gap::Line);
            self.word(at + 1) == mark
                && self.integer(at) == Some(number)
                && stands_apart
                && !self.has(at + 2, Class::Month)
        };
        let is_listed = |number: u32| (0..self.tokens.len()).any(|other| is_marker(other, number));
        let length = if self.links(at + 1, "/") { 3 } else { 2 };
        ([".", ")", "/"].contains(&mark) && is_marker(at, number) && (1..=number.max(2)).all(is_listed))
            .then_some(length)
    }

    /// Whether a word such as "code" announces the token at `at`.
    pub(crate) fn is_announced_code(&self, at: usize) -> bool {
        let mut before = (at.saturating_sub(3)..at).rev().take_while(|at| ![".", "!", ","].contains(&self.word(*at)));
        before.find(|at| self.is(*at, |token| token.is_content())).is_some_and(|at| self.has(at, Class::Code))
    }
}

fn code(text: &Text<'_>, at: usize) -> Option<Found> {
    let is_part = |at: usize| {
        text.is(at, |token| matches!(token.shape, Shape::Word | Shape::Digits) && token.word.as_str() < "\u{250}")
    };
    let first = text.tokens.get(at).filter(|_| is_part(at))?;
    let mut end = at + 1;
    loop {
        let in_capitals = text.gap(end) == Gap::Hyphen && text.is(end, |token| token.all_capitals);
        if is_part(end) && (text.gap(end) == Gap::None || in_capitals) {
            end += 1;
        } else if first.all_capitals && (text.links(end, "-") || text.links(end, "_")) && is_part(end + 1) {
            end += 2;
        } else {
            break;
        }
    }
    let parts = text.slice(at..end);
    let is_mixed = first.shape == Shape::Word
        && parts.iter().any(|token| token.shape == Shape::Digits)
        && !["v", "x"].contains(&text.word(at))
        && !text.has(at, Class::Currency);
    let is_quoted = ["\"", "'", "“", "„", "«"].contains(&text.word(at.wrapping_sub(1))) && first.word.len() > 2;
    let stands_out = is_quoted || parts.iter().any(|token| token.all_capitals);
    let is_code = is_mixed || (stands_out && text.is_announced_code(at));
    is_code.then(|| text.found(at..end, Value::Code(parts.iter().map(|token| token.word.as_str()).collect())))
}

fn phone_number(text: &Text<'_>, at: usize) -> Option<Found> {
    let is_digits = |at: usize| text.shape(at) == Some(Shape::Digits) && !text.word(at).contains(['.', ',']);
    if !is_digits(at) || !(text.word(at).starts_with('0') || text.word(at.wrapping_sub(1)) == "+") {
        return None;
    }
    let continues =
        |at: &usize| text.gap(*at) != Gap::Line && (is_digits(*at) || ["-", "/", "(", ")"].contains(&text.word(*at)));
    let end = (at + 1..at + 10).take_while(continues).filter(|at| is_digits(*at)).last().unwrap_or(at) + 1;
    let digits: String = (at..end).flat_map(|at| text.word(at).chars()).filter(char::is_ascii_digit).collect();
    (digits.len() >= 7).then(|| text.found(at..end, Value::Code(digits)))
}

pub(crate) fn values(text: &Text<'_>) -> Vec<Found> {
    let (mut all, mut at) = (Vec::<Found>::new(), 0);
    while at < text.tokens.len() {
        if let Some(length) = text.list_marker(at) {
            at += length;
            continue;
        }
        if let Some((date, year)) = calendar::numeric_date(text, at) {
            all.extend([Some(date), year].into_iter().flatten());
        } else {
            let number = amounts::number(text, at);
            let found = code(text, at)
                .or_else(|| phone_number(text, at))
                .or_else(|| calendar::counted(text, at))
                .or_else(|| calendar::named(text, at))
                .or_else(|| calendar::time(text, at, number))
                .or_else(|| calendar::date(text, at, number))
                .or_else(|| amounts::amount(text, at, number));
            all.extend(found);
        }
        at = all.last().map_or(0, |last| last.tokens.end).max(at + 1);
    }
    for at in (1..all.len()).rev() {
        if let Some([first, second]) = all.get_mut(at - 1..=at) {
            complete_range(text, first, second);
        }
    }
    all
}

/// In "5 to 8 euros", "9-5pm" and "May 3-5", one end says what both are.
fn complete_range(text: &Text<'_>, first: &mut Found, second: &mut Found) {
    let between = first.tokens.end + usize::from(text.word(first.tokens.end) == ".");
    let is_pair = text.term(between, Class::Join).is_some_and(|join| join.key == "list");
    let after = if is_pair { between + 1 } else { text.skip(between, Class::Range) };
    if after == between || after != second.tokens.start || second.weak {
        return;
    }
    let counts_something = text.is(second.tokens.end, |token| token.is_content() && token.gap != Gap::Line);
    let (bare, typed) = match (first.value.kind(), second.value.kind()) {
        (Kind::Number, _) => (first, &second.value),
        (Kind::Date, Kind::Number) if !is_pair || !counts_something => (second, &first.value),
        (Kind::Money | Kind::Time, Kind::Number) if !is_pair && !counts_something => (second, &first.value),
        _ => return,
    };
    let Some(number) = bare.value.amount() else { return };
    bare.value = match *typed {
        // "in 2020 to 5%" is no range
        Value::Amount(other, unit) if unit != Unit::None && within_reach(number, other) => Value::Amount(number, unit),
        Value::Time { .. } if number <= 24.0 => {
            let minutes = (number.trunc() * 60.0 + number.fract() * 100.0).round() as u32;
            Value::Time { minutes: minutes % 1_440, ambiguous: number < 13.0 }
        }
        Value::Date { month, day: Some(_), .. } if number <= 31.0 => {
            Value::Date { month, day: Some(number as u32), ambiguous: false }
        }
        _ => return,
    };
}

fn within_reach(one: f64, other: f64) -> bool {
    one.max(other) <= 20.0 * one.min(other).max(1.0)
}
