//! Finds words and phrases in a text, for approval rules, banned phrases and claims to avoid.
//!
//! A text is reduced to its *letters*: every visible character but spaces and hyphens, in one case and form. What separated two
//! letters is their *gap*. A phrase matches where its letters do, the gaps agree, and both of its ends are the ends of words.

mod letters;
mod scripts;

use std::ops::Range;

use letters::{Gap, Letter};
use scripts::{HANGUL_PART, Script};

/// From this length on, a word also matches with a hyphen in it: "e-mail" is "email", but "A-D" isn't "ad".
const HYPHENATED_FROM: usize = 5;

/// A text prepared for searching. Matches are whole words, however they were typed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Words {
    /// The letters as one string.
    key: String,
    letters: Vec<Letter>,
}

impl Words {
    pub fn of(text: &str) -> Self {
        let letters = letters::read(text);
        Self { key: letters.iter().map(|letter| letter.value).collect(), letters }
    }

    pub fn contains(&self, phrase: &str) -> bool {
        self.find(&Self::of(phrase)).next().is_some()
    }

    /// Each match, as a range of bytes in the original text.
    pub fn find(&self, phrase: &Self) -> impl Iterator<Item = Range<usize>> {
        let (mut rest, mut next) = (self.key.as_str(), 0);
        // not `match_indices`, because a match can overlap a candidate that was none
        let candidates = std::iter::from_fn(move || {
            let first = phrase.letters.first()?.value;
            let (before, found) = rest.split_at(rest.find(&phrase.key)?);
            let start = next + before.chars().count();
            (rest, next) = (found.strip_prefix(first)?, start + 1);
            Some(start)
        });
        candidates.filter_map(move |start| {
            let (before, rest) = self.letters.split_at_checked(start)?;
            let (found, after) = rest.split_at_checked(phrase.letters.len())?;
            let is_match = scripts::is_whole(before, found, after) && gaps_agree(found, &phrase.letters);
            is_match.then_some(found.first()?.source.start..found.last()?.source.end)
        })
    }
}

fn gaps_agree(found: &[Letter], phrase: &[Letter]) -> bool {
    found.iter().zip(found.iter().zip(phrase).skip(1)).all(|(previous, (letter, wanted))| {
        let scripts = (Script::of(previous.value), Script::of(letter.value));
        // "100 %" is "100%", and a line of Japanese may break anywhere
        if scripts.0 != scripts.1 || !matches!(scripts.0, Script::Spaced | Script::Digit | Script::Hangul) {
            return true;
        }
        match (wanted.gap, letter.gap) {
            // a Korean compound is written with or without a space
            (Gap::None, Gap::Space) => scripts.0 == Script::Hangul && phrase.len() >= 2 * HANGUL_PART,
            (Gap::None, Gap::Hyphen) => phrase.len() >= HYPHENATED_FROM,
            (Gap::Space, Gap::None) => letter.in_tag || scripts.0 == Script::Hangul,
            (Gap::Hyphen, Gap::None) => scripts.0 != Script::Digit,
            _ => true,
        }
    })
}
