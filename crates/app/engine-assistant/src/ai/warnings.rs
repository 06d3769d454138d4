//! The checks of a finished suggestion that need the workspace: the persona's facts and the entailment model.

use assistant::Brief;
use contract::ApiError;
use contract::assistant::{Check, Suggestion, Task, Warning, WarningKind};
use domain::id::PersonaId;
use engine_core::engine::Engine;

use super::brief::Prepared;
use crate::ai::text_models::contradiction;
use crate::facts::fact_conflicts;

/// Below this probability, the model often mistakes a paraphrase for a contradiction.
const CONTRADICTION_FROM: f32 = 0.9;
/// A longer text would take seconds.
const SENTENCES_MAX: usize = 24;

pub(super) async fn add(engine: &Engine, prepared: &Prepared, suggestion: &mut Suggestion) -> Result<(), ApiError> {
    let brief = &prepared.brief;
    if brief.task.writes_post() || brief.task == Task::Reply {
        suggestion.warnings.extend(against_facts(engine, prepared.persona, &suggestion.text).await?);
    }
    if suggestion.ok
        && suggestion.checked.contains(&Check::Negations)
        && let Some(found) = contradictions(engine, brief, &suggestion.text).await
    {
        suggestion.checked.push(Check::Contradictions);
        suggestion.warnings.extend(found);
    }
    Ok(())
}

/// The same checks of a post that passed all others.
pub(super) async fn of_post(
    engine: &Engine,
    persona: Option<PersonaId>,
    brief: &Brief,
    text: &str,
) -> Result<Vec<Warning>, ApiError> {
    let mut warnings = against_facts(engine, persona, text).await?;
    warnings.extend(contradictions(engine, brief, text).await.unwrap_or_default());
    Ok(warnings)
}

async fn against_facts(engine: &Engine, persona: Option<PersonaId>, text: &str) -> Result<Vec<Warning>, ApiError> {
    let conflicts = fact_conflicts(engine, persona, text).await?.into_iter();
    Ok(conflicts.map(|one| Warning { kind: WarningKind::Fact, original: one.passage.text, text: one.found }).collect())
}

/// `None` if the model isn't installed, or can't judge these texts.
async fn contradictions(engine: &Engine, brief: &Brief, text: &str) -> Option<Vec<Warning>> {
    let material = match brief.task {
        Task::Reply => return None,
        Task::Draft => {
            [&brief.text, &brief.instruction, &brief.source.title, &brief.source.text].map(String::as_str).join("\n")
        }
        _ => brief.text.clone(),
    };
    let material: String = material.trim().chars().take(12_000).collect();
    let claims = meaning::claims(&material, text).filter(|claims| (1..=SENTENCES_MAX).contains(&claims.len()))?;
    let pairs = claims.iter().map(|claim| (claim.premise.clone(), claim.hypothesis.clone())).collect();
    let scores = contradiction(engine, pairs).await?;
    let found = claims.into_iter().zip(scores).filter(|(_, score)| *score >= CONTRADICTION_FROM);
    let warning = |claim: meaning::Claim| Warning {
        kind: WarningKind::Contradiction,
        original: claim.premise,
        text: claim.written,
    };
    Some(found.map(|(claim, _)| warning(claim)).collect())
}
