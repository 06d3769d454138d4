//! "Ask for a change". A wish is stored ([`wishes`]), and waits until a writer answers the [`request`]. The answer's [`rewrite`]
//! is checked and designed like any planned post, and then replaces the post or is offered ([`store`]).

mod request;
mod rewrite;
mod store;
pub(super) mod wishes;

use assistant::week::changes::{Wanted, follow_up};
use contract::models::ModelFault;
use contract::post_changes::{
    AcceptPostChange, AskForChange, AskedBy, CarryOutChanges, ChangeState, ChangesMade, DropPostChange,
    ListPostChanges, OfferedRewrite, PostChange, Wish,
};
use contract::program::Saved;
use contract::week_brief::WeekImported;
use contract::{ApiError, Origin, Tag};
use domain::document::Body as _;
use domain::document::planned_draft::Proposal;
use domain::document::post_wish::{Asker, PostWish, Rewrite, State};
use domain::hash::ContentHash;
use domain::id::{DocumentId, PersonaId};
use domain::job::{DAY_S, plus};
use domain::{Key, Reject};
use engine_assistant::ai::conversation::has_capable_model;
use engine_assistant::ai::jobs::Job;
use engine_assistant::ai::model::Model;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_planning::changes::grouped_undos;

use self::request::{Notes, Request, label_single_post};
pub(super) use self::store::take;
use self::wishes::{Stored, Wished};
use super::import::import_answer;
use super::news_import::store_items;
use super::runs::Run;
use super::steps::{self, Answer};
use super::stored::{self, Entry};
use super::{Planner, persona_of};
use crate::undo::one_undo;

#[handler]
async fn ask_for_change(call: &Call, command: AskForChange) -> Result<ChangesMade, ApiError> {
    let engine = &*call.engine;
    let post = command.post;
    let persona = stored::find(engine, post).await?.ok_or(Reject::NotFound)?.persona;
    let call = &call.for_persona(Some(persona)).await?;
    let job = Job::begin(engine, command.job)?;
    let posts = wishes::all(engine, persona).await?;
    let mut own = posts.into_iter().find(|one| one.entry.post.id == post).ok_or(Reject::NotFound)?.wishes;
    own.retain(|wish| wish.is_users(engine));
    let asker = Some(Asker::Member { person: engine.person });
    let body =
        PostWish { persona: Some(persona), post: Some(post), wish: Some(command.wish), asker, ..PostWish::default() };
    let body = body.checked().map_err(|error| Reject::Field { error })?;

    let mut made = ChangesMade::default();
    let mut is_new = true;
    for earlier in &own {
        let next = match earlier.body.state {
            State::Waiting => None,
            // the next rewrite does both
            State::Offered { .. } => Some(State::Waiting),
            State::Declined { .. } => Some(State::Dropped),
            State::Done { .. } | State::Dropped => continue,
        };
        is_new &= next == Some(State::Dropped) || earlier.body.wish != body.wish;
        if let Some(next) = next {
            made.undo.splice(0..0, earlier.set(engine, next).await?);
        }
    }
    if is_new {
        made.undo.splice(0..0, wishes::save(engine, DocumentId::new(engine.fresh_id()?), &body).await?);
    }
    if has_capable_model(engine).await? {
        engine.announce(&[Tag::Documents], Origin::Scheduler);
        let is_wanted = |wish: &Stored| wish.body.post == Some(post) && wish.is_users(engine);
        carry_out(call, persona, &is_wanted, Notes::Leave, &job, &mut made).await?;
    } else {
        made.changes = listed(engine, persona, &|_| true).await?;
        made.changes.retain(|change| change.post == post && change.state == ChangeState::Waiting);
    }
    made.undo = one_undo(engine, &made.undo).await?;
    Ok(made)
}

#[handler]
async fn carry_out_changes(call: &Call, command: CarryOutChanges) -> Result<ChangesMade, ApiError> {
    let engine = &*call.engine;
    let persona = persona_of(call, command.persona).await?;
    let call = &call.for_persona(Some(persona)).await?;
    let job = Job::begin(engine, command.job)?;
    let mut made = ChangesMade::default();
    let is_wanted = |wish: &Stored| command.everyones || wish.is_users(engine);
    carry_out(call, persona, &is_wanted, Notes::Read, &job, &mut made).await?;
    made.undo = one_undo(engine, &made.undo).await?;
    Ok(made)
}

/// Asks the connected writer, and imports its answer as a pasted one.
#[boxed::boxed]
async fn carry_out(
    call: &Call,
    persona: PersonaId,
    wanted: &(dyn Fn(&Stored) -> bool + Sync),
    notes: Notes,
    job: &Job<'_>,
    made: &mut ChangesMade,
) -> Result<(), ApiError> {
    let Some(request) = Request::gather(call, persona, wanted, notes).await? else { return Ok(()) };
    let mut asked = request.wishes.clone();
    let imported = match corrected_answer(call, persona, request, job, made).await {
        Ok(mut answer) => import_answer(call, persona, &[], &mut answer, None).await,
        Err(error) => Err(error),
    };
    match imported {
        Ok(imported) => {
            asked.extend(imported.changes.iter().map(|change| change.id));
            made.items.extend(imported.items);
            made.removed.extend(imported.removed);
            made.undo.splice(0..0, imported.undo);
        }
        Err(error) => made.stopped = Some(error),
    }
    made.changes = listed(&call.engine, persona, &|wish| asked.contains(&wish)).await?;
    if made.stopped.is_none() && made.changes.iter().any(|change| change.state == ChangeState::Waiting) {
        made.stopped = Some(ModelFault::FailedChecks.into());
    }
    Ok(())
}

/// The writer's answer, after one follow-up for the rewrites that failed a check. It stores only the items, which the checks need.
#[boxed::boxed]
async fn corrected_answer(
    call: &Call,
    persona: PersonaId,
    request: Request,
    job: &Job<'_>,
    made: &mut ChangesMade,
) -> Result<Answer, ApiError> {
    let engine = &*call.engine;
    let model = job.run(Box::pin(Model::open(engine, Some(persona)))).await?;
    let (mut answer, mut conversation) = job.run(request.ask(call, persona, &model)).await?;
    let mut stored = WeekImported::default();
    let run = Run::of(engine, persona);
    let choosing = run.choosing.lock().await;
    store_items(call, persona, &answer.plan.items, &mut stored).await?;
    drop(choosing);
    made.items = stored.items;
    made.removed = stored.removed;
    made.undo.splice(0..0, stored.undo);

    let failed = store::failures(call, persona, &answer).await?;
    // without a second answer, the first is held with its warnings
    if let Some(request) = follow_up(&failed)
        && let Ok(Some(text)) = job.run(conversation.follow_up(request)).await
        && let Ok(mut later) = steps::parse(engine, persona, text, &model.name).await
    {
        let labels = Vec::from_iter(failed.into_iter().map(|(label, _)| label));
        label_single_post(&mut later.plan, labels.first().filter(|_| labels.len() == 1).cloned());
        answer.plan.correct(&labels, &later.plan.rewrites);
    }
    Ok(answer)
}

impl Planner {
    /// The connected writer's rewrite for a wish that isn't stored. `None` if there is no capable writer, or it fails.
    #[boxed::boxed]
    pub(super) async fn rewritten(&self, entry: &Entry, wish: Wish) -> Result<Option<Rewrite>, ApiError> {
        if !has_capable_model(&self.call.engine).await? {
            return Ok(None);
        }
        let mut case = request::case(&self.call.engine, entry, &[]).await?;
        case.wishes.push(Wanted { wish, is_clients: false, note: String::new() });
        let request = self.change_request(&[entry], vec![case.clone()], false).await?;
        let Ok(model) = Box::pin(Model::open(&self.call.engine, Some(entry.persona))).await else { return Ok(None) };
        let Ok((answer, _)) = request.ask(&self.call, entry.persona, &model).await else { return Ok(None) };
        let answered = answer.plan.rewrites.iter().find(|one| one.label.is_of(entry.post.id));
        let Some(answered) = answered else { return Ok(None) };
        self.design_rewrite(entry, &case, answered, &answer.writer).await
    }
}

#[handler]
async fn list_post_changes(call: &Call, command: ListPostChanges) -> Result<Vec<PostChange>, ApiError> {
    listed(&call.engine, persona_of(call, command.persona).await?, &|_| true).await
}

/// By their posts' times.
#[boxed::boxed]
async fn listed(
    engine: &Engine,
    persona: PersonaId,
    is_wanted: &(dyn Fn(DocumentId) -> bool + Sync),
) -> Result<Vec<PostChange>, ApiError> {
    let mut changes = Vec::new();
    let mut drafts = Vec::new();
    for Wished { entry, wishes } in wishes::all(engine, persona).await? {
        drafts.extend(entry.is_open().then_some(entry.post.id));
        let draft = &entry.post.draft;
        for stored in &wishes {
            let Some(wish) = stored.body.wish.clone().filter(|_| is_wanted(stored.id)) else { continue };
            let Some(state) = shown_state(engine, &entry, stored).await? else { continue };
            let asked_by = match stored.body.asker {
                Some(Asker::Client { .. }) => AskedBy::Client,
                _ if stored.is_users(engine) => AskedBy::User,
                _ => AskedBy::Colleague,
            };
            changes.push(PostChange {
                id: stored.id,
                post: entry.post.id,
                title: draft.shown_title(),
                at: entry.time.at,
                image: draft.base.parts.first().and_then(|part| part.images.first()).cloned(),
                wish,
                asked_by,
                state,
                undo: None,
            });
        }
    }
    // the old words would keep a post that was scheduled since from going out
    let can_be_undone = |change: &PostChange| change.state == ChangeState::Done && drafts.contains(&change.post);
    if changes.iter().any(can_be_undone) {
        let undos = grouped_undos(engine).await?;
        for change in changes.iter_mut().filter(|change| can_be_undone(change)) {
            change.undo = undos.get(&Key::Document(change.id)).copied();
        }
    }
    Ok(changes)
}

/// `None` if it is no longer listed.
#[boxed::boxed]
async fn shown_state(engine: &Engine, entry: &Entry, wish: &Stored) -> Result<Option<ChangeState>, ApiError> {
    Ok(match &wish.body.state {
        State::Waiting => Some(ChangeState::Waiting),
        State::Offered { rewrite } => {
            let view = store::view(engine, entry, rewrite).await?;
            let offered = OfferedRewrite {
                is_scheduled: entry.post.schedule.is_some(),
                replaces_edit: store::replaces_edit(entry, rewrite),
                seen: seen(entry, rewrite),
                text: view.text,
                images: rewrite.draft.base.parts.first().map(|part| part.images.clone()).unwrap_or_default(),
                versions: view.versions,
                problems: view.problems,
                contradictions: view.contradictions,
            };
            Some(ChangeState::Offered { rewrite: Box::new(offered) })
        }
        State::Done { became } => {
            let is_recent = wish.updated_at > plus(engine.now(), -DAY_S);
            (is_recent && *became == Proposal::hash_of(&entry.post.draft)).then_some(ChangeState::Done)
        }
        State::Declined { reason } => Some(ChangeState::Declined { reason: reason.clone() }),
        State::Dropped => None,
    })
}

/// [`OfferedRewrite::seen`].
fn seen(entry: &Entry, rewrite: &Rewrite) -> ContentHash {
    ContentHash::of_request(format!("{} {}", entry.seen(), Proposal::hash_of(&rewrite.draft)).as_bytes())
}

/// The wish, and its post with all of its wishes.
#[boxed::boxed]
async fn find(call: &Call, id: DocumentId) -> Result<(Stored, Wished), ApiError> {
    let engine = &*call.engine;
    let stored = engine.document::<PostWish>(id).await?.and_then(|wish| wish.text.persona);
    // a client's comment has no document yet
    let mut personas = engine.store.personas().await.map_err(storage)?;
    personas.retain(|persona| !persona.deleted && stored.is_none_or(|own| own == persona.id));
    for persona in personas {
        for post in wishes::all(engine, persona.id).await? {
            if let Some(wish) = post.wishes.iter().find(|wish| wish.id == id).cloned() {
                return Ok((wish, post));
            }
        }
    }
    Err(Reject::NotFound.into())
}

#[handler]
async fn accept_post_change(call: &Call, command: AcceptPostChange) -> Result<ChangesMade, ApiError> {
    let engine = &*call.engine;
    let persona = find(call, command.change).await?.1.entry.persona;
    let call = &call.for_persona(Some(persona)).await?;
    let run = Run::of(engine, persona);
    let _choosing = run.choosing.lock().await;
    let (wish, Wished { entry, mut wishes }) = find(call, command.change).await?;
    let State::Offered { rewrite } = &wish.body.state else { return Err(Reject::NotAsRead.into()) };
    if seen(&entry, rewrite) != command.seen {
        return Err(Reject::NotAsRead.into());
    }
    let mut made = ChangesMade { undo: store::apply(call, &entry, rewrite).await?, ..ChangesMade::default() };
    wishes.retain(|other| other.body.state == wish.body.state);
    for done in &wishes {
        made.undo.splice(0..0, done.set(engine, State::Done { became: rewrite.proposal.hash }).await?);
    }
    made.undo = one_undo(engine, &made.undo).await?;
    made.changes = listed(engine, persona, &|id| wishes.iter().any(|done| done.id == id)).await?;
    Ok(made)
}

#[handler]
async fn drop_post_change(call: &Call, command: DropPostChange) -> Result<Saved, ApiError> {
    let (wish, _) = find(call, command.change).await?;
    Ok(Saved { undo: wish.set(&call.engine, State::Dropped).await?.first().copied() })
}
