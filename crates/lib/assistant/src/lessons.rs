//! What the user's decisions about planned drafts teach. It is counted anew each time, so an undone decision teaches nothing.

use std::collections::BTreeSet;

use domain::document::plan_memory::{Lesson, PlanMemory, Preferences};
use domain::document::planned_draft::{PictureKind, Proposal, TopicKind};
use domain::post::Draft;
use jiff::Timestamp;

use crate::links::is_hashtag;
use crate::words::words;

/// Fewer cases than this are chance.
const CASES_MIN: usize = 3;
const KIND_CASES_MIN: usize = 4;
const WORDS_MAX: usize = 10;

/// A proposal, and what the user made of it.
#[derive(Debug, Clone)]
pub struct Decision<'a> {
    pub planned_at: Timestamp,
    pub proposal: &'a Proposal,
    /// The text and the picture that were kept, edited or scheduled. `None` if the topic was discarded.
    pub kept: Option<(&'a str, Option<PictureKind>)>,
}

/// A lesson that was seen in `seen` of `of` drafts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Learned {
    pub lesson: Lesson,
    pub seen: usize,
    pub of: usize,
}

/// The proposal that a draft is, or that it was edited from.
pub fn current<'a>(proposals: &'a [Proposal], draft: &Draft) -> Option<&'a Proposal> {
    if let [only] = proposals {
        return Some(only);
    }
    // a text that was written anew resembles none of them, and comes from the newest
    domain::planning::origin(proposals, draft).or(proposals.last())
}

/// A draft that was kept: the proposed text and the user's.
type Edit<'a> = (&'a str, &'a str);

struct Evidence<'a> {
    decisions: &'a [Decision<'a>],
    memory: &'a PlanMemory,
}

impl<'a> Evidence<'a> {
    fn of(&self, lesson: &Lesson) -> impl Iterator<Item = &'a Decision<'a>> + use<'a> {
        let (key, memory) = (lesson.key(), self.memory);
        self.decisions.iter().filter(move |decision| memory.counts(&key, decision.planned_at))
    }

    /// Writing a post from a note is no edit of the plan's style.
    fn edits(&self, lesson: &Lesson) -> impl Iterator<Item = Edit<'a>> + use<'a> {
        let was_written = |one: &&Decision<'_>| !one.proposal.model.is_empty() || !one.proposal.topic.needs_writing;
        self.of(lesson).filter(was_written).filter_map(|one| Some((one.proposal.text.as_str(), one.kept?.0)))
    }

    /// A kind stands out only against the others: discarding a whole plan says nothing about it.
    fn kind(&self, kind: TopicKind, more: bool) -> Option<Learned> {
        let lesson = if more { Lesson::MoreOf { kind } } else { Lesson::LessOf { kind } };
        let cases = |own: bool| {
            let of_kind = self.of(&lesson).filter(move |one| (one.proposal.topic.kind == kind) == own);
            count(of_kind.map(|one| one.kept.is_some() == more))
        };
        let ((seen, of), (others, of_others)) = (cases(true), cases(false));
        let stands_out = 4 * seen >= 3 * of && of_others >= CASES_MIN && 5 * others <= 2 * of_others;
        (seen >= KIND_CASES_MIN && stands_out).then_some(Learned { lesson, seen, of })
    }

    fn length(&self, shorter: bool) -> Option<Learned> {
        let lesson = |characters| if shorter { Lesson::Shorter { characters } } else { Lesson::Longer { characters } };
        let edited = self.edits(&lesson(0)).filter(|(before, after)| before != after);
        let lengths: Vec<_> = edited.map(|(before, after)| (before.chars().count(), after.chars().count())).collect();
        let changed =
            |(before, after): &(usize, usize)| if shorter { 5 * after <= 4 * before } else { 4 * after >= 5 * before };
        let mut kept: Vec<usize> = lengths.iter().filter(|one| changed(one)).map(|(_, after)| *after).collect();
        kept.sort_unstable();
        let median = u32::try_from(kept.get(kept.len() / 2)?.next_multiple_of(10)).ok()?;
        usual(lesson(median.max(40)), lengths.iter().map(changed))
    }

    /// The user adds or removes something that a text has or hasn't.
    fn feature(&self, lesson: Lesson, wanted: bool, has: impl Fn(&str) -> bool) -> Option<Learned> {
        let cases = self.edits(&lesson).filter(|(before, _)| has(before) != wanted);
        usual(lesson, cases.map(|(_, after)| has(after) == wanted))
    }

    /// The model's own words that the user removes. A source's words go because of what they say, not how.
    fn words(&self, language: &str) -> Vec<Learned> {
        let mut removed = Vec::new();
        for Decision { proposal, kept, .. } in self.decisions {
            let Some((after, _)) = kept.filter(|(after, _)| *after != proposal.text) else { continue };
            let source = &proposal.topic.source;
            let staying = BTreeSet::from_iter(words(&format!("{after} {} {}", source.title, source.text)));
            let spans = meaning::keywords(&proposal.text, Some(language)).into_iter();
            let own = spans.filter_map(|(span, _)| proposal.text.get(span)).map(str::to_lowercase);
            let is_word =
                |word: &String| (3..=40).contains(&word.chars().count()) && word.chars().all(char::is_alphabetic);
            removed.extend(own.filter(|word| is_word(word) && !staying.contains(word)).collect::<BTreeSet<_>>());
        }
        removed.sort_unstable();
        let frequent = removed.chunk_by(|one, other| one == other).filter(|same| same.len() >= CASES_MIN);
        let learn = |word: &String| {
            self.feature(Lesson::AvoidWord { word: word.clone() }, false, |text| words(text).contains(word))
        };
        let mut learned: Vec<Learned> = frequent.filter_map(|same| learn(same.first()?)).collect();
        learned.sort_by_key(|one| std::cmp::Reverse(one.seen));
        learned.truncate(WORDS_MAX);
        learned
    }

    fn picture(&self, kind: PictureKind) -> Option<Learned> {
        let lesson = Lesson::AvoidPicture { kind };
        let cases = self.of(&lesson).filter(|one| one.proposal.picture == Some(kind));
        usual(lesson, cases.filter_map(|one| Some(one.kept?.1 != Some(kind))))
    }
}

fn count(cases: impl Iterator<Item = bool>) -> (usize, usize) {
    cases.fold((0, 0), |(seen, of), case| (seen + usize::from(case), of + 1))
}

/// The lesson, if at least two in three cases show it.
fn usual(lesson: Lesson, cases: impl Iterator<Item = bool>) -> Option<Learned> {
    let (seen, of) = count(cases);
    (seen >= CASES_MIN && 3 * seen >= 2 * of).then_some(Learned { lesson, seen, of })
}

fn has_emoji(text: &str) -> bool {
    text.chars().any(|letter| matches!(letter, '\u{2600}'..='\u{27bf}' | '\u{2b50}' | '\u{1f1e6}'..='\u{1faff}'))
}

pub fn learn(decisions: &[Decision<'_>], memory: &PlanMemory, language: &str) -> Vec<Learned> {
    let evidence = Evidence { decisions, memory };
    let kinds: BTreeSet<TopicKind> = decisions.iter().map(|one| one.proposal.topic.kind).collect();
    // evidence for both of two opposites is evidence for neither
    let either = |learn: &dyn Fn(bool) -> Option<Learned>| learn(true).xor(learn(false));
    let has_hashtag = |text: &str| text.split_whitespace().any(is_hashtag);
    let mut learned = Vec::from_iter(kinds.into_iter().filter_map(|kind| either(&|more| evidence.kind(kind, more))));
    learned.extend(either(&|shorter| evidence.length(shorter)));
    learned.extend(either(&|wanted| evidence.feature(Lesson::Emoji { wanted }, wanted, has_emoji)));
    learned.extend(either(&|wanted| evidence.feature(Lesson::Hashtags { wanted }, wanted, has_hashtag)));
    learned.extend(evidence.words(language));
    learned.extend([PictureKind::Photo, PictureKind::Card].into_iter().filter_map(|kind| evidence.picture(kind)));
    learned
}

/// The lessons about wording.
pub fn preferences(lessons: &[Lesson]) -> Preferences {
    let mut preferences = Preferences::default();
    for lesson in lessons {
        match lesson {
            Lesson::Shorter { characters } | Lesson::Longer { characters } => {
                preferences.characters = Some(*characters)
            }
            Lesson::Emoji { wanted } => preferences.emoji = Some(*wanted),
            Lesson::Hashtags { wanted } => preferences.hashtags = Some(*wanted),
            Lesson::AvoidWord { word } => preferences.avoid.push(word.clone()),
            Lesson::MoreOf { .. } | Lesson::LessOf { .. } | Lesson::AvoidPicture { .. } => {}
        }
    }
    preferences
}
