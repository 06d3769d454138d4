//! What the command line needs beside the commands.

use contract::ApiError;
use domain::id::{AccountId, OrganisationId, PostId};
use domain::job::{DAY_S, Job, JobState, plus};
use domain::network::Network;
use domain::network::options::OptionValue;
use domain::post::{Content, Draft, Post};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_core::locks::FileLock;
use jiff::Timestamp;

use crate::Host;

const HOUR_S: i64 = 60 * 60;
/// An unfinished post is looked for this far back, and a queued one this far ahead.
const BACK_S: i64 = 30 * DAY_S;
const AHEAD_S: i64 = 5 * 366 * DAY_S;
/// A run takes a while from reading its time to saving its post, above all with a video.
const SAME_DELAY_S: i64 = 5 * 60;

/// When a script wants its post to go out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Wanted {
    Now,
    At(Timestamp),
    /// A time that was given as a delay, so that each run arrives at another.
    In {
        seconds: i64,
    },
    Queue,
}

impl Host {
    /// Whether this process has changed something that other publishers must hear of, since the last call.
    pub fn take_unannounced(&self) -> bool {
        engine_core::unannounced::take(&self.0.open_call(0).engine)
    }

    /// # Errors
    /// The organisation that scripts work in has left this computer.
    pub async fn require_workspace_of_scripts(&self) -> Result<(), ApiError> {
        self.0.teams().require_workspace_of_scripts().await
    }

    /// Makes this process alone work in an organisation, or in the personal workspace.
    ///
    /// # Errors
    /// The organisation isn't open on this computer.
    pub fn pin_workspace(&self, organisation: Option<OrganisationId>) -> Result<(), ApiError> {
        self.0.teams().pin(organisation)
    }

    /// Hold it from looking for [earlier deliveries](Self::earlier_deliveries) until the post is scheduled.
    ///
    /// # Errors
    /// Another process keeps it for too long.
    pub async fn take_turn_to_post(&self) -> Result<FileLock, ApiError> {
        FileLock::take(&self.0.open_call(0).engine.folder.join("post.lock")).await
    }

    /// For each of the draft's accounts, the delivery that it would repeat, if there is one.
    ///
    /// # Errors
    /// The workspace can't be read.
    pub async fn earlier_deliveries(&self, draft: &Draft, wanted: Wanted) -> Result<Vec<Job>, ApiError> {
        let engine = self.0.open_call(0).engine;
        let mut found = Vec::new();
        for target in &draft.targets {
            if let Some(content) = draft.content_for(target.account) {
                found.extend(Box::pin(earlier(&engine, target.account, content, wanted)).await?);
            }
        }
        Ok(found)
    }
}

async fn earlier(
    engine: &Engine,
    account: AccountId,
    content: &Content,
    wanted: Wanted,
) -> Result<Option<Job>, ApiError> {
    let now = engine.now();
    let until = match wanted {
        Wanted::Now => now,
        Wanted::At(at) => at.max(now),
        Wanted::In { seconds } => plus(now, seconds),
        Wanted::Queue => plus(now, AHEAD_S),
    };
    let jobs = engine.store.jobs_of_account(account, plus(now, -BACK_S), plus(until, SAME_DELAY_S)).await;
    let mut jobs = jobs.map_err(storage)?;
    jobs.extend(engine.store.jobs_sent_since(account, plus(now, -HOUR_S)).await.map_err(storage)?);
    jobs.retain(|job| job.post.is_original() && (is_under_way(job) || went_out_lately(job, now) || has_failed(job)));
    let posts: Vec<PostId> = jobs.iter().map(|job| job.post).collect();
    let posts = engine.store.posts(&posts).await.map_err(storage)?;
    jobs.retain(|job| {
        posts.get(&job.post).is_some_and(|post| {
            // a failed post that was corrected in any way is sent as a new one
            let fits = |theirs: &Content| if has_failed(job) { theirs == content } else { is_same(content, theirs) };
            post.draft.content_for(account).is_some_and(fits) && is_repeated(job, post, wanted, now)
        })
    });
    // a failed one is tried again only if no other has taken its place
    Ok(jobs.into_iter().max_by_key(|job| (went_out_lately(job, now), is_under_way(job), job.due_at)))
}

fn is_repeated(job: &Job, post: &Post, wanted: Wanted, now: Timestamp) -> bool {
    if went_out_lately(job, now) {
        return true;
    }
    if has_failed(job) {
        return wanted == Wanted::Now
            && !post.deleted
            && post.sign_off.is_some()
            && post.current_hash() == Some(job.hash);
    }
    job.due_at <= now
        || match wanted {
            Wanted::Now => false,
            Wanted::At(at) => job.due_at == at,
            Wanted::In { seconds } => {
                let delay = job.due_at.as_second() - post.created_at.as_second();
                post.created_at > plus(now, -HOUR_S) && (delay - seconds).abs() <= SAME_DELAY_S
            }
            Wanted::Queue => true,
        }
}

/// It will go out, or may have.
fn is_under_way(job: &Job) -> bool {
    job.state.is_open() || matches!(job.state, JobState::Held | JobState::Handed | JobState::Unsure)
}

fn went_out_lately(job: &Job, now: Timestamp) -> bool {
    job.is_out() && job.taken_down_at.is_none() && job.finished_at.unwrap_or(job.due_at) > plus(now, -HOUR_S)
}

fn has_failed(job: &Job) -> bool {
    matches!(job.state, JobState::Refused | JobState::Missed)
}

/// Another option makes another post, such as one for another subreddit.
fn is_same(one: &Content, other: &Content) -> bool {
    one.says_the_same(other) && published_options(one).eq(published_options(other))
}

fn published_options(content: &Content) -> impl Iterator<Item = (Network, &str, &OptionValue)> {
    let own = [domain::text::waiver::KEY, domain::reminder::KEY];
    content.options.iter().filter(move |(_, key, _)| !own.contains(key))
}
