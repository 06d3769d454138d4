//! Writes a table's row so that it can be read alone: `Sourdough · Weight: 800 g · Price: 6.50 EUR`.

use crate::prices;
use crate::words::{Class, has_digit, slice, words};

pub(crate) const SEPARATOR: &str = " · ";

/// `None` if the line isn't a row.
pub(crate) fn cells(line: &str) -> Option<Vec<&str>> {
    let inner = line.strip_prefix('|').map_or(line, |rest| rest.strip_suffix('|').unwrap_or(rest));
    Some(inner.split(['|', '\t']).map(str::trim).collect::<Vec<_>>()).filter(|cells| cells.len() > 1)
}

#[derive(Default)]
pub(crate) struct Table {
    /// Each column's name and unit.
    columns: Vec<(String, String)>,
    name_column: Option<usize>,
    has_rows: bool,
}

impl Table {
    /// Whether the cells name the columns. `next` is the following line.
    pub fn takes_header(&mut self, cells: &[&str], next: &str) -> bool {
        let is_header = self.is_header(cells, next);
        if is_header {
            // sizes stand above their prices, with nothing above the names
            let lacks_first = self::cells(next).is_some_and(|next| next.len() == cells.len() + 1);
            let cells: Vec<&str> = lacks_first.then_some("").into_iter().chain(cells.iter().copied()).collect();
            self.columns = cells.iter().map(|cell| column(cell)).collect();
            self.name_column = cells.iter().position(|cell| is_label(cell));
        }
        self.has_rows = true;
        is_header
    }

    pub fn fits(&self, cells: &[&str]) -> bool {
        cells.len() == self.columns.len()
    }

    /// The row's name, and its other cells after the names of their columns.
    pub fn row(&self, cells: &[&str]) -> Vec<String> {
        let fits = self.fits(cells);
        let is_name = |cell: &&str| cell.starts_with(char::is_alphabetic) && (cell.contains(' ') || !has_digit(cell));
        let name = self.name_column.filter(|_| fits).or_else(|| cells.iter().position(is_name)).unwrap_or(0);
        let mut row = vec![cells.get(name).copied().unwrap_or_default().to_owned()];
        for (at, cell) in cells.iter().enumerate().filter(|(at, cell)| *at != name && !cell.is_empty()) {
            let (label, unit) =
                self.columns.get(at).filter(|_| fits).map_or(("", ""), |(label, unit)| (label.as_str(), unit.as_str()));
            let lacks_unit = !unit.is_empty() && cell.chars().all(|c| c.is_ascii_digit() || ".,' ".contains(c));
            let [gap, unit] = if lacks_unit { [" ", unit] } else { ["", ""] };
            row.push([label, if label.is_empty() { "" } else { ": " }, cell, gap, unit].concat());
        }
        row
    }

    fn is_header(&self, cells: &[&str], next: &str) -> bool {
        if next.contains("--") && next.contains('|') && !next.contains(char::is_alphanumeric) {
            return true;
        }
        // a shop's export has columns such as "Option1 Name"
        let has = |wanted: fn(&str) -> bool| cells.iter().any(|cell| wanted(cell));
        if has(is_label)
            && has(|cell| words(cell).last().is_some_and(|word| word.is(Class::Price)))
            && !has(|cell| prices::of_cell(cell).is_some())
        {
            return true;
        }
        let is_year = |part: &str| part.len() == 4 && part.starts_with("20");
        if cells.iter().any(|cell| has_digit(cell) && !cell.rsplit_once(' ').is_some_and(|(_, last)| is_year(last))) {
            return false;
        }
        let line = cells.join(SEPARATOR);
        let names = |class| words(&line).iter().any(|word| word.is(class));
        let is_above_row =
            self::cells(next).is_some_and(|next| (0..=1).contains(&next.len().wrapping_sub(cells.len())));
        let is_short = cells
            .iter()
            .all(|cell| cell.split(' ').count() <= 5 && !cell.contains([',', '/']) && !cell.starts_with('('));
        let may_begin = is_above_row && (!self.has_rows || (is_short && !self.fits(cells)));
        (names(Class::Label) && names(Class::Price))
            || (may_begin && has_digit(next) && meaning::values(&line, None).is_empty())
    }
}

/// Whether it heads a column of names.
fn is_label(cell: &str) -> bool {
    cell.contains(char::is_alphabetic) && words(cell).iter().all(|word| word.is(Class::Label))
}

/// Splits "Price (EUR)", "price_eur" or "Price in €" into a name and a unit.
fn column(header: &str) -> (String, String) {
    let spaced = header.replace(['(', ')', '[', ']', '_'], " ");
    let parts: Vec<&str> = spaced.split_whitespace().collect();
    let is_unit = |part: &&str| {
        let probe = format!("7 {part}");
        let reads_it =
            |found: &meaning::Fact| found.value.amount().is_some() && slice(&probe, found.span.clone()) == probe;
        words(part).iter().all(|word| !word.is_any(&[Class::Preposition, Class::Rate, Class::Open]))
            && meaning::values(&probe, None).first().is_some_and(reads_it)
    };
    let Some(unit) = parts.iter().copied().find(is_unit) else { return (header.to_owned(), String::new()) };
    let name: Vec<&str> = parts.iter().copied().filter(|part| ![unit, "in"].contains(part)).collect();
    (name.join(" "), unit.to_owned())
}
