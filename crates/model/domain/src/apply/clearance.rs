//! The one function that says whether a delivery may go: sign-off, chains and their guests, clients, holds and days.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;

use super::approvals::{self, approval};
use super::clients::Clients;
use super::delivery::is_signed;
use super::{Context, Decided, Halt, Step, View};
use crate::approval::Approval;
use crate::clearance::{Found, Obstacle, Obstacles};
use crate::id::{AccountId, JobId};
use crate::job::{Job, JobState};
use crate::post::Post;
use crate::record::{Key, WorkingSet};

/// What keeps each of these posts from each of its accounts, or the records that must be loaded first. It is the same whoever asks.
pub fn obstacles(context: &Context, set: &WorkingSet, posts: &[&Post]) -> Step<Obstacles> {
    let view = View::all(context, set);
    let mut found = Obstacles::default();
    let mut clients = Clients::default();
    if let Err(Halt::Need(keys)) = load(view, posts) {
        return Step::Need(keys);
    }
    for post in posts {
        let mut of_post = BTreeMap::new();
        for account in accounts(post) {
            let job = view.job(JobId::of(post.id, account)).ok();
            let is_target = post.draft.targets.iter().any(|target| target.account == account);
            let is_pending = job.is_some_and(|job| job.state.is_open() || job.state == JobState::Handed);
            if job.is_some_and(Job::is_out) || !(is_target || is_pending) {
                continue;
            }
            match find(view, &mut clients, post, account, job) {
                Ok(found) => {
                    let by_days =
                        || outside_days(post, job?, context.now).map(|gravest| Found { gravest, of_client: None });
                    let found = found.or_else(|| unseen_chain(view, post, job)).or_else(by_days);
                    of_post.extend(found.map(|found| (account, found)))
                }
                Err(Halt::Need(keys)) => return Step::Need(keys),
                // a record that it depends on is gone
                Err(Halt::Reject(_)) => {
                    of_post.extend([(account, Found { gravest: Obstacle::Deleted, of_client: None })])
                }
            }
        }
        found.0.insert(post.id, of_post);
    }
    Step::Done(found)
}

/// Judges a delivery that goes out at its time, but not before `earliest`. A thread whose first part is out is finished.
pub(super) fn outside_days(post: &Post, job: &Job, earliest: Timestamp) -> Option<Obstacle> {
    let may_go = job.remote().is_some() || post.is_true_at(job.due_at.max(earliest));
    (!may_go).then_some(Obstacle::OutsideDays(post.draft.days))
}

/// An account that was taken off a scheduled post keeps its delivery until the next sign-off.
fn accounts(post: &Post) -> BTreeSet<AccountId> {
    post.draft.targets.iter().map(|target| target.account).chain(post.deliveries.iter().copied()).collect()
}

/// A limited member's computer may lack the account that a chain covers. Then only the status from the server says that it waits.
fn unseen_chain(view: View<'_>, post: &Post, job: Option<&Job>) -> Option<Found> {
    let lacks_account = post.draft.targets.iter().any(|target| view.get(Key::Account(target.account)) == Some(None));
    let waits = lacks_account && post.status.is_in_review() && !job.is_some_and(Job::begun);
    waits.then_some(Found { gravest: Obstacle::Team(Approval::Waiting), of_client: None })
}

/// Asks for the records of all posts at once, because each request starts the work again.
fn load(view: View<'_>, posts: &[&Post]) -> Decided<()> {
    view.need(posts.iter().flat_map(|post| {
        accounts(post).into_iter().flat_map(|account| [Key::Account(account), Key::Job(JobId::of(post.id, account))])
    }))?;
    super::clients::load(view, posts)?;
    approvals::load(view, posts.iter().copied())
}

/// The obstacles of one delivery. A draft has no `job`.
pub(super) fn find(
    view: View<'_>,
    clients: &mut Clients,
    post: &Post,
    account: AccountId,
    job: Option<&Job>,
) -> Decided<Option<Found>> {
    // a client can't stop a thread halfway
    let of_client = if job.is_some_and(Job::begun) { None } else { clients.obstacle(view, &[], post, account)? };
    Ok(gravest(view, post, job, of_client)?.map(|gravest| Found { gravest, of_client }))
}

fn gravest(view: View<'_>, post: &Post, job: Option<&Job>, of_client: Option<Obstacle>) -> Decided<Option<Obstacle>> {
    if post.deleted {
        return Ok(Some(Obstacle::Deleted));
    }
    if matches!(of_client, Some(Obstacle::ClientRejected { .. })) {
        return Ok(of_client);
    }
    if post.sign_off.is_none() {
        return Ok(Some(Obstacle::NotSignedOff));
    }
    if post.merge.is_some() {
        return Ok(Some(Obstacle::MergeUnread));
    }
    let Some(job) = job.filter(|job| is_signed(post, job.hash)) else {
        return Ok(Some(Obstacle::ChangedAfterSignOff));
    };
    if job.begun() && job.granted == Some(job.hash) {
        return Ok(None);
    }
    let team = approval(view, post)?;
    if !team.lets_go() {
        return Ok(Some(Obstacle::Team(team)));
    }
    Ok(of_client.or((post.held && !job.begun()).then_some(Obstacle::Held)))
}
