//! What the checks know beyond a post's problems: their causes, the values on which two texts differ, and the value that fixes one.

use domain::document::draft_checks::Finding;
use facts::values::read;
use meaning::{Fact, Kind, Value};

use super::Checked;

/// Of one text's values.
const DIFFERING_MAX: usize = 12;

/// What to store beside the post's problems.
pub fn of(checked: &Checked) -> &[Finding] {
    &checked.findings
}

/// Each price, date or time that only `one` text has, with each of its kind that only the `other` has.
pub fn differing(one: &str, other: &str) -> Vec<(String, String)> {
    let only_in = |own: &str, other: &str| {
        let theirs = read(other, None);
        let mut ours = read(own, None);
        ours.retain(|fact| matches!(fact.value.kind(), Kind::Money | Kind::Date | Kind::Time));
        ours.retain(|fact| !theirs.iter().any(|known| fact.value.follows(&known.value)));
        let written = |fact: Fact| Some((fact.value.kind(), own.get(fact.span)?.to_owned()));
        Vec::from_iter(ours.into_iter().take(DIFFERING_MAX).filter_map(written))
    };
    let theirs = only_in(other, one);
    let pairs = only_in(one, other).into_iter().flat_map(|(kind, words)| {
        theirs.iter().filter(move |(theirs, _)| *theirs == kind).map(move |(_, other)| (words.clone(), other.clone()))
    });
    pairs.collect()
}

/// Puts one price, date, time or measure in place of another.
#[derive(Debug, Clone)]
pub struct Fix {
    wrong: Value,
    right: String,
}

/// The value that is all of `words`.
fn only_value(words: &str) -> Option<Value> {
    let Fact { span, value } = read(words, None).pop()?;
    (span.len() == words.len()).then_some(value)
}

impl Fix {
    /// `None` unless each is one value of the same kind. A bare number or a weekday may also mean something else in the post.
    pub fn new(wrong: &str, right: &str) -> Option<Self> {
        let wrong = only_value(wrong)?;
        let is_exact = !matches!(wrong.kind(), Kind::Number | Kind::Weekday) && !matches!(wrong, Value::Period(_));
        (is_exact && wrong.comparable(&only_value(right)?)).then(|| Self { wrong, right: right.to_owned() })
    }

    /// Replaces the wrong value in any spelling.
    pub fn applied_to(&self, text: &str) -> String {
        let is_wrong = |value: &Value| {
            value.kind() == self.wrong.kind() && value.follows(&self.wrong) && self.wrong.follows(value)
        };
        let mut fixed = text.to_owned();
        for found in read(text, None).into_iter().rev().filter(|found| is_wrong(&found.value)) {
            fixed.replace_range(found.span, &self.right);
        }
        fixed
    }
}
