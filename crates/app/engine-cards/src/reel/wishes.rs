//! The Reels that are being made or have failed. They are stored on this computer, so that other processes see them and a quit
//! loses none.

use std::collections::BTreeSet;
use std::path::PathBuf;

use contract::ApiError;
use contract::reels::{ReelProblem, ReelRender, RenderState};
use domain::document::planned_draft::Proposal;
use domain::hash::ContentHash;
use domain::id::{MediaId, PostId};
use domain::looks::Look;
use domain::post::{Draft, Post, PostStatus, Target};
use engine_core::engine::Engine;
use engine_core::errors::storage_io;
use engine_core::locks::{self, FileLock};
use serde::{Deserialize, Serialize};

use super::renders;
use crate::swap::images;

const SETTING: &str = "reel_wishes";

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Wish {
    pub render: ReelRender,
    /// `None` for the persona's.
    pub look: Option<Look>,
    /// What the post showed when the render began.
    pub pictures: BTreeSet<MediaId>,
    /// Of all of its content then.
    pub content: ContentHash,
    /// The accounts that join the post once it has a video.
    pub joining: Vec<Target>,
}

pub(super) fn pictures_of(draft: &Draft) -> BTreeSet<MediaId> {
    images(draft).map(|image| image.media).collect()
}

/// A draft, or a post that was sent back to its author.
pub(super) fn is_editable(post: &Post) -> bool {
    !post.deleted && matches!(post.status, PostStatus::Draft | PostStatus::ChangesRequested | PostStatus::Rejected)
}

impl Wish {
    /// For the draft as it is now.
    pub fn new(render: ReelRender, look: Option<Look>, draft: &Draft, joining: Vec<Target>) -> Self {
        Self { render, look, pictures: pictures_of(draft), content: Proposal::hash_of(draft), joining }
    }

    /// Whether the video may still take the place of the post's pictures. A person who asked for it may go on writing.
    pub fn suits(&self, post: &Post) -> bool {
        let is_untouched = post.status == PostStatus::Draft && Proposal::hash_of(&post.draft) == self.content;
        is_editable(post) && pictures_of(&post.draft) == self.pictures && (is_untouched || !self.render.planned)
    }

    /// Whether its post has lost a picture that it is being made from, as after an undo.
    pub fn is_overtaken_by(&self, post: &Post) -> bool {
        self.render.is_running() && !self.pictures.is_subset(&pictures_of(&post.draft))
    }

    /// As [`Self::is_overtaken_by`], for its stored post.
    pub async fn is_overtaken(&self, engine: &Engine) -> bool {
        let Some(post) = self.render.post else { return false };
        engine.post(post).await.is_ok_and(|post| self.is_overtaken_by(&post))
    }

    /// Whether its stored post still [suits](Self::suits) it. A failed render's lines stay for as long as the post is unsent.
    pub async fn is_wanted(&self, engine: &Engine) -> bool {
        let Some(post) = self.render.post else { return true };
        let is_unsent = |post: &Post| !post.deleted && post.status != PostStatus::Published;
        engine
            .post(post)
            .await
            .is_ok_and(|post| if self.render.is_running() { self.suits(&post) } else { is_unsent(&post) })
    }
}

pub(super) async fn stored(engine: &Engine) -> Result<Vec<Wish>, ApiError> {
    Ok(engine.setting(SETTING).await?.unwrap_or_default())
}

/// The wish that the post, as it is, waits for.
pub(crate) async fn pending(engine: &Engine, post: &Post) -> Result<Option<Wish>, ApiError> {
    let has_ended = |wish: &Wish| !wish.render.is_running() || renders::ending(engine, wish.render.id).is_some();
    let mut wishes = stored(engine).await?.into_iter();
    Ok(wishes.find(|wish| wish.render.post == Some(post.id) && wish.suits(post) && !has_ended(wish)))
}

/// The stored wishes, which no other task or process changes meanwhile.
pub(super) struct Wishes {
    pub list: Vec<Wish>,
    _lock: FileLock,
}

impl Wishes {
    pub async fn open(engine: &Engine) -> Result<Self, ApiError> {
        let lock = FileLock::take(&engine.folder.join("reels.lock")).await?;
        Ok(Self { list: stored(engine).await?, _lock: lock })
    }

    pub fn has(&self, id: u64) -> bool {
        self.list.iter().any(|wish| wish.render.id == id)
    }

    pub async fn save(&self, engine: &Engine) -> Result<(), ApiError> {
        engine.put_setting(SETTING, &self.list).await
    }

    pub async fn fail(&mut self, engine: &Engine, id: u64, error: &ApiError) -> Result<(), ApiError> {
        for wish in self.list.iter_mut().filter(|wish| wish.render.id == id) {
            wish.render.state = RenderState::Failed { error: Box::new(error.clone()) };
        }
        self.save(engine).await
    }

    pub async fn remove(&mut self, engine: &Engine, id: u64) -> Result<(), ApiError> {
        self.list.retain(|wish| wish.render.id != id);
        self.save(engine).await
    }
}

fn claim_path(engine: &Engine, id: u64) -> PathBuf {
    engine.folder.join(format!("reel-{id}.lock"))
}

/// Shows that a process is working on a wish. It can't outlive a crash.
pub(super) struct Claim {
    path: PathBuf,
    _lock: FileLock,
}

impl Claim {
    /// `None` if somebody has it.
    pub fn take(engine: &Engine, id: u64) -> Result<Option<Self>, ApiError> {
        let path = claim_path(engine, id);
        let lock = FileLock::try_take(&path).map_err(|error| storage_io(&error))?;
        Ok(lock.map(|lock| Self { path, _lock: lock }))
    }
}

impl Drop for Claim {
    fn drop(&mut self) {
        // an empty file that stays does no harm
        let _ = std::fs::remove_file(&self.path);
    }
}

/// The renders of this process, the running and failed ones of others, and those that were interrupted and will be taken up again.
pub(super) async fn all_renders(engine: &Engine) -> Result<Vec<ReelRender>, ApiError> {
    let mut others = stored(engine).await?;
    let mut all = renders::list(engine);
    others.retain(|wish| all.iter().all(|render| render.id != wish.render.id));
    for wish in others {
        if locks::is_held(&claim_path(engine, wish.render.id)) || wish.is_wanted(engine).await {
            all.push(wish.render);
        }
    }
    Ok(all)
}

/// The posts whose Reel this computer is making, in any process, or has yet to.
///
/// # Errors
/// The database can't be read.
#[boxed::boxed]
pub async fn rendering(engine: &Engine) -> Result<BTreeSet<PostId>, ApiError> {
    let mut running = all_renders(engine).await?;
    running.retain(ReelRender::is_running);
    for wish in stored(engine).await? {
        // it is about to be stopped, and will give its post nothing
        if wish.is_overtaken(engine).await {
            running.retain(|render| render.id != wish.render.id);
        }
    }
    Ok(running.into_iter().filter_map(|render| render.post).collect())
}

/// # Errors
/// One of the posts is [`rendering`].
#[boxed::boxed]
pub async fn refuse_while_rendering(engine: &Engine, posts: &[PostId]) -> Result<(), ApiError> {
    if rendering(engine).await?.iter().any(|post| posts.contains(post)) {
        return Err(ReelProblem::Rendering.into());
    }
    Ok(())
}
