//! Listing, saving and searching.

use contract::ApiError;
use contract::facts::{DeleteFact, FactSaved, FactView, FactsFound, GetFact, ListFacts, SaveFact, SearchFacts};
use contract::program::Saved;
use domain::Reject;
use domain::document::fact::Fact;
use domain::document::{Body as _, Typed, field};
use engine_core::dispatch::{Call, handler};

use super::{blocking, changes, search, stored};
use crate::facts::search::facts_about;

/// In characters.
const EXCERPT: usize = 600;
const DEFAULT_TITLE: usize = 40;
/// Enough for a long thread with its variants.
pub const TEXT_MAX: usize = 100_000;

pub(super) fn shortened(text: &str, characters: usize) -> String {
    let mut rest = text.chars();
    let start: String = rest.by_ref().take(characters - 1).collect();
    if rest.nth(1).is_some() { format!("{}…", start.trim_end()) } else { text.to_owned() }
}

fn view(Typed { id, text: fact, updated_at, .. }: Typed<Fact>, characters: usize) -> FactView {
    let Fact { persona, kind, title, text: whole, source, item, .. } = fact;
    let text = shortened(&whole, characters);
    FactView { id, persona, kind, title, cut: text != whole, text, source, updated_at, item }
}

/// Adds `fact`, or saves it as an edit that started from `base`.
pub async fn save(call: &Call, fact: Fact, base: Option<Typed<Fact>>) -> Result<FactSaved, ApiError> {
    let mut fact = fact.checked().map_err(|error| Reject::Field { error })?;
    if let Some(base) = base.clone() {
        if base.text == fact {
            return Ok(FactSaved { fact: view(base, EXCERPT), undo: None });
        }
        let text = fact.text.clone();
        let now = call.engine.now();
        fact.replaced = blocking(move || changes::replaced_after(&base.text, &text, now)).await?;
        fact = fact.checked().map_err(|error| Reject::Field { error })?;
    }
    let (id, base) = base.map(|base| (base.id, base.text)).unzip();
    let (saved, undo) = call.engine.save_document(id, &fact, base.as_ref()).await?;
    search::embed_in_background(call, fact.persona);
    Ok(FactSaved { fact: view(saved, EXCERPT), undo })
}

fn default_title(text: &str) -> String {
    let mut lines = text.lines().map(|line| line.trim_start_matches('#').trim());
    shortened(lines.find(|line| !line.is_empty()).unwrap_or_default(), DEFAULT_TITLE)
}

#[handler]
async fn save_fact(call: &Call, command: SaveFact) -> Result<FactSaved, ApiError> {
    if let Some(persona) = command.persona {
        call.engine.live_persona(persona).await?;
    }
    let mut base = match command.fact {
        Some(id) => Some(call.engine.document::<Fact>(id).await?.ok_or(Reject::NotFound)?),
        None => None,
    };
    if let (Some(stored), Some(text)) = (&mut base, command.base) {
        stored.text.text = text;
    }
    let old = base.as_ref().map(|base| base.text.clone()).unwrap_or_default();
    let (title, text) = (command.title.unwrap_or(old.title), command.text.unwrap_or_else(|| old.text.clone()));
    // a title that quotes the text must not keep an old price
    let follows_text =
        title.trim().is_empty() || (title == default_title(&old.text) && title.contains(char::is_numeric));
    let fact = Fact {
        persona: command.persona.or(old.persona),
        kind: command.kind.unwrap_or(old.kind),
        title: if follows_text { default_title(&text) } else { title },
        text,
        source: old.source,
        replaced: old.replaced,
        item: old.item,
    };
    save(call, fact, base).await
}

#[handler]
async fn list_facts(call: &Call, ListFacts { persona }: ListFacts) -> Result<Vec<FactView>, ApiError> {
    let persona = persona.or(call.persona());
    let facts = match persona {
        Some(persona) => stored(&call.engine, persona).await?,
        None => call.engine.documents().await?,
    };
    // they may have come from a colleague, or before the model was installed
    search::embed_in_background(call, persona);
    Ok(facts.into_iter().map(|fact| view(fact, EXCERPT)).collect())
}

#[handler]
async fn get_fact(call: &Call, command: GetFact) -> Result<FactView, ApiError> {
    Ok(view(call.engine.document(command.fact).await?.ok_or(Reject::NotFound)?, usize::MAX))
}

#[handler]
async fn delete_fact(call: &Call, command: DeleteFact) -> Result<Saved, ApiError> {
    call.engine.delete_document::<Fact>(command.fact).await
}

#[handler]
async fn search_facts(call: &Call, SearchFacts { persona, query, limit }: SearchFacts) -> Result<FactsFound, ApiError> {
    call.engine.live_persona(persona).await?;
    let query = field::text("query", &query, TEXT_MAX).map_err(|error| Reject::Field { error })?;
    let limit = limit.unwrap_or(10).min(50) as usize;
    Ok(FactsFound { passages: facts_about(&call.engine, Some(persona), &query, limit).await? })
}
