//! Makes an answer into a fact and a draft. Its words are kept: only capitals and a full stop are added.

use assistant::shortened;
use contract::ApiError;
use contract::questions::{Answer, Question, QuestionKind};
use domain::document::fact::Fact;
use domain::document::planned_draft::Format;
use domain::document::{Change, Write};
use domain::id::DocumentId;
use domain::team::Right;
use domain::{Key, Mutation, Record, Reject};
use engine_assistant::ai::bad_request;
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use engine_core::errors::storage;

use super::Interview;
use super::bank::{Phrases, words};
use super::reply_lines::visible;
use crate::planner::{OwnKind, OwnWords, draft_own_words};

/// A shorter word before a full stop may be an abbreviation.
const WORD_MIN: usize = 3;
const ABBREVIATIONS: [&str; 14] =
    ["approx", "etc", "incl", "min", "mins", "max", "tsp", "tbsp", "bzw", "usw", "inkl", "evtl", "aprox", "env"];

/// `None` if it says nothing, like "no idea". A bare yes or no answers only a customer's question.
pub(super) fn read(question: &Question, text: &str) -> Option<Answer> {
    let words = words(text);
    let is_bare = question.kind != QuestionKind::Inbox && Phrases::of("words/yes-no").make_up(&words);
    if is_bare || Phrases::of("words/nothing").make_up(&words) {
        return None;
    }
    let mut answer = Answer::default();
    (answer.question, answer.text) = (question.clone(), as_sentences(&visible(text)));
    Some(answer)
}

fn as_sentences(text: &str) -> String {
    let mut lines: Vec<String> = text.trim().lines().map(capitalised).collect();
    lines.dedup_by(|one, other| one.is_empty() && other.is_empty());
    let mut text = lines.join("\n");
    let last = text.split_whitespace().next_back().unwrap_or_default();
    // scripts after Cyrillic have their own marks, and a list needs none
    let ends_in_word =
        last.ends_with(|letter: char| (letter.is_alphanumeric() && letter < '\u{530}') || "%€".contains(letter));
    let is_list =
        matches!(lines.as_slice(), [.., before, _] if !before.is_empty() && !before.ends_with(['.', '!', '?']));
    if ends_in_word && !is_list && !last.contains(['/', '@', '#']) {
        text.push('.');
    }
    text
}

/// Leaves links, handles and names like "iPhone" alone.
fn capitalised(line: &str) -> String {
    let mut starts_sentence = true;
    let words = line.split([' ', '\t']).filter(|word| !word.is_empty()).map(|word| {
        let bare = word.trim_end_matches(['.', ',', '!', '?', ':', ';']);
        let is_plain = bare.chars().all(|letter| letter.is_lowercase() || "'’-".contains(letter));
        let mut letters = word.chars();
        let written: String = match letters.next() {
            Some(first) if starts_sentence && is_plain => first.to_uppercase().chain(letters).collect(),
            _ => word.to_owned(),
        };
        let is_whole =
            bare.len() >= WORD_MIN && !bare.contains('.') && !ABBREVIATIONS.contains(&bare.to_lowercase().as_str());
        starts_sentence = word.ends_with(['!', '?']) || (is_whole && word.strip_suffix('.') == Some(bare));
        written
    });
    words.collect::<Vec<_>>().join(" ")
}

/// The lead-in, unless the answer starts with those words itself, and then the answer.
fn post_text(Answer { question, text, .. }: &Answer) -> String {
    match (question.lead_in.as_str(), question.kind) {
        ("", QuestionKind::Product | QuestionKind::Date) => format!("{}\n\n{text}", question.subject),
        (lead_in, _) if words(text).starts_with(&words(lead_in)) => text.clone(),
        (lead_in, _) => format!("{lead_in}\n\n{text}"),
    }
}

fn title(question: &Question) -> &str {
    let is_theme =
        question.kind == QuestionKind::Inbox && question.subject.ends_with('?') && !question.lead_in.is_empty();
    if is_theme { &question.subject } else { question.lead_in.trim_end_matches(':').trim_end() }
}

const fn format(kind: QuestionKind) -> Format {
    match kind {
        QuestionKind::Tip => Format::Tip,
        QuestionKind::Inbox => Format::Answer,
        QuestionKind::Date => Format::Season,
        _ => Format::BehindTheScenes,
    }
}

/// Returns the undo. The fact may be there from an attempt that was interrupted or undone.
async fn add_fact(engine: &Engine, id: DocumentId, fact: &Fact) -> Result<Option<u64>, ApiError> {
    let write = match engine.store.record(Key::Document(id)).await.map_err(storage)? {
        Some(Record::Document(old)) if old.deleted => Write { change: Change::Restore, ..Write::delete::<Fact>(id) },
        Some(_) => return Ok(None),
        None => Write::add(id, fact),
    };
    Ok(engine.mutate(Mutation::WriteDocument(write)).await?.undo())
}

impl Interview {
    fn fact_id(&self, answer: &Answer) -> DocumentId {
        DocumentId::of(&format!("answer/{}/{}", answer.question.id, answer.text), self.persona.uuid())
    }

    pub(super) fn is_saved(&self, answer: &Answer) -> bool {
        self.asked.get(&answer.question.id).is_some_and(|one| one.answer == Some(self.fact_id(answer)))
    }

    /// The question is closed last, and each step before that is safe to repeat.
    #[boxed::boxed]
    pub(super) async fn save(&self, call: &Call, mut answer: Answer) -> Result<Answer, ApiError> {
        let (engine, question, id) = (&*call.engine, answer.question.clone(), self.fact_id(&answer));
        let t = engine.texts().questions;
        if self.has_answer(&question) {
            if !self.is_saved(&answer) {
                return Err(bad_request(t.already_answered()));
            }
            answer.fact = engine.document::<Fact>(id).await?.map(|fact| fact.id);
            answer.post = self.asked.get(&question.id).and_then(|one| one.post);
            return Ok(answer);
        }
        if engine.team.is_some() && !engine.may(Right::Content).await? {
            return Err(Reject::NotPermitted.into());
        }
        let today = self.zone.to_datetime(engine.now()).date();
        let own = OwnWords {
            kind: OwnKind::Answer,
            title: title(&question).to_owned(),
            text: post_text(&answer),
            context: question.text.clone(),
            reason: t.origin().to_owned(),
            format: Some(format(question.kind)),
            // halfway there, which leaves time to order or book
            day: question.until.map(|day| day.saturating_sub(day.duration_since(today) / 2)),
            ..OwnWords::default()
        };
        let heading = if own.title.is_empty() { &question.text } else { &own.title };
        // with its date, the plan doesn't use it after that day
        let heading = question.until.map_or_else(|| heading.clone(), |day| format!("{heading} ({day})"));
        let drafts = draft_own_words(call, self.persona, vec![own]).await?;
        let (post, now, mut added) = (drafts.posts.first().copied(), engine.now(), None);
        if engine.team.is_none() || engine.may(Right::Personas).await? {
            let (title, text) = (shortened(&heading, Fact::TITLE_MAX), answer.text.clone());
            added = add_fact(engine, id, &Fact { persona: Some(self.persona), title, text, ..Fact::default() }).await?;
            answer.fact = Some(id);
        }
        let closing =
            self.record(call, &question, |one| (one.closed_at, one.answer, one.post) = (Some(now), Some(id), post));
        let closed = closing.await?;
        let dropped = crate::ideas::close_question(engine, &question.id).await?;
        answer.undo = dropped.into_iter().chain(closed).chain(added).chain(drafts.undo).collect();
        answer.post = post;
        Ok(answer)
    }
}
