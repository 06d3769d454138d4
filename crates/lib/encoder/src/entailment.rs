//! Natural language inference with a RoBERTa cross-encoder.

use ndarray::Axis;

use crate::bert::{Bert, Linear, softmax};
use crate::tokenizer::{BytePairs, END, START};
use crate::{Error, Files, unusable};

/// The model's 512 positions, less four separators.
const TOKENS_MAX: usize = 508;

#[derive(Debug)]
pub struct Entailment {
    tokenizer: BytePairs,
    bert: Bert,
    dense: Linear,
    labels: Linear,
}

impl Entailment {
    /// # Errors
    /// A file is missing or damaged, or isn't of a RoBERTa classifier.
    pub fn load(files: &Files) -> Result<Self, Error> {
        let mut bert = Bert::load(files)?;
        let width = bert.config.hidden_size;
        let dense = Linear::load(&mut bert.weights, "classifier.dense", width, width)?;
        let labels = Linear::load(&mut bert.weights, "classifier.out_proj", width, bert.config.label2id.len())?;
        Ok(Self { tokenizer: BytePairs::parse(&std::fs::read(&files.tokenizer)?)?, bert, dense, labels })
    }

    /// The probability that `hypothesis` contradicts `premise`. Beyond about 400 words in all, the longer one is cut.
    ///
    /// # Errors
    /// The weights can no longer be read, or the model has no such label.
    pub fn contradiction(&mut self, premise: &str, hypothesis: &str) -> Result<f32, Error> {
        let (mut premise, mut hypothesis) = (self.tokenizer.encode(premise), self.tokenizer.encode(hypothesis));
        premise.truncate(TOKENS_MAX - hypothesis.len().min(TOKENS_MAX / 2));
        hypothesis.truncate(TOKENS_MAX - premise.len());
        let states = self.bert.run(&[&[START], premise.as_slice(), &[END, END], &hypothesis, &[END]].concat())?;
        let pooled = self.dense.apply(&states.select(Axis(0), &[0])).mapv_into(f32::tanh);
        let probabilities = softmax(self.labels.apply(&pooled));
        let label = self.bert.config.label2id.get("contradiction");
        label.and_then(|label| probabilities.get((0, *label)).copied()).ok_or_else(|| unusable("contradiction label"))
    }
}
