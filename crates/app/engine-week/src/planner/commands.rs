//! Listing, keeping, moving and discarding planned drafts.

use contract::ApiError;
use contract::many::ChangePosts;
use contract::program::Saved;
use contract::week_plan::{
    DiscardPlannedDrafts, KeepPlannedDraft, ListPlannedDrafts, MovePlannedDraft, NetworkVersion, PlannedDraftView,
    PlannedDrafts,
};
use domain::Reject;
use domain::document::planned_draft::PlannedDraft;
use domain::mutation::PostsChange;
use domain::network::Network;
use domain::reject::Field;
use domain::schedule::Schedule;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;

use super::doubts::Doubts;
use super::runs;
use super::stored::{self, Entry};

#[handler]
async fn list_planned_drafts(call: &Call, command: ListPlannedDrafts) -> Result<PlannedDrafts, ApiError> {
    let (engine, persona) = (&*call.engine, command.persona.or(call.persona()));
    let mut personas = engine.store.personas().await.map_err(storage)?;
    personas.retain(|one| !one.deleted && persona.is_none_or(|persona| persona == one.id));
    let is_listed = |id| personas.iter().any(|one| one.id == id);
    // first, so that a run that is reported as over has all of its drafts
    let mut runs = runs::all(engine);
    runs.retain(|run| is_listed(run.persona));
    let mut entries = stored::listed(engine, persona).await?;
    entries.retain(|entry| is_listed(entry.persona));
    Ok(PlannedDrafts { drafts: views(engine, &entries).await?, runs })
}

#[boxed::boxed]
pub(super) async fn views(engine: &Engine, entries: &[Entry]) -> Result<Vec<PlannedDraftView>, ApiError> {
    let files = entries.iter().flat_map(|entry| entry.post.draft.images()).collect();
    let (texts, accounts) = (engine.file_texts(&files).await?, engine.accounts().await?);
    let mut views = Vec::new();
    for (entry, doubts) in entries.iter().zip(Doubts::of_all(engine, entries, &texts).await?) {
        let (draft, proposal, edited) = (&entry.post.draft, &entry.proposal, entry.is_edited());
        let (text, mut networks, mut versions) = (draft.base.words(), Vec::<Network>::new(), Vec::new());
        for target in &draft.targets {
            let Some(network) = accounts.get(&target.account).map(|account| account.network) else { continue };
            networks.push(network);
            let version = target.variant.as_ref().map(|variant| NetworkVersion { network, text: variant.words() });
            if let Some(version) = version.filter(|version| version.text != text && !versions.contains(version)) {
                versions.push(version);
            }
        }
        networks.sort_unstable();
        networks.dedup();
        let edited_outside_text = edited && domain::text::closing::same_words(&text, &proposal.text);
        views.push(PlannedDraftView {
            post: entry.post.id,
            persona: entry.persona,
            when: entry.when(),
            at: entry.time.at,
            seen: entry.seen(),
            topic: proposal.topic.clone(),
            text,
            image: draft.base.parts.first().and_then(|part| part.images.first()).cloned(),
            is_story: entry.is_story(),
            story_of: entry.story_of,
            stopped_for_review: entry.was_stopped_for_review(),
            accounts: entry.accounts(),
            networks,
            versions,
            model: Some(proposal.model.clone()).filter(|model| !model.is_empty()),
            edited,
            edited_outside_text,
            kept: entry.planned.kept,
            problems: doubts.problems(),
            contradictions: doubts.contradictions(),
            warnings: doubts.hints,
        });
    }
    Ok(views)
}

#[handler]
async fn keep_planned_draft(call: &Call, command: KeepPlannedDraft) -> Result<Saved, ApiError> {
    let entry = stored::open(&call.engine, command.post).await?;
    let kept = PlannedDraft { kept: command.kept, ..entry.planned.clone() };
    Ok(Saved { undo: entry.save(&call.engine, kept).await? })
}

#[handler]
async fn move_planned_draft(call: &Call, command: MovePlannedDraft) -> Result<Saved, ApiError> {
    let (entry, when) = (stored::open(&call.engine, command.post).await?, command.when);
    let (time, _) = Schedule::resolve(when.local, &when.zone, when.fold).map_err(|error| Reject::Schedule { error })?;
    if time.at < call.engine.now() {
        return Err(Reject::InThePast.into());
    }
    entry.post.draft.days.require(time.local.date())?;
    let moved = PlannedDraft { when: Some(when), ..entry.planned.clone() };
    Ok(Saved { undo: entry.save(&call.engine, moved).await? })
}

pub(super) fn check_count(count: usize) -> Result<(), Reject> {
    match count {
        0 => Err(Reject::Empty { field: Field::Posts }),
        1..=PostsChange::POSTS_MAX => Ok(()),
        _ => Err(Reject::TooLong { field: Field::Posts, measured: count as u64, limit: PostsChange::POSTS_MAX as u64 }),
    }
}

#[handler]
async fn discard_planned_drafts(call: &Call, command: DiscardPlannedDrafts) -> Result<Saved, ApiError> {
    check_count(command.posts.len())?;
    let mut posts = Vec::new();
    // one that a colleague has scheduled meanwhile stays
    for post in command.posts {
        posts.extend(stored::find(&call.engine, post).await?.filter(Entry::is_open).map(|_| post));
    }
    if posts.is_empty() {
        return Err(Reject::NotFound.into());
    }
    for post in &posts {
        engine_cards::reel::cancel(&call.engine, *post).await?;
    }
    Ok(Saved { undo: call.run(ChangePosts { posts, change: PostsChange::Delete }).await?.undo })
}
