//! Whether a heading names a subject, and whether a text is a whole sentence.

use super::phrases::list;

/// In characters, as on an event's card.
pub(crate) const TITLE_MAX: usize = 70;

/// The words and the author of `“Words.” — Author`.
pub(crate) fn quotation(text: &str) -> Option<(&str, &str)> {
    text.strip_prefix('“')?.rsplit_once("” — ")
}

/// Whether a title, such as "About us", names a part of a website and no subject.
pub(crate) fn is_generic(title: &str) -> bool {
    let mut named = meaning::keywords(title, None).into_iter().filter_map(|(span, _)| title.get(span));
    named.all(|word| list("generic").any(|known| known == word.to_lowercase()))
        && !title.contains(char::is_numeric)
        && meaning::values(title, None).is_empty()
}

pub(crate) fn is_question(text: &str) -> bool {
    text.ends_with(['?', '？'])
}

pub(crate) fn is_whole(sentence: &str) -> bool {
    let end = sentence.trim_end_matches(|letter: char| !letter.is_alphanumeric() && !".!?。！？:,;".contains(letter));
    let letters = sentence.chars().filter(|letter| letter.is_alphabetic());
    let is_shouted = 2 * letters.clone().filter(|letter| letter.is_uppercase()).count() > letters.count();
    starts_well(sentence) && end.ends_with(['.', '!', '?', '。', '！', '？']) && is_tidy(sentence) && !is_shouted
}

fn starts_well(text: &str) -> bool {
    text.trim_start_matches(['¿', '¡']).starts_with(|first: char| first.is_alphanumeric() && !first.is_lowercase())
}

/// It has no marks of a table, a template, a footnote or a teaser, and no words that ran together.
fn is_tidy(text: &str) -> bool {
    let count = |marks: &[char]| text.matches(marks).count();
    let letters: Vec<char> = text.chars().collect();
    let runs_together = |run: &[char]| matches!(run, [a, b, '.' | '!' | '?' | ',', c] if a.is_lowercase() && b.is_lowercase() && c.is_uppercase());
    !text.contains(['|', '·', '•', '*', '[', ']', '{', '}', '<', '>', '©', '…', '→', '_', '\u{fffd}'])
        && !["..", "??", " ,"].iter().any(|marks| text.contains(marks))
        && count(&['(']) == count(&[')'])
        && count(&['"', '“', '”', '„', '«', '»']).is_multiple_of(2)
        && !letters.windows(4).any(runs_together)
}
