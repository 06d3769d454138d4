//! A persona's facts (ADR 126). The rules are in the `facts` crate.

pub mod commands;
mod events;
pub mod import;
pub mod news;
mod outdated;
mod progress;
mod recognise;
pub mod search;

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use contract::ApiError;
use contract::facts::{Contradiction, ContradictionKind, FactKind, Passage};
use domain::assist::Problem;
use domain::document::fact::Fact;
use domain::document::{Type, Typed};
use domain::id::PersonaId;
use domain::text::phrases::Words;
use engine_core::blocking::blocking;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use facts::{ConflictKind, Index, Source};
use jiff::civil::Date;
use tokio::sync::Mutex;

use self::events::Events;
use self::news::CurrentNews;

const CONTRADICTIONS_MAX: usize = 100;
/// As many claims to avoid as fit in a prompt. The check uses all of them.
const PROMPT_CLAIMS_MAX: usize = 20;

#[derive(Debug, Default)]
pub(crate) struct State {
    indexed: Mutex<HashMap<PersonaId, Arc<Indexed>>>,
    /// Held while passages are embedded in the background.
    embedding: Mutex<()>,
}

/// One version of a persona's facts.
#[derive(Debug)]
struct Indexed {
    facts: Vec<Typed<Fact>>,
    events: Events,
    news: CurrentNews,
    index: Index,
    /// The results for the texts that were checked last, because recurring posts repeat theirs.
    checked: Mutex<HashMap<String, Vec<Contradiction>>>,
    /// The same for the slides of cards.
    checked_slides: Mutex<HashMap<String, Vec<Contradiction>>>,
}

fn source(fact: &Fact) -> Source<'_> {
    Source { title: &fact.title, text: &fact.text, avoid: fact.kind == FactKind::Avoid, replaced: &fact.replaced }
}

impl Indexed {
    fn new(facts: Vec<Typed<Fact>>, events: Events) -> Self {
        let news = CurrentNews::among(&facts);
        let sources = facts.iter().map(|fact| match news.words_of(fact.id) {
            Some(text) => Source { text, ..Source::default() },
            None => source(&fact.text),
        });
        let index = Index::new(&sources.collect::<Vec<_>>());
        Self { facts, events, news, index, checked: Mutex::default(), checked_slides: Mutex::default() }
    }

    fn is_empty(&self) -> bool {
        self.facts.is_empty() && !self.events.has_changes()
    }

    fn quote(&self, passage: &facts::Passage) -> Option<Passage> {
        let fact = self.facts.get(passage.source)?;
        Some(Passage { fact: fact.id, title: fact.text.title.clone(), text: passage.quote() })
    }

    fn check(&self, text: &str) -> Vec<Contradiction> {
        let words = std::cell::LazyCell::new(|| Words::of(text));
        let find = |phrase: &str| Vec::from_iter(words.find(&Words::of(phrase)));
        let conflicts = if self.facts.is_empty() { Vec::new() } else { self.index.check_with(text, &find) };
        let contradictions = conflicts.into_iter().take(CONTRADICTIONS_MAX).filter_map(|conflict| {
            Some(Contradiction {
                kind: match conflict.kind {
                    ConflictKind::Value => ContradictionKind::Value,
                    ConflictKind::Opposite => ContradictionKind::Opposite,
                    ConflictKind::Avoid => ContradictionKind::Avoid,
                },
                statement: text.get(conflict.sentence)?.trim().to_owned(),
                start: conflict.span.start,
                end: conflict.span.end,
                found: text.get(conflict.span)?.trim().to_owned(),
                expected: conflict.expected.to_owned(),
                passage: self.quote(conflict.passage)?,
            })
        });
        // the variants of a post repeat its sentences
        let mut seen = HashSet::new();
        contradictions
            .filter(|one| !self.events.excuses(one))
            .chain(self.events.check(text))
            .filter(|one| !self.news.excuses(one))
            .filter(|one| seen.insert([&one.statement, &one.found, &one.passage.text].map(String::clone)))
            .collect()
    }
}

pub async fn stored(engine: &Engine, persona: PersonaId) -> Result<Vec<Typed<Fact>>, ApiError> {
    let documents = engine.store.documents_of(Type::Fact.wire(), persona).await.map_err(storage)?;
    Ok(documents.iter().filter_map(|document| document.read()).collect())
}

fn today(engine: &Engine) -> Date {
    engine.time_zone().to_datetime(engine.now()).date()
}

/// Compares the index with the database on each use, so sync, undo and other processes need not announce their changes.
async fn indexed(engine: &Engine, persona: PersonaId) -> Result<Arc<Indexed>, ApiError> {
    let mut facts = stored(engine, persona).await?;
    news::drop_expired(&mut facts, today(engine));
    let calendars = engine_planning::dates::calendars_of(engine, persona).await?;
    let events = Events { calendars, language: engine.texts().language };
    let mut cache = engine.state::<State>().indexed.lock().await;
    if let Some(known) = cache.get(&persona).filter(|known| known.facts == facts && known.events == events) {
        return Ok(Arc::clone(known));
    }
    let built = Arc::new(blocking(move || Indexed::new(facts, events)).await?);
    cache.insert(persona, Arc::clone(&built));
    Ok(built)
}

/// For a text that is read today.
pub async fn fact_conflicts(
    engine: &Engine,
    persona: Option<PersonaId>,
    text: &str,
) -> Result<Vec<Contradiction>, ApiError> {
    let Some(persona) = persona else { return Ok(Vec::new()) };
    fact_conflicts_on(engine, persona, text, today(engine)).await
}

/// For a text that goes out on `day`, which decides what news applies to it.
pub async fn fact_conflicts_on(
    engine: &Engine,
    persona: PersonaId,
    text: &str,
    day: Date,
) -> Result<Vec<Contradiction>, ApiError> {
    let indexed = indexed(engine, persona).await?;
    let text = text.to_owned();
    blocking(move || indexed.news.added_to(indexed.check(&text), &text, day)).await
}

/// The `problems` of a text, without those about words that the owner's news makes true on `day`.
pub async fn without_news(
    engine: &Engine,
    persona: PersonaId,
    (text, day): (&str, Date),
    mut problems: Vec<Problem>,
) -> Result<Vec<Problem>, ApiError> {
    if !problems.is_empty() {
        let indexed = indexed(engine, persona).await?;
        problems.retain(|problem| !indexed.news.settles(problem, text, day));
    }
    Ok(problems)
}

/// A passage with its parts.
#[derive(Debug, Clone)]
pub struct FactPassage {
    pub quote: Passage,
    pub heading: String,
    pub text: String,
    /// If it is an item of a menu or a price list.
    pub name: Option<String>,
    pub is_hours: bool,
}

/// In the order of the facts, without claims to avoid and passages that lack characters.
pub async fn passages_of(engine: &Engine, persona: PersonaId) -> Result<Vec<FactPassage>, ApiError> {
    let indexed = indexed(engine, persona).await?;
    blocking(move || {
        let described = |passage: &facts::Passage| {
            Some(FactPassage {
                quote: indexed.quote(passage)?,
                heading: passage.heading().to_owned(),
                text: passage.text().to_owned(),
                name: passage.name().map(str::to_owned),
                is_hours: passage.is_hours(),
            })
        };
        let legible = indexed.index.passages().iter().filter(|passage| !passage.text().contains(facts::read::LOST));
        legible.filter_map(described).collect()
    })
    .await
}

pub(crate) async fn claims_to_avoid(engine: &Engine, persona: Option<PersonaId>) -> Result<Vec<String>, ApiError> {
    let Some(persona) = persona else { return Ok(Vec::new()) };
    let indexed = indexed(engine, persona).await?;
    Ok(indexed.index.claims_to_avoid().take(PROMPT_CLAIMS_MAX).map(str::to_owned).collect())
}

/// The passages that a model's answer draws on. Code decides that, so a model can't invent a citation.
pub(crate) fn cited(passages: &[Passage], answer: &str) -> Vec<Passage> {
    passages.iter().filter(|passage| facts::uses(answer, &passage.text)).cloned().collect()
}
