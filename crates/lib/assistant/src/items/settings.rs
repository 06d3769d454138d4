//! Checks the settings that a writer read in an instruction. Each must rest on the owner's words, or it is dropped.

use days::{Answer, Period};
use domain::days::Days;
use domain::document::instruction::Settings;
use domain::document::post_languages::PostLanguages;
use domain::language::LanguageCode;
use jiff::civil::Date;
use meaning::Value;

use super::read::find;
use super::week_end;
use crate::prompt::language_name;
use crate::week::notes::Answered;

/// `language` is the note's.
pub(super) fn named(words: &str, answered: &Answered, language: Option<&str>) -> Settings {
    Settings {
        posts_per_week: answered.posts_per_week.filter(|count| names_count(words, *count, answered, language)),
        languages: languages(words, answered, language).unwrap_or_default(),
    }
}

/// A number in the words is for a week or for a day. Words without one, such as "twice", must be quoted.
fn names_count(words: &str, count: u8, answered: &Answered, language: Option<&str>) -> bool {
    if !(1..=Settings::POSTS_MAX).contains(&count) {
        return false;
    }
    let digits = words.split(|letter: char| !letter.is_ascii_digit()).filter_map(|run| run.parse::<u32>().ok());
    let spelled = meaning::values(words, language).into_iter().filter_map(|found| match found.value {
        Value::Amount(number, _) => Some(number as u32),
        _ => None,
    });
    let numbers = Vec::from_iter(digits.chain(spelled));
    if numbers.is_empty() {
        return find(words, &answered.count_words).is_some();
    }
    numbers.iter().any(|number| [*number, number.saturating_mul(7)].contains(&u32::from(count)))
}

/// `None` unless the words name each of them. In "also in Spanish", the note's own language needs no name.
fn languages(words: &str, answered: &Answered, own: Option<&str>) -> Option<Vec<LanguageCode>> {
    let mut codes = Vec::new();
    let mut names_one = false;
    for (code, name) in &answered.languages {
        let code: LanguageCode = code.split('-').next()?.parse().ok()?;
        let is_named = find(words, name).or_else(|| find(words, &language_name(code))).is_some();
        if !is_named && own != Some(code.as_str()) {
            return None;
        }
        names_one |= is_named;
        if !codes.contains(&code) {
            codes.push(code);
        }
    }
    (names_one && codes.len() <= PostLanguages::MAX).then_some(codes)
}

/// The `given` days. Words about one week change no setting for good, even if the writer gave them no end.
pub(super) fn days(words: &str, given: Days, language: Option<&str>, written: Date) -> Days {
    let is_one_week = |found: &meaning::Fact| matches!(found.value, Value::Period("this week" | "next week"));
    if given.until.is_some() || !meaning::values(words, language).iter().any(is_one_week) {
        return given;
    }
    match days::read(words, language, written).period() {
        Answer::These(Period { until: None, .. }) => given,
        Answer::These(Period { from, until }) => Days { from, until },
        Answer::None | Answer::Unclear(_) => Days { until: Some(week_end(given.from.unwrap_or(written))), ..given },
    }
}
