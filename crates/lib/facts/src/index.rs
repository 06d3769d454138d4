//! The passages of a persona's facts, and full-text search in them (BM25, counting each term once per passage).

use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, OnceLock};

use crate::avoid;
use crate::claims::Statements;
use crate::passages::{self, Passage};
use crate::words::{Class, HOURS_TERM, Word, has_digit, words};

/// One fact.
#[derive(Debug, Clone, Copy, Default)]
pub struct Source<'a> {
    pub title: &'a str,
    pub text: &'a str,
    /// Each line is a claim to avoid.
    pub avoid: bool,
    /// From [`replaced_values`](crate::replaced_values).
    pub replaced: &'a [Replacement],
}

/// What an edit did to one value of a subject, as both are spelled.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Replacement {
    pub subject: String,
    pub old: String,
    /// `None` if the edit doesn't show which value took its place.
    pub new: Option<String>,
}

#[derive(Debug, Default)]
pub struct Index {
    passages: Vec<Passage>,
    titles: Vec<String>,
    postings: HashMap<String, Vec<usize>>,
    /// Each with the phrases that it rules out. Search never returns them, so that no model takes them for facts.
    pub(crate) avoided: Vec<(Passage, Vec<avoid::Phrase>)>,
    pub(crate) replaced: Vec<Replaced>,
}

/// A value that a subject had before an edit.
#[derive(Debug)]
pub struct Replaced {
    /// As in [`Source::replaced`].
    pub subject: String,
    pub spelling: String,
    pub(crate) source: usize,
    pub(crate) value: meaning::Value,
    pub(crate) successor: Option<meaning::Value>,
}

/// The length in bytes that counts as average.
const USUAL_LENGTH: f32 = 100.0;
/// Search leaves out what scores less than this share of the best match.
const RELEVANT: f32 = 0.3;

impl Index {
    pub fn new(sources: &[Source<'_>]) -> Self {
        let mut index = Self::default();
        for (position, source) in sources.iter().enumerate() {
            // a note without a title is named after its first words, which say nothing about its other lines
            let is_excerpt = source.text.starts_with(source.title.trim_end_matches('…')) && has_digit(source.title);
            let title = if is_excerpt { "" } else { source.title };
            index.titles.push(title.to_owned());
            let title = words(title);
            for passage in passages::split(position, source) {
                index.add(passage, &title);
            }
            for Replacement { subject, old: spelling, new } in source.replaced {
                let successor = new.as_ref().and_then(|new| meaning::values(new, None).pop()).map(|found| found.value);
                index.replaced.extend(meaning::values(spelling, None).into_iter().map(|found| Replaced {
                    subject: subject.clone(),
                    spelling: spelling.clone(),
                    source: position,
                    value: found.value,
                    successor: successor.clone(),
                }));
            }
        }
        index
    }

    /// Only the source of the `edited` passage, which comes first and has this `text`.
    pub(crate) fn with_edit(&self, edited: &Passage, text: &str) -> Self {
        let mut index = Self { titles: self.titles.clone(), ..Self::default() };
        let title = words(self.titles.get(edited.source).map_or("", String::as_str));
        let others = self.passages.iter().filter(|one| one.source == edited.source && !std::ptr::eq(*one, edited));
        for (passage, text) in std::iter::once((edited, text)).chain(others.map(|one| (one, one.text.as_str()))) {
            let copy = Passage {
                heading: Arc::clone(&passage.heading),
                text: text.to_owned(),
                item: passage.item.clone(),
                statements: OnceLock::new(),
                ..*passage
            };
            index.add(copy, &title);
        }
        index
    }

    fn add(&mut self, passage: Passage, title: &[Word]) {
        if passage.avoid {
            let phrases = avoid::phrases(&passage.text);
            return self.avoided.push((passage, phrases));
        }
        let (at, heading, text) = (self.passages.len(), words(&passage.heading), words(&passage.text));
        let hours = crate::hours::may_be_listed(&passage.text).then_some(HOURS_TERM);
        for term in title.iter().chain(&heading).chain(&text).filter_map(Word::term).chain(hours) {
            match self.postings.get_mut(term) {
                Some(list) if list.last() == Some(&at) => {}
                Some(list) => list.push(at),
                None => drop(self.postings.insert(term.to_owned(), vec![at])),
            }
        }
        self.passages.push(passage);
    }

    pub fn passages(&self) -> &[Passage] {
        &self.passages
    }

    pub fn claims_to_avoid(&self) -> impl Iterator<Item = &str> {
        self.avoided.iter().map(|(passage, _)| passage.text.as_str())
    }

    /// Positions in [`Self::passages`], best first.
    pub fn search(&self, query: &str, limit: usize) -> Vec<usize> {
        let words = words(query);
        let mut ranked =
            self.rank(words.iter().filter(|word| !word.is(Class::Filler)).filter_map(Word::term), limit, |_| true);
        if ranked.is_empty() && words.len() <= 3 {
            ranked = self.rank(words.iter().filter_map(Word::term), limit, |_| true);
        }
        let best = ranked.first().map_or(0.0, |(_, score)| *score);
        ranked.into_iter().filter(|(_, score)| *score >= best * RELEVANT).map(|(at, _)| at).collect()
    }

    pub(crate) fn candidates<'a>(
        &self,
        terms: impl Iterator<Item = &'a str>,
        limit: usize,
        wanted: impl Fn(&Passage) -> bool,
    ) -> Vec<&Passage> {
        self.rank(terms, limit, wanted).into_iter().filter_map(|(at, _)| self.passages.get(at)).collect()
    }

    pub(crate) fn statements<'a>(&self, passage: &'a Passage) -> &'a Statements {
        let title = self.titles.get(passage.source).map_or("", String::as_str);
        passage.statements.get_or_init(|| Statements::of_passage(passage, title))
    }

    fn rank<'a>(
        &self,
        terms: impl Iterator<Item = &'a str>,
        limit: usize,
        wanted: impl Fn(&Passage) -> bool,
    ) -> Vec<(usize, f32)> {
        let mut scores = vec![0.0_f32; self.passages.len()];
        for list in terms.collect::<BTreeSet<_>>().into_iter().filter_map(|term| self.postings.get(term)) {
            let rarity = ((self.passages.len() as f32 + 1.0) / (list.len() as f32 + 0.5)).ln();
            for at in list {
                if let Some(score) = scores.get_mut(*at) {
                    *score += rarity;
                }
            }
        }
        let mut best: Vec<(usize, f32)> = Vec::new();
        for (at, (score, passage)) in scores.into_iter().zip(&self.passages).enumerate() {
            let score = score / (1.0 + 0.3 * passage.text.len() as f32 / USUAL_LENGTH);
            let needed = best.last().filter(|_| best.len() == limit).map_or(0.0, |(_, score)| *score);
            if score > needed && wanted(passage) {
                best.insert(best.partition_point(|(_, other)| *other >= score), (at, score));
                best.truncate(limit);
            }
        }
        best
    }
}
