//! Reads `tests/selection.txt`, which says what only the full suite runs (ADR 205).

use crate::process::root;
use anyhow::{Context, Result};
use std::collections::BTreeMap;

pub const FILE: &str = "tests/selection.txt";

/// The lines of each section.
#[derive(Debug)]
pub struct Selection(BTreeMap<String, Vec<String>>);

impl Selection {
    pub fn read() -> Result<Self> {
        Self::parse(&std::fs::read_to_string(root().join(FILE)).with_context(|| format!("could not read {FILE}"))?)
    }

    fn parse(text: &str) -> Result<Self> {
        let (mut sections, mut current) = (BTreeMap::<String, Vec<String>>::new(), None);
        for line in text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#')) {
            if let Some(name) = line.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
                current = Some(name);
            } else {
                let section = current.with_context(|| format!("{FILE}: {line} is in no section"))?;
                sections.entry(section.to_owned()).or_default().push(line.to_owned());
            }
        }
        Ok(Self(sections))
    }

    pub fn has_section(&self, section: &str) -> bool {
        self.0.contains_key(section)
    }

    pub fn lists(&self, section: &str, test: &str) -> bool {
        self.lines(section).rfind(|line| matches(line, test)).is_some_and(|line| !line.starts_with('!'))
    }

    /// The lines of a section that match none of these tests.
    pub fn unused(&self, section: &str, tests: &[String]) -> Vec<&str> {
        self.lines(section).filter(|line| !tests.iter().any(|test| matches(line, test))).collect()
    }

    fn lines(&self, section: &str) -> impl DoubleEndedIterator<Item = &str> {
        self.0.get(section).map_or(&[][..], Vec::as_slice).iter().map(String::as_str)
    }
}

fn matches(line: &str, test: &str) -> bool {
    let mut parts = line.trim_start_matches('!').split('*');
    let rest = parts.next().and_then(|start| test.strip_prefix(start));
    rest.and_then(|rest| parts.try_fold(rest, |rest, part| Some(rest.split_once(part)?.1))).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_matching_line_of_a_section_decides() {
        let text = "# why\n[http]\n*::postgres\n!matrix::\nmatrix::slow_\n\n[window]\ngone::\nweek::\n";
        let selection = Selection::parse(text).unwrap();
        for (test, is_listed) in [
            ("mail::sent::postgres", true),
            ("mail::sent::sqlite", false),
            ("matrix::roles::postgres", false),
            ("matrix::slow_roles::sqlite", true),
            ("rest::matrix::roles::postgres", true),
            ("week::moved", false),
        ] {
            assert_eq!(selection.lists("http", test), is_listed, "{test}");
        }
        assert_eq!(selection.unused("window", &["week::moved".to_owned()]), ["gone::"]);
        assert!(Selection::parse("week::").is_err());
        assert!(Selection::read().unwrap().has_section("window"));
    }
}
