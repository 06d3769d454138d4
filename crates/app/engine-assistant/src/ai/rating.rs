//! `test_model`: runs sample tasks and rates the model.

use assistant::rating::EXERCISES;
use contract::ApiError;
use contract::assistant::Suggestions;
use contract::models::{ModelTested, Rating, TestModel, TestedTask};
use domain::network::Network;
use engine_core::dispatch::{Call, handler};

use super::State;
use super::brief::Prepared;
use super::model::Model;
use super::suggest::add_suggestion;

#[handler]
async fn test_model(call: &Call, command: TestModel) -> Result<ModelTested, ApiError> {
    let engine = &*call.engine;
    let (job, begun) = (State::of(engine).jobs.begin(command.job)?, engine.ports.clock.uptime());
    let model = job.run(Box::pin(Model::open(engine, None))).await?;
    let empty = Suggestions { model: model.name.clone(), suggestions: Vec::new(), tokens: 0 };
    let total = if command.rate { EXERCISES.len() } else { 1 };
    let (mut tasks, mut first) = (Vec::new(), None);
    for exercise in EXERCISES.iter().take(total) {
        job.report(|progress| (progress.done, progress.total) = (tasks.len() as u64, total as u64));
        let (brief, networks) = (exercise.brief(networks::language::detect), vec![Network::Bluesky]);
        let prepared = Prepared { brief, accounts: Vec::new(), networks, persona: None, passages: Vec::new() };
        let mut result = empty.clone();
        for target in &prepared.brief.targets(&prepared.rules()) {
            Box::pin(add_suggestion(engine, &model, (&prepared, target), &job, &mut result)).await?;
        }
        tasks.extend(result.suggestions.first().map(|suggestion| TestedTask {
            task: exercise.task,
            passed: suggestion.ok && exercise.is_answered_by(&suggestion.text),
            suggestion: suggestion.clone(),
            tokens: result.tokens,
        }));
        first.get_or_insert(result);
    }
    let rating = command.rate.then(|| match tasks.iter().filter(|task| !task.passed).count() {
        0 => Rating::Good,
        1 | 2 => Rating::Limited,
        _ => Rating::Poor,
    });
    let took = engine.ports.clock.uptime().saturating_sub(begun);
    let milliseconds = u64::try_from(took.as_millis()).unwrap_or(u64::MAX);
    Ok(ModelTested { milliseconds, result: first.unwrap_or(empty), tasks, rating })
}
