//! Tells the posts that certainly didn't go out from all others.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::missed::NotMovedBecause;
use domain::clearance::Obstacle;
use domain::id::{JobId, PostId};
use domain::job::{Job, JobState};
use domain::post::{Post, PostStatus};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_core::lines::Accounts;
use engine_core::restore::pending::pending;
use engine_delivery::clearance::obstacles;
use engine_delivery::handed_out;
use engine_delivery::replaced::Others;
use jiff::Timestamp;

use super::{Missed, cutoff, outdated};

/// Ids in one query.
const CHUNK: usize = 1_000;

type Verdict = Result<Missed, NotMovedBecause>;

fn may_be_out(job: &Job) -> bool {
    // a network's refusal is definite, although a request was sent
    let was_sent = job.begun() && job.state != JobState::Refused;
    was_sent || job.remote().is_some() || job.may_be_live() || job.copies().next().is_some() || !job.similar.is_empty()
}

/// What is known beside the jobs.
struct Known {
    accounts: Accounts,
    /// They went to a phone or were saved as files.
    handed_out: BTreeSet<JobId>,
    posted_early: BTreeSet<JobId>,
    /// A backup doesn't know what the original sent later.
    is_restored: bool,
}

impl Known {
    /// Whether a person posts this delivery, if it can move.
    fn is_manual(&self, post: &Post, job: &Job) -> Result<bool, NotMovedBecause> {
        let account = self.accounts.get(&job.account).ok_or(NotMovedBecause::Stopped)?;
        let is_manual = post.is_manual_for(account);
        let was_with_person = job.state == JobState::Handed || self.handed_out.contains(&job.id);
        // its account was connected since, so Sendoff would publish what a person may have posted
        if (was_with_person && !is_manual) || self.posted_early.contains(&job.id) {
            return Err(NotMovedBecause::MayBeOut);
        }
        let waits = matches!(job.state, JobState::Missed | JobState::Handed);
        if waits && (is_manual || account.can_publish()) { Ok(is_manual) } else { Err(NotMovedBecause::Stopped) }
    }

    /// The post's deliveries, and the manual ones among them.
    fn deliveries(&self, post: &Post, jobs: &[&Job]) -> Result<(Vec<JobId>, Vec<JobId>), NotMovedBecause> {
        if self.is_restored || jobs.iter().any(|job| may_be_out(job)) {
            return Err(NotMovedBecause::MayBeOut);
        }
        let mut all = Vec::new();
        let mut manual = Vec::new();
        for target in &post.draft.targets {
            let job = jobs.iter().find(|job| job.account == target.account).ok_or(NotMovedBecause::Stopped)?;
            all.push(job.id);
            manual.extend(self.is_manual(post, job)?.then_some(job.id));
        }
        Ok((all, manual))
    }
}

/// Says of each post whether it may move. A copy that is due before `until` keeps it from moving.
#[boxed::boxed]
pub(super) async fn sort(
    engine: &Engine,
    posts: Vec<Post>,
    until: Timestamp,
) -> Result<Vec<(PostId, Verdict)>, ApiError> {
    if posts.is_empty() {
        return Ok(Vec::new());
    }
    let ids: Vec<PostId> = posts.iter().map(|post| post.id).collect();
    let jobs = engine.store.jobs_of_posts(&ids).await.map_err(storage)?;
    let job_ids: Vec<JobId> = jobs.iter().map(|job| job.id).collect();
    let known = Known {
        accounts: engine.accounts().await?,
        handed_out: handed_out::among(engine, &job_ids).await?,
        posted_early: handed_out::posted_early(engine).await?,
        is_restored: pending(engine).await?.is_some(),
    };
    let obstacles = obstacles(engine, &Vec::from_iter(&posts)).await?;
    let unsent: Vec<Job> = jobs.iter().filter(|job| !may_be_out(job)).cloned().collect();
    let others = Others::read(engine, &unsent).await?;
    let verdict = |post: Post| -> Verdict {
        let own: Vec<&Job> = jobs.iter().filter(|job| job.post == post.id).collect();
        let (jobs, manual) = known.deliveries(&post, &own)?;
        // its days are judged with its new time
        let obstacle = obstacles.of_post(post.id).filter(|one| !matches!(one, Obstacle::OutsideDays(_)));
        if post.held || !post.is_signed() || obstacle.is_some() {
            return Err(NotMovedBecause::Stopped);
        }
        let mut wanted = own.iter().filter(|job| jobs.contains(&job.id));
        if wanted.any(|job| others.replace(&post, job) || others.repeat(&post, job, until)) {
            return Err(NotMovedBecause::Repeated);
        }
        let from = post.schedule.clone().ok_or(NotMovedBecause::NotMissed)?;
        Ok(Missed { true_days: post.draft.days, post, from, jobs, manual })
    };
    let mut verdicts: Vec<(PostId, Verdict)> = posts.into_iter().map(|post| (post.id, verdict(post))).collect();
    for (_, verdict) in &mut verdicts {
        let Ok(missed) = verdict else { continue };
        missed.true_days = outdated::true_days(engine, &missed.post, missed.from.local.date()).await?;
    }
    Ok(verdicts)
}

/// Those of these posts that were due on an earlier day, and of which no delivery is known to be out or in doubt.
#[boxed::boxed]
pub async fn never_sent(engine: &Engine, posts: &[&Post]) -> Result<BTreeSet<PostId>, ApiError> {
    let cutoff = cutoff(engine);
    let is_overdue = |post: &&&Post| {
        post.status != PostStatus::Published && post.schedule.as_ref().is_some_and(|time| time.at < cutoff)
    };
    let mut unsent: BTreeSet<PostId> = posts.iter().filter(is_overdue).map(|post| post.id).collect();
    let ids: Vec<PostId> = unsent.iter().copied().collect();
    for ids in ids.chunks(CHUNK) {
        for job in engine.store.jobs_of_posts(ids).await.map_err(storage)? {
            if may_be_out(&job) {
                unsent.remove(&job.post);
            }
        }
    }
    Ok(unsent)
}
