//! Makes a Reel in the background, and gives it to its post unless that has changed.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use contract::reels::{ReelRender, RenderState};
use contract::video_editor::VideoProblem;
use contract::{ApiError, Code, Origin, Tag};
use domain::Reject;
use domain::document::reel::{Reel, ReelScript};
use domain::id::{PersonaId, PostId};
use domain::image_cards::persona_for;
use domain::looks::Look;
use domain::post::{Image, Post, Target};
use engine_core::dispatch::Call;
use engine_core::engine::{Engine, Shared, in_background};
use engine_core::events::changed;
use engine_core::host::Host;
use engine_media::videos::ffmpeg;
use futures::channel::oneshot;

use super::made::{Made, Sizes, drop_copies, remove_unstored, shown_by};
use super::renders::{self, Running};
use super::wishes::{self, Claim, Wish, Wishes};
use super::{draw, place, script};
use crate::change::is_generated;
use crate::planned::Reason;
use crate::render::Destination;
use crate::swap::{Swap, images};
use crate::{invalid, looks};

/// How often the job looks whether another process has left its render unfinished.
const RECHECK: Duration = Duration::from_secs(5);
/// The least time between two looks. Each step of every delivery changes a post.
const THROTTLE: Duration = Duration::from_millis(500);

/// Gets the state that a render ended in.
pub(super) type Ending = oneshot::Receiver<RenderState>;

pub(super) fn new_render(
    engine: &Engine,
    post: Option<PostId>,
    persona: Option<PersonaId>,
    script: ReelScript,
) -> Result<ReelRender, ApiError> {
    Ok(ReelRender {
        id: engine.random_number()?,
        post,
        persona,
        planned: false,
        script: script.checked().map_err(invalid)?,
        left_out: Vec::new(),
        unused: 0,
        state: RenderState::Rendering { percent: 0 },
    })
}

/// Checks the wish, and starts its render in place of its post's earlier one.
#[boxed::boxed]
pub(super) async fn start(call: &Call, wish: Wish) -> Result<Ending, ApiError> {
    let engine = &call.engine;
    let call = call.for_persona(wish.render.persona).await?;
    draw::check(&call, &wish.render.script).await?;
    ffmpeg::find(engine).ok_or(VideoProblem::NoFfmpeg)?;
    let mut wishes = Wishes::open(engine).await?;
    let claim = Claim::take(engine, wish.render.id)?;
    wishes.list.retain(|other| !renders::supersedes(&wish.render, &other.render));
    wishes.list.push(wish.clone());
    wishes.save(engine).await?;
    Ok(spawn(call, wish, claim))
}

/// Starts the Reel of a planned draft, and returns at once. The `joining` accounts are added together with the video.
///
/// # Errors
/// There is no ffmpeg, or the script lacks photos.
#[boxed::boxed]
pub async fn start_planned(
    call: &Call,
    post: PostId,
    script: ReelScript,
    joining: Vec<Target>,
) -> Result<(), ApiError> {
    let to = Destination::of(call, Some(post), &[]).await?;
    let persona = persona_for(&to.draft, &to.accounts).or(call.persona());
    let render = ReelRender { planned: true, ..new_render(&call.engine, Some(post), persona, script)? };
    start(call, Wish::new(render, None, &to.draft, joining)).await.map(drop)
}

/// As [`start_planned`], for a draft that a person had rewritten, and with the look and the sound of its `earlier` Reel.
///
/// # Errors
/// There is no ffmpeg, or the script lacks photos.
#[boxed::boxed]
pub async fn start_again(
    call: &Call,
    post: PostId,
    script: ReelScript,
    joining: Vec<Target>,
    earlier: &Reel,
) -> Result<(), ApiError> {
    let draft = call.engine.live_post(post).await?.draft;
    let script = ReelScript { sound: earlier.script.sound, ..script };
    let render = new_render(&call.engine, Some(post), earlier.persona.or(call.persona()), script)?;
    start(call, Wish::new(render, Some(earlier.look), &draft, joining)).await.map(drop)
}

/// Starts a pending wish again, after its post's pictures were redrawn. If that fails, the post keeps them.
#[boxed::boxed]
pub(crate) async fn restart(call: &Call, wish: Wish) {
    let Wish { render, look, joining, .. } = wish;
    let Some(post) = render.post else { return };
    let started = async {
        let draft = call.engine.live_post(post).await?.draft;
        let ReelRender { id, script, .. } =
            new_render(&call.engine, render.post, render.persona, render.script.clone())?;
        start(call, Wish::new(ReelRender { id, script, ..render }, look, &draft, joining)).await
    };
    if let Err(error) = started.await {
        tracing::warn!(code = ?error.code, "a Reel's render was not started again");
    }
}

fn spawn(call: Call, wish: Wish, claim: Option<Claim>) -> Ending {
    let running = Running::begin(&call.engine, wish.render.clone());
    let (sender, ending) = oneshot::channel();
    let is_planned = wish.render.planned;
    let host = call.host.clone();
    let work = async move {
        let state = match run(&call, &wish, &running).await {
            Ok(state) => state,
            Err(error) if error.code == Code::Stopped => RenderState::Cancelled,
            Err(error) => RenderState::Failed { error: Box::new(error) },
        };
        drop(claim);
        running.end(state.clone());
        // nobody waits for a render in the background
        let _ = sender.send(state);
    };
    host.spawn(async move { if is_planned { in_background(work).await } else { work.await } });
    ending
}

#[boxed::boxed]
async fn run(call: &Call, wish: &Wish, running: &Running) -> Result<RenderState, ApiError> {
    let engine = &call.engine;
    let mut files = Vec::new();
    let rendering = async {
        let look = wish.look.unwrap_or(looks::of(call).await?);
        // a post that is gone is noticed when the video is delivered
        let to = Destination::of(call, wish.render.post, &[]).await;
        let sides = to.map(|to| place::long_sides(&to.draft, &to.accounts)).unwrap_or_default();
        let largest = sides.last().copied().filter(|_| wish.joining.is_empty()).unwrap_or(u32::MAX);
        let main = draw::render(call, running, &wish.render.script, look, largest).await?;
        files.extend(main.files());
        let smaller = match sides.first().filter(|side| **side < main.video.height) {
            Some(side) => Some(draw::render(call, running, &wish.render.script, look, *side).await?),
            None => None,
        };
        files.extend(smaller.iter().flat_map(Made::files));
        Ok(Sizes { main, smaller })
    };
    let made = rendering.await;
    let state = settle(call, wish, running, made).await;
    // the same script gives the same files, which another process may be about to store
    let is_same = |other: &Wish| {
        let is_another = other.render.id != wish.render.id && other.render.is_running();
        is_another && other.render.script == wish.render.script && other.look == wish.look
    };
    if !wishes::stored(engine).await.unwrap_or_default().iter().any(is_same) {
        remove_unstored(engine, &files).await;
    }
    state
}

/// Delivers the video if it is still wanted, and removes the wish. A failed one stays, because its lines are stored nowhere else.
#[boxed::boxed]
async fn settle(
    call: &Call,
    wish: &Wish,
    running: &Running,
    made: Result<Sizes, ApiError>,
) -> Result<RenderState, ApiError> {
    let engine = &call.engine;
    // while they are open, nobody supersedes or withdraws this wish
    let mut wishes = Wishes::open(engine).await?;
    let state = if wishes.has(wish.render.id) && !running.encode.is_cancelled() {
        async { deliver(call, wish, made?).await }.await
    } else {
        Ok(RenderState::Cancelled)
    };
    let saved = match &state {
        Err(error) if error.code != Code::Stopped => wishes.fail(engine, wish.render.id, error).await,
        _ => wishes.remove(engine, wish.render.id).await,
    };
    if let Err(error) = saved {
        tracing::warn!(code = ?error.code, "the wish for a Reel outlasts its render");
    }
    state
}

/// Cancels the chosen renders and removes their wishes. Another process then discards what it is making for them.
pub(super) async fn cancel_where(
    engine: &Engine,
    is_chosen: impl Fn(&ReelRender) -> bool + Sync,
) -> Result<(), ApiError> {
    let mut wishes = Wishes::open(engine).await?;
    renders::cancel_where(engine, &is_chosen);
    wishes.list.retain(|wish| !is_chosen(&wish.render));
    wishes.save(engine).await?;
    engine.announce(&[Tag::Uploads], Origin::Scheduler);
    Ok(())
}

/// Cancels the Reel that the post waits for, if there is one.
///
/// # Errors
/// The database can't be written.
#[boxed::boxed]
pub async fn cancel(engine: &Engine, post: PostId) -> Result<(), ApiError> {
    let is_chosen = |render: &ReelRender| render.post == Some(post);
    let stored = wishes::stored(engine).await?;
    if stored.iter().any(|wish| is_chosen(&wish.render)) || renders::list(engine).iter().any(is_chosen) {
        cancel_where(engine, is_chosen).await?;
    }
    Ok(())
}

/// A process that ends after its command finishes its renders first, because nothing else may run to take them up.
#[boxed::boxed]
pub async fn finish_before_exit(host: &Host) {
    if host.keeps_running() {
        return;
    }
    let shown = host.open_call(0).engine;
    for engine in host.teams().engines().iter().chain([host.teams().own(), &shown]) {
        renders::finish(engine).await;
    }
}

/// The alt text that a person wrote for the draft's earlier Reel.
async fn own_alt(engine: &Engine, post: &Post, earlier: Option<&Reel>) -> Result<Option<String>, ApiError> {
    let Some(video) = earlier.and_then(|reel| reel.video) else { return Ok(None) };
    let generated = engine.media(video).await?.alt;
    let image = images(&post.draft).find(|image| image.media == video);
    Ok(image.map(|image| image.alt.clone()).filter(|alt| !is_generated(alt, &generated)))
}

/// Puts the video into the post, or else only into the library.
#[boxed::boxed]
async fn deliver(call: &Call, wish: &Wish, sizes: Sizes) -> Result<RenderState, ApiError> {
    let Sizes { main: mut made, smaller } = sizes;
    let engine = &call.engine;
    let video = made.video.id;
    let Some(id) = wish.render.post else {
        made.store(engine).await?;
        return Ok(RenderState::Done { video, warnings: made.warnings, undo: Vec::new() });
    };
    let stored = engine.post(id).await?;
    if stored.deleted || wish.is_overtaken_by(&stored) {
        return Ok(RenderState::Cancelled);
    }
    let mut swap = Swap::new(Destination::of(call, Some(id), &[]).await?);
    let Some(post) = swap.to.post.clone().filter(|post| wish.suits(post)) else {
        made.store(engine).await?;
        return Ok(RenderState::PostChanged { video });
    };
    let mut earlier = shown_by(engine, &post.draft).await?;
    if let Some(earlier) = &earlier {
        drop_copies(engine, &mut swap, earlier).await?;
    }
    if let Some(borrowed) = earlier.as_mut().filter(|reel| !reel.has_way_back(id)) {
        (borrowed.replaced, borrowed.replaced_for) = (Vec::new(), BTreeMap::new());
    }
    made.reel.post = Some(id);
    (made.reel.replaced, made.reel.replaced_for) = place::replaced(&swap.to.draft, earlier.as_ref());
    swap.undo.extend(made.store(engine).await?);
    let mut known = engine.accounts().await?;
    let mut joining = wish.joining.clone();
    joining.retain(|target| post.draft.content_for(target.account).is_none());
    joining.retain(|target| known.get(&target.account).is_some_and(|account| !account.removed));
    swap.to.accounts.extend(joining.iter().filter_map(|target| known.remove(&target.account)));
    let alt = own_alt(engine, &post, earlier.as_ref()).await?.unwrap_or_else(|| swap.shortened(&made.video.alt));
    let image = Image { media: video, alt };
    place::join(&mut swap.to.draft, joining, &image);
    place::put(&mut swap.to.draft, &swap.to.accounts, &image, &made.reel, earlier.as_ref());
    if let Some(mut smaller) = smaller {
        smaller.reel = Reel { video: smaller.reel.video, cover: smaller.reel.cover, ..made.reel.clone() };
        swap.undo.extend(smaller.store(engine).await?);
        place::give_smaller(&mut swap.to.draft, &swap.to.accounts, &made.reel, made.video.height, &smaller.reel);
    }
    let reason = if wish.render.planned {
        Reason::Plan
    } else if script::proposed(engine, &post.draft).await?.script.lines().eq(wish.render.script.lines()) {
        Reason::Choice
    } else {
        Reason::Words
    };
    swap.retire_if_unused(earlier.and_then(|reel| reel.video));
    match swap.save(call, reason).await {
        Ok(swapped) => Ok(RenderState::Done { video, warnings: made.warnings, undo: swapped.undo }),
        Err(error) if matches!(error.reject.as_deref(), Some(Reject::Stale { .. })) => {
            Ok(RenderState::PostChanged { video })
        }
        Err(error) => Err(error),
    }
}

/// Makes the `old` Reel again while the caller waits, and swaps it in, as [`Swap::card`] does with a card.
#[boxed::boxed]
pub(crate) async fn remake(
    call: &Call,
    swap: &mut Swap,
    old: &Reel,
    script: ReelScript,
    look: Look,
) -> Result<(), ApiError> {
    let engine = &call.engine;
    let call = &call.for_persona(old.persona).await?;
    let post = swap.to.post.as_ref().map(|post| post.id);
    // it would take the place of a render that a person is waiting for
    wishes::refuse_while_rendering(engine, post.as_slice()).await?;
    let render = new_render(engine, post, old.persona, script)?;
    let running = Running::begin(engine, render.clone());
    let long_side = place::long_side_of(&swap.to.draft, &swap.to.accounts, old);
    let mut made = draw::render(call, &running, &render.script, look, long_side).await?;
    made.reel.post = old.post;
    made.reel.replaced.clone_from(&old.replaced);
    made.reel.replaced_for.clone_from(&old.replaced_for);
    swap.undo.extend(made.store(engine).await?);
    place::swap(&mut swap.to.draft, old, &made.reel);
    swap.retire_if_unused(old.video);
    Ok(())
}

/// Takes up the wishes that no process works on, and stops those that are overtaken. Returns whether another process has any.
async fn take_up(host: &Host, engine: &Shared) -> Result<bool, ApiError> {
    if wishes::stored(engine).await?.is_empty() {
        return Ok(false);
    }
    let call = Call::background(host.clone(), Arc::clone(engine));
    let mut wishes = Wishes::open(engine).await?;
    let mut is_elsewhere = false;
    for wish in wishes.list.clone() {
        let id = wish.render.id;
        if !wish.render.is_running() {
            if !wish.is_wanted(engine).await {
                wishes.remove(engine, id).await?;
            }
            continue;
        }
        if wish.is_overtaken(engine).await {
            renders::cancel_where(engine, |render| render.id == id);
            wishes.remove(engine, id).await?;
            engine.announce(&[Tag::Uploads], Origin::Scheduler);
            continue;
        }
        let Some(claim) = Claim::take(engine, id)? else {
            is_elsewhere |= renders::list(engine).iter().all(|render| render.id != id);
            continue;
        };
        // an end that couldn't be stored would otherwise have it rendered again and again
        match (renders::ending(engine, id), call.for_persona(wish.render.persona).await) {
            (Some(RenderState::Failed { error }), _) => wishes.fail(engine, id, &error).await?,
            (None, Ok(call)) if wish.is_wanted(engine).await => drop(spawn(call, wish, Some(claim))),
            _ => wishes.remove(engine, id).await?,
        }
    }
    Ok(is_elsewhere)
}

/// The background job that finishes what a quit interrupted, or what a process that has ended began.
#[boxed::boxed]
pub async fn resume(host: &Host, engine: &Shared) {
    loop {
        let mut events = host.events();
        let is_elsewhere = take_up(host, engine).await.unwrap_or_else(|error| {
            tracing::warn!(code = ?error.code, "interrupted Reels were not taken up");
            false
        });
        if is_elsewhere {
            engine.ports.clock.sleep(RECHECK).await;
        } else {
            futures::future::join(engine.ports.clock.sleep(THROTTLE), changed(&mut events, &[Tag::Posts])).await;
        }
    }
}
