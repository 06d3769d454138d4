//! Reads and writes the owner's notes and items, and says which posts wait because of them.

use std::borrow::Cow;

use assistant::items::{is_true_either_way, quotes_instruction};
use assistant::shortened;
use assistant::week::Source;
use contract::ApiError;
use contract::news::{ItemKind, ItemView, ReadBy};
use domain::Reject;
use domain::document::fact::Fact;
use domain::document::instruction::{Instruction, Settings};
use domain::document::news::{Kind, News};
use domain::document::planned_draft::Topic;
use domain::document::{Body, Document, Typed};
use domain::id::{DocumentId, PersonaId};
use domain::job::plus;
use domain::team::Right;
use engine_assistant::ai::told::instructions;
use engine_assistant::facts::news::{Item, business_name};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use jiff::civil::Date;
use tokio::sync::Mutex;

use super::news_reminder::is_reminder_of;
use super::stored::{self, Entry};
use super::{DAY_S, HISTORY_S};

/// Version 0.6 stored no questions, so its news has to be read for them.
const MAY_ASK: &str = "SELECT data FROM document WHERE type = 'fact' AND deleted = 0 \
    AND (?1 IS NULL OR data ->> '$.body.persona' = ?1) \
    AND (data ->> '$.body.item.question' IS NOT NULL OR data ->> '$.body.item.read_by' = 'earlier_version' \
    OR substr(data ->> '$.body.text', 1, 6) = '[News]') ORDER BY created_at, id";
/// Characters of an instruction in a warning.
const QUOTED_MAX: usize = 80;

/// Held while an item is changed, so that a repeated request finds the first one's result.
#[derive(Debug, Default)]
pub(super) struct Changing(pub Mutex<()>);

pub(super) fn today(engine: &Engine) -> Date {
    engine.time_zone().to_datetime(engine.now()).date()
}

/// Whether the user may store items.
pub(super) async fn may_change_facts(engine: &Engine) -> Result<bool, ApiError> {
    Ok(engine.team.is_none() || engine.may(Right::Personas).await?)
}

/// An item changes both a fact and its posts, and mustn't stop halfway.
pub(super) async fn check_rights(engine: &Engine) -> Result<(), ApiError> {
    if engine.team.is_some() && !(engine.may(Right::Personas).await? && engine.may(Right::Content).await?) {
        return Err(Reject::NotPermitted.into());
    }
    Ok(())
}

/// A persona's notes, oldest first.
pub(super) async fn documents<B: Body>(engine: &Engine, persona: PersonaId) -> Result<Vec<Typed<B>>, ApiError> {
    let stored = engine.store.documents_of(B::TYPE.wire(), persona).await.map_err(storage)?;
    Ok(stored.iter().filter_map(Document::read).collect())
}

pub(super) fn instruction_view(id: DocumentId, persona: PersonaId, instruction: Instruction) -> ItemView {
    let Instruction { text, written, days, note, is_corrected, sets, .. } = instruction;
    ItemView {
        id,
        persona,
        kind: ItemKind::Instruction,
        text,
        written,
        days,
        closed: [].into(),
        weekly: [].into(),
        question: None,
        read_by: if is_corrected { ReadBy::Person } else { ReadBy::Writer },
        note,
        posts: 0,
        sets,
    }
}

/// The day on which it starts, if that is later than its writing and it has several days.
pub(super) fn start_of(news: &News) -> Option<Date> {
    let days = news.item.days;
    days.from.filter(|from| *from > news.item.written && days.from != days.until)
}

pub(super) fn fact_of(engine: &Engine, persona: PersonaId, news: &News) -> Fact {
    let t = engine.texts().questions;
    let spelled = |day: Date| engine.texts().reports.full_day(day);
    let latest = domain::document::news::Item::latest_end(news.item.written);
    let title = match (start_of(news), news.item.days.until.filter(|until| *until < latest)) {
        _ if news.item.kind == Kind::Review => t.news_review().to_owned(),
        (Some(start), _) => t.news_fact_from(&spelled(start)),
        (None, Some(until)) => t.news_fact(&spelled(until)),
        (None, None) => t.news_origin().to_owned(),
    };
    Fact { persona: Some(persona), title, text: news.text.clone(), item: Some(news.item.clone()), ..Fact::default() }
}

/// For a writer. A review outranks nothing, and competes for room like other material.
pub(super) fn source_of(Item { id, title, reading }: Item) -> Source {
    let source = reading.source(id, title);
    if reading.news.item.kind == Kind::Review { Source::new(source.topic, source.stored, (None, None)) } else { source }
}

/// An item for customers, as it is stored.
#[derive(Debug, Clone)]
pub(super) struct Stored {
    pub fact: Typed<Fact>,
    pub persona: PersonaId,
    pub news: News,
}

impl Stored {
    fn of(fact: Typed<Fact>, business: &str) -> Option<Self> {
        Some(Self { persona: fact.text.persona?, news: assistant::news::of(&fact.text, business)?, fact })
    }

    pub(super) async fn find(engine: &Engine, id: DocumentId) -> Result<Option<Self>, ApiError> {
        let Some(fact) = engine.document::<Fact>(id).await? else { return Ok(None) };
        let Some(persona) = fact.text.persona else { return Ok(None) };
        Ok(Self::of(fact, &business_name(engine, persona).await?))
    }

    pub(super) async fn read(engine: &Engine, id: DocumentId) -> Result<Self, ApiError> {
        Ok(Self::find(engine, id).await?.ok_or(Reject::NotFound)?)
    }

    /// Those of these facts that aren't over. A question stays while any of its choices is ahead.
    async fn among(engine: &Engine, facts: Vec<Typed<Fact>>) -> Result<Vec<Self>, ApiError> {
        let today = today(engine);
        let is_current = |news: News| {
            let mut choices = news.item.question.iter().flat_map(|question| &question.choices);
            news.holds_on(today) || choices.any(|days| !days.is_over(today))
        };
        let mut current = Vec::new();
        for fact in facts {
            let Some(persona) = fact.text.persona.filter(|_| News::of(&fact.text).is_some_and(is_current)) else {
                continue;
            };
            current.extend(Self::of(fact, &business_name(engine, persona).await?));
        }
        Ok(current)
    }

    /// Those that aren't over, oldest first.
    #[boxed::boxed]
    pub(super) async fn current(engine: &Engine, persona: PersonaId) -> Result<Vec<Self>, ApiError> {
        Self::among(engine, engine_assistant::facts::stored(engine, persona).await?).await
    }

    /// The current ones with a question, of one persona or of all.
    #[boxed::boxed]
    pub(super) async fn asking(engine: &Engine, persona: Option<PersonaId>) -> Result<Vec<Self>, ApiError> {
        let values = vec![persona.map(|id| id.to_string()).into()];
        let rows = engine.store.bulk_query(MAY_ASK, values).await.map_err(storage)?;
        let read = |row: &store::bulk::Row| serde_json::from_str::<Document>(&row.get::<String>(0).ok()?).ok()?.read();
        let facts: Vec<Typed<Fact>> = rows.iter().filter_map(read).collect();
        let mut asking = Self::among(engine, facts).await?;
        asking.retain(|one| one.news.item.question.is_some());
        Ok(asking)
    }

    /// Whether the post tells of it. The drafts of version 0.6 are known only by their words.
    pub(super) fn has(&self, entry: &Entry) -> bool {
        let has_its_words = |topic: &Topic| {
            topic.is_own() && (topic.source.text == self.news.text || is_reminder_of(&topic.source.text, &self.news))
        };
        let is_about_it = match entry.proposal.topic.item {
            Some(item) => item == self.fact.id,
            None => {
                entry.planned_at >= plus(self.fact.created_at, -DAY_S)
                    && entry.proposal.topic.is_own()
                    && entry.planned.proposals.iter().any(|one| has_its_words(&one.topic))
            }
        };
        is_about_it && !entry.post.deleted
    }

    /// The planned posts that may tell of these items of one persona, by time.
    pub(super) async fn entries_since(engine: &Engine, items: &[Self]) -> Result<Vec<Entry>, ApiError> {
        let Some(oldest) = items.iter().min_by_key(|one| one.fact.created_at) else { return Ok(Vec::new()) };
        // a slot's time zone may be another
        let start = plus(oldest.fact.created_at, -DAY_S).max(plus(engine.now(), -HISTORY_S));
        stored::since(engine, Some(oldest.persona), start).await
    }

    /// Its planned posts by time, even if they have been edited, scheduled or published since.
    pub(super) async fn posts(&self, engine: &Engine) -> Result<Vec<Entry>, ApiError> {
        let mut entries = Self::entries_since(engine, std::slice::from_ref(self)).await?;
        entries.retain(|entry| self.has(entry));
        Ok(entries)
    }

    pub(super) fn view(self, posts: usize) -> ItemView {
        let News { text, item } = self.news;
        ItemView {
            id: self.fact.id,
            persona: self.persona,
            kind: item.kind.into(),
            text,
            written: item.written,
            days: item.days,
            closed: item.closed,
            weekly: item.weekly,
            question: item.question,
            read_by: item.read_by,
            note: item.note,
            posts,
            sets: Settings::default(),
        }
    }
}

/// What may keep a persona's drafts waiting.
pub(super) struct Waiting {
    asking: Vec<Stored>,
    instructions: Vec<Typed<Instruction>>,
}

impl Waiting {
    pub(super) async fn read(engine: &Engine, persona: PersonaId) -> Result<Self, ApiError> {
        let asking = Stored::asking(engine, Some(persona)).await?;
        Ok(Self { asking, instructions: instructions(engine, persona).await? })
    }

    /// Why a draft that shows these `texts` waits: the open questions that it depends on, and the instructions that it repeats.
    pub(super) fn reasons(&self, engine: &Engine, entry: &Entry, texts: &[Cow<'_, str>]) -> Vec<String> {
        let t = engine.texts().questions;
        let topic = &entry.proposal.topic;
        let mut reasons = Vec::new();
        if topic.item.is_some() || topic.is_own() {
            for asking in &self.asking {
                // a post may quote a second item
                let is_quoted = topic.item.is_some() && topic.source.text.contains(&asking.news.text);
                let Some(question) = asking.news.item.question.as_ref().filter(|_| is_quoted || asking.has(entry))
                else {
                    continue;
                };
                let part = topic.part.filter(|_| asking.has(entry));
                if is_true_either_way(&asking.news, part, entry.time.local.date(), &texts.join("\n")) {
                    continue;
                }
                reasons.push(t.news_waits(question.text.as_deref().unwrap_or(t.news_which_days())));
            }
        }
        for Typed { text: instruction, .. } in &self.instructions {
            if texts.iter().any(|text| quotes_instruction(text, &instruction.text)) {
                reasons.push(t.news_quotes_instruction(&shortened(&instruction.text, QUOTED_MAX)));
            }
        }
        reasons
    }
}
