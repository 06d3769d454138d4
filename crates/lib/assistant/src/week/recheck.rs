//! Which of a planned draft's problems still stand after a person has edited it.
//!
//! A problem names its words, and stays while any text, card or slide has them. The words that the person added are their own, so
//! they are never called invented.

use domain::assist::Problem;
use facts::values::{follows, read};
use jiff::civil::Date;

use super::calendar::Calendar;

/// Joins words that are on different lines of one text.
pub(super) const GAP: &str = " … ";
/// From here on, scripts have no spaces between their words.
const UNSPACED: char = '\u{e00}';

/// The words of the post that a problem is about. `None` if it is about the whole post.
pub fn words_of(problem: &Problem) -> Option<&str> {
    match problem {
        Problem::Invented { text: words }
        | Problem::Changed { to: words, .. }
        | Problem::Swapped { first: words, .. }
        | Problem::NumberAdded { number: words }
        | Problem::LinkAdded { link: words }
        | Problem::MentionAdded { mention: words }
        | Problem::Banned { phrase: words } => Some(words),
        _ => None,
    }
}

/// Whether an edited draft still has the problem. `texts` are all that it shows. `has_same_text` says that the edit left its main
/// text alone.
pub fn stands(problem: &Problem, texts: &[impl AsRef<str>], has_same_text: bool) -> bool {
    let mut texts = texts.iter().map(AsRef::as_ref);
    match problem {
        Problem::Swapped { first, second } => texts.map(plain).any(|text| {
            find(&text, &plain(first)).zip(find(&text, &plain(second))).is_some_and(|(first, second)| first < second)
        }),
        Problem::TooSimilar { .. } | Problem::Language { .. } | Problem::OffTopic => has_same_text,
        _ => words_of(problem).is_some_and(|words| texts.any(|text| shows(text, words))),
    }
}

/// Whether `text` has these words, or this value in any spelling.
pub fn shows(text: &str, words: &str) -> bool {
    let whole = plain(text);
    // the last word of a long passage was cut short
    let kept = words.strip_suffix('…').map_or(words, |kept| kept.rsplit_once(' ').map_or(kept, |(kept, _)| kept));
    if kept.split(GAP).all(|piece| find(&whole, &plain(piece)).is_some()) {
        return true;
    }
    let values = read(words, None);
    let [only] = values.as_slice() else { return false };
    let is_same = |other| only.value.comparable(other) && follows(&only.value, other) && follows(other, &only.value);
    only.span.len() == words.len() && read(text, None).iter().any(|other| is_same(&other.value))
}

/// Whether one warning covers both, because one's words are among the other's.
pub fn overlap(one: &str, other: &str) -> bool {
    shows(one, other) || shows(other, one)
}

/// The weekdays of a `text` for this `day` that don't fit their dates, whoever wrote them.
pub fn wrong_weekdays(text: &str, day: Date) -> Vec<String> {
    let problems = Calendar::new("", None, None, day).problems(text, false);
    problems.iter().filter_map(words_of).map(str::to_owned).collect()
}

/// One problem for each mistake, however many texts, cards and slides repeat it.
pub fn distinct(problems: impl IntoIterator<Item = Problem>) -> Vec<Problem> {
    let mut listed: Vec<Problem> = Vec::new();
    for problem in problems {
        let is_same = |earlier: &Problem| match (earlier, &problem) {
            (Problem::Changed { from, .. }, Problem::Changed { from: same, .. }) if from == same => true,
            _ => words_of(earlier).zip(words_of(&problem)).is_some_and(|(one, other)| overlap(one, other)),
        };
        if !listed.contains(&problem) && !listed.iter().any(is_same) {
            listed.push(problem);
        }
    }
    listed
}

/// Lowercase and unstyled, with one space for each run of spaces and hyphens.
fn plain(text: &str) -> String {
    let lowercase = meaning::unstyled(text).0.to_lowercase().replace('’', "'");
    let words = lowercase.split(|letter: char| letter.is_whitespace() || matches!(letter, '-' | '‑'));
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Where `words` first stand whole: "£2" isn't in "£2.50".
fn find(text: &str, words: &str) -> Option<usize> {
    let is_whole = |at: &usize| {
        let before = text.get(..*at).unwrap_or_default().chars().rev();
        let after = text.get(at + words.len()..).unwrap_or_default().chars();
        !continues(words.chars().next(), before) && !continues(words.chars().next_back(), after)
    };
    text.match_indices(words).map(|(at, _)| at).find(is_whole).filter(|_| !words.is_empty())
}

/// Whether a word or a number goes on beyond its letter at the `edge`.
fn continues(edge: Option<char>, mut beyond: impl Iterator<Item = char>) -> bool {
    let Some((edge, next)) = edge.zip(beyond.next()) else { return false };
    let is_spaced = |letter: char| letter.is_alphanumeric() && letter < UNSPACED;
    let is_decimal = edge.is_numeric() && ".,:".contains(next) && beyond.next().is_some_and(char::is_numeric);
    (is_spaced(edge) && is_spaced(next) && edge.is_numeric() == next.is_numeric()) || is_decimal
}
