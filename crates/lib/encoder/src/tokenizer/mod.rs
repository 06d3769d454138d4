//! The two tokenizers that the models need, read from `tokenizer.json`. A special token in a text, such as `</s>`, stays text.

mod byte_pairs;
mod unigram;

pub(crate) use byte_pairs::BytePairs;
pub(crate) use unigram::Unigram;

/// RoBERTa and XLM-RoBERTa number their special tokens alike.
pub(crate) const START: u32 = 0;
pub(crate) const END: u32 = 2;
const UNKNOWN: u32 = 3;

/// About as much as a model takes, so that a huge text costs no more than a long one.
fn beginning(text: &str) -> &str {
    text.split_at(text.floor_char_boundary(4_000)).0
}
