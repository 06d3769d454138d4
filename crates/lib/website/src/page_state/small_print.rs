//! Tells terms and blank forms by their shape, since their words differ with the language.

use crate::Page;
use crate::choice::{self, Place};
use crate::links::Subject;

/// The fewest numbered clauses of terms, and the fewest blanks of a form.
const CLAUSES_MIN: usize = 5;
const BLANKS_MIN: usize = 4;
/// In bytes: the shortest clause, and the shortest page that is small print by its place alone.
const CLAUSE_MIN: usize = 60;
const LONG_PAGE: usize = 3_000;
/// A page that asks so many questions answers its customers.
const QUESTIONS_MIN: usize = 4;
/// A form has a blank on at least one of so many lines.
const LINES_PER_BLANK: usize = 8;
const BOXES: [char; 4] = ['☐', '□', '❏', '▢'];

/// Numbered clauses, or a long text without photos to which only the footer leads.
pub(super) fn is_small_print(page: &Page, pages: &[Page]) -> bool {
    let lines = || page.text.lines().map(|line| line.trim_start_matches("# "));
    let is_tucked_away = choice::reached(page, pages) == Some((Subject::Other, Place::Footer));
    let is_long_prose = page.text.len() >= LONG_PAGE
        && page.photos.is_empty()
        && lines().filter(|line| line.ends_with('?')).count() < QUESTIONS_MIN;
    lines().filter(|line| is_clause(line)).count() >= CLAUSES_MIN || (is_tucked_away && is_long_prose)
}

/// `§ 4`, or a sentence after `4.2`. A date or a time has two digits after its dot.
fn is_clause(line: &str) -> bool {
    let number = line.split(' ').next().unwrap_or_default().trim_end_matches('.');
    let is_numbered = number
        .split_once('.')
        .is_some_and(|(part, clause)| part.parse::<u8>().is_ok() && clause.len() == 1 && clause.parse::<u8>().is_ok());
    line.starts_with('§') || (is_numbered && line.len() >= CLAUSE_MIN && line.ends_with('.'))
}

/// Whether a file's text is a form to fill in. A price list with a coupon at its end isn't.
pub fn is_blank_form(text: &str) -> bool {
    let lines: Vec<&str> = text.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    // in a menu, such a line leads to a price
    let (priced, others): (Vec<&str>, Vec<&str>) = lines.iter().partition(|line| ends_in_number(line));
    let blanks: usize = others.iter().map(|line| blanks(line)).sum();
    blanks >= BLANKS_MIN && blanks * LINES_PER_BLANK >= lines.len() && blanks > priced.len()
}

fn ends_in_number(line: &str) -> bool {
    line.split_whitespace().rev().take(2).any(|word| word.contains(char::is_numeric))
}

/// Lines to write on, and boxes to tick. A line without a label is an ornament.
fn blanks(line: &str) -> usize {
    let rules = line.split(|c: char| !"_.…".contains(c)).filter(|run| run.chars().count() >= 4).count();
    if line.contains(char::is_alphabetic) { rules + line.matches(BOXES).count() } else { 0 }
}
