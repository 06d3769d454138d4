//! Sorts a message by word lists, and by its likeness to messages that a person sorted.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use crate::Text;
use crate::lexicon::Class;
use crate::tokens::Shape;

/// Characters of a message that are read.
const READ_MAX: usize = 1_000;
/// Words that a reason quotes.
const QUOTED_MAX: usize = 3;
/// The cosine similarity from which an example has a vote, and the votes that a category needs.
const VOTE_FROM: f64 = 0.15;
const VOTES_NEEDED: f64 = 0.35;

/// What the built-in rules find in a message, with the words that show it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Signal {
    Spam(Vec<String>),
    Complaint(Vec<String>),
    Question,
    Request(Vec<String>),
    Praise(Vec<String>),
}

#[derive(Debug)]
pub struct Message<'a>(Text<'a>);

impl<'a> Message<'a> {
    pub fn new(text: &'a str) -> Self {
        Self(Text::words(text.char_indices().nth(READ_MAX).and_then(|(end, _)| text.get(..end)).unwrap_or(text), None))
    }

    /// The phrases of one list, either those after a "not" or the others.
    fn phrases(&self, key: &str, negated: bool) -> Vec<String> {
        let (text, mut found, mut next) = (&self.0, Vec::new(), 0);
        for (at, term) in text.all(Class::Sort).filter(|(_, term)| term.key == key) {
            let mut before = (at.saturating_sub(4)..at).rev().take_while(|at| {
                text.word(*at) == "'"
                    || text.is(*at, |token| {
                        token.shape == Shape::Word && !token.is_content() && token.term(Class::Join).is_none()
                    })
            });
            let not = before
                .find(|at| text.has(*at, Class::Not))
                .map(|not| not.saturating_sub(usize::from(text.word(not) == "'")));
            let phrase = text.quote(&text.span(not.unwrap_or(at)..at + term.length)).to_owned();
            let is_figurative = key == "complaint" && text.is(at, |token| token.in_idiom);
            if at >= next
                && not.is_some() == negated
                && !is_figurative
                && !found.contains(&phrase)
                && found.len() < QUOTED_MAX
            {
                found.push(phrase);
                next = at + term.length;
            }
        }
        found
    }

    pub fn signal(&self) -> Option<Signal> {
        let text = &self.0;
        let any = |words: Vec<String>| (!words.is_empty()).then_some(words);
        let has_link = text.tokens.iter().any(|token| token.shape == Shape::Reference && token.word.contains('/'));
        let asks = text.tokens.iter().any(|token| ["?", "？", "؟"].contains(&token.word.as_str()))
            || text.all(Class::Sort).any(|(at, term)| term.key == "question" && text.is_initial(at));
        let hints = Some(self.phrases("bait", false)).filter(|hints| hints.len() + usize::from(has_link) >= 2);
        let complaint = any(self.phrases("complaint", false)).or_else(|| any(self.phrases("praise", true)));
        (any(self.phrases("spam", false)).or(hints).map(Signal::Spam))
            .or_else(|| complaint.map(Signal::Complaint))
            .or_else(|| asks.then_some(Signal::Question))
            .or_else(|| any(self.phrases("request", false)).map(Signal::Request))
            .or_else(|| any(self.phrases("praise", false)).map(Signal::Praise))
    }

    /// Each word, emoji, hashtag and link host, and how it is written. The first letters stand for a word, because the language
    /// of a short message is too uncertain for stemming.
    fn features(&self) -> BTreeMap<String, &'a str> {
        let features = self.0.tokens.iter().filter_map(|token| {
            let feature = match token.shape {
                Shape::Word if token.is_content() || token.term(Class::Not).is_some() => {
                    token.word.trim_end_matches('s').chars().take(6).collect()
                }
                Shape::Symbol if token.word.as_str() >= "\u{2600}" && token.word != "\u{fe0f}" => token.word.clone(),
                Shape::Reference if !token.word.starts_with('@') => {
                    token.word.rsplit("://").next()?.split('/').next()?.to_owned()
                }
                _ => return None,
            };
            Some((feature, self.0.quote(&token.span)))
        });
        features.collect()
    }
}

/// Messages that a person sorted. Their nearest neighbours follow them, so a single correction has an effect.
#[derive(Debug)]
pub struct Examples<C> {
    /// Each one's category and number of features.
    examples: Vec<(C, usize)>,
    by_feature: HashMap<String, Vec<usize>>,
}

impl<C: Copy + Ord> Examples<C> {
    pub fn new<'a>(sorted: impl IntoIterator<Item = (&'a str, C)>) -> Self {
        let mut all = Self { examples: Vec::new(), by_feature: HashMap::new() };
        for (place, (text, category)) in sorted.into_iter().enumerate() {
            let features = Message::new(text).features();
            all.examples.push((category, features.len()));
            features.into_keys().for_each(|feature| all.by_feature.entry(feature).or_default().push(place));
        }
        all
    }

    /// The category of the most similar examples, if they agree, and the words that the message shares with them.
    pub fn category(&self, message: &Message<'_>) -> Option<(C, Vec<String>)> {
        let (features, mut shared) = (message.features(), BTreeMap::<usize, Vec<&str>>::new());
        for (feature, written) in &features {
            for place in self.by_feature.get(feature).into_iter().flatten() {
                shared.entry(*place).or_default().push(written);
            }
        }
        let neighbour = |(place, words): (usize, Vec<_>)| {
            let (category, size) = *self.examples.get(place)?;
            let similarity = words.len() as f64 / ((size * features.len()) as f64).sqrt();
            // one word in common is usually just the same topic
            let vote = if words.len() == 1 && similarity < 0.7 { similarity.min(0.3) / 2.0 } else { similarity };
            (similarity >= VOTE_FROM).then_some((vote, category, words))
        };
        let mut nearest: Vec<(f64, C, Vec<&str>)> = shared.into_iter().filter_map(neighbour).collect();
        nearest.sort_by(|one, other| other.0.total_cmp(&one.0));
        nearest.truncate(5);
        let (best, category, _) = *nearest.first()?;
        let votes: f64 = nearest.iter().map(|(vote, other, _)| if *other == category { *vote } else { -vote }).sum();
        let words: BTreeSet<&str> = nearest.into_iter().filter(|one| one.1 == category).flat_map(|one| one.2).collect();
        (votes >= VOTES_NEEDED || best > 0.9)
            .then(|| (category, words.into_iter().take(QUOTED_MAX).map(str::to_owned).collect()))
    }
}
