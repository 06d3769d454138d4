//! Finds numbers that are written in groups, such as phone numbers and prices. Each stays on one line and runs from left to right.

use std::ops::Range;

/// The digits of a local phone number, and of the longest international one with its prefix.
const DIGITS: Range<usize> = 7..18;

/// In order, as ranges of bytes.
pub fn grouped(text: &str) -> Vec<Range<usize>> {
    let (mut found, mut end) = (Vec::new(), 0);
    for (start, first) in text.char_indices() {
        if start >= end && (first.is_numeric() || matches!(first, '+' | '(')) {
            let number = leading_number(text.split_at(start).1);
            // a bracket around the whole number isn't part of it
            if first != '(' || number.contains(')') {
                end = start + number.len();
                found.extend((is_one_number(number) || has_thousands(number)).then_some(start..end));
            }
        }
    }
    found
}

fn is_space(c: char) -> bool {
    matches!(c, ' ' | '\u{A0}' | '\u{2009}' | '\u{202F}')
}

/// Digits with brackets and single separators between them.
fn leading_number(text: &str) -> &str {
    let (mut end, mut is_separated, mut is_open) = (0, false, false);
    for (at, c) in text.char_indices() {
        match c {
            '+' if end == 0 && at <= 1 => {}
            '(' if !is_open => is_open = true,
            ')' if is_open => is_open = false,
            _ if c.is_numeric() => {
                is_separated = false;
                // the bracket may belong to the words that follow
                end = if is_open { end } else { at + c.len_utf8() };
            }
            _ if !is_separated && (is_space(c) || matches!(c, '-' | '\u{2011}')) => is_separated = true,
            _ => break,
        }
    }
    text.split_at(end).0
}

/// As in "12 990".
fn has_thousands(number: &str) -> bool {
    let is_thousand = |group: &str| group.chars().take_while(|c| c.is_numeric()).count() == 3;
    number.split(is_space).skip(1).any(is_thousand)
}

/// Rather than a range or a list of years.
fn is_one_number(number: &str) -> bool {
    let groups: Vec<&str> = number.split(|c: char| !c.is_numeric()).filter(|group| !group.is_empty()).collect();
    let is_dialled = number.starts_with(['+', '(', '0', '\u{660}', '\u{6F0}']);
    let is_range = groups.len() == 2 && !number.contains(is_space);
    let are_years = groups.iter().all(|group| matches!(group.parse::<u16>(), Ok(1900..2100)));
    DIGITS.contains(&groups.concat().chars().count()) && (is_dialled || !(is_range || are_years))
}

/// The text with zeros in place of each such number, byte for byte. Unicode's bidirectional algorithm then keeps it in order.
pub fn joined(text: &str) -> String {
    let mut joined = text.to_owned();
    for number in grouped(text) {
        joined.replace_range(number.clone(), &"0".repeat(number.len()));
    }
    joined
}
