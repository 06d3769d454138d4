//! Counts results. Rust's test harness has no way to skip at run time and reports such a test as passed, so tests record
//! their skips in a log (`suite::skip`), and the harness's lines are corrected here.

use std::collections::BTreeMap;

#[derive(Debug, Default)]
pub struct Tally {
    passed: usize,
    failed: usize,
    /// One reason for each skipped test.
    skipped: Vec<String>,
    failed_names: Vec<String>,
}

impl Tally {
    /// Takes a line of one test program with its skip log so far, and returns the line to show.
    pub fn read(&mut self, line: String, skip_log: &str) -> String {
        let mut skips: BTreeMap<_, _> = skip_log.lines().filter_map(|line| line.split_once('\t')).collect();
        match line.strip_prefix("test ").and_then(|rest| rest.split_once(" ... ")) {
            Some((name, "ok")) if skips.contains_key(name) => return format!("test {name} ... skipped"),
            Some((name, "FAILED")) => self.failed_names.push(name.to_owned()),
            _ => {}
        }
        let count = |of: &str| -> Option<usize> {
            line.strip_prefix("test result: ")?.split_once(of)?.0.rsplit(' ').next()?.parse().ok()
        };
        let (Some(passed), Some(failed), Some(ignored)) = (count(" passed"), count(" failed"), count(" ignored"))
        else {
            return line;
        };
        skips.retain(|name, _| !self.failed_names.iter().any(|failed| failed == name));
        (self.passed, self.failed) = (passed.saturating_sub(skips.len()), failed);
        self.skipped = skips.into_values().map(str::to_owned).collect();
        line.replace(&format!("{passed} passed"), &format!("{} passed", self.passed))
            .replace(&format!("{ignored} ignored"), &format!("{} ignored", ignored + self.skipped.len()))
    }

    /// A program that crashes or hangs prints no result.
    pub fn note_failure(&mut self) {
        self.failed = self.failed.max(self.failed_names.len()).max(1);
    }
}

/// The suite's closing lines: why tests were skipped, then the totals.
pub fn summary<'a>(tallies: impl Iterator<Item = &'a Tally>) -> Vec<String> {
    let (mut passed, mut failed, mut reasons) = (0, 0, BTreeMap::<&str, usize>::new());
    for tally in tallies {
        passed += tally.passed;
        failed += tally.failed;
        for reason in &tally.skipped {
            *reasons.entry(reason).or_default() += 1;
        }
    }
    let totals = format!("{passed} passed, {failed} failed, {} skipped", reasons.values().sum::<usize>());
    reasons.iter().map(|(reason, count)| format!("skipped {count}: {reason}")).chain([totals]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_skipped_test_counts_once_and_never_as_passed() {
        let mut tally = Tally::default();
        let mut read = |line: &str| tally.read(line.to_owned(), "b\tno data\nb\tno data\nc\tno server\n");
        assert_eq!(read("test a ... ok"), "test a ... ok");
        assert_eq!(read("test b ... ok"), "test b ... skipped");
        assert_eq!(read("test c ... FAILED"), "test c ... FAILED");
        assert_eq!(
            read("test result: FAILED. 2 passed; 1 failed; 0 ignored; 0 measured"),
            "test result: FAILED. 1 passed; 1 failed; 1 ignored; 0 measured"
        );
        let mut crashed = Tally::default();
        crashed.note_failure();
        assert_eq!(summary([&tally, &crashed].into_iter()), ["skipped 1: no data", "1 passed, 2 failed, 1 skipped"]);
    }
}
