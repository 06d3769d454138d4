//! Which words of a headline are stressed.

use std::ops::Range;

use shaping::Paragraph;

use super::capitals::caseless;

/// A word of at most this many letters is likely to be an article or a preposition, in any language with spaces.
const SMALL_WORD: usize = 3;
/// A closing clause of at most this many words is stressed whole.
const CLAUSE_MAX: usize = 3;
/// Two words with at most this many letters are stressed together.
const PAIR_MAX: usize = 11;
const PHONE_DIGITS_MIN: usize = 7;
/// More words are a sentence rather than a headline.
const HEADLINE_WORDS_MAX: usize = 10;

pub fn is_sentence(text: &str) -> bool {
    text.split_whitespace().count() > HEADLINE_WORDS_MAX
}

fn letters(word: &str) -> usize {
    word.chars().filter(|letter| letter.is_alphanumeric()).count()
}

pub fn is_small(word: &str) -> bool {
    let has_case = word.chars().all(|letter| letter.is_lowercase() || letter.is_uppercase() || letter == '&');
    has_case && letters(word) <= SMALL_WORD
}

pub fn ends_clause(word: &str) -> bool {
    word.ends_with([',', '.', '?', '!', ':', ';', '–', '—', '、', '。', '！', '？', '،', '؟'])
}

/// Whether all of it is a phone number, or a web or mail address.
pub fn is_contact(text: &str) -> bool {
    let is_phone = text.chars().filter(char::is_ascii_digit).count() >= PHONE_DIGITS_MIN
        && text.starts_with(|sign: char| sign.is_ascii_digit() || "+(".contains(sign))
        && !text.contains(char::is_alphabetic);
    let has_domain =
        text.trim_end_matches('.').rsplit_once('.').is_some_and(|(name, end)| letters(name) > 2 && letters(end) > 1);
    is_phone || (!text.contains(' ') && text.contains(char::is_alphabetic) && (has_domain || text.starts_with('@')))
}

/// Widened to all of each run of capitalised words that it touches. In title case, capitals don't show names.
fn with_whole_names(chosen: Range<usize>, words: &[&str], text: &str) -> Range<usize> {
    let written: Vec<&str> = text.split_whitespace().collect();
    if !written.iter().any(|word| word.starts_with(char::is_lowercase)) {
        return chosen;
    }
    let is_capitalised = |word: &str| word.starts_with(char::is_uppercase);
    let runs = written.chunk_by(|one, next| is_capitalised(one) && !ends_clause(one) && is_capitalised(next));
    let names = runs.filter(|run| run.len() > 1).filter_map(|run| named(words, &run.concat()));
    names.fold(chosen, |chosen, name| match name.start < chosen.end && chosen.start < name.end {
        true => chosen.start.min(name.start)..chosen.end.max(name.end),
        false => chosen,
    })
}

/// The bytes of the stressed words, from one place where a line may end to another. `text` is the paragraph as it was written,
/// and `wanted` the writer's choice.
pub fn stressed(paragraph: &Paragraph, text: &str, wanted: &str) -> Range<usize> {
    let ends = paragraph.word_ends();
    let starts = std::iter::once(0).chain(ends.iter().copied());
    let ranges: Vec<Range<usize>> = starts.zip(ends).map(|(start, end)| start..*end).collect();
    let words: Vec<&str> = ranges.iter().map(|range| paragraph.text(range.clone())).collect();
    // a sentence's last words are seldom its point
    let unasked = || match is_sentence(text) {
        true => only_amount(&words),
        false => by_place(&words).map(|chosen| with_whole_names(chosen, &words, text)),
    };
    let chosen = named(&words, wanted).or_else(unasked).filter(|chosen| chosen.len() < words.len());
    let bytes =
        |chosen: Range<usize>| Some(ranges.get(chosen.start)?.start..ranges.get(chosen.end.checked_sub(1)?)?.end);
    chosen.and_then(bytes).unwrap_or(0..0)
}

/// The last run of words that holds the wanted letters.
fn named(words: &[&str], wanted: &str) -> Option<Range<usize>> {
    let bare = |text: &str| caseless(text).replace(|letter: char| !letter.is_alphanumeric(), "");
    let wanted = Some(bare(wanted)).filter(|wanted| !wanted.is_empty())?;
    let words: Vec<String> = words.iter().map(|word| bare(word)).collect();
    let runs =
        || (1..=words.len()).flat_map(|count| (0..=words.len() - count).rev().map(move |start| start..start + count));
    let text = |run: &Range<usize>| words.get(run.clone()).unwrap_or_default().concat();
    runs().find(|run| text(run) == wanted).or_else(|| runs().find(|run| text(run).contains(&wanted)))
}

/// A price or a percentage, if there is just one. Its sign may be a word of its own.
fn only_amount(words: &[&str]) -> Option<Range<usize>> {
    let is_sign = |letter: char| matches!(letter, '%' | '$' | '¢'..='¥' | '\u{20a0}'..='\u{20c0}');
    let has_digit = |at: &usize| words.get(*at).is_some_and(|word| word.contains(char::is_numeric));
    let mut signs = words.iter().enumerate().filter(|(_, word)| word.contains(is_sign));
    let (sign, _) = signs.next().filter(|_| signs.next().is_none())?;
    let number = [sign, sign.saturating_sub(1), sign + 1].into_iter().find(has_digit)?;
    Some(sign.min(number)..sign.max(number) + 1)
}

/// A short closing clause, or else the last word or two.
fn by_place(words: &[&str]) -> Option<Range<usize>> {
    let last = words.iter().rposition(|word| letters(word) > 0)?;
    let clause = words.iter().take(last).rposition(|word| ends_clause(word)).map(|end| end + 1);
    if let Some(start) = clause.filter(|start| last - start < CLAUSE_MAX) {
        return Some(start..last + 1);
    }
    let word = words.get(last)?;
    let before = words.get(last.checked_sub(1)?)?;
    let is_pair = last > 1 && (is_small(word) || (!is_small(before) && letters(before) + letters(word) <= PAIR_MAX));
    Some(last - usize::from(is_pair)..last + 1)
}
