//! What the owner has told every writer: instructions, and the languages of planned posts.

use contract::ApiError;
use domain::document::instruction::Instruction;
use domain::document::post_languages::PostLanguages;
use domain::document::{Document, Registered as _, Typed};
use domain::id::PersonaId;
use domain::language::LanguageCode;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use jiff::civil::Date;

fn today(engine: &Engine) -> Date {
    engine.time_zone().to_datetime(engine.now()).date()
}

/// Those that aren't over, oldest first.
pub async fn instructions(engine: &Engine, persona: PersonaId) -> Result<Vec<Typed<Instruction>>, ApiError> {
    let stored = engine.store.documents_of(Instruction::TYPE.wire(), persona).await.map_err(storage)?;
    let today = today(engine);
    Ok(stored.iter().filter_map(Document::read::<Instruction>).filter(|one| !one.text.days.is_over(today)).collect())
}

/// The words of those that hold today, newest first. One that names a plan's settings is only for plans.
pub(super) async fn for_any_text(engine: &Engine, persona: Option<PersonaId>) -> Result<Vec<String>, ApiError> {
    let Some(persona) = persona else { return Ok(Vec::new()) };
    let today = today(engine);
    let all = instructions(engine, persona).await?.into_iter().rev().map(|one| one.text);
    Ok(all.filter(|one| one.sets.is_empty() && one.days.contains(today)).map(|one| one.text).collect())
}

/// Empty until somebody has chosen.
pub async fn chosen_languages(engine: &Engine, persona: PersonaId) -> Result<Vec<LanguageCode>, ApiError> {
    let stored = engine.document::<PostLanguages>(PostLanguages::id_of(persona)).await?;
    Ok(stored.map(|stored| stored.text.all()).unwrap_or_default())
}

/// The chosen ones, unless an instruction names others for this `day`.
pub async fn languages_on(engine: &Engine, persona: PersonaId, day: Date) -> Result<Vec<LanguageCode>, ApiError> {
    let holds = |one: &Instruction| !one.is_lasting() && !one.sets.languages.is_empty() && one.days.contains(day);
    match instructions(engine, persona).await?.into_iter().map(|one| one.text).rfind(holds) {
        Some(instruction) => Ok(instruction.sets.languages),
        None => chosen_languages(engine, persona).await,
    }
}
