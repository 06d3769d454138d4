//! A persona's facts (ADR 126). The rules are in the `facts` crate.

mod changes;
pub mod commands;
pub mod confirmed;
pub mod correction;
mod events;
pub mod holds;
pub mod import;
pub mod news;
pub mod outdated;
mod progress;
mod recognise;
pub mod search;

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, OnceLock};

use assistant::week::recheck::shows;
use contract::ApiError;
use contract::facts::{Contradiction, ContradictionKind, FactKind, Passage};
use domain::assist::Problem;
use domain::document::fact::{Fact, ReplacedValue};
use domain::document::{Document, Type, Typed};
use domain::id::{DocumentId, PersonaId};
use domain::text::phrases::Words;
use engine_core::blocking::blocking;
use engine_core::engine::Engine;
use engine_core::errors::{internal, storage};
use facts::{ConflictKind, Index, Source};
use jiff::civil::Date;
use tokio::sync::Mutex;

use self::events::Events;
use self::news::CurrentNews;

const CONTRADICTIONS_MAX: usize = 100;
/// More than the drafts of a month and their Stories.
const CHECKED_DRAFTS_MAX: usize = 128;
/// As many claims to avoid as fit in a prompt. The check uses all of them.
const PROMPT_CLAIMS_MAX: usize = 20;
/// The passages in which a statement's usual value is looked for.
const USUAL_PASSAGES: usize = 10;
/// A menu may list one dish in two of its sections.
const SIZE_HEADINGS_MIN: usize = 3;
/// What [`stored`] reads, unparsed and separated by commas.
const FACTS_JSON: &str = "SELECT ifnull(group_concat(data, ',' ORDER BY created_at, id), '') FROM document \
    WHERE type = 'fact' AND deleted = 0 AND data ->> '$.body.persona' = ?1";

#[derive(Debug, Default)]
pub(crate) struct State {
    indexed: Mutex<HashMap<PersonaId, Known>>,
    /// Held while passages are embedded in the background.
    embedding: Mutex<()>,
}

/// An index, and what it was last compared with.
#[derive(Debug)]
struct Known {
    indexed: Arc<Indexed>,
    json: String,
    day: Date,
}

/// One version of a persona's facts.
#[derive(Debug)]
struct Indexed {
    facts: Vec<Typed<Fact>>,
    events: Events,
    /// The persona's name.
    business: String,
    news: CurrentNews,
    index: Index,
    /// Without the news. It is built once a text is about a day on which some news doesn't hold.
    usual: OnceLock<Index>,
    /// Recurring posts repeat their texts.
    checked: Mutex<Checked>,
    checked_slides: Mutex<Checked>,
    /// Several lists show each planned draft, and all are asked again after every edit.
    checked_drafts: Mutex<Checked>,
}

/// The results of [`Indexed::check`], which hold on any day.
#[derive(Debug, Default)]
struct Checked {
    current: HashMap<(String, Against), Vec<Contradiction>>,
    earlier: HashMap<(String, Against), Vec<Contradiction>>,
}

impl Checked {
    /// Forgets the texts that nobody has asked for since the last call.
    fn forget_unused(&mut self) {
        self.earlier = std::mem::take(&mut self.current);
    }
}

/// The facts that a text is compared with. A value that any of them has passes, so news must be left out while it doesn't hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Against {
    All,
    Usual,
}

fn source<'a>(fact: &'a Fact, replaced: &'a [facts::Replacement]) -> Source<'a> {
    Source { title: &fact.title, text: &fact.text, avoid: fact.kind == FactKind::Avoid, replaced }
}

/// Each fact keeps its position. `text_of_news` gives the text that stands in for a piece of news.
fn index_of<'a>(facts: &[Typed<Fact>], text_of_news: impl Fn(DocumentId) -> Option<&'a str>) -> Index {
    let replacement = |ReplacedValue { subject, old, new, .. }| facts::Replacement { subject, old, new };
    let of_fact = |fact: &Typed<Fact>| Vec::from_iter(fact.text.replaced.iter().cloned().map(replacement));
    let replaced: Vec<_> = facts.iter().map(of_fact).collect();
    let sources = facts.iter().zip(&replaced).map(|(fact, replaced)| match text_of_news(fact.id) {
        Some(text) => Source { text, ..Source::default() },
        None => source(&fact.text, replaced),
    });
    Index::new(&sources.collect::<Vec<_>>())
}

impl Indexed {
    fn new(facts: Vec<Typed<Fact>>, events: Events, business: String) -> Self {
        let news = CurrentNews::among(&facts, &business);
        let index = index_of(&facts, |fact| news.words_of(fact));
        let usual = OnceLock::new();
        Self {
            facts,
            events,
            business,
            news,
            index,
            usual,
            checked: Mutex::default(),
            checked_slides: Mutex::default(),
            checked_drafts: Mutex::default(),
        }
    }

    fn usual(&self) -> &Index {
        self.usual.get_or_init(|| index_of(&self.facts, |fact| self.news.has(fact).then_some("")))
    }

    /// Whether the facts other than the news have the value that was found, in a passage about its statement.
    fn is_usual(&self, found: &Contradiction) -> bool {
        let index = self.usual();
        let near = index.search(&found.statement, USUAL_PASSAGES);
        near.into_iter().filter_map(|at| index.passages().get(at)).any(|passage| shows(passage.text(), &found.found))
    }

    /// Whether the price that news contradicts is another listed item's: a manicure's says nothing of the luxury manicure.
    fn is_other_item(&self, found: &Contradiction) -> bool {
        found.kind == ContradictionKind::Value
            && self.usual().tells_apart((&found.statement, &found.found), (&found.passage.text, &found.expected))
    }

    /// Where a text contradicts the facts and the news of its `day`.
    /// That is `None` for a text that may be read on any day, such as a card in the library.
    fn conflicts(&self, text: &str, day: Option<Date>, checked: &mut Checked) -> Vec<Contradiction> {
        let against = if day.is_none_or(|day| self.news.all_hold_on(day)) { Against::All } else { Against::Usual };
        let mut found = checked
            .current
            .entry((text.to_owned(), against))
            .or_insert_with_key(|key| checked.earlier.remove(key).unwrap_or_else(|| self.check(text, against)))
            .clone();
        found.retain(|one| !self.news.excuses(one, text, day));
        match day {
            Some(day) => self.news.added_to(found, text, day, &|one, spares_usual| {
                (spares_usual && self.is_usual(one)) || self.is_other_item(one)
            }),
            None => found,
        }
    }

    fn is_empty(&self) -> bool {
        self.facts.is_empty() && !self.events.has_changes()
    }

    fn quote(&self, passage: &facts::Passage) -> Option<Passage> {
        let fact = self.facts.get(passage.source)?;
        Some(Passage { fact: fact.id, title: fact.text.title.clone(), text: passage.quote() })
    }

    fn check(&self, text: &str, against: Against) -> Vec<Contradiction> {
        let index = if against == Against::All { &self.index } else { self.usual() };
        let words = std::cell::LazyCell::new(|| Words::of(text));
        let find = |phrase: &str| Vec::from_iter(words.find(&Words::of(phrase)));
        let conflicts = if self.facts.is_empty() { Vec::new() } else { index.check_with(text, &find) };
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
                change: conflict.replaced.map(|old| changes::of_value(&old.subject, &old.spelling, conflict.expected)),
            })
        });
        // the variants of a post repeat its sentences
        let mut seen = HashSet::new();
        contradictions
            .filter(|one| !self.events.excuses(one))
            .chain(self.events.check(text))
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
/// Each draft of a week asks for it, so unchanged facts aren't parsed again.
async fn indexed(engine: &Engine, persona: PersonaId) -> Result<Arc<Indexed>, ApiError> {
    let rows = engine.store.bulk_query(FACTS_JSON, vec![persona.to_string().into()]).await.map_err(storage)?;
    let json = rows.first().map_or(Ok(String::new()), |row| row.get::<String>(0)).map_err(storage)?;
    let day = today(engine);
    let calendars = engine_planning::dates::calendars_of(engine, persona).await?;
    let events = Events { calendars, language: engine.texts().language };
    let business = news::business_name(engine, persona).await?;
    let mut cache = engine.state::<State>().indexed.lock().await;
    let known = cache.get(&persona).filter(|one| one.indexed.events == events && one.indexed.business == business);
    if let Some(known) = known.filter(|known| known.json == json && known.day == day) {
        return Ok(Arc::clone(&known.indexed));
    }
    let documents: Vec<Document> = serde_json::from_str(&format!("[{json}]")).map_err(|error| internal(&error))?;
    let mut facts: Vec<Typed<Fact>> = documents.into_iter().filter_map(|document| document.read()).collect();
    news::drop_expired(&mut facts, day);
    let indexed = match known.filter(|known| known.indexed.facts == facts) {
        Some(known) => Arc::clone(&known.indexed),
        None => Arc::new(blocking(move || Indexed::new(facts, events, business)).await?),
    };
    cache.insert(persona, Known { indexed: Arc::clone(&indexed), json, day });
    Ok(indexed)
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
    CurrentFacts::read(engine, persona).await?.conflicts_on(text, day).await
}

/// A persona's facts and news as they were when they were read, for checking several texts.
#[derive(Debug)]
pub struct CurrentFacts(Arc<Indexed>);

impl CurrentFacts {
    pub async fn read(engine: &Engine, persona: PersonaId) -> Result<Self, ApiError> {
        indexed(engine, persona).await.map(Self)
    }

    /// For a text that goes out on `day`.
    pub async fn conflicts_on(&self, text: &str, day: Date) -> Result<Vec<Contradiction>, ApiError> {
        let indexed = Arc::clone(&self.0);
        let text = text.to_owned();
        blocking(move || {
            let mut checked = indexed.checked_drafts.blocking_lock();
            if checked.current.len() >= CHECKED_DRAFTS_MAX {
                checked.forget_unused();
            }
            indexed.conflicts(&text, Some(day), &mut checked)
        })
        .await
    }

    pub fn is_news(&self, fact: DocumentId) -> bool {
        self.0.news.has(fact)
    }

    /// Whether the news lets `right` take the place of `words` in a text that goes out on `day`.
    pub fn news_allows_fix(&self, (text, day): (&str, Date), (words, right): (&str, &str)) -> bool {
        self.0.news.0.iter().all(|item| item.reading.allows_fix(text, day, words, right))
    }

    /// Whether a text's problem is about words that the owner's news makes true on `day`.
    pub fn news_settles(&self, problem: &Problem, text: &str, day: Date) -> bool {
        self.0.news.settles(problem, text, day)
    }
}

/// A passage with its parts.
#[derive(Debug, Clone)]
pub struct FactPassage {
    pub quote: Passage,
    pub heading: String,
    pub text: String,
    /// If it is an item of a menu or a price list. A size, such as "Sedan", gives way to its heading.
    pub name: Option<String>,
    pub is_hours: bool,
}

/// The names that a price list repeats under many headings, as it does "Small" or "Sedan". They are no products.
pub(crate) fn sizes(passages: &[facts::Passage]) -> HashSet<&str> {
    let mut headings = HashMap::<(usize, &str), HashSet<&str>>::new();
    for passage in passages.iter().filter(|passage| !passage.heading().is_empty()) {
        if let Some(name) = passage.name() {
            headings.entry((passage.source, name)).or_default().insert(passage.heading());
        }
    }
    headings.into_iter().filter(|(_, under)| under.len() >= SIZE_HEADINGS_MIN).map(|((_, name), _)| name).collect()
}

/// In the order of the facts, without claims to avoid and passages that lack characters.
pub async fn passages_of(engine: &Engine, persona: PersonaId) -> Result<Vec<FactPassage>, ApiError> {
    let indexed = indexed(engine, persona).await?;
    blocking(move || {
        let sizes = sizes(indexed.index.passages());
        let described = |passage: &facts::Passage| {
            Some(FactPassage {
                quote: indexed.quote(passage)?,
                heading: passage.heading().to_owned(),
                text: passage.text().to_owned(),
                name: passage.name().map(|name| if sizes.contains(name) { passage.heading() } else { name }.to_owned()),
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
