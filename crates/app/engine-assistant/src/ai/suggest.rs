//! One task: ask, check, and ask again at most twice.

use assistant::check::{Judged, judge};
use assistant::{Target, prompt};
use contract::ApiError;
use contract::assistant::{PreviewPrompt, Source, SuggestText, Suggestion, Suggestions, Task};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;

use super::brief::{self, Prepared};
use super::jobs::Job;
use super::model::{Model, allowed_choice};
use super::{State, topics, warnings};

const ATTEMPTS_MAX: u8 = 3;

/// Runs a task with the chosen model and changes no post. A suggestion that failed a check is returned too, with `ok` false.
/// It never opens `source.link`, which may come from a feed.
#[boxed::boxed]
pub async fn suggest(engine: &Engine, request: SuggestText) -> Result<Suggestions, ApiError> {
    let job = State::of(engine).jobs.begin(request.job)?;
    allowed_choice(engine, request.persona).await?;
    brief::check(&request)?;
    Box::pin(run_request(engine, request, &job)).await
}

#[handler]
async fn suggest_text(call: &Call, mut request: SuggestText) -> Result<Suggestions, ApiError> {
    let Some(link) = page_to_read(&request) else { return suggest(&call.engine, request).await };
    let engine = &*call.engine;
    let job = State::of(engine).jobs.begin(request.job)?;
    allowed_choice(engine, request.persona).await?;
    brief::check(&request)?;
    request.source = Some(job.run(Box::pin(topics::read_page(engine, &link))).await?);
    Box::pin(run_request(engine, request, &job)).await
}

#[handler]
async fn preview_prompt(call: &Call, PreviewPrompt { mut request }: PreviewPrompt) -> Result<String, ApiError> {
    brief::check(&request)?;
    if let Some(link) = page_to_read(&request) {
        request.source = Some(Source { text: format!("[the text of {link}]"), link, ..Source::default() });
    }
    let prepared = brief::prepare(&call.engine, request).await?;
    let targets = prepared.brief.targets(&prepared.rules());
    Ok(targets.first().map(|target| prompt::transcript(&prompt::messages(&prepared.brief, target))).unwrap_or_default())
}

fn page_to_read(request: &SuggestText) -> Option<String> {
    let source = request.source.as_ref().filter(|_| request.task == Task::Draft)?;
    (source.title.is_empty() && source.text.is_empty() && !source.link.is_empty()).then(|| source.link.clone())
}

async fn run_request(engine: &Engine, request: SuggestText, job: &Job<'_>) -> Result<Suggestions, ApiError> {
    let persona = request.persona;
    let prepared = brief::prepare(engine, request).await?;
    let model = job.run(Box::pin(Model::open(engine, persona))).await?;
    run(engine, &model, &prepared, job).await
}

async fn run(engine: &Engine, model: &Model, prepared: &Prepared, job: &Job<'_>) -> Result<Suggestions, ApiError> {
    let targets = prepared.brief.targets(&prepared.rules());
    let mut result = Suggestions { model: model.name.clone(), suggestions: Vec::new(), tokens: 0 };
    for target in &targets {
        job.report(|progress| {
            (progress.done, progress.total) = (result.suggestions.len() as u64, targets.len() as u64)
        });
        add_suggestion(engine, model, (prepared, target), job, &mut result).await?;
    }
    Ok(result)
}

/// Adds the first answer that passes, or else the one with the fewest problems.
pub(super) async fn add_suggestion(
    engine: &Engine,
    model: &Model,
    (prepared, target): (&Prepared, &Target<'_>),
    job: &Job<'_>,
    result: &mut Suggestions,
) -> Result<(), ApiError> {
    let brief = &prepared.brief;
    let earlier: Vec<String> = result.suggestions.iter().filter(|one| one.ok).map(|one| one.text.clone()).collect();
    let mut messages = prompt::messages(brief, target);
    let (mut attempts, mut best) = (0, None::<Judged>);
    let best = loop {
        attempts += 1;
        job.report(|progress| (progress.attempt, progress.text) = (attempts, String::new()));
        let (answer, tokens) = model.ask(engine, &messages, brief.max_tokens(target), job).await?;
        result.tokens = result.tokens.saturating_add(tokens);
        let judged = judge(brief, target, &answer.text, answer.cut_off, &earlier);
        messages = prompt::retry(brief, target, &answer.text, &judged.problems);
        let better = best.filter(|best| best.rank() < judged.rank()).unwrap_or(judged);
        if better.problems.is_empty() || attempts == ATTEMPTS_MAX {
            break better;
        }
        best = Some(better);
    };
    let mut suggestion = Suggestion {
        citations: crate::facts::cited(&prepared.passages, &best.text()),
        text: best.text(),
        parts: if brief.task == Task::Thread { best.parts } else { Vec::new() },
        network: target.network,
        ok: best.problems.is_empty(),
        problems: best.problems,
        warnings: best.warnings,
        checked: best.checked,
        attempts,
    };
    job.run(Box::pin(warnings::add(engine, prepared, &mut suggestion))).await?;
    result.suggestions.push(suggestion);
    Ok(())
}
