//! Byte-level byte pair encoding, as GPT-2 defined it.

use std::collections::HashMap;

use fancy_regex::Regex;
use serde::Deserialize;

use super::{UNKNOWN, beginning};
use crate::{Error, unusable};

/// Pairs are merged only within these.
const WORDS: &str = r"'(?:[stmd]|re|ve|ll)| ?\p{L}+| ?\p{N}+| ?[^\s\p{L}\p{N}]+|\s+(?!\S)|\s+";

#[derive(Deserialize)]
struct File {
    model: Model,
}

#[derive(Deserialize)]
struct Model {
    vocab: HashMap<String, u32>,
    merges: Vec<String>,
}

#[derive(Debug)]
pub(crate) struct BytePairs {
    words: Regex,
    byte_tokens: Vec<u32>,
    /// A pair's rank, and the token that replaces it.
    merges: HashMap<[u32; 2], (usize, u32)>,
}

impl BytePairs {
    pub(crate) fn parse(json: &[u8]) -> Result<Self, Error> {
        let Model { vocab, merges } = serde_json::from_slice::<File>(json)?.model;
        let token = |piece: &str| vocab.get(piece).copied();
        let merges = merges.iter().enumerate().map(|(rank, pair)| {
            let (left, right) = pair.split_once(' ')?;
            Some(([token(left)?, token(right)?], (rank, token(&[left, right].concat())?)))
        });
        // the vocabulary spells unprintable bytes with the characters from U+0100 on
        let mut substitutes = '\u{100}'..;
        let byte_tokens = (0..=u8::MAX).map(|byte| {
            let is_printable = byte.is_ascii_graphic() || (byte > 0xA0 && byte != 0xAD);
            let spelled = if is_printable { Some(char::from(byte)) } else { substitutes.next() };
            spelled.and_then(|spelled| token(&spelled.to_string())).unwrap_or(UNKNOWN)
        });
        Ok(Self {
            words: Regex::new(WORDS).map_err(|_| unusable("word pattern"))?,
            byte_tokens: byte_tokens.collect(),
            merges: merges.collect::<Option<_>>().ok_or_else(|| unusable("merges"))?,
        })
    }

    pub(crate) fn encode(&self, text: &str) -> Vec<u32> {
        self.words.find_iter(beginning(text)).map_while(Result::ok).flat_map(|word| self.merge(word.as_str())).collect()
    }

    fn merge(&self, word: &str) -> Vec<u32> {
        let mut tokens: Vec<u32> =
            word.bytes().filter_map(|byte| self.byte_tokens.get(usize::from(byte)).copied()).collect();
        loop {
            let pairs = tokens.windows(2).enumerate().filter_map(|(at, pair)| Some((*self.merges.get(pair)?, at)));
            let Some(((_, merged), at)) = pairs.min() else { return tokens };
            tokens.splice(at..at + 2, [merged]);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::LazyLock;

    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    const PIECES: [&str; 6] = ["a", "b", " ", "ab", " a", "aa"];
    static TOKENIZER: LazyLock<BytePairs> = LazyLock::new(|| {
        let json = r#"{"model":{"vocab":{"a":4,"b":5,"Ġ":6,"ab":7,"Ġa":8,"aa":9},"merges":["a b","Ġ a","a a"]}}"#;
        BytePairs::parse(json.as_bytes()).unwrap()
    });

    #[test]
    fn the_best_ranked_pair_is_merged_first() {
        assert_eq!(TOKENIZER.encode("aaa ab  a"), [9, 4, 6, 7, 6, 8]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
        #[test]
        fn the_tokens_spell_the_text(text in "[ab ]{0,30}") {
            let spelled: String = TOKENIZER.encode(&text).iter().map(|token| PIECES[*token as usize - 4]).collect();
            prop_assert_eq!(spelled, text);
        }
    }
}
