//! SentencePiece's unigram model (Kudo, 2018): each word is split into its most probable pieces.

use std::collections::HashMap;

use serde::Deserialize;
use spm_precompiled::Precompiled;

use super::{UNKNOWN, beginning};
use crate::Error;

/// Below the log probability of every piece.
const UNKNOWN_SCORE: f32 = -100.0;

#[derive(Deserialize)]
struct File {
    normalizer: Option<Precompiled>,
    model: Model,
}

#[derive(Deserialize)]
struct Model {
    vocab: Vec<(Box<str>, f32)>,
}

#[derive(Debug)]
pub(crate) struct Unigram {
    normalizer: Option<Precompiled>,
    /// Each piece's token and log probability.
    pieces: HashMap<Box<str>, (u32, f32)>,
    /// In characters.
    longest: usize,
}

/// The best split of a word up to the byte `end`.
struct Split {
    end: usize,
    score: f64,
    token: u32,
    /// The split that `token` follows.
    previous: usize,
}

impl Unigram {
    pub(crate) fn parse(json: &[u8]) -> Result<Self, Error> {
        let File { normalizer, model } = serde_json::from_slice(json)?;
        let longest = model.vocab.iter().map(|(piece, _)| piece.chars().count()).fold(1, usize::max);
        // only special tokens have a score of 0
        let pieces = model.vocab.into_iter().zip(0..).filter(|((_, score), _)| *score < 0.0);
        let pieces = pieces.map(|((piece, score), token)| (piece, (token, score))).collect();
        Ok(Self { normalizer, pieces, longest })
    }

    pub(crate) fn encode(&self, text: &str) -> Vec<u32> {
        let text = beginning(text);
        let text = self.normalizer.as_ref().map_or_else(|| text.to_owned(), |rules| rules.normalize_string(text));
        text.split_whitespace().flat_map(|word| self.split(&format!("▁{word}"))).collect()
    }

    /// The Viterbi algorithm.
    fn split(&self, word: &str) -> Vec<u32> {
        let mut best = vec![Split { end: 0, score: 0.0, token: UNKNOWN, previous: 0 }];
        for (start, character) in word.char_indices() {
            let end = start + character.len_utf8();
            let candidates = best.iter().enumerate().rev().take(self.longest).filter_map(|(previous, before)| {
                let known = self.pieces.get(word.get(before.end..end)?).copied();
                let (token, score) = known.or((before.end == start).then_some((UNKNOWN, UNKNOWN_SCORE)))?;
                Some(Split { end, score: before.score + f64::from(score), token, previous })
            });
            let split = candidates.max_by(|a, b| a.score.total_cmp(&b.score));
            best.extend(split);
        }
        let path = std::iter::successors(best.last(), |split| best.get(split.previous));
        let mut tokens: Vec<u32> = path.take_while(|split| split.end > 0).map(|split| split.token).collect();
        tokens.reverse();
        tokens.dedup_by(|a, b| *a == UNKNOWN && *b == UNKNOWN);
        tokens
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    const VOCAB: [(&str, i8); 9] =
        [("<s>", 0), ("<pad>", 0), ("</s>", 0), ("<unk>", 0), ("▁", -1), ("a", -5), ("é", -5), ("▁a", -3), ("aé", -2)];

    fn encode(text: &str) -> Vec<&'static str> {
        let json = serde_json::json!({ "model": { "vocab": VOCAB } }).to_string();
        Unigram::parse(json.as_bytes()).unwrap().encode(text).iter().map(|token| VOCAB[*token as usize].0).collect()
    }

    #[test]
    fn the_most_probable_split_wins_and_special_tokens_stay_text() {
        assert_eq!(encode("aé\n a</s>"), ["▁", "aé", "▁a", "<unk>"]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
        #[test]
        fn the_tokens_spell_the_text(text in "( [aé]{1,9}){0,5}") {
            prop_assert_eq!(encode(&text).concat().replace('▁', " "), text);
        }
    }
}
