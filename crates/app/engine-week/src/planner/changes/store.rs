//! Stores what an answer says about the wishes: a rewrite replaces its post or is offered, and a refusal keeps its reason.

use assistant::week::changes::{Answered, Label, Outcome, version_of};
use assistant::week::notes;
use contract::ApiError;
use contract::assistant::Problem;
use contract::many::ChangePosts;
use contract::week_brief::WeekImported;
use contract::week_plan::PlannedDraftView;
use domain::document::Write;
use domain::document::chosen_picture::ChosenPicture;
use domain::document::planned_draft::{PlannedDraft, Proposal};
use domain::document::post_wish::{PostWish, Rewrite, State};
use domain::id::{DocumentId, IdeaId, PersonaId, PostId};
use domain::mutation::PostsChange;
use domain::{Key, Mutation, Record, Reject};
use engine_core::dispatch::Call;
use engine_core::engine::{Engine, History, Note};
use engine_core::errors::storage;

use super::request::case;
use super::rewrite::{CheckedRewrite, hash_of_version};
use super::wishes::{self, Stored, Wished};
use crate::planner::commands::views;
use crate::planner::findings::Findings;
use crate::planner::steps::Answer;
use crate::planner::stored::{self, Entry};
use crate::planner::{Planner, reel};
use crate::undo::one_undo;

/// Takes the answer's rewrites. The caller holds `Run::choosing`, and has stored the answer's items.
#[boxed::boxed]
pub(in crate::planner) async fn take(
    call: &Call,
    persona: PersonaId,
    answer: &Answer,
    result: &mut WeekImported,
) -> Result<(), ApiError> {
    let engine = &*call.engine;
    let posts = wishes::all(engine, persona).await?;
    let mut answered_wishes = Vec::new();
    for answered in &answer.plan.rewrites {
        let post = posts.iter().find(|one| answered.label.is_of(one.entry.post.id));
        let wishes = post.into_iter().flat_map(|one| &one.wishes);
        let (waiting, settled): (Vec<Stored>, Vec<Stored>) = wishes
            .filter(|wish| is_answered(wish, &answered.label, &answer.plan.items))
            .cloned()
            .partition(Stored::is_waiting);
        match post.filter(|_| !waiting.is_empty()) {
            Some(Wished { entry, .. }) => {
                take_one(call, entry, &waiting, answered, &answer.writer, result).await?;
                answered_wishes.extend(waiting.iter().map(|wish| wish.id).flat_map(|id| [id, id_of_rest(id)]));
            }
            None if !settled.is_empty() => result.unchanged += 1,
            None => result.notes.push(engine.texts().week_plan.answer_not_asked().to_owned()),
        }
    }
    result.notes.dedup();
    result.changes = super::listed(engine, persona, &|wish: DocumentId| answered_wishes.contains(&wish)).await?;
    Ok(())
}

/// The answer's rewrites that fail a check. Its items are stored.
#[boxed::boxed]
pub(super) async fn failures(
    call: &Call,
    persona: PersonaId,
    answer: &Answer,
) -> Result<Vec<(Label, Vec<Problem>)>, ApiError> {
    let engine = &*call.engine;
    let mut failed = Vec::new();
    for Wished { entry, mut wishes } in wishes::all(engine, persona).await? {
        let Some(answered) = answer.plan.rewrites.iter().find(|one| one.label.is_of(entry.post.id)) else { continue };
        wishes.retain(|wish| wish.is_waiting() && is_answered(wish, &answered.label, &answer.plan.items));
        if wishes.is_empty() {
            continue;
        }
        let planner = Planner::new(call, Some(persona), &entry.accounts(), entry.time.at).await?;
        let case = case(engine, &entry, &wishes).await?;
        let problems = planner.check_rewrite(&entry, &case, &answered.outcome).await?.map(CheckedRewrite::problems);
        failed.extend(problems.filter(|all| !all.is_empty()).map(|problems| (answered.label.clone(), problems)));
    }
    Ok(failed)
}

/// The part of a wish that its rewrite leaves undone is a declined wish of its own.
fn id_of_rest(wish: DocumentId) -> DocumentId {
    DocumentId::of("post_wish/rest", wish.uuid())
}

/// A wish that the same answer read in a note didn't exist when the label was made.
fn is_answered(wish: &Stored, label: &Label, items: &[notes::Answered]) -> bool {
    let is_its_item = |note: DocumentId| {
        let names_it =
            |item: &&notes::Answered| item.note.is_empty() || item.note.eq_ignore_ascii_case(&notes::label(note));
        let mut posts = items.iter().filter(names_it).filter_map(|item| item.post.as_ref());
        wish.body.post.is_some_and(|post| posts.any(|named| named.is_of(post)))
    };
    label.has(wish.id) || wish.body.note.is_some_and(is_its_item)
}

#[boxed::boxed]
async fn take_one(
    call: &Call,
    asked: &Entry,
    wishes: &[Stored],
    answered: &Answered,
    writer: &str,
    result: &mut WeekImported,
) -> Result<(), ApiError> {
    let engine = &*call.engine;
    let post = asked.post.id;
    let left_undone = match &answered.outcome {
        Outcome::Rewritten { left_undone, .. } => left_undone.as_ref(),
        Outcome::Cannot { .. } => None,
    };
    let mut steps = Vec::new();
    let state = if let Outcome::Cannot { reason } = &answered.outcome {
        State::Declined { reason: reason.clone() }
    } else {
        let planner = Planner::new(call, Some(asked.persona), &asked.accounts(), asked.time.at).await?;
        let case = case(engine, asked, wishes).await?;
        let rewrite = planner.design_rewrite(asked, &case, answered, writer).await?.ok_or(Reject::NotFound)?;
        // drawing has taken a while
        let Some(entry) = stored::find(engine, post).await?.and_then(wishes::changeable) else { return Ok(()) };
        let is_same = rewrite.draft.base == asked.post.draft.base;
        if let Some(reason) = left_undone.filter(|_| is_same) {
            State::Declined { reason: reason.clone() }
        } else if entry.is_open() && entry.post.draft == asked.post.draft && !replaces_edit(&entry, &rewrite) {
            let is_doubtful = is_held(&view(engine, &entry, &rewrite).await?);
            steps.extend(apply(call, &entry, &rewrite).await?);
            result.added.push(post);
            result.doubtful.extend(is_doubtful.then_some(post));
            State::Done { became: rewrite.proposal.hash }
        } else {
            State::Offered { rewrite: Box::new(rewrite) }
        }
    };
    for wish in wishes {
        if matches!(state, State::Done { .. }) && wish.is_users(engine) {
            // an undo goes back to this, because a waiting wish would keep the old post from being scheduled
            let dropped = Write::edit(wish.id, &PostWish { state: State::Dropped, ..wish.body.clone() }, None);
            let note = Note { history: History::Unlisted, ..Note::default() };
            engine.mutate_noting(Mutation::WriteDocument(dropped), note).await?;
        }
        steps.extend(wish.set(engine, state.clone()).await?);
    }
    if let Some((reason, wish)) = left_undone.zip(wishes.last()).filter(|_| !matches!(state, State::Declined { .. })) {
        let rest = PostWish { state: State::Declined { reason: reason.clone() }, note: None, ..wish.body.clone() };
        steps.extend(wishes::save(engine, id_of_rest(wish.id), &rest).await?);
    }
    result.undo.splice(0..0, one_undo(engine, &steps).await?);
    Ok(())
}

pub(super) fn replaces_edit(entry: &Entry, rewrite: &Rewrite) -> bool {
    rewrite.of != hash_of_version(&version_of(&entry.post.draft))
}

/// The post as the plan would list it with this rewrite.
#[boxed::boxed]
pub(super) async fn view(engine: &Engine, entry: &Entry, rewrite: &Rewrite) -> Result<PlannedDraftView, ApiError> {
    Ok(views(engine, &[entry.with_rewrite(rewrite)]).await?.pop().ok_or(Reject::NotFound)?)
}

fn is_held(view: &PlannedDraftView) -> bool {
    !(view.problems.is_empty() && view.contradictions.is_empty())
}

/// Replaces the post. A scheduled one is signed off again if it was, and becomes a draft if the rewrite failed a check
/// or needs a new video. Returns the undo, newest first.
#[boxed::boxed]
pub(super) async fn apply(call: &Call, entry: &Entry, rewrite: &Rewrite) -> Result<Vec<u64>, ApiError> {
    let engine = &*call.engine;
    let post = entry.post.id;
    let mut undo = Vec::new();
    let is_scheduled = entry.post.schedule.is_some();
    let video = entry.reel.as_ref().and_then(|reel| reel.video);
    let needs_video = video.is_some_and(|video| !rewrite.draft.images().contains(&video));
    let is_stopped = is_scheduled && (needs_video || is_held(&view(engine, entry, rewrite).await?));
    let mut read = entry.post.version;
    if is_stopped {
        undo.extend(call.run(ChangePosts { posts: vec![post], change: PostsChange::Unschedule }).await?.undo);
        read = engine.live_post(post).await?.version;
    }
    let was_reel = reel::is_reel(engine, entry).await?;
    engine_cards::reel::cancel(engine, post).await?;
    let left_idea = entry.proposal.topic.idea.filter(|idea| Some(*idea) != rewrite.proposal.topic.idea);
    if let Some(idea) = left_idea.filter(|_| is_stopped || !is_scheduled) {
        undo.splice(0..0, release_idea(engine, idea, post).await?);
        read = engine.live_post(post).await?.version;
    }

    // the checks come first, so that nobody sees the new words without them
    let mut planned = PlannedDraft { kept: false, when: Some(entry.when()), ..entry.planned.clone() };
    planned.proposals.retain(|earlier| *earlier != rewrite.proposal);
    planned.proposals.push(rewrite.proposal.clone());
    undo.splice(0..0, entry.save(engine, planned).await?);
    let findings = Findings { proposal: ChosenPicture::text_of(&rewrite.proposal), ..Findings::of(entry) };
    undo.splice(0..0, findings.add(engine, rewrite.findings.clone()).await?);
    let edit = Mutation::EditDraft { post, read, draft: rewrite.draft.clone(), since: None };
    undo.splice(0..0, engine.mutate(edit).await?.undo());

    if is_scheduled && !is_stopped && entry.post.is_signed() {
        undo.splice(0..0, sign_off(engine, entry, &rewrite.proposal).await?);
    } else if was_reel && (is_stopped || !is_scheduled) {
        let planner = Planner::new(call, Some(entry.persona), &[], entry.time.at).await?;
        planner.replace_reel(post, entry.reel.as_ref()).await;
    }
    Ok(undo)
}

/// Frees the idea for another post. The rules do that only as they delete its draft, so that is restored. Returns the undo, newest
/// first.
#[boxed::boxed]
async fn release_idea(engine: &Engine, idea: IdeaId, post: PostId) -> Result<Vec<u64>, ApiError> {
    let record = engine.store.record(Key::Idea(idea)).await.map_err(storage)?;
    if !matches!(record, Some(Record::Idea(stored)) if !stored.deleted && stored.post == Some(post)) {
        return Ok(Vec::new());
    }
    let restore = Mutation::RestorePost { post, as_draft: false, keys: engine.fresh_keys(1)? };
    let released = match engine.mutate(Mutation::UndraftIdea { idea, post }).await {
        // a member may be allowed to edit a post, but not to delete it
        Err(error) if error.reject.is_some() => return Ok(Vec::new()),
        released => released?.undo(),
    };
    Ok(engine.mutate(restore).await?.undo().into_iter().chain(released).collect())
}

/// If the rules refuse, the post waits for a sign-off like any edited one.
async fn sign_off(engine: &Engine, entry: &Entry, accepted: &Proposal) -> Result<Option<u64>, ApiError> {
    let post = engine.live_post(entry.post.id).await?;
    if Proposal::hash_of(&post.draft) != accepted.hash {
        return Ok(None);
    }
    let signing = Mutation::SignOff { post: post.id, read: post.version, seen: None, keys: engine.fresh_keys(1)? };
    match engine.mutate(signing).await {
        Err(error) if error.reject.is_some() => Ok(None),
        signed => Ok(signed?.undo()),
    }
}
