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
    /// Each test with the second at which it ended, in that order.
    ends: Vec<(String, f32)>,
}

impl Tally {
    /// Takes a line of one test program with the seconds since its start and its skip log so far, and returns the line to show.
    pub fn read(&mut self, line: String, at: f32, skip_log: &str) -> String {
        let mut skips: BTreeMap<_, _> = skip_log.lines().filter_map(|line| line.split_once('\t')).collect();
        let result = line.strip_prefix("test ").and_then(|rest| rest.split_once(" ... "));
        self.ends.extend(result.map(|(name, _)| (name.to_owned(), at)));
        match result {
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

    /// Each test's seconds, which the stable harness doesn't print. It starts tests in the order of their names: `threads` at
    /// once, then another whenever one ends.
    pub fn times(&self, threads: usize) -> impl Iterator<Item = (&str, f32)> {
        let starts = std::iter::repeat_n(0.0, threads).chain(self.ends.iter().map(|(_, end)| *end));
        let by_name: BTreeMap<_, _> = self.ends.iter().map(|(name, end)| (name.as_str(), end)).collect();
        by_name.into_iter().zip(starts).map(|((name, end), start)| (name, end - start))
    }

    /// Counts tests that the program wasn't asked to run. Call it after the program's last line.
    pub fn note_left_out(&mut self, count: usize, reason: &str) {
        self.skipped.extend(std::iter::repeat_n(reason.to_owned(), count));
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

/// Each panic's place and the start of its message on one line, and the seeds that failed tests printed. For a reader who sees
/// only the end of the output.
pub fn panics(report: &[String]) -> Vec<String> {
    let is_panic = |line: &str| line.contains(" panicked at ");
    let ends_message = |line: &str| {
        is_panic(line) || ["stack backtrace:", "note: ", "---- ", "failures:"].iter().any(|end| line.starts_with(end))
    };
    let mut kept = Vec::new();
    for (at, line) in report.iter().enumerate() {
        if is_panic(line) {
            let lines = report.iter().skip(at + 1).take_while(|line| !ends_message(line));
            let message = lines.flat_map(|line| line.split_whitespace()).collect::<Vec<_>>().join(" ");
            kept.push(format!("{line} {message:.800}"));
        } else if line.starts_with("SENDOFF_SEED=") {
            kept.push(line.clone());
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_keeps_its_seed_and_all_lines_of_its_message_but_no_backtrace() {
        let report = "---- a stdout ----\nSENDOFF_SEED=7\n\nthread 'a' panicked at a.rs:1:1:\nno answer: [\n    \"in use\",\n]\n\
                      stack backtrace:\n   0: main\n\n---- b stdout ----\nthread 'b' panicked at b.rs:2:2:\nwrong\n\nfailures:\n    b";
        assert_eq!(
            panics(&report.lines().map(str::to_owned).collect::<Vec<_>>()),
            [
                "SENDOFF_SEED=7",
                "thread 'a' panicked at a.rs:1:1: no answer: [ \"in use\", ]",
                "thread 'b' panicked at b.rs:2:2: wrong"
            ]
        );
    }

    #[test]
    fn a_test_is_timed_from_when_a_thread_became_free() {
        let mut tally = Tally::default();
        for (name, at) in [("b", 1.0), ("c", 4.0), ("a", 5.0), ("d", 6.0)] {
            tally.read(format!("test {name} ... ok"), at, "");
        }
        assert_eq!(tally.times(2).collect::<Vec<_>>(), [("a", 5.0), ("b", 1.0), ("c", 3.0), ("d", 2.0)]);
    }

    #[test]
    fn a_skipped_test_counts_once_and_never_as_passed() {
        let mut tally = Tally::default();
        let mut read = |line: &str| tally.read(line.to_owned(), 0.0, "b\tno data\nb\tno data\nc\tno server\n");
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
