//! Where a line may end.

use icu_segmenter::LineSegmenter;
use icu_segmenter::options::LineBreakOptions;
use unicode_linebreak::{BreakClass, break_property, linebreaks};
use unicode_script::{Script, UnicodeScript};

use crate::numbers;

/// A Japanese phrase that is longer may be broken anywhere.
const PHRASE_CHARACTERS_MAX: usize = 10;
/// A link that is longer would make its lines too small.
const LINK_CHARACTERS_MAX: usize = 44;

/// Unicode's break opportunities, without those that split a number, a number and its unit, a short link, a French quotation
/// mark and its word, a Korean word or a Japanese phrase. `graphemes` has the end of each grapheme.
pub fn word_ends(text: &str, graphemes: &[usize]) -> Vec<usize> {
    let is_hiragana = |c: char| c.script() == Script::Hiragana;
    let (is_japanese, numbers) = (text.contains(is_hiragana), numbers::grouped(text));
    let mut ends: Vec<usize> = Vec::new();
    for (at, _) in linebreaks(text) {
        let word = text.get(ends.last().copied().unwrap_or(0)..at).unwrap_or_default();
        let mut rest = text.split_at(at).1.chars();
        let is_joined = match (word.chars().last(), rest.next()) {
            _ if numbers.iter().any(|number| number.start < at && at < number.end) => true,
            (Some(_), Some(_)) if is_in_short_link(text, at) => true,
            (Some(' '), Some(_)) if starts_with_unit(text.split_at(at).1) => {
                word.trim_end().ends_with(char::is_numeric)
            }
            // German uses these marks the other way round, and without spaces
            (Some(' '), Some(_)) if word.ends_with("« ") && !word.contains(char::is_alphanumeric) => true,
            (Some(' '), Some('»')) => !rest.next().is_some_and(char::is_alphanumeric),
            (Some(' '), Some('€' | '%' | '£' | '$')) => word.trim_end().ends_with(|c: char| c.is_ascii_digit()),
            (Some(last), Some(next)) if last.is_alphanumeric() && word.chars().count() < PHRASE_CHARACTERS_MAX => {
                // a phrase is a word with the hiragana that follow it
                let in_phrase = is_japanese && (is_hiragana(next) || !is_hiragana(last));
                in_phrase || next.script() == Script::Hangul
            }
            _ => false,
        };
        if !is_joined {
            ends.push(at);
        }
    }
    if text.contains(is_unspaced) {
        let is_between_words = |at: &usize| {
            let (before, after) = text.split_at(*at);
            before.ends_with(is_unspaced) && after.starts_with(is_unspaced)
        };
        let found = LineSegmenter::new_lstm(LineBreakOptions::default()).segment_str(text);
        ends.extend(found.filter(|at| graphemes.binary_search(at).is_ok()).filter(is_between_words));
        // these repeat or shorten the word before them
        ends.retain(|at| !text.split_at(*at).1.starts_with(['ๆ', 'ฯ']));
        ends.sort_unstable();
    }
    ends
}

fn is_in_short_link(text: &str, at: usize) -> bool {
    let (before, after) = text.split_at(at);
    let is_part = |c: &char| c.is_ascii_graphic();
    let start: Vec<char> = before.chars().rev().take_while(is_part).take(LINK_CHARACTERS_MAX).collect();
    let end = after.chars().take_while(is_part).take(LINK_CHARACTERS_MAX);
    let link: String = start.iter().rev().copied().chain(end).collect();
    let has_domain = link.split('.').skip(1).any(|part| part.starts_with(char::is_alphabetic));
    has_domain && !start.is_empty() && (start.len() + 1..=LINK_CHARACTERS_MAX).contains(&link.len())
}

/// Two letters without a vowel, such as "kr", "zł" or "µg".
fn starts_with_unit(text: &str) -> bool {
    let word: Vec<char> = text.chars().take_while(|c| c.is_alphabetic()).take(3).collect();
    let is_consonant = |c: char| (c.is_ascii() && !"aeiouyAEIOUY".contains(c)) || "µμłŁčČ".contains(c);
    word.len() == 2 && word.into_iter().all(is_consonant)
}

/// Thai, Lao, Khmer and Burmese have no spaces between words, so it takes a model to find them.
fn is_unspaced(c: char) -> bool {
    break_property(c.into()) == BreakClass::ComplexContext
}
