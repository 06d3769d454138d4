//! The checks of a chat: which numbers, links and mentions a model was given, and so may repeat.

pub mod claims;
pub mod dates;
pub mod listing;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use domain::text::link;
use meaning::Kind;
use serde_json::Value;

/// Stands where a number was removed.
const GAP: &str = "[?]";

#[derive(Debug, Default)]
pub struct Evidence {
    values: Vec<meaning::Value>,
    /// Counts and the lengths of lists.
    numbers: Vec<f64>,
    /// Everything with digits as it was written, in case another language reads it differently.
    spellings: BTreeSet<String>,
    references: BTreeSet<String>,
    /// The user's own links, by their keys.
    typed: BTreeMap<String, String>,
}

impl Evidence {
    pub fn add_question(&mut self, question: &str) {
        self.add_text(question);
        for written in references(question).filter(|written| written.contains("://") || !written.contains('@')) {
            let url = if written.contains("://") { written.to_owned() } else { format!("https://{written}") };
            self.typed.insert(key(written), url);
        }
    }

    pub fn add_text(&mut self, text: &str) {
        self.add_numbers(text);
        for key in references(text).map(key) {
            self.references.extend(key.split('/').next().map(str::to_owned));
            self.references.insert(key);
        }
    }

    pub fn add_numbers(&mut self, text: &str) {
        for (span, value) in figures(text) {
            let written = text.get(span).unwrap_or_default();
            self.spellings.insert(written.to_lowercase());
            self.values.extend(value);
        }
    }

    pub fn add_count(&mut self, count: usize) {
        self.numbers.push(count as f64);
    }

    pub fn add_result(&mut self, result: &Value, with_references: bool) {
        match result {
            Value::Number(number) => self.numbers.extend(number.as_f64()),
            Value::String(text) if with_references => self.add_text(text),
            Value::String(text) => self.add_numbers(text),
            Value::Array(items) => {
                self.add_count(items.len());
                items.iter().for_each(|item| self.add_result(item, with_references));
            }
            Value::Object(fields) => {
                // the digits of an id are no figure
                let values = fields.iter().filter(|(name, _)| *name != "post");
                values.for_each(|(_, value)| self.add_result(value, with_references));
            }
            Value::Null | Value::Bool(_) => {}
        }
    }

    /// The user's spelling of this link, if the user wrote it.
    pub fn typed_link(&self, link: &str) -> Option<String> {
        self.typed.get(&key(link)).cloned()
    }

    /// The first link, mention or email address that the model wasn't given.
    pub fn unknown_reference<'a>(&self, text: &'a str) -> Option<&'a str> {
        references(text).find(|written| !self.references.contains(&key(written)))
    }

    /// The text with a gap for each number that the model wasn't given, and those numbers.
    pub fn without_unknown_numbers(&self, text: &str) -> (String, Vec<String>) {
        let markers = list_markers(text);
        let (mut shown, mut removed, mut end) = (String::new(), Vec::new(), 0);
        for (span, value) in figures(text) {
            let written = text.get(span.clone()).unwrap_or_default();
            let is_known = self.spellings.contains(&written.to_lowercase())
                || markers.contains(&span.start)
                || value.is_some_and(|value| self.knows(&value, written, markers.len()));
            if let Some(before) = text.get(end..span.start).filter(|_| !is_known) {
                shown.extend([before, GAP]);
                removed.push(written.to_owned());
                end = span.end;
            }
        }
        (shown + text.get(end..).unwrap_or_default(), removed)
    }

    /// `listed` is the length of the text's own list, as in "your top three".
    fn knows(&self, value: &meaning::Value, written: &str, listed: usize) -> bool {
        let is = |number: f64| value.amount().is_some_and(|amount| (amount.abs() - number.abs()).abs() < 1e-9);
        let (kind, in_words) = (value.kind(), !written.contains(char::is_numeric));
        let has_amount = |kinds: &[Kind]| {
            self.values.iter().filter(|known| kinds.contains(&known.kind())).filter_map(|known| known.amount()).any(is)
        };
        // "the 5th"
        let is_ordinal = ["st", "nd", "rd", "th"].iter().any(|ending| written.ends_with(ending));
        let is_day = |known: &meaning::Value| matches!(known, meaning::Value::Date { day: Some(day), .. } if is(f64::from(*day)));
        self.values.iter().any(|known| known.agrees(value) || (is_ordinal && is_day(known)))
            || match kind {
                Kind::Number | Kind::Measure => {
                    (in_words && is(1.0))
                        || (listed > 0 && is(listed as f64))
                        || self.numbers.iter().copied().any(is)
                        || has_amount(&[Kind::Number, Kind::Measure])
                }
                // the sign may be a word: "12% fewer"
                Kind::Percent => has_amount(&[Kind::Percent]),
                Kind::Money => false,
                _ => in_words,
            }
    }
}

/// The typed values of a text in order, and any digits that are part of none.
fn figures(text: &str) -> Vec<(Range<usize>, Option<meaning::Value>)> {
    let mut found: Vec<_> = meaning::values(text, None).into_iter().map(|fact| (fact.span, Some(fact.value))).collect();
    let mut end = 0;
    for word in text.split_inclusive(char::is_whitespace) {
        end += word.len();
        let rest = word.trim_start_matches(|letter: char| !letter.is_alphanumeric());
        let start = end - rest.len();
        let span = start..start + rest.trim_end_matches(|letter: char| !letter.is_alphanumeric()).len();
        if rest.starts_with(char::is_numeric)
            && references(word).next().is_none()
            && !found.iter().any(|(other, _)| other.start < span.end && span.start < other.end)
        {
            found.push((span, None));
        }
    }
    found.sort_by_key(|(span, _)| span.start);
    found
}

/// Where the items of a list begin: at a bullet, or at 1, 2, 3 in this order.
fn list_markers(text: &str) -> Vec<usize> {
    let (mut starts, mut end, mut last) = (Vec::new(), 0, 0_usize);
    for line in text.split_inclusive('\n') {
        end += line.len();
        let word = line.split_whitespace().next().unwrap_or_default();
        let number = word.strip_suffix(['.', ')']).and_then(|digits| digits.parse().ok());
        let number = number.filter(|number: &usize| *number == 1 || *number == last + 1);
        last = number.unwrap_or(last);
        if number.is_some() || matches!(word, "-" | "*" | "•") {
            starts.push(end - line.trim_start().len());
        }
    }
    starts
}

/// Links, mentions and email addresses.
fn references(text: &str) -> impl Iterator<Item = &str> {
    text.split_whitespace().flat_map(|word| {
        let mut found: Vec<&str> = link::find(word).into_iter().map(|link| link.text).collect();
        if word.matches("://").count() > found.iter().map(|link| link.matches("://").count()).sum() {
            // not a link by the networks' rules, but a browser could still open it
            found = vec![word.trim_matches(|letter| "()<>\"'“”.,:;!?".contains(letter))];
        }
        let names = word.split(|letter: char| !letter.is_alphanumeric() && !"@＠_.-".contains(letter));
        let names = names.map(|name| name.trim_matches(['.', '-'])).filter(|name| name.chars().count() > 1);
        found.into_iter().chain(names.filter(|name| name.contains(['@', '＠'])))
    })
}

fn key(written: &str) -> String {
    let rest = written.strip_prefix("https://").or_else(|| written.strip_prefix("http://")).unwrap_or(written);
    let (host, path) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
    host.to_lowercase() + path.strip_suffix('/').unwrap_or(path)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use serde_json::json;

    use super::*;

    #[test]
    fn a_number_must_be_in_a_result_in_any_spelling() {
        let mut evidence = Evidence::default();
        let post = json!({ "post": "77-88", "at": "Friday 2026-11-13 18:00", "text": "Rye for €4.50" });
        evidence.add_result(&json!({ "best": [post], "likes": 1284, "views": 10_000, "change": "-12.5%" }), true);
        let cases: [(&str, &[&str]); 7] = [
            ("On 13 November at 6 pm it got 1,284 likes and 10k views, 12.5% fewer.", &[]),
            ("Am 13. November 2026 um 18 Uhr waren es 1.284 Likes und 12,5 % weniger.", &[]),
            ("The top two of 2026, on the 13th:\n1. Rye for €4.50\n2. Spelt", &[]),
            ("It got 1,300 likes and nine replies.", &["1,300", "nine"]),
            ("It costs $4.50, up 1284%.", &["$4.50", "1284%"]),
            ("It went out on 14 November at 19:00.", &["14 November", "19:00"]),
            ("Likes:\n77. That is all.", &["77"]),
        ];
        let found = cases.map(|(text, _)| evidence.without_unknown_numbers(text).1);
        assert_eq!(json!(found), json!(cases.map(|(_, unknown)| unknown)));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: 100, ..ProptestConfig::default() })]
        #[test]
        fn what_was_given_may_be_repeated(text in "(\\PC{0,4}|[0-9.,:%€ \n]{1,6}| @a| https://a.example/){0,10}") {
            let mut evidence = Evidence::default();
            evidence.add_question(&text);
            prop_assert_eq!(evidence.unknown_reference(&text), None);
            prop_assert_eq!(evidence.without_unknown_numbers(&text).0, text);
        }

        #[test]
        fn a_link_cannot_be_extended(data in "[a-z]{1,8}", form in 0..4_usize) {
            let mut evidence = Evidence::default();
            evidence.add_question("Read https://example.com/rye.");
            let link = ["https://X.example.com/rye", "https://example.com/rye?X", "example.com/rye/X", "https://X@example.com/rye"][form].replace('X', &data);
            prop_assert!(evidence.typed_link("example.com/rye/").is_some());
            prop_assert!(evidence.typed_link(&link).is_none() && evidence.unknown_reference(&link).is_some());
        }
    }
}
