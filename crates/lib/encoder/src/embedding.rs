//! Sentence embeddings: the mean of the tokens' states, as in Sentence-BERT.

use ndarray::Axis;

use crate::bert::Bert;
use crate::tokenizer::{END, START, Unigram};
use crate::{Error, Files};

/// What the model was trained with.
const TOKENS_MAX: usize = 128;

#[derive(Debug)]
pub struct Embedder {
    tokenizer: Unigram,
    bert: Bert,
}

impl Embedder {
    /// # Errors
    /// A file is missing or damaged, or isn't of a BERT model with a SentencePiece vocabulary.
    pub fn load(files: &Files) -> Result<Self, Error> {
        Ok(Self { bert: Bert::load(files)?, tokenizer: Unigram::parse(&std::fs::read(&files.tokenizer)?)? })
    }

    /// Only the first 80 or so words count.
    ///
    /// # Errors
    /// The weights can no longer be read.
    pub fn embed(&mut self, text: &str) -> Result<Embedding, Error> {
        let mut tokens = self.tokenizer.encode(text);
        tokens.truncate(TOKENS_MAX - 2);
        let states = self.bert.run(&[&[START], tokens.as_slice(), &[END]].concat())?;
        Ok(Embedding::quantise(&states.sum_axis(Axis(0)).to_vec()))
    }
}

/// The direction of a text's vector, with one byte for each dimension.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Embedding(Vec<i8>);

impl Embedding {
    pub fn quantise(vector: &[f32]) -> Self {
        let largest = vector.iter().fold(f32::MIN_POSITIVE, |largest, x| largest.max(x.abs()));
        Self(vector.iter().map(|x| (x / largest * 127.0).round() as i8).collect())
    }

    pub fn from_bytes(bytes: &[u8]) -> Self {
        Self(bytes.iter().map(|byte| byte.cast_signed()).collect())
    }

    pub fn to_bytes(&self) -> Vec<u8> {
        self.0.iter().map(|x| x.cast_unsigned()).collect()
    }

    /// The cosine, from -1 to 1. It is 0 for vectors of different lengths.
    pub fn similarity(&self, other: &Self) -> f32 {
        let lengths = (self.dot(self) * other.dot(other)).sqrt();
        if self.0.len() == other.0.len() && lengths > 0.0 { self.dot(other) / lengths } else { 0.0 }
    }

    fn dot(&self, other: &Self) -> f32 {
        self.0.iter().zip(&other.0).map(|(a, b)| i32::from(*a) * i32::from(*b)).fold(0, i32::wrapping_add) as f32
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn similarity_is_the_cosine_also_after_storing() {
        let stored = Embedding::from_bytes(&Embedding::quantise(&[3.0, -4.0]).to_bytes());
        assert!((stored.similarity(&Embedding::quantise(&[0.0, 0.5])) + 0.8).abs() < 0.005);
        for odd in [&[][..], &[0.0, 0.0], &[1.0], &[f32::NAN, f32::NAN]] {
            assert_eq!(stored.similarity(&Embedding::quantise(odd)), 0.0);
        }
    }
}
