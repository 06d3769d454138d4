//! The commands for Reels.

use contract::ApiError;
use contract::attachments::FileAdded;
use contract::looks::PictureChanged;
use contract::reels::{
    CancelReel, GetReel, ImportSound, ListReelRenders, MakeReel, ReelProblem, ReelRender, ReelView, RemoveReel,
    RenderState,
};
use domain::Reject;
use domain::document::reel::Reel;
use domain::image_cards::persona_for;
use domain::media::Media;
use domain::post::PostStatus;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::bad_field;
use engine_media::videos::sound_file;

use super::wishes::{self, Wish};
use super::{job, last, made, place, renders, script};
use crate::planned::Reason;
use crate::redraw;
use crate::render::Destination;
use crate::swap::Swap;

#[handler]
async fn make_reel(call: &Call, command: MakeReel) -> Result<ReelRender, ApiError> {
    let engine = &call.engine;
    let MakeReel { post, script, look, persona, background } = command;
    if post.is_none() && script.is_none() {
        return Err(bad_field("post", "Give a `post` with a carousel, photos or clips, or a `script`."));
    }
    let to = Destination::of(call, post, &[]).await?;
    let superseded = match &to.post {
        Some(post) if !wishes::is_editable(post) => return Err(ReelProblem::NotDraft.into()),
        Some(post) => wishes::pending(engine, post).await?,
        None => None,
    };
    let proposed = match &to.post {
        Some(post) => last::or_proposed(engine, post).await?,
        None => ReelView::default(),
    };
    let look = look.or(proposed.made.as_ref().map(|reel| reel.look));
    let view = match script {
        Some(script) => ReelView { script, ..ReelView::default() },
        None if script::is_complete(&proposed.script) => proposed,
        None => return Err(ReelProblem::FewScenes.into()),
    };
    let persona = persona.or(persona_for(&to.draft, &to.accounts)).or(call.persona());
    let ReelView { script, left_out, unused, .. } = view;
    let render = ReelRender { left_out, unused, ..job::new_render(engine, post, persona, script)? };
    let joining = superseded.map(|wish| wish.joining).unwrap_or_default();
    let ending = job::start(call, Wish::new(render.clone(), look, &to.draft, joining)).await?;
    if background {
        return Ok(render);
    }
    match ending.await.unwrap_or(RenderState::Cancelled) {
        RenderState::Failed { error } => Err(*error),
        RenderState::Cancelled => Err(renders::cancelled()),
        state => Ok(ReelRender { state, ..render }),
    }
}

#[handler]
async fn get_reel(call: &Call, command: GetReel) -> Result<ReelView, ApiError> {
    let GetReel { post, media } = command;
    if media.len() > Media::TOGETHER_MAX {
        return Err(bad_field("media", "Ask for at most 1,000 files at a time."));
    }
    match post {
        Some(_) if !media.is_empty() => Err(bad_field("media", "Give either `post` or `media`.")),
        Some(post) => last::or_proposed(&call.engine, &call.engine.live_post(post).await?).await,
        None => {
            let mut view = script::for_files(&call.engine, &media).await?;
            if view.made.is_none() {
                script::add_website(&call.engine, call.persona(), &mut view.script).await?;
            }
            Ok(view)
        }
    }
}

#[handler]
async fn list_reel_renders(call: &Call, _: ListReelRenders) -> Result<Vec<ReelRender>, ApiError> {
    let mut renders = wishes::all_renders(&call.engine).await?;
    renders.retain(|render| call.persona().is_none_or(|persona| render.persona == Some(persona)));
    for render in &mut renders {
        let stored = match render.state {
            // their words are stored nowhere else
            RenderState::Rendering { .. } | RenderState::Failed { .. } => continue,
            // the Reel may have changed since, as when a name is erased
            RenderState::Done { video, .. } | RenderState::PostChanged { video } => {
                call.engine.document::<Reel>(Reel::id_of(video)).await?
            }
            RenderState::Cancelled => None,
        };
        render.script = stored.map(|reel| reel.text.script).unwrap_or_default();
        render.left_out.clear();
    }
    Ok(renders)
}

#[handler]
async fn cancel_reel(call: &Call, command: CancelReel) -> Result<(), ApiError> {
    let CancelReel { post, render: id } = command;
    if post.is_none() && id.is_none() {
        return Err(bad_field("post", "Give the `post`, or the `render`."));
    }
    let is_chosen = |render: &ReelRender| Some(render.id) == id || (post.is_some() && render.post == post);
    job::cancel_where(&call.engine, is_chosen).await
}

#[handler]
async fn remove_reel(call: &Call, command: RemoveReel) -> Result<PictureChanged, ApiError> {
    let to = Destination::of(call, Some(command.post), &[]).await?;
    if to.post.as_ref().is_some_and(|post| matches!(post.status, PostStatus::Publishing | PostStatus::Published)) {
        return Err(Reject::AlreadySent.into());
    }
    let reel = made::shown_by(&call.engine, &to.draft).await?.ok_or(ReelProblem::NoReel)?;
    if !reel.has_way_back(command.post) {
        return Err(bad_field(
            "post",
            "This Reel didn’t replace pictures in this post. Remove the video in the editor instead.",
        ));
    }
    job::cancel(&call.engine, command.post).await?;
    last::remember(&call.engine, command.post, &reel).await?;
    let mut swap = Swap::new(to);
    made::drop_copies(&call.engine, &mut swap, &reel).await?;
    place::take_out(&mut swap.to.draft, &swap.to.accounts, &reel);
    swap.retire_if_unused(reel.video);
    // the look or the brand may have changed while the post showed its Reel
    redraw::outdated_cards(&call.for_persona(reel.persona).await?, &mut swap).await?;
    Ok(PictureChanged { card: None, undo: swap.save(call, Reason::Choice).await?.undo })
}

#[handler]
async fn import_sound(call: &Call, command: ImportSound) -> Result<FileAdded, ApiError> {
    Ok(FileAdded { media: sound_file::import(call, command.name, command.data).await? })
}
