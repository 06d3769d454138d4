//! Collects the paragraphs and tables of a page or a Word file as lines.

use super::{one_line, table_row};
use crate::prices::{self, Form};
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
            && above.iter().any(|line| prices::of_cell(line.trim_start_matches("# ")) > Some(Form::Bare))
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
        self.lines.extend(row(&cells));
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
fn row(cells: &[Vec<String>]) -> Vec<String> {
    let filled = || cells.iter().filter(|cell| !cell.is_empty());
    let height = filled().map(Vec::len).max().unwrap_or(0);
    let plain = |line: &String| line.trim_start_matches("# ").to_owned();
    let is_value = |line: &String| has_digit(line) && line.chars().filter(|c| c.is_alphabetic()).count() <= 6;
    let holds_layout = |cell: &Vec<String>| {
        cell.len() > CELL_LINES_MAX
            || cell.iter().any(|line| line.contains(" | "))
            || cell.iter().filter(|line| line.ends_with(|c: char| c.is_ascii_digit() || c == '€')).count() > 1
    };
    if filled().count() < 2 {
        cells.concat()
    } else if filled().all(|cell| cell.len() == height) && filled().any(|cell| cell.iter().all(is_value)) {
        // the names are in one cell, and their prices in the next
        let line = |at| cells.iter().map(|cell| cell.get(at).map(plain).unwrap_or_default()).collect::<Vec<_>>();
        (0..height).map(|at| table_row(&line(at))).collect()
    } else if filled().any(holds_layout) {
        cells.concat()
    } else {
        let joined = |cell: &Vec<String>| cell.iter().map(plain).collect::<Vec<_>>().join(" – ");
        vec![table_row(&cells.iter().map(joined).collect::<Vec<_>>())]
    }
}
