//! Runs small BERT and RoBERTa models on the CPU, from the files that their publishers put on Hugging Face (ADR 125).
//!
//! Every call blocks for tens to hundreds of milliseconds and uses one core.

mod bert;
mod embedding;
mod entailment;
mod tokenizer;
mod weights;

use std::path::PathBuf;

pub use embedding::{Embedder, Embedding};
pub use entailment::Entailment;

#[derive(Debug, Clone)]
pub struct Files {
    /// `config.json`
    pub config: PathBuf,
    /// `tokenizer.json`
    pub tokenizer: PathBuf,
    /// `model.safetensors`
    pub weights: PathBuf,
}

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("a model file can't be read: {0}")]
    Io(#[from] std::io::Error),
    #[error("a model file is damaged: {0}")]
    Json(#[from] serde_json::Error),
    #[error("the model has no usable {0}")]
    Unusable(String),
}

fn unusable(part: &str) -> Error {
    Error::Unusable(part.to_owned())
}
