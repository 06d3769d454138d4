//! The business's name as a writer reads it, which the user is asked about once.

use assistant::week::Week;
use assistant::week::looks::Remarks;
use contract::ApiError;
use contract::looks::{AnswerSuggestedName, GetSuggestedName};
use contract::personas::SavePersona;
use contract::program::Saved;
use contract::week_brief::WeekImported;
use domain::Reject;
use domain::document::name_suggestion::NameSuggestion;
use domain::id::PersonaId;
use domain::people::{Persona, PersonaText};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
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

/// Keeps the writer's name for the call's persona, if the material has it and the user hasn't dismissed it.
#[boxed::boxed]
pub(super) async fn suggest(
    call: &Call,
    week: &Week,
    remarks: &Remarks,
    result: &mut WeekImported,
) -> Result<(), ApiError> {
    let name = remarks.business_in(week).map(without_legal_form);
    let name = name.filter(|name| !name.is_empty() && name.chars().count() <= Persona::NAME_MAX);
    let Some((persona, name)) = call.persona().zip(name) else { return Ok(()) };
    let (text, base) = read(call, persona).await?;
    if base.dismissed.iter().chain([&text.name]).any(|known| essence(known) == essence(name)) {
        return Ok(());
    }
    let changed = NameSuggestion { name: name.to_owned(), instead_of: text.name, ..base.clone() };
    if changed != base {
        result.undo.splice(0..0, save(&call.engine, &changed, &base).await?);
    }
    result.suggested_name = Some(changed.name);
    Ok(())
}

#[handler]
async fn get_suggested_name(call: &Call, command: GetSuggestedName) -> Result<Option<String>, ApiError> {
    let (text, suggestion) = read(call, command.persona).await?;
    Ok(suggestion.unanswered(&text.name).map(str::to_owned))
}

#[handler]
async fn answer_suggested_name(call: &Call, command: AnswerSuggestedName) -> Result<Saved, ApiError> {
    let (text, suggestion) = read(call, command.persona).await?;
    // a repeated answer changes nothing
    let Some(name) = suggestion.unanswered(&text.name).map(str::to_owned) else { return Ok(Saved { undo: None }) };
    if command.accept {
        let renamed = PersonaText { name, ..text.clone() };
        return call.run(SavePersona { persona: Some(command.persona), text: renamed, base: Some(text) }).await;
    }
    let mut changed = suggestion.clone();
    changed.dismissed.push(name);
    Ok(Saved { undo: save(&call.engine, &changed, &suggestion).await? })
}
