//! Puts together what a layout takes apart: the parts of a price or a date, and a label with its value.

use super::{CURRENCIES, Kind, Line, boxes, live};
use crate::dom::{BODY, Dom};

/// In bytes, of a part of a price or a date.
const PART_MAX: usize = 12;

pub(super) fn join(dom: &Dom, lines: &mut [Line]) {
    let boxes = boxes(dom, lines);
    for (at, range) in boxes.iter().filter(|(at, range)| *at > BODY && (2..=4).contains(&range.len())) {
        join_parts(dom, *at, &mut live(lines, range.clone()));
    }
    // a single digit is a price, unless the page counts from one
    let counts = ["1", "2"].iter().all(|first| lines.iter().any(|line| step(line) == Some(first)));
    for line in lines.iter_mut() {
        if step(line)
            .is_some_and(|number| (number.len() == 2 && number.starts_with('0')) || (counts && number.len() == 1))
        {
            line.kind = Kind::Gone;
        }
    }
    for (_, range) in boxes.into_iter().filter(|(at, _)| *at > BODY) {
        if let [label, value] = live(lines, range).as_mut_slice() {
            join_pair(dom, label, value);
        }
    }
    // a list of definitions, or of names and prices in turns, has no box for a pair
    let mut follows_row = false;
    for place in 0..lines.len() {
        let Some([label, value, rest @ ..]) = lines.get_mut(place..) else { break };
        if label.kind == Kind::Gone {
            continue;
        }
        let is_in = |line: &Line, name: &str| dom.ancestors(line.at).take(3).any(|(_, node)| node.name == name);
        let is_defined = is_in(label, "dt")
            && is_in(value, "dd")
            && value.is_short()
            && !rest.first().is_some_and(|next| is_in(next, "dd"));
        let goes_on = follows_row || matches!(rest, [label, value, ..] if label.is_label() && value.is_price());
        let takes_turns = goes_on && value.is_price() && !label.is_value() && !rest.first().is_some_and(Line::is_value);
        follows_row = [label.kind, value.kind] == [Kind::Text; 2]
            && label.is_label()
            && (is_defined || takes_turns)
            && are_in_list(dom, label, value);
        if follows_row {
            make_row(label, value);
        }
    }
}

/// Whether the smallest box around two lines is a list of them.
fn are_in_list(dom: &Dom, label: &Line, value: &Line) -> bool {
    let around = dom.ancestors(label.at).find(|(_, node)| node.end > value.at);
    around.is_some_and(|(at, node)| {
        node.name == "dl" || dom.children(at).take(50).filter(|(_, node)| node.letters > 0).count() >= 4
    })
}

/// The digits of a line that has nothing else, as in `02` or `3.`
fn step(line: &Line) -> Option<&str> {
    let digits = line.text.trim_matches(['.', ')', '/', '#', ' ']);
    (line.kind == Kind::Text && (1..=2).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit()))
        .then_some(digits)
}

/// `$`, `49` and `/month`, or `Mar` and `7`.
fn join_parts(dom: &Dom, at: usize, parts: &mut [&mut Line]) {
    let is_sign = |part: &Line| CURRENCIES.contains(&part.text.as_str());
    let is_month = |part: &Line| part.text.chars().count() == 3 && part.text.chars().all(char::is_alphabetic);
    let is_called_date =
        dom.upwards(at).take(2).any(|(_, node)| node.name == "time" || node.is_called("date datum fecha"));
    let is_date = parts.iter().any(|part| step(part).is_some())
        && (is_called_date
            || parts
                .iter()
                .any(|part| is_month(part) && part.text.starts_with(['J', 'F', 'M', 'A', 'S', 'O', 'N', 'D'])));
    let is_price = parts.iter().any(|part| is_sign(part) || part.text.starts_with('/'));
    let are_parts = parts.iter().all(|part| part.text.len() <= PART_MAX && part.kind == Kind::Text);
    let Some((first, rest)) = parts.split_first_mut().filter(|_| are_parts && (is_date || is_price)) else { return };
    for part in rest {
        let is_cents =
            is_price && part.text.len() == 2 && step(part).is_some() && first.text.ends_with(char::is_numeric);
        let is_attached = is_sign(first) || part.text.starts_with(['/', '.', ',']);
        first.text.extend([
            if is_cents {
                "."
            } else if is_attached {
                ""
            } else {
                " "
            },
            &part.text,
        ]);
        (first.stands_out, part.kind) = (false, Kind::Gone);
    }
}

/// The two lines of a box, if they are a label and its value.
fn join_pair(dom: &Dom, first: &mut Line, second: &mut Line) {
    let block = |line: &Line| dom.ancestors(line.at).find(|(_, node)| !node.is_inline());
    let is_one_paragraph =
        block(first).zip(block(second)).is_some_and(|(one, other)| one.0 == other.0 && one.1.name == "p");
    if first.kind != Kind::Text || second.kind != Kind::Text || is_one_paragraph {
        return;
    }
    match (first.is_value(), second.is_value()) {
        (false, true) if first.is_label() && second.text == "0" => (first.kind, second.kind) = (Kind::Gone, Kind::Gone),
        (false, true) if first.is_label() => make_row(first, second),
        (false, false)
            if first.text.ends_with(':') && first.is_label() && second.is_label() && second.text.len() <= 30 =>
        {
            make_row(first, second);
        }
        // a script counts up from zero
        (true, false) if second.is_label() && !first.text.contains(|c: char| c.is_numeric() && c != '0') => {
            (first.kind, second.kind) = (Kind::Gone, Kind::Gone);
        }
        (true, false) if first.is_price() && second.is_label() && second.stands_out => {
            std::mem::swap(&mut first.text, &mut second.text);
            make_row(first, second);
        }
        (true, false) if !second.ends_sentence() => {
            first.text.extend([" ", &second.text]);
            (first.stands_out, second.kind) = (false, Kind::Gone);
        }
        _ => {}
    }
}

pub(super) fn make_row(label: &mut Line, value: &mut Line) {
    label.text = format!("{} | {}", label.text.trim_end_matches(':'), value.text);
    (label.kind, label.stands_out, value.kind) = (Kind::Row, false, Kind::Gone);
}
