//! Keeps each Story in step with its post, whichever command, job or teammate changed that.
//!
//! It compares what is stored, so it can run any number of times. A Story stops before anything else is done to it.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use contract::posts::UnschedulePost;
use contract::{Access, ApiError, Code, Origin, Tag};
use domain::clearance::Obstacle;
use domain::document::Document;
use domain::document::chosen_picture::ChosenPicture;
use domain::document::draft_checks::Finding;
use domain::document::planned_draft::{PictureKind, PlannedDraft, Proposal, Topic};
use domain::document::post_story::{Followed, PostStory};
use domain::hash::ContentHash;
use domain::job::plus;
use domain::mutation::{PostsChange, When};
use domain::post::{Post, PostStatus};
use domain::schedule::{Fold, Schedule};
use domain::team::Right;
use domain::{Mutation, story};
use engine_core::dispatch::Call;
use engine_core::engine::{Engine, Shared};
use engine_core::errors::storage;
use engine_core::host::Host;
use engine_delivery::clearance::obstacles;
use jiff::Timestamp;
use serde::Serialize;

use super::picture::Face;
use super::{Changing, accounts_of, blank_story, time_of, unlisted};
use crate::planner::findings::Findings;
use crate::planner::stored;

const LINKS: &str = "SELECT link.data FROM document AS link CROSS JOIN post ON post.id = link.data ->> '$.body.story' \
    WHERE link.type = 'post_story' AND link.deleted = 0 AND post.status NOT IN ('publishing', 'published', 'unsure') \
    AND (post.deleted = 0 OR link.data ->> '$.body.state' = 'discarded')";
const FOLLOWED: [Tag; 2] = [Tag::Posts, Tag::Documents];
/// The teammate who changed a post gets this long to send its Story too.
const PATIENCE: Duration = Duration::from_secs(10);
/// A Story for a post that is out already leaves this long to look at it.
const LEAD_S: i64 = 15 * 60;

/// Call it after each command.
#[boxed::boxed]
pub async fn follow_after(call: &Call, access: Access) {
    if matches!(access, Access::Writes(tags) if tags.iter().any(|tag| FOLLOWED.contains(tag))) {
        follow_all(&Call { chosen: None, is_only_persona: false, ..call.clone() }).await;
    }
}

/// Follows what no command of this process has changed.
pub async fn watch(host: &Host, engine: &Shared) {
    if engine.sample {
        return;
    }
    let call = Call::background(host.clone(), Arc::clone(engine));
    loop {
        let mut events = engine.events.subscribe();
        let has_stories = follow_all(&call).await;
        engine_core::events::changed(&mut events, &FOLLOWED).await;
        if has_stories {
            engine.ports.clock.sleep(PATIENCE).await;
        }
    }
}

/// Returns whether any Story is yet to go out.
async fn follow_all(call: &Call) -> bool {
    unlisted(try_to_follow_all(call)).await.unwrap_or_else(|error| {
        tracing::warn!(code = ?error.code, "Stories could not follow their posts");
        true
    })
}

async fn links(engine: &Engine) -> Result<Vec<PostStory>, ApiError> {
    let rows = engine.store.bulk_query(LINKS, Vec::new()).await.map_err(storage)?;
    let read = |row: &store::bulk::Row| serde_json::from_str::<Document>(&row.get::<String>(0).ok()?).ok()?.read();
    Ok(rows.iter().filter_map(read).map(|link| link.text).collect())
}

#[boxed::boxed]
async fn try_to_follow_all(call: &Call) -> Result<bool, ApiError> {
    let engine = &*call.engine;
    let _alone = engine.state::<Changing>().0.lock().await;
    let links = links(engine).await?;
    if links.is_empty() || (engine.team.is_some() && !engine.may(Right::Content).await?) {
        return Ok(false);
    }
    let ids = Vec::from_iter(links.iter().flat_map(|link| [link.post, link.story]).flatten());
    let posts = engine.store.posts(&ids).await.map_err(storage)?;
    for link in links {
        let Some((post, story)) = link.post.and_then(|id| posts.get(&id).zip(posts.get(&id.story()))) else { continue };
        let state = state_of(engine, post).await?;
        let pair = Pair { link, post: post.clone(), story: story.clone() };
        // one that can't follow mustn't keep the others from it
        if let Err(error) = pair.follow(call, state, Signer::OfPost).await {
            tracing::warn!(code = ?error.code, "a Story could not follow its post");
        }
    }
    Ok(true)
}

pub(super) fn hash_of(value: &impl Serialize) -> ContentHash {
    ContentHash::of_request(&serde_json::to_vec(value).unwrap_or_default())
}

pub(super) fn blank_link(post: &Post) -> PostStory {
    PostStory { persona: post.draft.persona, post: Some(post.id), story: Some(post.id.story()), ..PostStory::default() }
}

#[boxed::boxed]
pub(super) async fn state_of(engine: &Engine, post: &Post) -> Result<Followed, ApiError> {
    if post.deleted {
        return Ok(Followed::Discarded);
    }
    let is_stopped = matches!(
        post.status,
        PostStatus::Draft | PostStatus::ChangesRequested | PostStatus::Rejected | PostStatus::Missed
    );
    if is_stopped || post.held || !post.is_signed() {
        return Ok(Followed::Draft);
    }
    let obstacle = obstacles(engine, &[post]).await?.of_post(post.id);
    Ok(if matches!(obstacle, Some(Obstacle::ClientRejected { .. })) { Followed::Draft } else { Followed::Signed })
}

fn unless_refused<T>(result: Result<T, ApiError>) -> Result<Option<T>, ApiError> {
    match result {
        Err(error) if error.code == Code::BadRequest => Ok(None),
        other => other.map(Some),
    }
}

fn instant(when: &When) -> Option<Timestamp> {
    Schedule::resolve(when.local, &when.zone, when.fold).ok().map(|(time, _)| time.at)
}

/// The Story's time for a post at this one. If that has passed and the post `is_out`, it is soon.
fn time_after(engine: &Engine, post: &When, is_out: bool) -> When {
    let usual = When { local: story::time_after(post.local), zone: post.zone.clone(), fold: Fold::First };
    let soon = plus(engine.now(), LEAD_S);
    if !is_out || instant(&usual).is_some_and(|at| at >= soon) {
        return usual;
    }
    let local = engine.time_zone().to_datetime(soon);
    When { local: local.date().at(local.hour(), local.minute(), 0, 0), zone: engine.zone(), fold: Fold::First }
}

/// Whose sign-off a Story may get.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Signer {
    /// They have just asked for it.
    Caller,
    /// Only that of whoever signed off its post, on their own computer.
    OfPost,
}

pub(super) struct Pair {
    pub link: PostStory,
    pub post: Post,
    pub story: Post,
}

impl Pair {
    /// `state` is the post's. Call it [`unlisted`].
    #[boxed::boxed]
    pub(super) async fn follow(mut self, call: &Call, state: Followed, signer: Signer) -> Result<(), ApiError> {
        let engine = &*call.engine;
        let when = time_of(engine, &self.post).await?;
        let mut link = PostStory {
            persona: self.post.draft.persona,
            seen: Some(hash_of(&self.post.draft)),
            at: when.as_ref().and_then(instant),
            state,
            ..self.link.clone()
        };
        if link == self.link {
            return Ok(());
        }
        if accounts_of(engine, &self.post).await?.is_empty() {
            link.state = Followed::Discarded;
        }
        if link.state != Followed::Discarded {
            self.update(call, &mut link, when, signer).await?;
        } else if !self.story.deleted {
            engine.mutate(Mutation::DeletePost { post: self.story.id }).await?;
        }
        if link != self.link {
            // without a base, because merging two computers' hashes would describe neither Story
            engine.save_document(Some(PostStory::id_of(self.story.id)), &link, None).await?;
            engine.announce(&[Tag::Posts, Tag::Jobs, Tag::Documents, Tag::Media], Origin::Scheduler);
        }
        Ok(())
    }

    /// Brings the Story up to `link`. `when` is the post's time.
    #[boxed::boxed]
    async fn update(
        &mut self,
        call: &Call,
        link: &mut PostStory,
        when: Option<When>,
        signer: Signer,
    ) -> Result<(), ApiError> {
        let engine = &*call.engine;
        let id = self.story.id;
        if self.story.deleted {
            engine.mutate(Mutation::RestorePost { post: id, as_draft: true, keys: engine.fresh_keys(1)? }).await?;
            self.story = engine.live_post(id).await?;
        }
        let was_scheduled = self.story.schedule.is_some();
        // a person may have moved the Story
        let own_time = time_of(engine, &self.story).await?.filter(|_| link.at == self.link.at);
        let is_out = link.state == Followed::Signed && link.at.is_some_and(|at| at <= engine.now());
        let time = own_time.or_else(|| when.map(|when| time_after(engine, &when, is_out)));

        let is_stopped = link.state == Followed::Draft && self.link.state == Followed::Signed;
        if is_stopped || link.at != self.link.at {
            self.stop(call).await?;
        }
        if link.seen != self.link.seen {
            self.edit(call, link).await?;
        }
        self.plan(engine, link, time.as_ref()).await?;

        // one that a person took out of the schedule stays out
        let is_due = link.state == Followed::Signed && (was_scheduled || self.link.state != Followed::Signed);
        let Some(time) = time.filter(|_| is_due && self.story.schedule.is_none()) else { return Ok(()) };
        let is_own = self.post.sign_off.as_ref().is_some_and(|sign_off| sign_off.by == engine.context().actor);
        if signer == Signer::OfPost && !is_own {
            link.state = Followed::Draft;
            return Ok(());
        }
        let seen = BTreeMap::from([(id, self.story.seen())]);
        let change = PostsChange::MoveTo { when: time };
        match engine.mutate(Mutation::ChangePosts { posts: vec![id], change, seen, keys: engine.fresh_keys(1)? }).await
        {
            // it stays a draft, and its editor says why
            Err(error) if error.reject.is_some() => Ok(()),
            done => done.map(drop),
        }
    }

    /// Makes the Story a draft, which also takes it back from a scheduler.
    async fn stop(&mut self, call: &Call) -> Result<(), ApiError> {
        if self.story.schedule.is_some() {
            call.run(UnschedulePost { post: self.story.id }).await?;
            self.story = call.engine.live_post(self.story.id).await?;
        }
        Ok(())
    }

    /// Gives the Story what has changed of the post's picture and reach. What can't be drawn leaves it blank, so that it
    /// can't be scheduled with its old words.
    #[boxed::boxed]
    async fn edit(&mut self, call: &Call, link: &mut PostStory) -> Result<(), ApiError> {
        let engine = &*call.engine;
        let accounts = accounts_of(engine, &self.post).await?;
        let mut draft = blank_story(&self.post.draft, &accounts);
        let face = unless_refused(Face::of(engine, &self.post.draft, &accounts).await)?;
        link.reach = Some(hash_of(&draft));
        link.picture = face.as_ref().map(hash_of);
        if (link.reach, link.picture) == (self.link.reach, self.link.picture) {
            return Ok(());
        }
        self.stop(call).await?;
        if link.reach == self.link.reach {
            draft.targets.retain(|target| self.story.draft.content_for(target.account).is_some());
        }
        if link.picture == self.link.picture {
            draft.base.parts.clone_from(&self.story.draft.base.parts);
        } else if let Some(face) = face {
            let mut shown = draft.clone();
            draft = unless_refused(face.show(call, &mut shown).await)?.map_or(draft, |()| shown);
        }
        draft.title = self.post.draft.shown_title();
        if draft != self.story.draft {
            let edit = Mutation::EditDraft { post: self.story.id, read: self.story.version, draft, since: None };
            engine.mutate(edit).await?;
            self.story = engine.live_post(self.story.id).await?;
        }
        Ok(())
    }

    /// Puts the Story of a planned post into the plan, with what was confirmed for that post.
    #[boxed::boxed]
    async fn plan(&self, engine: &Engine, link: &PostStory, time: Option<&When>) -> Result<(), ApiError> {
        let Some((source, time)) = stored::find(engine, self.post.id).await?.zip(time) else { return Ok(()) };
        let post = self.story.id;
        let id = PlannedDraft::id(post);
        let base = engine.document::<PlannedDraft>(id).await?.map(|stored| stored.text);
        let mut planned = base.clone().unwrap_or_default();
        if base.is_none() || (link.reach, link.picture) != (self.link.reach, self.link.picture) {
            let Topic { source, origin, url, .. } = source.proposal.topic.clone();
            planned.proposals = vec![Proposal {
                topic: Topic { source, origin, url, ..Topic::default() },
                text: String::new(),
                hash: Proposal::hash_of(&self.story.draft),
                picture: Some(PictureKind::Card),
                model: String::new(),
                problems: Vec::new(),
                warnings: Vec::new(),
            }];
            // a person asked for it, and its post has the warnings
            planned.kept = true;
        }
        let persona = Some(source.persona);
        let planned = PlannedDraft { persona, post: Some(post), when: Some(time.clone()), ..planned };
        if base.as_ref() != Some(&planned) {
            engine.save_document(Some(id), &planned, base.as_ref()).await?;
        }
        let Some(proposal) = planned.proposals.last().map(ChosenPicture::text_of) else { return Ok(()) };
        let confirmed = source.findings().filter(|finding| matches!(finding, Finding::Confirmed { .. }));
        Findings { persona, post, proposal }.add(engine, confirmed.cloned().collect()).await.map(drop)
    }
}
