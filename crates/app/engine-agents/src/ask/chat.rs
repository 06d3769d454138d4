//! The stored chat, and a person's decisions on its proposals. It belongs to one workspace on this computer and isn't synced.

use contract::ask::{
    AcceptProposal, ChatTurn, ClearAssistantChat, DismissProposal, GetAssistantChat, Proposal, ProposalAccepted,
    ProposalState, ProposedChange,
};
use contract::changes::ListChanges;
use contract::ideas::SaveIdea;
use contract::models::ModelFault;
use contract::posts::{CreatePost, SchedulePost};
use contract::week_plan::{DraftWeek, Shortfall};
use contract::{ApiError, Origin, Tag};
use domain::mutation::{PostsChange, When};
use domain::post::{Draft, PostStatus};
use domain::schedule::Schedule;
use domain::{Key, Mutation, Record, Reject};
use engine_assistant::ai::bad_request;
use engine_core::dispatch::{Call, Handle, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_core::locks::FileLock;
use engine_planning::posts::policies::review_needed;

/// `Store::purge_history` deletes it by this name.
const SETTING: &str = "assistant_chat";
const TURNS_MAX: usize = 20;

async fn lock(engine: &Engine) -> Result<FileLock, ApiError> {
    FileLock::take(&engine.folder.join("assistant.lock")).await
}

#[boxed::boxed]
async fn load(engine: &Engine) -> Result<Vec<ChatTurn>, ApiError> {
    let mut chat: Vec<ChatTurn> = engine.setting(SETTING).await?.unwrap_or_default();
    for turn in &mut chat {
        for proposal in &mut turn.proposals {
            follow_record(engine, proposal).await?;
        }
    }
    Ok(chat)
}

fn shows(call: &Call, turn: &ChatTurn) -> bool {
    call.persona().is_none() || call.persona() == turn.persona
}

/// The turns of the call's persona, or all.
pub(super) async fn shown(call: &Call) -> Result<Vec<ChatTurn>, ApiError> {
    Ok(load(&call.engine).await?.into_iter().filter(|turn| shows(call, turn)).collect())
}

async fn save(engine: &Engine, chat: &[ChatTurn]) -> Result<(), ApiError> {
    engine.put_setting(SETTING, &chat).await
}

pub async fn append(engine: &Engine, turn: ChatTurn) -> Result<(), ApiError> {
    let _lock = lock(engine).await?;
    let mut chat = load(engine).await?;
    chat.push(turn);
    chat.drain(..chat.len().saturating_sub(TURNS_MAX));
    save(engine, &chat).await
}

/// A change can be undone and redone anywhere in the app, so its record says whether it stands.
async fn follow_record(engine: &Engine, proposal: &mut Proposal) -> Result<(), ApiError> {
    let key = match (proposal.state, &proposal.change) {
        (ProposalState::Open | ProposalState::Dismissed, _) => return Ok(()),
        (
            _,
            ProposedChange::Draft { post: Some(post), .. }
            | ProposedChange::DraftWithCard { post: Some(post), .. }
            | ProposedChange::Move { post, .. },
        ) => Key::Post(*post),
        (_, ProposedChange::Idea { idea: Some(idea), .. }) => Key::Idea(*idea),
        _ => return Ok(()),
    };
    let (stands, is_untouched) = match (engine.store.record(key).await.map_err(storage)?, &proposal.change) {
        (Some(Record::Post(post)), ProposedChange::Move { from, to, .. }) => {
            let at = post.schedule.as_ref().map(|schedule| schedule.at);
            (at != Some(*from), at == Some(to.at) && post.is_planned())
        }
        (
            Some(Record::Post(post)),
            ProposedChange::Draft { draft, .. } | ProposedChange::DraftWithCard { draft, .. },
        ) => {
            let is_unsent = post.status == PostStatus::Draft || post.status.is_ahead();
            (!post.deleted, is_unsent && post.draft.base.parts == draft.base.parts)
        }
        (Some(Record::Idea(idea)), ProposedChange::Idea { text, .. }) => (!idea.deleted, idea.text == *text),
        _ => (false, false),
    };
    proposal.state = if stands { ProposalState::Accepted } else { ProposalState::Undone };
    // undoing would take later work with it
    proposal.undo = proposal.undo.filter(|_| stands && is_untouched);
    Ok(())
}

fn not_yet_accepted<'a>(chat: &'a mut [ChatTurn], id: &str) -> Result<&'a mut Proposal, ApiError> {
    let found = chat.iter_mut().flat_map(|turn| &mut turn.proposals).find(|proposal| proposal.id == id);
    let proposal = found.ok_or(Reject::NotFound)?;
    if proposal.state == ProposalState::Accepted {
        return Err(bad_request("This proposal is already accepted."));
    }
    Ok(proposal)
}

pub(super) fn when(schedule: &Schedule) -> When {
    When { local: schedule.local, zone: schedule.zone.clone(), fold: schedule.fold }
}

#[handler]
async fn get_assistant_chat(call: &Call, _: GetAssistantChat) -> Result<Vec<ChatTurn>, ApiError> {
    let mut chat = shown(call).await?;
    if chat.iter().flat_map(|turn| &turn.proposals).any(|proposal| proposal.undo.is_some()) {
        let changes = call.handle(ListChanges {}).await?.undo;
        for proposal in chat.iter_mut().flat_map(|turn| &mut turn.proposals) {
            proposal.undo = proposal.undo.filter(|undo| changes.iter().any(|change| change.undo == *undo));
        }
    }
    Ok(chat)
}

#[handler]
async fn clear_assistant_chat(call: &Call, _: ClearAssistantChat) -> Result<(), ApiError> {
    let _lock = lock(&call.engine).await?;
    let mut chat = load(&call.engine).await?;
    chat.retain(|turn| !shows(call, turn));
    save(&call.engine, &chat).await
}

#[handler]
async fn dismiss_proposal(call: &Call, command: DismissProposal) -> Result<(), ApiError> {
    let _lock = lock(&call.engine).await?;
    let mut chat = load(&call.engine).await?;
    not_yet_accepted(&mut chat, &command.proposal)?.state = ProposalState::Dismissed;
    save(&call.engine, &chat).await
}

#[handler]
async fn accept_proposal(call: &Call, command: AcceptProposal) -> Result<ProposalAccepted, ApiError> {
    let guard = lock(&call.engine).await?;
    let mut chat = load(&call.engine).await?;
    let turn = chat.iter().find(|turn| turn.proposals.iter().any(|proposal| proposal.id == command.proposal));
    let call = &call.for_persona(turn.and_then(|turn| turn.persona)).await?;
    let proposal = not_yet_accepted(&mut chat, &command.proposal)?;
    let time = proposal.change.schedulable_at().filter(|_| command.schedule).map(when);
    if command.schedule && time.is_none() {
        return Err(bad_request("Only a draft with a time, accounts and no problems can be scheduled from here."));
    }
    let accepted = Box::pin(apply(call, &mut proposal.change, time)).await?;
    (proposal.state, proposal.undo) = (ProposalState::Accepted, accepted.undo);
    let week = match proposal.change {
        ProposedChange::Week { persona, from } => {
            Some(DraftWeek { persona: Some(persona), from, ..DraftWeek::default() })
        }
        _ => None,
    };
    save(&call.engine, &chat).await?;
    drop(guard);
    if let Some(week) = week {
        Box::pin(draft_week(call, week, &command.proposal)).await?;
    }
    Ok(accepted)
}

/// The model may take minutes, so the proposal counts as accepted meanwhile. It opens again if the plan stays empty.
async fn draft_week(call: &Call, week: DraftWeek, id: &str) -> Result<(), ApiError> {
    let (engine, t) = (&call.engine, call.engine.texts().ask);
    engine.announce(&[Tag::Assistant], Origin::Call { caller: call.caller });
    let error = match call.run(week).await {
        Ok(week) if !week.added.is_empty() || week.written > 0 => return Ok(()),
        Ok(week) if week.shortfall == Some(Shortfall::NoTopics) => bad_request(t.no_topics()),
        Ok(week) => week.stopped.unwrap_or_else(|| bad_request(t.no_free_slots())),
        Err(error) => error,
    };
    let _lock = lock(engine).await?;
    let mut chat = load(engine).await?;
    for proposal in chat.iter_mut().flat_map(|turn| &mut turn.proposals).filter(|proposal| proposal.id == id) {
        proposal.state = ProposalState::Open;
    }
    save(engine, &chat).await?;
    engine.announce(&[Tag::Assistant], Origin::Call { caller: call.caller });
    Err(error)
}

async fn apply(call: &Call, change: &mut ProposedChange, time: Option<When>) -> Result<ProposalAccepted, ApiError> {
    match change {
        ProposedChange::Draft { draft, post, .. } => {
            let review = review_needed(&call.engine, None, draft, &[]).await?;
            let written = call.handle(CreatePost { draft: Draft::clone(draft) }).await?;
            *post = Some(written.post);
            let not_scheduled = match time {
                Some(_) if review.is_some() => review,
                Some(when) => call.handle(SchedulePost { post: written.post, read: written.version, when }).await.err(),
                None => None,
            };
            Ok(ProposalAccepted { post: *post, undo: written.undo, not_scheduled })
        }
        ProposedChange::DraftWithCard { draft, card, post, .. } => {
            // it may have been accepted and undone before
            draft.base.parts.iter_mut().for_each(|part| part.images.clear());
            draft.targets.iter_mut().for_each(|target| target.variant = None);
            engine_cards::add_card(call, draft, crate::tools::card::request(card.clone())).await?;
            let written = call.handle(CreatePost { draft: Draft::clone(draft) }).await?;
            *post = Some(written.post);
            Ok(ProposalAccepted { post: *post, undo: written.undo, not_scheduled: None })
        }
        ProposedChange::Move { post, to, seen, .. } => {
            let current = call.engine.record(Key::Post(*post)).await?;
            if !matches!(current, Record::Post(now) if now.is_planned() && now.seen() == *seen) {
                return Err(ModelFault::ProposalOutdated.into());
            }
            let (change, keys) = (PostsChange::MoveTo { when: when(to) }, call.engine.fresh_keys(1)?);
            let mutation = Mutation::ChangePosts { posts: vec![*post], change, seen: [(*post, *seen)].into(), keys };
            Ok(ProposalAccepted {
                post: Some(*post),
                undo: call.engine.mutate(mutation).await?.undo(),
                not_scheduled: None,
            })
        }
        ProposedChange::Idea { text, idea } => {
            let saved = call.handle(SaveIdea { idea: None, text: text.clone(), column: None, base: None }).await?;
            *idea = Some(saved.idea);
            Ok(ProposalAccepted { undo: saved.undo, ..ProposalAccepted::default() })
        }
        ProposedChange::Week { .. } => Ok(ProposalAccepted::default()),
    }
}
