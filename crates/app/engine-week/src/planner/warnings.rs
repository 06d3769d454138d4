//! Lists a plan's warnings, and settles one: a person confirms its words, or takes the source's value.

use assistant::topics::has_word_lists;
use assistant::week::findings::Fix;
use assistant::week::recheck::{overlap, shows, stands};
use contract::ApiError;
use contract::assistant::Problem;
use contract::facts::{CheckFacts, ContradictionKind, FactCheck};
use contract::plan_warnings::{
    CheckPostFacts, ConfirmPlanWarning, DraftWarnings, FixPlanWarning, ListPlanWarnings, PlanWarning, PlanWarningFixed,
    PlanWarnings, Why,
};
use contract::program::Saved;
use domain::Reject;
use domain::document::audience::Audience;
use domain::document::chosen_picture::ChosenPicture;
use domain::document::draft_checks::Finding;
use domain::document::field;
use domain::document::planned_draft::{PlannedDraft, Proposal};
use domain::id::{PersonaId, PostId};
use domain::post::{Content, Draft, Post, Visibility};
use domain::shown::{self, FileTexts};
use engine_assistant::facts::commands::TEXT_MAX;
use engine_assistant::facts::confirmed::Confirmations;
use engine_assistant::facts::{CurrentFacts, fact_conflicts_on};
use engine_cards::Reworded;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::{bad_field, storage};
use jiff::civil::Date;

use super::doubts::{Background, Doubts, contradiction_of, of_last_look};
use super::findings::Findings;
use super::stored::{self, Entry};
use super::{last_look, persona_of, sources};

#[handler]
async fn list_plan_warnings(call: &Call, command: ListPlanWarnings) -> Result<PlanWarnings, ApiError> {
    let persona = persona_of(call, command.persona).await?;
    let call = &call.for_persona(Some(persona)).await?;
    let entries = stored::recent(&call.engine, Some(persona)).await?;
    let files = call.engine.file_texts(&entries.iter().flat_map(|entry| entry.post.draft.images()).collect()).await?;
    let background = Background::read(&call.engine, persona).await?;
    let mut list = PlanWarnings::default();
    for entry in entries.iter().filter(|entry| entry.is_open()) {
        list.drafts.push(listed(entry, with_fixes(&call.engine, &background, entry, &files).await?));
        list.unread.extend(entry.is_unread().then_some(entry.post.id));
    }
    // the week keeps showing a post once it is scheduled, and with it what was checked
    let is_ahead = |entry: &Entry| entry.post.schedule.as_ref().is_some_and(|time| time.at > call.engine.now());
    for entry in entries.iter().filter(|entry| is_ahead(entry) && !entry.post.deleted) {
        list.scheduled.push(listed(entry, on_its_day(&call.engine, &background, entry, &files).await?));
    }
    let mut shown = entries.iter().filter(|entry| entry.is_open() || (is_ahead(entry) && !entry.post.deleted));
    let is_written = shown.any(|entry| !entry.proposal.model.is_empty() || entry.is_edited());
    list.lacks_word_lists = is_written && !has_word_lists(&language(call, persona).await?);
    Ok(list)
}

fn listed(entry: &Entry, Doubts { warnings, on_card, fixed, .. }: Doubts) -> DraftWarnings {
    DraftWarnings { post: entry.post.id, last_look: entry.last_look(), warnings, on_card, fixed }
}

/// A scheduled post may have been moved since it was planned.
#[boxed::boxed]
async fn on_its_day(
    engine: &Engine,
    background: &Background,
    entry: &Entry,
    files: &FileTexts,
) -> Result<Doubts, ApiError> {
    let mut entry = entry.clone();
    entry.time = entry.post.schedule.clone().unwrap_or(entry.time);
    Doubts::of(engine, background, &entry, files).await
}

async fn language(call: &Call, persona: PersonaId) -> Result<String, ApiError> {
    let audiences = call.engine.documents::<Audience>().await?.into_iter().map(|audience| audience.text);
    let own: Vec<Audience> = audiences.filter(|audience| audience.personas.contains(&persona)).collect();
    sources::language(call, &own).await
}

/// The source's value for a warning's words. `None` if a source other than news has those words too.
fn right_value<'a>(warning: &'a PlanWarning, facts: &CurrentFacts) -> Option<&'a String> {
    match &warning.why {
        Why::Check { problem: Problem::Changed { from, .. }, cause: None } | Why::Mismatch { other: from, .. } => {
            Some(from)
        }
        Why::Contradiction { contradiction } if contradiction.kind == ContradictionKind::Value => {
            // news may name the price that it replaces
            let passage = &contradiction.passage;
            (facts.is_news(passage.fact) || !shows(&passage.text, &contradiction.found))
                .then_some(&contradiction.expected)
        }
        _ => None,
    }
}

#[boxed::boxed]
async fn with_fixes(
    engine: &Engine,
    background: &Background,
    entry: &Entry,
    files: &FileTexts,
) -> Result<Doubts, ApiError> {
    let statements = shown::statements(&entry.post.draft, files);
    let mut doubts = Doubts::of(engine, background, entry, files).await?;
    for warning in doubts.warnings.iter_mut().filter(|warning| !warning.confirmed) {
        let Some((words, right)) = warning.words.as_ref().zip(right_value(warning, &background.facts).cloned()) else {
            continue;
        };
        let Some(fixed) = Fix::new(words, &right).map(|fix| fix.applied_to(&statements)) else { continue };
        // the same value may be right for another item in the post, or on another day
        let day = entry.time.local.date();
        let after = background.facts.conflicts_on(&fixed, day).await?;
        // a new date alone would make the "tomorrow" beside it false
        let is_around = |finding: &Finding| {
            let Finding::Outdated { words: all } = finding else { return false };
            shows(all, words) && !shows(words, all)
        };
        let is_safe = fixed != statements
            && !entry.findings().any(is_around)
            && !after.iter().any(|found| overlap(&found.found, &right))
            && background.facts.news_allows_fix((&statements, day), (words, &right));
        warning.fix = is_safe.then_some(right);
    }
    Ok(doubts)
}

fn no_such_warning() -> ApiError {
    bad_field("words", "This draft has no such warning any more. Look at its warnings again.")
}

/// The day for which a post is scheduled or planned, or else today.
async fn day_of(engine: &Engine, post: Option<&Post>) -> Result<Date, ApiError> {
    let time = match post {
        Some(Post { schedule: Some(time), .. }) => Some(time.clone()),
        Some(post) => {
            engine.document::<PlannedDraft>(PlannedDraft::id(post.id)).await?.and_then(|plan| plan.text.time())
        }
        None => None,
    };
    Ok(time.map_or_else(|| engine.time_zone().to_datetime(engine.now()), |time| time.local).date())
}

async fn find_post(engine: &Engine, post: PostId) -> Result<Option<Post>, ApiError> {
    Ok(engine.store.posts(&[post]).await.map_err(storage)?.remove(&post))
}

#[handler]
async fn check_facts(call: &Call, CheckFacts { persona, text }: CheckFacts) -> Result<FactCheck, ApiError> {
    call.handle(CheckPostFacts { persona, text, post: None, day: None }).await
}

#[handler]
async fn check_post_facts(call: &Call, command: CheckPostFacts) -> Result<FactCheck, ApiError> {
    let engine = &*call.engine;
    let CheckPostFacts { persona, text, post, day } = command;
    engine.live_persona(persona).await?;
    field::text("text", &text, TEXT_MAX).map_err(|error| Reject::Field { error })?;
    let stored = match post {
        Some(post) => find_post(engine, post).await?,
        None => None,
    };
    let day = match day {
        Some(day) => day,
        None => day_of(engine, stored.as_ref()).await?,
    };
    let contradictions = match post {
        Some(post) => Confirmations::default().unconfirmed_conflicts(engine, (persona, post), &text, day).await?,
        None => fact_conflicts_on(engine, persona, &text, day).await?,
    };
    Ok(FactCheck { ok: contradictions.is_empty(), contradictions })
}

/// What confirming some words of a post does.
struct Doubted {
    findings: Findings,
    /// What each warning about the words expects instead, if it is a contradiction.
    expected: Vec<Option<String>>,
    /// Gives the caption's value to the cards and versions that still have the one that it replaced.
    follow: Option<Fix>,
}

#[boxed::boxed]
async fn doubted(engine: &Engine, post: PostId, words: &str) -> Result<Doubted, ApiError> {
    let entry = stored::find(engine, post).await?;
    if let Some(entry) = entry.as_ref().filter(|entry| !entry.post.deleted) {
        let files = engine.file_texts(&entry.post.draft.images()).await?;
        let background = Background::read(engine, entry.persona).await?;
        let mut warnings = on_its_day(engine, &background, entry, &files).await?.warnings;
        warnings.retain(|warning| warning.words.as_deref() == Some(words));
        let caption = entry.post.draft.base.words();
        let texts = texts_of(engine, &entry.post.draft).await?;
        let is_left_behind = |old: &&String| {
            shows(&caption, words) && !shows(&caption, old) && texts.iter().any(|text| shows(text, old))
        };
        let mut values = warnings.iter().filter_map(|warning| right_value(warning, &background.facts));
        let follow = values.find(is_left_behind).and_then(|old| Fix::new(old, words));
        let expected = warnings.iter().map(|warning| contradiction_of(warning).map(|found| found.expected.clone()));
        if entry.is_open() || !warnings.is_empty() {
            return Ok(Doubted { findings: Findings::of(entry), expected: expected.collect(), follow });
        }
    }
    let post = find_post(engine, post).await?.filter(|post| !post.deleted).ok_or(Reject::NotFound)?;
    let persona = post.draft.persona.ok_or_else(no_such_warning)?;
    let files = engine.file_texts(&post.draft.images()).await?;
    let day = day_of(engine, Some(&post)).await?;
    let mut found = fact_conflicts_on(engine, persona, &shown::statements(&post.draft, &files), day).await?;
    found.retain(|one| one.found == words && one.kind != ContradictionKind::Avoid);
    // a post that was never planned has no proposal, so all its notes share one hash, which stored notes have too
    let base = Content { visibility: Visibility::Public, ..Content::default() };
    let proposal = Proposal::hash_of(&Draft { base, ..Draft::default() });
    let unplanned = Findings { persona: Some(persona), post: post.id, proposal };
    let expected = found.into_iter().map(|one| Some(one.expected)).collect();
    Ok(Doubted { findings: entry.as_ref().map_or(unplanned, Findings::of), expected, follow: None })
}

#[handler]
async fn confirm_plan_warning(call: &Call, command: ConfirmPlanWarning) -> Result<Saved, ApiError> {
    let engine = &*call.engine;
    let ConfirmPlanWarning { post, words, confirmed } = command;
    let Doubted { findings, expected, follow } = doubted(engine, post, &words).await?;
    if expected.is_empty() {
        return Err(no_such_warning());
    }
    if !confirmed {
        let covers =
            |finding: &Finding| matches!(finding, Finding::Confirmed { words: said, .. } if shows(said, &words));
        return Ok(Saved { undo: findings.change(engine, covers, Vec::new()).await? });
    }
    if let Some(fix) = follow {
        let reword = |text: &str| fix.applied_to(text);
        Reworded::new(call, post, &reword).await?.save(call).await?;
    }
    let confirmations = expected.into_iter().map(|against| Finding::Confirmed { words: words.clone(), against });
    Ok(Saved { undo: findings.add(engine, confirmations.collect()).await? })
}

#[handler]
async fn fix_plan_warning(call: &Call, command: FixPlanWarning) -> Result<PlanWarningFixed, ApiError> {
    let engine = &*call.engine;
    let FixPlanWarning { post, words, fix: right } = command;
    let entry = stored::open(engine, post).await?;
    let offers_it =
        |warning: &PlanWarning| warning.words.as_ref() == Some(&words) && warning.fix.as_ref() == Some(&right);
    let files = engine.file_texts(&entry.post.draft.images()).await?;
    let background = Background::read(engine, entry.persona).await?;
    let is_offered = with_fixes(engine, &background, &entry, &files).await?.warnings.iter().any(offers_it);
    let is_its_finding = |finding: &&Finding| of_last_look(finding).is_some_and(|warning| offers_it(&warning));
    if let Some(finding) = entry.findings().filter(is_its_finding).last().filter(|_| is_offered) {
        let undo = last_look::fix(&call.for_persona(Some(entry.persona)).await?, post, finding).await?;
        if undo.is_empty() {
            return Err(bad_field("fix", "These words can’t be replaced here. Edit the post instead."));
        }
        return Ok(PlanWarningFixed { undo });
    }
    let fix = Fix::new(&words, &right).filter(|_| is_offered).ok_or_else(no_such_warning)?;

    let reword = |text: &str| fix.applied_to(text);
    let reworded = Reworded::new(call, post, &reword).await?;
    let noted =
        if entry.is_edited() { Vec::new() } else { propose(engine, &entry, reworded.draft(), Some(right)).await? };
    let mut undo = reworded.save(call).await?;
    undo.extend(noted);
    Ok(PlanWarningFixed { undo })
}

/// Makes the `fixed` draft a proposal, because it isn't the owner's edit: no version was missed, and there is nothing to learn.
/// Returns what undoes it, newest first.
#[boxed::boxed]
pub(super) async fn propose(
    engine: &Engine,
    entry: &Entry,
    fixed: &Draft,
    chosen: Option<String>,
) -> Result<Vec<u64>, ApiError> {
    let before = texts_of(engine, &entry.post.draft).await?;
    let after = texts_of(engine, fixed).await?;
    let mut proposal = entry.proposal.clone();
    proposal.text = fixed.base.words().chars().take(Proposal::TEXT_MAX).collect();
    proposal.hash = Proposal::hash_of(fixed);
    proposal.problems.retain(|problem| stands(problem, &after, true) || !stands(problem, &before, true));
    proposal.warnings.retain(|hint| hint.text.is_empty() || after.iter().any(|text| shows(text, &hint.text)));

    // a person chose the value, so no later plan may replace the draft
    let chosen = chosen.map(|words| Finding::Confirmed { words, against: None });
    let findings = Findings { proposal: ChosenPicture::text_of(&proposal), ..Findings::of(entry) };
    let carried = entry.findings().cloned().chain(chosen).collect();
    let noted = findings.add(engine, carried).await?;
    let mut planned = entry.planned.clone();
    planned.proposals.push(proposal);
    Ok(entry.save(engine, planned).await?.into_iter().chain(noted).collect())
}

async fn texts_of(engine: &Engine, draft: &Draft) -> Result<Vec<String>, ApiError> {
    let files = engine.file_texts(&draft.images()).await?;
    Ok(shown::texts(draft, &files).into_iter().map(String::from).collect())
}
