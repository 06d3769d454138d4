//! Gives each slot a topic: a varied mix that repeats nothing.

use std::collections::BTreeMap;

use domain::document::plan_memory::Lesson;
use domain::document::planned_draft::{Topic, TopicKind};
use jiff::civil::DateTime;

use crate::topics::prose::is_generic;
use crate::topics::{Candidate, Keywords, keywords, shared};

/// Of seven posts, at most this many are only a subject to write about.
const PROMPTS_MAX: usize = 2;

/// A post, or a topic that was proposed, which the plan must not repeat.
#[derive(Debug, Clone, Default)]
pub struct Recent {
    /// The topic's title; empty for a post.
    pub title: String,
    pub text: String,
    pub is_scheduled: bool,
}

struct Words {
    title: Keywords,
    all: Keywords,
}

impl Words {
    fn of(title: &str, text: &str, language: &str) -> Self {
        let (title, mut all) = (keywords(title, language), keywords(text, language));
        all.extend(title.iter().cloned());
        Self { title, all }
    }
}

struct Open {
    candidate: Candidate,
    /// Without the words that many candidates share.
    words: Words,
    score: i32,
}

impl Open {
    /// A subject that nobody asked for, with no words to post.
    const fn is_prompt(&self) -> bool {
        self.candidate.topic.needs_writing && matches!(self.candidate.topic.kind, TopicKind::Fact | TopicKind::Audience)
    }

    /// Lowers the score if the other text touches on this topic. Returns false if the topic would repeat it.
    fn survives(&mut self, other: &Recent, theirs: &Words) -> bool {
        let (source, ours) = (&self.candidate.topic.source, &self.words);
        if source.title.to_lowercase() == other.title.to_lowercase() {
            return false;
        }
        if self.candidate.is_wanted() {
            return true;
        }
        let common = shared(&ours.all, &theirs.all);
        let is_named = !ours.title.is_empty() && ours.title.is_subset(&theirs.all);
        let is_about_it = is_named && other.title.is_empty() && ours.title.len() >= 2;
        // a page has many topics, and an article only one
        let is_article = matches!(self.candidate.topic.kind, TopicKind::Article | TopicKind::Trend);
        let repeats = (is_article && !source.link.is_empty() && other.text.contains(&source.link))
            || (!ours.title.is_empty() && ours.title == theirs.title)
            || (common >= 3 && 5 * common >= 3 * ours.all.len().min(theirs.all.len()))
            || (is_about_it && (other.is_scheduled || common > ours.title.len()));
        self.candidate.mentioned |= is_named && other.title.is_empty();
        if is_named || shared(&ours.title, &theirs.title) > 0 {
            self.score -= if other.title.is_empty() { 6 } else { 14 };
        }
        !repeats
    }
}

/// The score of a kind's first topic, and how much each one in the plan lowers the next one's.
const fn weights(kind: TopicKind) -> (i32, i32) {
    match kind {
        TopicKind::Trend => (100, 35),
        TopicKind::Campaign => (90, 15),
        TopicKind::Article => (85, 30),
        TopicKind::Idea => (80, 12),
        TopicKind::TopPost => (65, 30),
        TopicKind::Audience => (55, 7),
        TopicKind::Fact => (50, 4),
    }
}

fn open(candidates: Vec<Candidate>, lessons: &[Lesson], language: &str) -> Vec<Open> {
    let scored = candidates.into_iter().map(|candidate| {
        let Topic { kind, source, .. } = &candidate.topic;
        let learned = |lesson: Lesson, points: i32| if lessons.contains(&lesson) { points } else { 0 };
        let learned = learned(Lesson::MoreOf { kind: *kind }, 25) + learned(Lesson::LessOf { kind: *kind }, -100);
        let (words, score) = (Words::of(&source.title, &source.text, language), weights(*kind).0 + learned);
        Open { score: score + candidate.quality, candidate, words }
    });
    let mut open: Vec<Open> = scored.collect();
    open.retain(|one| !one.is_prompt() || !is_generic(&one.candidate.topic.source.title));
    let mut counts = BTreeMap::<String, usize>::new();
    for word in open.iter().flat_map(|one| &one.words.all) {
        *counts.entry(word.clone()).or_default() += 1;
    }
    let many = (open.len() / 2).max(3);
    for Open { words: Words { title, all }, .. } in &mut open {
        all.retain(|word| title.contains(word) || counts.get(word).is_none_or(|count| *count <= many));
    }
    open
}

/// A topic for each slot, or `None` where nothing new is left. `slots` are local times, in order.
pub fn choose(
    slots: &[DateTime],
    candidates: Vec<Candidate>,
    recent: &[Recent],
    lessons: &[Lesson],
    language: &str,
) -> Vec<Option<Candidate>> {
    let mut open = open(candidates, lessons, language);
    let exclude = |open: &mut Vec<Open>, other: &Recent| {
        let theirs = Words::of(&other.title, &other.text, language);
        open.retain_mut(|one| one.survives(other, &theirs));
    };
    recent.iter().for_each(|other| exclude(&mut open, other));
    let mut prompts_left = (PROMPTS_MAX * slots.len()).div_ceil(7);
    let mut take = |open: &mut Vec<Open>, at: usize| {
        let taken = open.remove(at);
        let Topic { kind, source, origin, .. } = &taken.candidate.topic;
        let text = format!("{}\n{}", source.text, source.link);
        exclude(open, &Recent { title: source.title.clone(), text, is_scheduled: false });
        prompts_left = prompts_left.saturating_sub(usize::from(taken.is_prompt()));
        open.retain(|one| prompts_left > 0 || !one.is_prompt());
        for Open { candidate: Candidate { topic, .. }, score, .. } in open {
            *score -= if topic.kind == *kind { weights(*kind).1 } else { 0 };
            *score -= if topic.origin == *origin && !origin.is_empty() { 6 } else { 0 };
        }
        taken
    };

    let mut chosen: Vec<Option<Open>> = slots.iter().map(|_| None).collect();
    // the user's dated ideas go first, and those with a time before the others
    for needs_time in [true, false] {
        for (slot, place) in slots.iter().zip(&mut chosen).filter(|(_, place)| place.is_none()) {
            let is_due = |Open { candidate, .. }: &Open| {
                candidate.pinned && candidate.fits(slot.date()) && (!needs_time || candidate.time == Some(slot.time()))
            };
            *place = open.iter().position(is_due).map(|at| take(&mut open, at));
        }
    }
    let mut previous: Option<TopicKind> = None;
    for (slot, place) in slots.iter().zip(&mut chosen) {
        let score = |one: &Open| {
            let is_soon = one.candidate.days_left(slot.date()).is_some();
            let follows_its_like = previous == Some(one.candidate.topic.kind);
            (!one.is_prompt(), one.score + if is_soon { 25 } else { 0 } - if follows_its_like { 8 } else { 0 })
        };
        let fitting = open.iter().enumerate().filter(|(_, one)| one.candidate.fits(slot.date()));
        // of equal ones the first
        let best = fitting.rev().max_by_key(|(_, one)| score(one)).map(|(at, _)| at);
        if place.is_none() {
            *place = best.map(|at| take(&mut open, at));
        }
        previous = place.as_ref().map(|one| one.candidate.topic.kind);
    }
    chosen.into_iter().map(|one| Some(one?.candidate)).collect()
}

/// For each text, the fact that is most clearly about the same thing. No fact is named twice: the closest text gets it.
pub fn related(texts: &[&str], candidates: &[Candidate], language: &str) -> Vec<Option<usize>> {
    let wanted: Vec<Keywords> = texts.iter().map(|text| keywords(text, language)).collect();
    let mut pairs = Vec::new();
    let facts = candidates.iter().enumerate().filter(|(_, one)| !texts.is_empty() && one.topic.kind == TopicKind::Fact);
    for (fact, Candidate { topic, .. }) in facts {
        let title = keywords(&topic.source.title, language);
        for (text, wanted) in wanted.iter().enumerate() {
            let common = shared(wanted, &title);
            if common > 0 && common == wanted.len().min(title.len()) {
                pairs.push((wanted.len() + title.len() - 2 * common, fact, text));
            }
        }
    }
    pairs.sort_unstable();
    let mut found = vec![None; texts.len()];
    for (_, fact, text) in pairs {
        if !found.contains(&Some(fact))
            && let Some(free @ None) = found.get_mut(text)
        {
            *free = Some(fact);
        }
    }
    found
}
