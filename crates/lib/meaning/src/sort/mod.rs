//! Sorts a message by weighted phrases, by its embedding if it has one, and by what people corrected.

mod classifier;
mod regression;
mod signs;
mod vectors;

use std::collections::BTreeMap;

pub use self::classifier::{Classifier, Evidence};
use self::regression::Features;
use self::signs::{Signs, is_link};
use crate::tokens::{Shape, Token, split};

/// Characters of a message that are read.
const READ_MAX: usize = 1_000;
/// Words that a reason quotes.
const QUOTED_MAX: usize = 3;

/// The first that fits a message wins.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    Spam,
    Complaint,
    /// Or a request.
    Question,
    Praise,
}

impl Kind {
    const ALL: [Self; 4] = [Self::Spam, Self::Complaint, Self::Question, Self::Praise];

    /// Whether a message with this label fits. Unknown if an earlier kind won: a complaint may also be a question.
    fn answer(self, label: Option<Self>) -> Option<bool> {
        label.is_none_or(|label| label >= self).then_some(label == Some(self))
    }
}

/// What the built-in phrases find in a message, with the words that show it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Signal {
    Spam(Vec<String>),
    Complaint(Vec<String>),
    Question,
    Request(Vec<String>),
    Praise(Vec<String>),
}

#[derive(Debug)]
pub struct Message<'a> {
    text: &'a str,
    tokens: Vec<Token>,
    signs: Signs,
    vector: Features,
    account: u128,
}

impl<'a> Message<'a> {
    pub fn new(text: &'a str) -> Self {
        let text = text.char_indices().nth(READ_MAX).and_then(|(end, _)| text.get(..end)).unwrap_or(text);
        let tokens = split(text);
        Self { text, signs: Signs::read(&tokens), tokens, vector: Vec::new(), account: 0 }
    }

    /// How common a kind is, is learned for each account.
    #[must_use]
    pub fn to(self, account: u128) -> Self {
        Self { account, ..self }
    }

    /// The embedding model's vector, as `encoder` stores it. It may be empty.
    #[must_use]
    pub fn with_vector(self, bytes: &[u8]) -> Self {
        Self { vector: vectors::features(bytes), ..self }
    }

    pub fn signal(&self) -> Option<Signal> {
        let kind = Kind::ALL.into_iter().find(|kind| self.signs.score(*kind) > 0.0)?;
        let words = self.phrases(kind);
        Some(match kind {
            Kind::Spam => Signal::Spam(words),
            Kind::Complaint => Signal::Complaint(words),
            Kind::Question if words.is_empty() => Signal::Question,
            Kind::Question => Signal::Request(words),
            Kind::Praise => Signal::Praise(words),
        })
    }

    fn phrases(&self, kind: Kind) -> Vec<String> {
        if kind == Kind::Question && self.signs.asks {
            return Vec::new();
        }
        let mut spans = self.signs.spans(kind);
        spans.truncate(QUOTED_MAX);
        spans.sort_by_key(|span| span.start);
        spans.into_iter().filter_map(|span| self.text.get(span)).map(str::to_owned).collect()
    }

    /// Each word, symbol, hashtag and link host, and how it is written. The first letters stand for a word, because the language
    /// of a short message is too uncertain for stemming.
    fn words(&self) -> BTreeMap<String, &'a str> {
        let words = self.tokens.iter().filter_map(|token| {
            let word = match token.shape {
                Shape::Word => token.word.strip_suffix('s').unwrap_or(&token.word).chars().take(6).collect(),
                Shape::Digits => "0".to_owned(),
                Shape::Reference if is_link(token) => token.word.rsplit("://").next()?.split('/').next()?.to_owned(),
                _ if token.word.contains('@') || [".", ",", "'", "\u{fe0f}"].contains(&&*token.word) => return None,
                _ => token.word.clone(),
            };
            Some((word, self.text.get(token.span.clone())?))
        });
        words.collect()
    }
}
