//! Divides the default suite into the quick suite and the rest, by `tests/quick.txt`.

use anyhow::{Context, Result, bail};
use std::collections::BTreeMap;

const FILE: &str = "tests/quick.txt";

/// Which tests run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    Quick,
    /// The default tests that aren't quick.
    Rest,
    /// The quick suite and the rest.
    Default,
    Full,
}

/// The beginnings of test names.
#[derive(Debug)]
enum Rule {
    Only(Vec<String>),
    Except(Vec<String>),
}

/// The rules by test program. All tests of a program without one are quick.
#[derive(Debug)]
pub struct Division(BTreeMap<String, Rule>);

impl Division {
    pub fn read() -> Result<Self> {
        let text = std::fs::read_to_string(crate::process::root().join(FILE))?;
        Self::parse(&text).with_context(|| format!("could not read {FILE}"))
    }

    fn parse(text: &str) -> Result<Self> {
        let mut rules = BTreeMap::new();
        let mut lines =
            text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#')).peekable();
        while let Some(heading) = lines.next() {
            let starts = std::iter::from_fn(|| lines.next_if(|line| !line.contains(' '))).map(str::to_owned).collect();
            let (program, rule) = match heading.split_once(' ') {
                Some((program, "only")) => (program, Rule::Only(starts)),
                Some((program, "except")) => (program, Rule::Except(starts)),
                _ => bail!("expected `PROGRAM only` or `PROGRAM except`, and found `{heading}`"),
            };
            if rules.insert(program.to_owned(), rule).is_some() {
                bail!("{program} is listed twice");
            }
        }
        Ok(Self(rules))
    }

    /// Whether the scope has this default test.
    pub fn includes(&self, scope: Scope, program: &str, test: &str) -> bool {
        let is_in = |starts: &[String]| starts.iter().any(|start| test.starts_with(start));
        let is_quick = match self.0.get(program) {
            Some(Rule::Only(starts)) => is_in(starts),
            Some(Rule::Except(starts)) => !is_in(starts),
            None => true,
        };
        match scope {
            Scope::Quick => is_quick,
            Scope::Rest => !is_quick,
            Scope::Default | Scope::Full => true,
        }
    }

    /// Keeps a renamed test from leaving the quick suite unnoticed. `tests` are all default tests, each after its program.
    pub fn check(&self, tests: &[(&str, &str)]) -> Result<()> {
        for (program, Rule::Only(starts) | Rule::Except(starts)) in &self.0 {
            let exists = |start: &str| tests.iter().any(|(own, test)| own == program && test.starts_with(start));
            if let Some(start) = starts.iter().find(|start| !exists(start)) {
                bail!("no default test of {program} starts with {start}: update {FILE}");
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TESTS: [(&str, &str); 5] = [
        ("window", "start::opens"),
        ("window", "tray::quits"),
        ("store", "large::pages"),
        ("store", "saves"),
        ("cards", "large::draws"),
    ];

    fn division() -> Division {
        Division::parse("window only\n  # a comment\n  start::\n\nstore except\r\n  large::\r\n").unwrap()
    }

    #[test]
    fn a_mistake_in_the_file_is_refused() {
        for text in ["start::", "window always\n  start::", "window only\nwindow except"] {
            assert!(Division::parse(text).is_err(), "{text}");
        }
    }

    #[test]
    fn each_test_is_either_quick_or_in_the_rest() {
        let of = |scope| {
            let included = TESTS.iter().filter(|(program, test)| division().includes(scope, program, test));
            included.map(|(_, test)| *test).collect::<Vec<_>>()
        };
        assert_eq!(of(Scope::Quick), ["start::opens", "saves", "large::draws"]);
        assert_eq!(of(Scope::Rest), ["tray::quits", "large::pages"]);
        assert_eq!(of(Scope::Default).len(), TESTS.len());
    }

    #[test]
    fn a_name_that_matches_no_test_of_its_program_is_refused() {
        division().check(&TESTS).unwrap();
        let renamed = TESTS.map(|(program, test)| (program, if test == "large::pages" { "big::pages" } else { test }));
        let error = division().check(&renamed).unwrap_err().to_string();
        assert!(error.contains("of store starts with large::"), "{error}");
    }
}
