//! The business's name as a writer reads it, which replaces Sendoff's guess. About a name that a person chose, they are asked once.

use assistant::shortened;
use assistant::week::Week;
use assistant::week::looks::Remarks;
use contract::ApiError;
use contract::looks::{AnswerSuggestedName, GetReplacedName, GetSuggestedName};
use contract::program::Saved;
use contract::week_brief::WeekImported;
use domain::document::Write;
use domain::document::audience::Audience;
use domain::document::fact::Fact;
use domain::document::name_suggestion::NameSuggestion;
use domain::document::website::Website;
use domain::id::PersonaId;
use domain::people::PersonaText;
use domain::queue::QueueText;
use domain::team::Right;
use domain::{Mutation, Reject};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::{Engine, History, Note};
use engine_core::errors::storage;
use website::looks::without_legal_form;

/// The same for names that differ only by case, spaces, punctuation or a legal form.
fn essence(name: &str) -> String {
    without_legal_form(name).to_lowercase().chars().filter(|letter| letter.is_alphanumeric()).collect()
}

/// The persona's name, and what was suggested for it.
async fn read(call: &Call, persona: PersonaId) -> Result<(PersonaText, NameSuggestion), ApiError> {
    let text = call.for_persona(Some(persona)).await?.chosen.ok_or(Reject::NotFound)?.text.clone();
    let stored = call.engine.document::<NameSuggestion>(NameSuggestion::id_of(persona)).await?;
    let blank = NameSuggestion { persona: Some(persona), ..NameSuggestion::default() };
    Ok((text, stored.map_or(blank, |stored| stored.text)))
}

async fn save(engine: &Engine, changed: &NameSuggestion, base: &NameSuggestion) -> Result<Option<u64>, ApiError> {
    Ok(engine.save_document(changed.persona.map(NameSuggestion::id_of), changed, Some(base)).await?.1)
}

/// Renames the persona, and what its setup named after it. Returns the step that undoes all of it.
#[boxed::boxed]
async fn rename(engine: &Engine, persona: PersonaId, base: &PersonaText, new: &str) -> Result<Option<u64>, ApiError> {
    let old = base.name.as_str();
    let t = engine.texts().website;
    let text = PersonaText { name: new.to_owned(), ..base.clone() };
    let renamed = engine.mutate(Mutation::EditPersona { persona, text, base: Some(base.clone()) }).await?;
    let undo = renamed.undo();
    let follows = || Note { history: undo.map_or(History::New, History::Follows), ..Note::default() };

    if let Some(stored) = engine.document::<Fact>(Website::description_id(persona)).await? {
        let mut fact = stored.text.clone();
        if fact.title == t.about(old) {
            fact.title = t.about(new);
        }
        // further on, a wrong guess such as a town means what it says
        let rest = stored.text.text.strip_prefix(old).filter(|rest| rest.starts_with([' ', ',', ':']));
        if let Some(rest) = rest.filter(|rest| !rest.contains(new) && !stored.text.text.starts_with(new)) {
            fact.text = format!("{new}{rest}");
        }
        if fact != stored.text {
            let write = Write::edit(stored.id, &fact, Some(&stored.text));
            engine.mutate_noting(Mutation::WriteDocument(write), follows()).await?;
        }
    }
    for stored in engine.documents::<Audience>().await? {
        let mut audience = stored.text.clone();
        if audience.name == t.audience_name(old) {
            audience.name = shortened(&t.audience_name(new), Audience::NAME_MAX);
        }
        if audience.description == t.audience(old) {
            audience.description = t.audience(new);
        } else if audience.description == t.local_audience(old, &audience.region) {
            audience.description = t.local_audience(new, &audience.region);
        }
        if audience.personas == [persona] && audience != stored.text {
            let write = Write::edit(stored.id, &audience, Some(&stored.text));
            engine.mutate_noting(Mutation::WriteDocument(write), follows()).await?;
        }
    }
    let mut queues = engine.store.queues().await.map_err(storage)?;
    queues.retain(|queue| !queue.deleted && queue.text.persona == Some(persona) && queue.text.name == old);
    for queue in queues {
        let text = QueueText { name: new.to_owned(), ..queue.text.clone() };
        engine.mutate_noting(Mutation::EditQueue { queue: queue.id, text, base: Some(queue.text) }, follows()).await?;
    }
    Ok(undo)
}

/// Takes or suggests the writer's name for the call's persona, if the material has it and the user hasn't dismissed it.
#[boxed::boxed]
pub(super) async fn settle(
    call: &Call,
    week: &Week,
    remarks: &Remarks,
    result: &mut WeekImported,
) -> Result<(), ApiError> {
    let engine = &*call.engine;
    let name = remarks.business_in(week).map(without_legal_form).filter(|name| !name.is_empty());
    let Some((persona, name)) = call.persona().zip(name) else { return Ok(()) };
    let (text, base) = read(call, persona).await?;
    if base.dismissed.iter().chain([&text.name]).any(|known| essence(known) == essence(name)) {
        return Ok(());
    }
    let changed = NameSuggestion { name: name.to_owned(), instead_of: text.name.clone(), ..base.clone() };
    if changed != base {
        result.undo.splice(0..0, save(engine, &changed, &base).await?);
    }
    // whoever has dismissed a name has chosen the present one
    let is_guessed = base.is_guessed(&text.name) && base.dismissed.is_empty();
    if is_guessed && (engine.team.is_none() || engine.may(Right::Personas).await?) {
        let undo = rename(engine, persona, &text, name).await?;
        result.undo.splice(0..0, undo);
        result.notes.push(engine.texts().week_plan.answer_renamed(name, &text.name));
    } else {
        result.suggested_name = Some(changed.name);
    }
    Ok(())
}

#[handler]
async fn get_replaced_name(call: &Call, command: GetReplacedName) -> Result<Option<String>, ApiError> {
    let (text, suggestion) = read(call, command.persona).await?;
    Ok(suggestion.replaced(&text.name).map(str::to_owned))
}

#[handler]
async fn get_suggested_name(call: &Call, command: GetSuggestedName) -> Result<Option<String>, ApiError> {
    let (text, suggestion) = read(call, command.persona).await?;
    Ok(suggestion.unanswered(&text.name).map(str::to_owned))
}

#[handler]
async fn answer_suggested_name(call: &Call, command: AnswerSuggestedName) -> Result<Saved, ApiError> {
    let (text, suggestion) = read(call, command.persona).await?;
    if let Some(guess) = suggestion.replaced(&text.name) {
        let mut changed = suggestion.clone();
        changed.dismissed.push(if command.accept { guess.to_owned() } else { text.name.clone() });
        if !command.accept {
            rename(&call.engine, command.persona, &text, guess).await?;
        }
        // one step couldn't take the renaming back whole
        let undo = save(&call.engine, &changed, &suggestion).await?;
        return Ok(Saved { undo: undo.filter(|_| command.accept) });
    }
    // a repeated answer changes nothing
    let Some(name) = suggestion.unanswered(&text.name).map(str::to_owned) else { return Ok(Saved { undo: None }) };
    if command.accept {
        return Ok(Saved { undo: rename(&call.engine, command.persona, &text, &name).await? });
    }
    let mut changed = suggestion.clone();
    changed.dismissed.push(name);
    Ok(Saved { undo: save(&call.engine, &changed, &suggestion).await? })
}
