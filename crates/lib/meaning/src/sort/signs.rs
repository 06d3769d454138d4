//! The weighted phrases in `data/sort`, and what they say about a message.

use std::collections::{BTreeMap, HashMap};
use std::sync::LazyLock;

use super::Kind;
use crate::Span;
use crate::tokens::{Gap, Shape, Token, split};

/// All languages are matched at once, because a short message's language is too uncertain.
const LISTS: [&str; 6] = [
    include_str!("../../data/sort/common.txt"),
    include_str!("../../data/sort/en.txt"),
    include_str!("../../data/sort/de.txt"),
    include_str!("../../data/sort/fr.txt"),
    include_str!("../../data/sort/es.txt"),
    include_str!("../../data/sort/pt.txt"),
];
/// The weight that decides alone, except for spam.
const STRONG: u8 = 3;
const LINK_WEIGHT: u8 = 2;
/// What all phrases of weight 1 can add up to, so that length alone decides nothing.
const WEAK_MAX: usize = 2;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Class {
    Spam,
    Complaint,
    Request,
    Praise,
    Thanks,
    Opening,
    Not,
    Filler,
    Neutral,
}

type Entry = (Class, u8);

#[derive(Default)]
struct Lists {
    /// By their first word.
    phrases: HashMap<String, Vec<(Vec<String>, Entry)>>,
    prefixes: BTreeMap<String, Entry>,
}

fn row(line: &str) -> Option<(Entry, &str)> {
    let (head, phrases) = line.split_once(": ")?;
    let (class, weight) = head.split_once(' ').unwrap_or((head, "0"));
    let class = match class {
        "spam" => Class::Spam,
        "complaint" => Class::Complaint,
        "request" => Class::Request,
        "praise" => Class::Praise,
        "thanks" => Class::Thanks,
        "opening" => Class::Opening,
        "not" => Class::Not,
        "filler" => Class::Filler,
        "neutral" => Class::Neutral,
        _ => return None,
    };
    Some(((class, weight.parse().ok()?), phrases))
}

static PHRASES: LazyLock<Lists> = LazyLock::new(|| {
    let mut lists = Lists::default();
    for (entry, phrases) in LISTS.into_iter().flat_map(str::lines).filter_map(row) {
        for phrase in phrases.split(", ") {
            let mut words = split(phrase.trim_end_matches('*')).into_iter().map(|token| token.word);
            let first = words.next().unwrap_or_default();
            if phrase.ends_with('*') {
                lists.prefixes.insert(first, entry);
            } else {
                lists.phrases.entry(first).or_default().push((words.collect(), entry));
            }
        }
    }
    lists
});

/// The phrases that `tokens` start with, and their lengths.
fn phrases_at(tokens: &[Token]) -> Vec<(usize, Entry)> {
    let Some((first, rest)) = tokens.split_first() else { return Vec::new() };
    let follows = |words: &[String]| words.iter().eq(rest.iter().take(words.len()).map(|token| &token.word));
    let whole = PHRASES.phrases.get(&first.word).into_iter().flatten().filter(|(words, _)| follows(words));
    let starts = (4..=first.word.len().min(20)).filter_map(|end| PHRASES.prefixes.get(first.word.get(..end)?));
    whole.map(|(words, entry)| (words.len() + 1, *entry)).chain(starts.map(|entry| (1, *entry))).collect()
}

pub(super) fn is_link(token: &Token) -> bool {
    token.shape == Shape::Reference && !token.word.contains('@') && !token.word.starts_with('#')
}

#[derive(Debug)]
struct Sign {
    class: Class,
    weight: u8,
    span: Span,
}

/// Each phrase counts once.
#[derive(Debug, Default)]
pub(super) struct Signs {
    found: Vec<Sign>,
    pub asks: bool,
}

impl Signs {
    pub(super) fn read(tokens: &[Token]) -> Self {
        let (mut signs, mut seen) = (Self::default(), Vec::<(Class, Vec<&str>)>::new());
        let (mut at, mut is_initial, mut negation) = (0, true, None);
        while let Some(rest @ [first, ..]) = tokens.get(at..) {
            let mut found = phrases_at(rest);
            signs.asks |= ["?", "？", "؟"].contains(&first.word.as_str())
                || ((is_initial || first.gap == Gap::Line) && found.iter().any(|(_, entry)| entry.0 == Class::Opening));
            found.retain(|(_, entry)| entry.0 != Class::Opening);
            found.extend(is_link(first).then_some((1, (Class::Spam, LINK_WEIGHT))));
            let length = found.iter().map(|(length, _)| *length).max().unwrap_or(1);
            found.retain(|(own, _)| *own == length);
            let phrase = rest.get(..length).unwrap_or_default();
            let (start, last) = (first.span.start, phrase.last().unwrap_or(first));
            let words: Vec<&str> =
                phrase.iter().map(|token| if is_link(token) { "://" } else { &token.word }).collect();
            for (_, (class, weight)) in &found {
                let (class, weight, start) = match (*class, negation.filter(|_| *weight >= STRONG)) {
                    (Class::Not, _) => (Class::Complaint, 1, start),
                    (Class::Praise, Some(not)) => (Class::Complaint, STRONG, not),
                    (Class::Complaint, Some(_)) => continue,
                    _ => (*class, *weight, start),
                };
                if weight > 0 && !seen.iter().any(|other| other.0 == class && other.1 == words) {
                    seen.push((class, words.clone()));
                    signs.found.push(Sign { class, weight, span: start..last.span.end });
                }
            }
            let has = |class| found.iter().any(|(_, entry)| entry.0 == class);
            negation = if has(Class::Not) { Some(start) } else { negation.filter(|_| has(Class::Filler)) };
            is_initial = matches!(last.shape, Shape::Symbol | Shape::Reference) && last.word != "'";
            at += length;
        }
        signs
    }

    fn total(&self, class: Class) -> f32 {
        let weights = self.found.iter().filter(|sign| sign.class == class).map(|sign| sign.weight);
        let weak = weights.clone().filter(|weight| *weight == 1).take(WEAK_MAX);
        weights.filter(|weight| *weight > 1).chain(weak).map(f32::from).sum()
    }

    /// Above 0 if the phrases alone put the message there.
    pub(super) fn score(&self, kind: Kind) -> f32 {
        let (praise, thanks) = (self.total(Class::Praise), self.total(Class::Thanks));
        match kind {
            Kind::Spam => self.total(Class::Spam) - 3.5,
            // people also say thanks at the end of a complaint
            Kind::Complaint => self.total(Class::Complaint) - 0.5 * praise - 0.3 * thanks - 2.5,
            Kind::Question => self.total(Class::Request).max(if self.asks { 4.0 } else { 0.0 }) - 2.5,
            Kind::Praise => praise + thanks - 2.5,
        }
    }

    /// The phrases that speak for it, the strongest first.
    pub(super) fn spans(&self, kind: Kind) -> Vec<Span> {
        let classes: &[Class] = match kind {
            Kind::Spam => &[Class::Spam],
            Kind::Complaint => &[Class::Complaint],
            Kind::Question => &[Class::Request],
            Kind::Praise => &[Class::Praise, Class::Thanks],
        };
        let mut signs: Vec<&Sign> = self.found.iter().filter(|sign| classes.contains(&sign.class)).collect();
        signs.sort_by_key(|sign| std::cmp::Reverse(sign.weight));
        let least = if signs.first().is_some_and(|sign| sign.weight >= STRONG) { 2 } else { 1 };
        signs.into_iter().filter(|sign| sign.weight >= least).map(|sign| sign.span.clone()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_line_of_the_lists_is_valid() {
        for line in LISTS.into_iter().flat_map(str::lines).filter(|line| !line.is_empty()) {
            let prefixes = row(line).expect(line).1.split(", ").filter_map(|phrase| phrase.strip_suffix('*'));
            for prefix in prefixes {
                assert!(split(prefix).len() == 1 && (4..=20).contains(&prefix.len()), "{prefix}");
            }
        }
    }
}
