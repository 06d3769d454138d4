//! Finds words and phrases in a text: a voice's banned phrases, and the words that an audience avoids.

use icu_normalizer::ComposingNormalizerBorrowed;
use unicode_segmentation::UnicodeSegmentation as _;

/// A text prepared for searching. Matches are whole words (UAX #29), whatever their letter case, spacing and kind of apostrophe.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Words(Vec<String>);

impl Words {
    pub fn of(text: &str) -> Self {
        let text = ComposingNormalizerBorrowed::new_nfkc().normalize(text).to_lowercase().replace(['’', 'ʼ'], "'");
        // "guilt-free" and "guilt free" are the same phrase
        let is_gap = |token: &str| token.chars().all(|letter| letter.is_whitespace() || matches!(letter, '-' | '‐'));
        Self(text.split_word_bounds().filter(|token| !is_gap(token)).map(str::to_owned).collect())
    }

    pub fn contains(&self, phrase: &str) -> bool {
        let Self(phrase) = Self::of(phrase);
        !phrase.is_empty() && self.0.windows(phrase.len()).any(|words| words == phrase)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::Words;

    #[test]
    fn phrases_match_as_whole_words_in_any_spelling() {
        for (text, phrase) in [
            ("Go on, TREAT\n yourself!", "treat yourself"),
            ("Guilt free buns", "guilt-free"),
            ("Don’t miss it", "don't miss"),
            ("So #cheap", "cheap"),
            ("Das Cafe\u{301} öffnet", "café"),
            ("今日は激安です", "激安"),
            ("On fire🔥", "🔥"),
        ] {
            assert!(Words::of(text).contains(phrase), "{phrase} in {text}");
        }
        for (text, phrase) in [("A classic loaf", "ass"), ("Treat. Yourself", "treat yourself"), ("Rye", " - ")] {
            assert!(!Words::of(text).contains(phrase), "{phrase} in {text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
        #[test]
        fn a_phrase_is_found_among_any_other_lines(before in "\\PC{0,20}", phrase in "[a-zäß]{1,8}( [a-z]{1,8})?", after in "\\PC{0,20}") {
            let text = format!("{before}\n{phrase}\n{after}");
            prop_assert!(Words::of(&text).contains(&phrase));
        }
    }
}
