//! One task: ask, check, and ask again at most twice. A chat's pasted reply gets the same checks.

use assistant::chat::{self, Unusable};
use assistant::check::{Judged, judge};
use assistant::{Target, prompt};
use contract::ApiError;
use contract::assistant::{PreviewPrompt, Source, SuggestText, Suggestion, Suggestions, Task};
use contract::chat_request::ChatRequest;
use contract::models::ModelFault;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;

use super::brief::{self, Prepared};
use super::jobs::Job;
use super::model::{Model, allowed_choice, is_local_only};
use super::{State, topics, warnings};

const ATTEMPTS_MAX: u8 = 3;
/// What a post records as its model when the text was pasted.
const CHAT: &str = "chat";

/// Runs a task with the chosen model, or takes its `answer`, and changes no post. A suggestion that failed a check is returned too, with `ok` false.
/// It never opens `source.link`, which may come from a feed.
#[boxed::boxed]
pub async fn suggest(engine: &Engine, request: SuggestText) -> Result<Suggestions, ApiError> {
    let job = State::of(engine).jobs.begin(request.job)?;
    check_allowed(engine, &request).await?;
    Box::pin(run_request(engine, request, &job)).await
}

#[handler]
async fn suggest_text(call: &Call, mut request: SuggestText) -> Result<Suggestions, ApiError> {
    let Some(link) = page_to_read(&request) else { return suggest(&call.engine, request).await };
    let engine = &*call.engine;
    let job = State::of(engine).jobs.begin(request.job)?;
    check_allowed(engine, &request).await?;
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

/// The task as a message for any chat.
#[boxed::boxed]
pub async fn chat_request(engine: &Engine, mut request: SuggestText) -> Result<ChatRequest, ApiError> {
    check_chat_allowed(engine, &request).await?;
    if let Some(link) = page_to_read(&request) {
        request.source = Some(Box::pin(topics::read_page(engine, &link)).await?);
    }
    let prepared = brief::prepare(engine, request).await?;
    let text = chat::request(&prepared.brief, &prepared.brief.targets(&prepared.rules()));
    Ok(ChatRequest { text, image: prepared.brief.image })
}

async fn check_allowed(engine: &Engine, request: &SuggestText) -> Result<(), ApiError> {
    if request.answer.is_some() {
        return check_chat_allowed(engine, request).await;
    }
    allowed_choice(engine, request.persona).await?;
    brief::check(request)
}

async fn check_chat_allowed(engine: &Engine, request: &SuggestText) -> Result<(), ApiError> {
    if is_local_only(engine, request.persona).await? {
        return Err(ModelFault::LocalOnly.into());
    }
    brief::check(request)
}

fn page_to_read(request: &SuggestText) -> Option<String> {
    let source = request.source.as_ref().filter(|_| request.task == Task::Draft)?;
    (source.title.is_empty() && source.text.is_empty() && !source.link.is_empty()).then(|| source.link.clone())
}

async fn run_request(engine: &Engine, mut request: SuggestText, job: &Job<'_>) -> Result<Suggestions, ApiError> {
    let persona = request.persona;
    let answer = request.answer.take();
    let prepared = brief::prepare(engine, request).await?;
    if let Some(reply) = answer {
        return job.run(Box::pin(take_reply(engine, &prepared, &reply))).await;
    }
    let model = job.run(Box::pin(Model::open(engine, persona))).await?;
    run(engine, &model, &prepared, job).await
}

async fn take_reply(engine: &Engine, prepared: &Prepared, reply: &str) -> Result<Suggestions, ApiError> {
    let targets = prepared.brief.targets(&prepared.rules());
    let answers = chat::answers(&prepared.brief, &targets, reply).map_err(|unusable| match unusable {
        Unusable::Request => ModelFault::PastedRequest,
        Unusable::Unmarked => ModelFault::PastedOther,
    })?;
    let mut result = Suggestions { model: CHAT.to_owned(), suggestions: Vec::new(), tokens: 0 };
    for (target, text) in answers {
        let judged = judge(&prepared.brief, target, &text, false, &passed_texts(&result));
        result.suggestions.push(Box::pin(finish(engine, prepared, target, judged, 1)).await?);
    }
    Ok(result)
}

fn passed_texts(result: &Suggestions) -> Vec<String> {
    result.suggestions.iter().filter(|one| one.ok).map(|one| one.text.clone()).collect()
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
    let earlier = passed_texts(result);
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
    result.suggestions.push(job.run(Box::pin(finish(engine, prepared, target, best, attempts))).await?);
    Ok(())
}

/// Adds the citations, and the checks that need the workspace.
async fn finish(
    engine: &Engine,
    prepared: &Prepared,
    target: &Target<'_>,
    judged: Judged,
    attempts: u8,
) -> Result<Suggestion, ApiError> {
    let mut suggestion = Suggestion {
        citations: crate::facts::cited(&prepared.passages, &judged.text()),
        text: judged.text(),
        parts: if prepared.brief.task == Task::Thread { judged.parts } else { Vec::new() },
        network: target.network,
        ok: judged.problems.is_empty(),
        problems: judged.problems,
        warnings: judged.warnings,
        checked: judged.checked,
        attempts,
    };
    warnings::add(engine, prepared, &mut suggestion).await?;
    Ok(suggestion)
}
