//! Keeps each price with its own item, and away from the names if the page doesn't tell whose it is.

use std::collections::HashSet;
use std::ops::Range;

use super::values::make_row;
use super::{Kind, Line, boxes};
use crate::dom::{BODY, Dom};

/// The fewest names of a column. Two lines may be an item and its description.
const COLUMN_MIN: usize = 3;
/// The most lines of an item's box, and the most bytes of each.
const LINES_MAX: usize = 6;
const LINE_MAX: usize = 300;

/// A column of names, and then a column of prices. They are paired only if each is a box and both are equally long.
pub(super) fn join_columns(dom: &Dom, lines: &mut [Line]) {
    let is_price = |line: &Line| line.kind == Kind::Text && line.is_price();
    let mut start = 0;
    while let Some((above, rest)) = lines.split_at_mut_checked(start).filter(|(_, rest)| !rest.is_empty()) {
        let count = rest.iter().take_while(|line| is_price(line)).count();
        start += count.max(1);
        let (Some(prices), Some(last)) = (rest.get_mut(..count).filter(|_| count > 1), above.last()) else { continue };
        let is_name = |line: &&Line| line.kind == Kind::Text && line.stands_out == last.stands_out && !line.is_price();
        let listed = above.iter().rev().take_while(is_name).count();
        let (_, names) = above.split_at_mut(above.len() - listed);
        if names.iter().filter(|line| line.is_label()).count() < count.max(COLUMN_MIN) {
            continue;
        }
        if listed == count && is_box(dom, names, prices) && is_box(dom, prices, names) {
            names.iter_mut().zip(prices).for_each(|(name, price)| make_row(name, price));
        } else {
            merge(prices, " · ", Kind::Unpaired);
        }
    }
}

/// Whether the smallest box around the lines has none of the `others`.
fn is_box(dom: &Dom, lines: &[Line], others: &[Line]) -> bool {
    let (Some(first), Some(last)) = (lines.first(), lines.last()) else { return false };
    let around = dom.upwards(first.at).find(|(_, node)| node.end > last.at);
    around.is_some_and(|(at, _)| others.iter().all(|line| !dom.span(at).contains(&line.at)))
}

/// In a list of boxes with one price each and no headings, each box becomes one row.
pub(super) fn join_boxes(dom: &Dom, lines: &mut [Line]) {
    let has_price = |line: &Line| line.is_price() || line.text.split(" | ").skip(1).any(facts::read::is_price);
    let is_item = |own: &[Line]| {
        own.len() <= LINES_MAX
            && own.iter().all(|line| matches!(line.kind, Kind::Text | Kind::Row) && line.text.len() <= LINE_MAX)
            && own.iter().filter(|line| has_price(line)).count() == 1
            && own.iter().any(|line| !line.is_price())
    };
    let mut items: Vec<Range<usize>> = Vec::new();
    // the outer boxes first
    for (_, range) in boxes(dom, lines).into_iter().rev().filter(|(at, _)| *at > BODY) {
        if items.last().is_none_or(|last| last.end <= range.start) && lines.get(range.clone()).is_some_and(is_item) {
            items.push(range);
        }
    }
    let starts: HashSet<usize> = items.iter().map(|item| item.start).collect();
    let ends: HashSet<usize> = items.iter().map(|item| item.end).collect();
    for item in items.into_iter().filter(|item| starts.contains(&item.end) || ends.contains(&item.start)) {
        merge(lines.get_mut(item).unwrap_or_default(), " | ", Kind::Row);
    }
}

fn merge(lines: &mut [Line], separator: &str, kind: Kind) {
    let Some((first, rest)) = lines.split_first_mut() else { return };
    for line in rest {
        first.text.extend([separator, &line.text]);
        first.kind = kind;
        line.kind = Kind::Gone;
    }
}
