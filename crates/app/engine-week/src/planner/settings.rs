//! A plan's posts a week and languages, as the owner sets them with a control or in a note.

use contract::ApiError;
use contract::plan_settings::{GetPlanSettings, PlanSettings, PlanSettingsChanged, SetPlanSettings};
use contract::week_brief::WeekImported;
use domain::Reject;
use domain::document::audience::Audience;
use domain::document::instruction::{Instruction, Settings};
use domain::document::post_languages::PostLanguages;
use domain::id::PersonaId;
use domain::language::LanguageCode;
use engine_assistant::ai::told::{chosen_languages, instructions};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::bad_field;

use super::frequency::{PostingTimes, limit_drafts};
use super::news_items::may_change_facts;
use super::runs::Run;
use super::{persona_of, sources};

#[handler]
async fn get_plan_settings(call: &Call, command: GetPlanSettings) -> Result<PlanSettings, ApiError> {
    let persona = persona_of(call, command.persona).await?;
    let call = &call.for_persona(Some(persona)).await?;
    let times = PostingTimes::read(call, persona).await?;
    let mut languages = chosen_languages(&call.engine, persona).await?;
    if languages.is_empty() {
        languages.extend(usual_language(call, persona).await?);
    }
    Ok(PlanSettings { posts_per_week: times.count(), fewest_posts: times.fewest(), languages })
}

/// That of its first audience, or else of its facts.
async fn usual_language(call: &Call, persona: PersonaId) -> Result<Option<LanguageCode>, ApiError> {
    let all = call.engine.documents::<Audience>().await?.into_iter().map(|audience| audience.text);
    let own = Vec::from_iter(all.filter(|audience| audience.personas.contains(&persona)));
    match own.first().and_then(|audience| audience.language.split('-').next()?.parse().ok()) {
        Some(language) => Ok(Some(language)),
        None => Ok(sources::language(call, &own).await?.parse().ok()),
    }
}

#[handler]
async fn set_plan_settings(call: &Call, command: SetPlanSettings) -> Result<PlanSettingsChanged, ApiError> {
    let engine = &*call.engine;
    let persona = persona_of(call, command.persona).await?;
    let call = &call.for_persona(Some(persona)).await?;
    let settings = Settings { posts_per_week: command.posts_per_week, languages: command.languages };
    let settings = settings.checked().map_err(|error| Reject::Field { error })?;
    let run = Run::of(engine, persona);
    let _choosing = run.choosing.lock().await;
    if let Some(reason) = refusal(call, persona, &settings).await? {
        return Err(bad_field("posts_per_week", reason));
    }
    let mut done = PlanSettingsChanged::default();
    apply(call, persona, &settings, &mut done).await?;
    Ok(done)
}

/// Why the queues can't have that number of posts.
async fn refusal(call: &Call, persona: PersonaId, settings: &Settings) -> Result<Option<String>, ApiError> {
    let Some(count) = settings.posts_per_week else { return Ok(None) };
    let fewest = PostingTimes::read(call, persona).await?.fewest();
    Ok((usize::from(count) < fewest).then(|| call.engine.texts().questions.fewest_posts(fewest)))
}

/// It is safe to repeat.
#[boxed::boxed]
async fn apply(
    call: &Call,
    persona: PersonaId,
    settings: &Settings,
    done: &mut PlanSettingsChanged,
) -> Result<(), ApiError> {
    let engine = &*call.engine;
    if let Some(count) = settings.posts_per_week {
        PostingTimes::read(call, persona).await?.set(call, usize::from(count), done).await?;
    }
    let base = PostLanguages::new(persona, &chosen_languages(engine, persona).await?);
    if !settings.languages.is_empty() && settings.languages != base.all() {
        let chosen = PostLanguages::new(persona, &settings.languages);
        done.undo
            .splice(0..0, engine.save_document(Some(PostLanguages::id_of(persona)), &chosen, Some(&base)).await?.1);
    }
    remove_overruled(engine, persona, settings, done).await
}

/// Removes the instructions without a last day that ask for other settings, so that no chip contradicts the controls.
async fn remove_overruled(
    engine: &Engine,
    persona: PersonaId,
    settings: &Settings,
    done: &mut PlanSettingsChanged,
) -> Result<(), ApiError> {
    if !may_change_facts(engine).await? {
        return Ok(());
    }
    for old in instructions(engine, persona).await? {
        let Settings { posts_per_week, languages } = &old.text.sets;
        let has_other_count = posts_per_week.zip(settings.posts_per_week).is_some_and(|(old, new)| old != new);
        let has_other_languages =
            !languages.is_empty() && !settings.languages.is_empty() && *languages != settings.languages;
        if old.text.days.until.is_none() && (has_other_count || has_other_languages) {
            done.undo.splice(0..0, engine.delete_document::<Instruction>(old.id).await?.undo);
        }
    }
    Ok(())
}

/// Does what an instruction sets, before it is stored. It loses a number that the queues can't have, and a note says why.
#[boxed::boxed]
pub(super) async fn follow(
    call: &Call,
    persona: PersonaId,
    instruction: &mut Instruction,
    result: &mut WeekImported,
) -> Result<(), ApiError> {
    if instruction.sets.is_empty() {
        return Ok(());
    }
    let mut done = PlanSettingsChanged::default();
    if instruction.is_lasting() {
        if let Some(reason) = refusal(call, persona, &instruction.sets).await? {
            result.notes.push(reason);
            instruction.sets.posts_per_week = None;
        }
        apply(call, persona, &instruction.sets, &mut done).await?;
    } else {
        limit_drafts(call, persona, instruction, &mut done).await?;
    }
    result.undo.splice(0..0, done.undo);
    result.removed.extend(done.removed);
    Ok(())
}
