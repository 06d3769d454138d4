//! Learns from corrections, and from the messages that were left alone (ADR 193).

use std::collections::{BTreeSet, HashMap};

use super::regression::{Example, Features, Weights, probability};
use super::signs::Signs;
use super::vectors::{self, DIMENSIONS};
use super::{Kind, Message, QUOTED_MAX};

/// The features' scales.
const WORDS: f32 = 3.0;
const ALL_ACCOUNTS: f32 = 0.5;
const ONE_ACCOUNT: f32 = 0.85;
const PHRASES: f32 = 0.5;
/// How much more certain the built-in score counts as when nobody has corrected it.
const LEFT_ALONE_TRUST: f32 = 1.5;

/// Numbers the features of the examples, and counts the examples that have each.
#[derive(Debug, Default)]
struct Vocabulary {
    places: HashMap<String, (usize, usize)>,
    examples: usize,
}

impl Vocabulary {
    fn new<'a>(examples: impl Iterator<Item = &'a Message<'a>>) -> Self {
        let mut vocabulary = Self::default();
        for message in examples {
            vocabulary.examples += 1;
            for word in message.words().into_keys().chain([account_feature(message)]) {
                let next = DIMENSIONS + 1 + Kind::ALL.len() + vocabulary.places.len();
                vocabulary.places.entry(word).or_insert((next, 0)).1 += 1;
            }
        }
        vocabulary
    }

    /// TF-IDF, so common words count less. Unknown words dilute the others.
    fn words<'a>(&self, message: &Message<'a>) -> Vec<(usize, f32, &'a str)> {
        let rarity = |count: usize| ((self.examples + 1) as f32 / (count.max(1) + 1) as f32).ln().max(0.0) + 1.0;
        let words: Vec<_> =
            message.words().into_iter().map(|(word, written)| (self.places.get(&word), written)).collect();
        let squares = words.iter().map(|(known, _)| rarity(known.map_or(0, |(_, count)| *count)).powi(2));
        let scale = WORDS / squares.sum::<f32>().sqrt();
        words.into_iter().filter_map(|(known, written)| Some((known?.0, scale * rarity(known?.1), written))).collect()
    }

    fn features(&self, message: &Message<'_>) -> Features {
        let words = self.words(message).into_iter().map(|(place, value, _)| (place, value));
        let account = self.places.get(&account_feature(message)).map(|(place, _)| (*place, ONE_ACCOUNT));
        // so that it learns how far to trust weak signs
        let phrases =
            Kind::ALL.map(|kind| PHRASES * (message.signs.score(kind) - Signs::default().score(kind)).clamp(-3.0, 3.0));
        let fixed = (DIMENSIONS..).zip([ALL_ACCOUNTS].into_iter().chain(phrases));
        message.vector.iter().copied().chain(fixed).chain(words).chain(account).collect()
    }

    /// The message's longer words and emoji that raise its score most.
    fn evidence(&self, weights: &Weights, message: &Message<'_>) -> Vec<String> {
        let words = self.words(message).into_iter().filter(|(.., written)| written.len() > 3);
        let mut words: Vec<_> = words.map(|(place, value, written)| (weights.at(place) * value, written)).collect();
        words.sort_by(|one, other| other.0.total_cmp(&one.0));
        let least = words.first().map_or(0.0, |(gain, _)| gain / 2.0).max(0.05);
        let best: BTreeSet<&str> = words.iter().take(QUOTED_MAX).filter(|one| one.0 > least).map(|one| one.1).collect();
        best.into_iter().map(str::to_owned).collect()
    }
}

/// No word has a space.
fn account_feature(message: &Message<'_>) -> String {
    format!(" {}", message.account)
}

/// The log-odds before anything is learned. They are limited, so that one correction can overturn them.
fn built_in(kind: Kind, message: &Message<'_>) -> f32 {
    (message.signs.score(kind).clamp(-4.0, 4.0) / 2.0 + vectors::score(kind, &message.vector)).clamp(-2.5, 2.5)
}

/// A rule may hide spam, so a guess that no phrase supports must be more than even.
fn needed(kind: Kind, message: &Message<'_>) -> f32 {
    if kind == Kind::Spam && message.signs.score(kind) <= 0.0 { 0.15 } else { 0.0 }
}

/// One yes-or-no classifier for each [`Kind`]. The default has learned nothing.
#[derive(Debug, Default)]
pub struct Classifier {
    vocabulary: Vocabulary,
    weights: [Weights; 4],
}

/// Why a message has its kind.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Evidence {
    /// The built-in phrases that it has. None for a question.
    Phrases(Vec<String>),
    /// The words that it shares with corrected messages. None if only its meaning is similar.
    Similar(Vec<String>),
}

impl Classifier {
    /// A correction to `None` says that a message is of no kind.
    pub fn new(corrected: &[(Message<'_>, Option<Kind>)], left_alone: &[Message<'_>]) -> Self {
        let vocabulary = Vocabulary::new(corrected.iter().map(|(message, _)| message).chain(left_alone));
        let corrected: Vec<_> = corrected.iter().map(|(one, label)| (one, vocabulary.features(one), *label)).collect();
        let left_alone: Vec<_> = left_alone.iter().map(|one| (one, vocabulary.features(one))).collect();
        let weights = Kind::ALL.map(|kind| {
            let examples = corrected.iter().filter_map(|(message, features, label)| {
                let target = f32::from(u8::from(kind.answer(*label)?));
                Some(Example { features, start: built_in(kind, message), target, weight: 1.0 })
            });
            let mut examples: Vec<Example<'_>> = examples.collect();
            let others = left_alone.iter().filter(|(message, _)| kind.answer(built_in_kind(message)).is_some());
            let others: Vec<_> = others.map(|(message, features)| (built_in(kind, message), features)).collect();
            for said in [false, true] {
                examples.extend(counterweight(&examples, &others, said));
            }
            Weights::fit(&examples)
        });
        Self { vocabulary, weights }
    }

    pub fn sort(&self, message: &Message<'_>) -> Option<(Kind, Evidence)> {
        let features = self.vocabulary.features(message);
        let mut all = Kind::ALL.into_iter().zip(&self.weights);
        let (kind, weights) =
            all.find(|(kind, weights)| built_in(*kind, message) + weights.score(&features) > needed(*kind, message))?;
        let evidence = if message.signs.score(kind) > 0.0 {
            Evidence::Phrases(message.phrases(kind))
        } else {
            Evidence::Similar(self.vocabulary.evidence(weights, message))
        };
        Some((kind, evidence))
    }
}

fn built_in_kind(message: &Message<'_>) -> Option<Kind> {
    Kind::ALL.into_iter().find(|kind| built_in(*kind, message) > needed(*kind, message))
}

/// People correct mistakes and leave the rest, so corrections alone would teach that the built-in answer `said` is always wrong.
/// The messages that kept it get as much weight together as the corrections against it have over those that agree.
fn counterweight<'a>(examples: &[Example<'_>], left_alone: &[(f32, &'a Features)], said: bool) -> Vec<Example<'a>> {
    let corrections = examples.iter().filter(|example| (example.start > 0.0) == said);
    let excess: f32 = corrections.map(|example| if (example.target > 0.5) == said { -1.0 } else { 1.0 }).sum();
    let kept = left_alone.iter().filter(|(start, _)| excess > 0.0 && (*start > 0.0) == said);
    // in a small inbox, a message that is like the corrected one must not outweigh it
    let weight = (excess / (kept.clone().count() + 10) as f32).min(1.0);
    let example = |(start, features): &(f32, &'a Features)| Example {
        features,
        start: *start,
        target: probability(LEFT_ALONE_TRUST * start),
        weight,
    };
    kept.map(example).collect()
}
