//! Recognises a text inside another one, after small changes. It keeps a short hash of each word, and not the text.

use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use unicode_segmentation::UnicodeSegmentation as _;

use super::closing;
use super::compare::Prose;
use super::link::{is_letter, is_unspaced};

/// In each line, one word in so many may be added, dropped or replaced.
const WORDS_PER_CHANGE: usize = 8;
/// Unrelated posts often contain a text with fewer words or letters, such as a greeting.
const WORDS_MIN: usize = 4;
const LETTERS_MIN: usize = 12;
/// A text with up to so many words may be a common phrase. It counts only as half or more of the sentences that it is in.
const PHRASE_WORDS_MAX: usize = 7;
/// A longer text is recognised by its beginning.
const WORDS_MAX: usize = 200;

type WordHash = u16;

/// The lines of a text. Each must be found, so a shared signature or first comment doesn't make two posts alike.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Wording(Vec<Vec<WordHash>>);

/// A text that is prepared once, to be searched for many wordings.
#[derive(Debug)]
pub(crate) struct Searched {
    in_order: Vec<WordHash>,
    sorted: Vec<WordHash>,
    /// For each sentence, the position after its last word.
    sentence_ends: Vec<usize>,
}

impl Wording {
    /// `None` for a text that is too short to be recognised inside another.
    pub(crate) fn of(text: &str) -> Option<Self> {
        let mut lines = Vec::new();
        let mut word_count = 0;
        let mut letter_count = 0;
        for line in without_closing_tags(text).lines() {
            let mut line = words(&Prose::of(line).text);
            line.truncate(WORDS_MAX - word_count);
            word_count += line.len();
            letter_count += line.concat().chars().count();
            if !line.is_empty() {
                lines.push(hashes(&line));
            }
        }
        (word_count >= WORDS_MIN && letter_count >= LETTERS_MIN).then_some(Self(lines))
    }

    /// How many of its words are changed in `text`. `None` if the text doesn't repeat it.
    pub(crate) fn changes_in(&self, text: &Searched) -> Option<usize> {
        let is_phrase = self.0.iter().map(Vec::len).sum::<usize>() <= PHRASE_WORDS_MAX;
        if is_phrase {
            return self.0.iter().all(|line| text.has_phrase(line)).then_some(0);
        }
        self.0.iter().map(|line| text.changes_to(line)).sum()
    }

    /// For a text of which only the wording is left. Each line counts as a sentence.
    pub(crate) fn searched(&self) -> Searched {
        Searched::of_sentences(self.0.iter().cloned())
    }
}

impl Searched {
    pub(crate) fn of(text: &str) -> Self {
        let prose = Prose::of(text).text;
        Self::of_sentences(prose.split_sentence_bounds().map(|sentence| hashes(&words(sentence))))
    }

    fn of_sentences(sentences: impl Iterator<Item = Vec<WordHash>>) -> Self {
        let mut in_order = Vec::new();
        let mut sentence_ends = Vec::new();
        for sentence in sentences {
            in_order.extend(sentence);
            sentence_ends.push(in_order.len());
        }
        let mut sorted = in_order.clone();
        sorted.sort_unstable();
        Self { in_order, sorted, sentence_ends }
    }

    fn has_phrase(&self, phrase: &[WordHash]) -> bool {
        let is_main_part = |start: usize| {
            let ends = || self.sentence_ends.iter().copied();
            let from = ends().rfind(|end| *end <= start).unwrap_or_default();
            ends().find(|end| *end >= start + phrase.len()).is_some_and(|to| to - from <= 2 * phrase.len())
        };
        let mut passages = self.in_order.windows(phrase.len().max(1)).enumerate();
        passages.any(|(start, passage)| passage == phrase && is_main_part(start))
    }

    /// `None` if there are too many.
    fn changes_to(&self, line: &[WordHash]) -> Option<usize> {
        let allowed = line.len() / WORDS_PER_CHANGE;
        // this rules out nearly every text before the slower comparison
        let mut absent = line.iter().filter(|word| self.sorted.binary_search(word).is_err());
        if absent.nth(allowed).is_some() {
            return None;
        }
        let changes = self.fewest_changes(line);
        (changes <= allowed).then_some(changes)
    }

    /// The edit distance between the line and the passage that is most like it (Sellers' algorithm).
    fn fewest_changes(&self, line: &[WordHash]) -> usize {
        let mut row = vec![0_usize; self.in_order.len()];
        for (done, word) in line.iter().enumerate() {
            let mut diagonal = done;
            let mut left = done + 1;
            for (above, other) in row.iter_mut().zip(&self.in_order) {
                left = (diagonal + usize::from(word != other)).min(left + 1).min(*above + 1);
                diagonal = std::mem::replace(above, left);
            }
        }
        row.into_iter().min().unwrap_or(line.len())
    }
}

/// Without the hashtags and links at the end of each line. A hashtag inside a sentence is one of its words.
pub(crate) fn without_closing_tags(text: &str) -> String {
    Vec::from_iter(text.lines().map(|line| closing::split(line).0)).join("\n")
}

/// In lower case. In a script without spaces, each letter counts as a word.
fn words(text: &str) -> Vec<String> {
    let mut words = Vec::new();
    for run in text.to_lowercase().split(|c| !is_letter(c)) {
        let letters: Vec<char> = run.chars().collect();
        words.extend(letters.chunk_by(|one, next| !is_unspaced(*one) && !is_unspaced(*next)).map(String::from_iter));
    }
    words
}

fn hashes(words: &[String]) -> Vec<WordHash> {
    let hash = |word: &String| {
        let [first, second, ..]: [u8; 32] = Sha256::digest(word.as_bytes()).into();
        WordHash::from_be_bytes([first, second])
    };
    words.iter().map(hash).collect()
}
