//! Reduces the many ways of typing a text to one.

use std::ops::Range;

use icu_normalizer::ComposingNormalizerBorrowed;
use icu_properties::CodePointSetData;
use icu_properties::props::{DefaultIgnorableCodePoint, GraphemeExtend};

const ZERO_WIDTH_SPACE: char = '\u{200B}';

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gap {
    None,
    /// It may or may not separate words: a zero-width space, or a capital inside a hashtag.
    Optional,
    Hyphen,
    Space,
}

#[derive(Debug, Clone, Eq)]
pub(super) struct Letter {
    pub value: char,
    /// What comes before it.
    pub gap: Gap,
    /// It is in a hashtag or a handle, which can't have spaces.
    pub in_tag: bool,
    /// Its bytes in the original text.
    pub source: Range<usize>,
}

/// Where a letter stood makes no difference.
impl PartialEq for Letter {
    fn eq(&self, other: &Self) -> bool {
        (self.value, self.gap) == (other.value, other.gap)
    }
}

pub(super) fn is_mark(c: char) -> bool {
    !c.is_ascii() && CodePointSetData::new::<GraphemeExtend>().contains(c)
}

pub(super) fn read(text: &str) -> Vec<Letter> {
    let mut letters = Vec::new();
    let (mut gap, mut in_tag, mut previous) = (Gap::Space, false, ' ');
    let mut characters = normalized(text).into_iter().peekable();
    while let Some((c, source)) = characters.next() {
        let next = characters.peek().map_or(' ', |(next, _)| *next);
        match c {
            ZERO_WIDTH_SPACE => gap = gap.max(Gap::Optional),
            '-' | '_' | '\u{2010}' | '\u{2012}' | '\u{2212}' | '\u{30FB}' => gap = gap.max(Gap::Hyphen),
            // elsewhere an en dash is punctuation, which a voice may ban
            '–' if previous.is_alphanumeric() && next.is_alphanumeric() => gap = Gap::Hyphen,
            '\r' | '\n' if gap == Gap::Hyphen => {}
            _ if c.is_whitespace() || c == '\u{2800}' => (gap, in_tag) = (Gap::Space, false),
            _ => {
                let is_capital = c.is_uppercase() && (previous.is_lowercase() || next.is_lowercase());
                if in_tag && (is_capital || c.is_numeric() != previous.is_numeric()) {
                    gap = gap.max(Gap::Optional);
                }
                in_tag = matches!(c, '#' | '@') || (in_tag && (c.is_alphanumeric() || is_mark(c)));
                fold(c, |value| {
                    let gap = std::mem::replace(&mut gap, Gap::None);
                    letters.push(Letter { value, gap, in_tag, source: source.clone() });
                });
            }
        }
        previous = c;
    }
    letters
}

/// The characters in NFKC, each with the bytes that it came from.
fn normalized(text: &str) -> Vec<(char, Range<usize>)> {
    let composes = |c: char| is_mark(c) || matches!(c, '\u{1160}'..='\u{11FF}');
    let (mut all, mut cluster) = (Vec::new(), String::new());
    let mut characters = text.char_indices().filter(|(_, c)| c.is_ascii() || !is_ignored(*c)).peekable();
    while let Some((start, first)) = characters.next() {
        let mut end = start + first.len_utf8();
        cluster.clear();
        match first {
            '’' | '‘' | 'ʼ' | '´' | '`' | '′' => cluster.push('\''),
            '\u{201C}'..='\u{201F}' => cluster.push('"'),
            // these become letters and digits, but don't belong to the word before them
            '™' | '℠' | '¹' | '²' | '³' | '⁴'..='⁹' => cluster.extend([ZERO_WIDTH_SPACE, first]),
            // an emoji that Unicode counts as a letter
            'ℹ' => cluster.extend([ZERO_WIDTH_SPACE, first, ZERO_WIDTH_SPACE]),
            _ => cluster.push(first),
        }
        while let Some((at, mark)) = characters.next_if(|(_, c)| composes(*c)) {
            cluster.push(mark);
            end = at + mark.len_utf8();
        }
        if let [ascii] = cluster.as_bytes() {
            all.push((char::from(*ascii), start..end));
        } else {
            all.extend(ComposingNormalizerBorrowed::new_nfkc().normalize(&cluster).chars().map(|c| (c, start..end)));
        }
    }
    all
}

fn is_ignored(c: char) -> bool {
    match c {
        ZERO_WIDTH_SPACE => false,
        // underlining and strikethrough
        '\u{332}'..='\u{337}' => true,
        // the optional vowel signs of Hebrew and Arabic, and the stroke that stretches an Arabic word
        '\u{5B0}'..='\u{5BD}' | '\u{5C1}' | '\u{5C2}' | '\u{64B}'..='\u{652}' | '\u{640}' => true,
        _ => CodePointSetData::new::<DefaultIgnorableCodePoint>().contains(c),
    }
}

fn fold(c: char, mut push: impl FnMut(char)) {
    // Greek capitals are written without accents, and Russian mostly without these dots
    let plain = |c: char| "άέήίόύώё".chars().zip("αεηιουωе".chars()).find(|pair| pair.0 == c).map_or(c, |pair| pair.1);
    match c {
        _ if c.is_ascii() => push(c.to_ascii_lowercase()),
        'İ' => push('i'),
        // Arabic is often typed without the hamza on an alef, and without the dots on a final yeh or teh
        '\u{622}' | '\u{623}' | '\u{625}' => push('\u{627}'),
        '\u{649}' | '\u{6CC}' => push('\u{64A}'),
        '\u{629}' => push('\u{647}'),
        '\u{66A}' => push('%'),
        '\u{660}'..='\u{669}' | '\u{6F0}'..='\u{6F9}' => push(char::from_digit(u32::from(c) % 16, 10).unwrap_or(c)),
        // by way of the capitals, so that the sharp s is "ss" and both sigmas are one
        _ => c.to_lowercase().flat_map(char::to_uppercase).flat_map(char::to_lowercase).map(plain).for_each(push),
    }
}
