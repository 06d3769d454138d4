//! Writes a table's row so that it can be read alone: `Sourdough · Weight: 800 g · Price: 6.50 EUR`.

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
    /// `None` for a header. `next` is the following line.
    pub fn row(&mut self, cells: &[&str], next: &str) -> Option<String> {
        if self.is_header(cells, next) {
            let is_name = |cell: &&str| !cell.is_empty() && words(cell).iter().all(|word| word.is(Class::Label));
            let columns = cells.iter().map(|cell| column(cell)).collect();
            *self = Self { columns, name_column: cells.iter().position(is_name), has_rows: true };
            return None;
        }
        self.has_rows = true;
        let fits = cells.len() == self.columns.len();
        let is_name = |cell: &&str| cell.starts_with(char::is_alphabetic) && (cell.contains(' ') || !has_digit(cell));
        let name = self.name_column.filter(|_| fits).or_else(|| cells.iter().position(is_name)).unwrap_or(0);
        let mut row = (*cells.get(name)?).to_owned();
        for (at, cell) in cells.iter().enumerate().filter(|(at, cell)| *at != name && !cell.is_empty()) {
            let (label, unit) =
                self.columns.get(at).filter(|_| fits).map_or(("", ""), |(label, unit)| (label.as_str(), unit.as_str()));
            row.extend([SEPARATOR, label, if label.is_empty() { "" } else { ": " }, cell]);
            if !unit.is_empty() && cell.chars().all(|c| c.is_ascii_digit() || ".,' ".contains(c)) {
                row.extend([" ", unit]);
            }
        }
        Some(row)
    }

    fn is_header(&self, cells: &[&str], next: &str) -> bool {
        if next.contains("--") && next.contains('|') && !next.contains(char::is_alphanumeric) {
            return true;
        }
        let is_year = |part: &str| part.len() == 4 && part.starts_with("20");
        if cells.iter().any(|cell| has_digit(cell) && !cell.rsplit_once(' ').is_some_and(|(_, last)| is_year(last))) {
            return false;
        }
        let line = cells.join(SEPARATOR);
        let names = |class| words(&line).iter().any(|word| word.is(class));
        let may_begin = !self.has_rows || self.columns.len() != cells.len();
        (names(Class::Label) && names(Class::Price))
            || (may_begin && has_digit(next) && meaning::values(&line, None).is_empty())
    }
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
