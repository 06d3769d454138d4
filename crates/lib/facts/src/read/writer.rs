//! Collects the paragraphs and tables of a page or a Word file as lines.

use super::{is_price, one_line, table_row};
use crate::words::has_digit;

/// Tables that are nested deeper are read as paragraphs.
const DEPTH_MAX: usize = 16;
/// A cell with more lines holds a part of the page, not a value.
const CELL_LINES_MAX: usize = 4;

#[derive(Default)]
pub(super) struct Writer {
    /// The unfinished line. Tabs separate its cells.
    pub current: String,
    lines: Vec<String>,
    /// For each open table, the line at which each cell of its current row starts.
    tables: Vec<Vec<usize>>,
    /// The line at which each open box starts.
    boxes: Vec<usize>,
}

impl Writer {
    pub fn end_line(&mut self) {
        let current = std::mem::take(&mut self.current);
        let cells: Vec<String> = current.split('\t').map(one_line).filter(|cell| !cell.is_empty()).collect();
        if current.contains(|c: char| c.is_alphanumeric() || "€$£".contains(c)) {
            self.lines.push(table_row(&cells).replacen("# | ", "# ", 1).replacen("- | ", "- ", 1));
        }
    }

    /// In a cell, an empty line keeps the next ones level with those of the cell beside it.
    pub fn leave_line_empty(&mut self) {
        self.current.clear();
        if self.tables.last().is_some_and(|starts| !starts.is_empty()) {
            self.lines.push(String::new());
        }
    }

    pub fn start_box(&mut self) {
        self.boxes.push(self.lines.len());
    }

    pub fn end_box(&mut self) {
        self.boxes.pop();
    }

    /// A card may show its price above its heading, where it would seem to belong to the card before.
    pub fn end_heading(&mut self) {
        let before = self.lines.len();
        self.end_line();
        let start = self.boxes.iter().rev().take(DEPTH_MAX).find(|start| **start < before);
        let Some(card) = start.and_then(|start| self.lines.get_mut(*start..)) else { return };
        if let [above @ .., heading] = &*card
            && above.len() < CELL_LINES_MAX
            && heading.starts_with("# ")
            && above.iter().any(|line| is_price(line.trim_start_matches("# ")))
            && above.iter().all(|line| !line.starts_with("# ") || has_digit(line))
        {
            card.rotate_right(1);
        }
    }

    pub fn start_table(&mut self) {
        self.end_line();
        self.lines.push(String::new());
        self.tables.push(Vec::new());
    }

    pub fn end_table(&mut self) {
        self.end_row();
        self.tables.pop();
        self.lines.push(String::new());
    }

    pub fn start_cell(&mut self) {
        self.end_line();
        if self.tables.is_empty() {
            self.tables.push(Vec::new());
        }
        if self.tables.len() <= DEPTH_MAX
            && let Some(starts) = self.tables.last_mut()
        {
            starts.push(self.lines.len());
        }
    }

    pub fn end_row(&mut self) {
        self.end_line();
        let starts = self.tables.last_mut().map(std::mem::take).unwrap_or_default();
        let mut cells: Vec<Vec<String>> = starts.into_iter().rev().map(|start| self.lines.split_off(start)).collect();
        cells.reverse();
        self.lines.extend(row(cells));
    }

    pub fn finish(mut self) -> String {
        while !self.tables.is_empty() {
            self.end_table();
        }
        self.end_line();
        self.lines.dedup_by(|line, last| line.is_empty() && last.is_empty());
        self.lines.join("\n").trim().to_owned()
    }
}

/// The lines of a table's row, from the lines of its cells.
fn row(mut cells: Vec<Vec<String>>) -> Vec<String> {
    for cell in &mut cells {
        while cell.pop_if(|line| line.is_empty()).is_some() {}
    }
    let as_shown = side_by_side(&cells);
    // a table inside a cell has empty lines around it
    if !cells.iter().flatten().any(|line| line.contains(" | ")) {
        cells.iter_mut().for_each(|cell| cell.retain(|line| !line.is_empty()));
    }
    let holds_layout = |cell: &Vec<String>| {
        cell.len() > CELL_LINES_MAX
            || cell.iter().any(|line| line.contains(" | "))
            || cell.iter().filter(|line| line.ends_with(|c: char| c.is_ascii_digit() || c == '€')).count() > 1
    };
    let filled: Vec<&Vec<String>> = cells.iter().filter(|cell| !cell.is_empty()).collect();
    if let Some(lines) = as_shown.or_else(|| side_by_side(&cells)) {
        lines
    } else if let [names, values] = *filled
        && values.len() > 1
        && names.len() > 2
        && is_column_of_values(values)
    {
        // nothing tells which value is whose
        let apart = ["---".to_owned()];
        [names.as_slice(), &apart, values.as_slice(), &apart].concat()
    } else if filled.len() < 2 || filled.into_iter().any(holds_layout) {
        cells.concat()
    } else {
        let joined = |cell: &Vec<String>| cell.iter().map(|line| plain(line)).collect::<Vec<_>>().join(" – ");
        vec![table_row(&cells.iter().map(joined).collect::<Vec<_>>())]
    }
}

/// One row for each line, if the names are in one cell and as many lines of values in another.
fn side_by_side(cells: &[Vec<String>]) -> Option<Vec<String>> {
    let filled = || cells.iter().filter(|cell| !cell.is_empty());
    let first = filled().next()?;
    let is_level = filled().count() > 1 && filled().all(|cell| cell.len() == first.len());
    let line = |at: usize| {
        let row: Vec<String> =
            cells.iter().map(|cell| cell.get(at).map_or("", |line| plain(line)).to_owned()).collect();
        match row.iter().filter(|cell| !cell.is_empty()).count() {
            // a title may stand alone, but a value without a name shows that the cells aren't level
            0 | 1 => first.get(at).filter(|title| plain(title) == row.concat()).cloned(),
            _ => Some(table_row(&row)),
        }
    };
    (is_level && filled().any(|cell| is_column_of_values(cell))).then(|| (0..first.len()).map(line).collect())?
}

fn is_column_of_values(cell: &[String]) -> bool {
    let is_value = |line: &String| has_digit(line) && line.chars().filter(|c| c.is_alphabetic()).count() <= 6;
    cell.iter().all(|line| line.is_empty() || is_value(line))
}

fn plain(line: &str) -> &str {
    line.trim_start_matches("# ")
}
