//! Finds a price or a time that the quotations have, but for another item or another day.

use std::collections::BTreeSet;

use meaning::{Fact, Kind, Value};

use super::values::{follows, weekdays};

/// A quoted line or sentence.
struct Row {
    /// Its own keywords. A bare price has those of the lines above it.
    words: BTreeSet<String>,
    days: u8,
    values: Vec<Fact>,
}

pub(super) struct Rows<'a> {
    rows: Vec<Row>,
    language: Option<&'a str>,
}

fn is_price(fact: &Fact) -> bool {
    fact.value.kind() == Kind::Money
}

/// "10-4" in a table of hours is read as two numbers.
fn is_time(fact: &Fact) -> bool {
    fact.value.kind() == Kind::Time || (fact.value.kind() == Kind::Number && fact.value.amount() <= Some(24.0))
}

impl Row {
    fn has(&self, stated: &Fact) -> bool {
        self.values.iter().any(|known| follows(&stated.value, &known.value))
    }

    fn is_hours(&self) -> bool {
        self.days != 0 && self.values.iter().filter(|fact| is_time(fact)).count() >= 2
    }
}

impl<'a> Rows<'a> {
    pub(super) fn new(quoted: &str, language: Option<&'a str>) -> Self {
        let (mut rows, mut above) = (Vec::new(), BTreeSet::new());
        for line in quoted.lines() {
            let values = meaning::values(line, language);
            let mut words: BTreeSet<String> =
                meaning::keywords(line, language).into_iter().map(|(_, stem)| stem).collect();
            if line.starts_with('#') {
                above.clear();
            }
            if values.iter().any(is_price) {
                words.append(&mut above);
            } else {
                above.extend(words.iter().cloned());
            }
            rows.push(Row { words, days: weekdays(&values), values });
        }
        Self { rows, language }
    }

    /// Whether the words before `stated` name other rows than those that have it. `all` are the values of its text.
    pub(super) fn is_misplaced(&self, text: &str, stated: &Fact, all: &[Fact]) -> bool {
        let before = text.get(..stated.span.start).unwrap_or_default();
        let start = [". ", "! ", "? ", "\n"].iter().filter_map(|end| before.rfind(end)).max().unwrap_or(0);
        let earlier: Vec<&Fact> =
            all.iter().filter(|fact| fact.span.start >= start && fact.span.end <= before.len()).collect();
        match stated.value {
            Value::Weekdays(days) => self.stretches(days, text.get(stated.span.clone()).unwrap_or_default()),
            _ if is_price(stated) => {
                let start = earlier.iter().rfind(|fact| is_price(fact)).map_or(start, |fact| fact.span.end);
                let priced = || self.rows.iter().filter(|row| row.values.iter().any(is_price));
                // the nearest clause that names an item decides
                let verdict = |clause: &str| {
                    let label = meaning::keywords(clause, self.language);
                    let is_named = |row: &&Row| label.iter().any(|(_, stem)| row.words.contains(stem));
                    let mut named = priced().filter(is_named).peekable();
                    named.peek().is_some().then(|| !named.any(|row| row.has(stated)))
                };
                before.get(start..).unwrap_or_default().rsplit(", ").find_map(verdict).unwrap_or(false)
            }
            _ if is_time(stated) => {
                let days = earlier
                    .iter()
                    .rev()
                    .find_map(|fact| if let Value::Weekdays(days) = fact.value { Some(days) } else { None });
                let hours = || self.rows.iter().filter(|row| row.is_hours());
                let mut of_days = hours().filter(|row| days.is_some_and(|days| row.days & days != 0)).peekable();
                hours().any(|row| row.has(stated)) && of_days.peek().is_some() && !of_days.any(|row| row.has(stated))
            }
            _ => false,
        }
    }

    /// Whether a range such as "Monday to Friday" takes in a day that has no hours, or that a quoted range leaves out.
    fn stretches(&self, days: u8, written: &str) -> bool {
        let is_range = days.count_ones() > 2 && written.split([' ', '-', '–']).count() >= 2 && days != 0b111_1111;
        let open = self.rows.iter().filter(|row| row.is_hours()).fold(0, |all, row| all | row.days);
        let mut quoted = self.rows.iter().flat_map(|row| &row.values).map(|fact| weekdays(std::slice::from_ref(fact)));
        let is_quoted = quoted.clone().any(|range| days & !range == 0);
        let extends = quoted.any(|range| range.count_ones() > 2 && range & !days == 0);
        is_range && !is_quoted && days & !open != 0 && (days & open != 0 || extends)
    }
}
