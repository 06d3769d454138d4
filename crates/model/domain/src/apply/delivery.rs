//! Deliveries: the steps of the publish machine that the publisher, or a person, asks for.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::approvals::{approval, organisation};
use super::posts::{as_seen, finish, job_ids, jobs_with};
use super::{Context, Decided, View, clearance, clients};
use crate::account::Account;
use crate::clearance::Obstacle;
use crate::hash::ContentHash;
use crate::id::{AccountId, JobId, PersonId};
use crate::job::{Decision, Job, JobPart, JobState, Lookup, Outcome, Plan, Reason, Repeat, plus};
use crate::mutation::{Mutation, PartKeys};
use crate::network::Network;
use crate::post::{Post, SignOff};
use crate::record::{Key, Record};
use crate::reject::Reject;
use crate::team::Right;

pub(super) fn apply(context: &Context, set: View<'_>, mutation: &Mutation) -> Decided {
    let now = context.now;
    crate::job::check(mutation)?;
    if let Mutation::Claim { job } | Mutation::Prepare { job, .. } | Mutation::BeginSend { job, .. } = mutation {
        publishes(set, *job)?;
    }
    let (job, changed) = match mutation {
        _ if let Some(out) = out_since_backup(context, set, mutation)? => (out.id, out),
        Mutation::Claim { job } => (*job, load(set, *job)?.claim(now)?),
        Mutation::Prepare { job, fence, request } => {
            (*job, load(set, *job)?.prepare(*fence, request.clone(), publisher(context), now)?)
        }
        Mutation::BeginSend { job, fence } => (*job, begin_send(context, set, *job, *fence)?),
        Mutation::Report { job, attempt, outcome } => {
            (*job, context.release.before_report(load(set, *job)?).report(*attempt, outcome.clone(), now)?)
        }
        Mutation::LoseAnswer { job, reason } => (*job, load(set, *job)?.lose_answer(reason.clone(), now)?),
        Mutation::LookedUp { job, found } => (*job, looked_up(context, set, *job, found)?),
        Mutation::Release { job, fence, not_before, reason } => {
            (*job, load(set, *job)?.release(*fence, *not_before, reason.clone())?)
        }
        Mutation::HandOver { job } => (*job, hand_over(context, set, *job)?),
        Mutation::ScheduleAgain { job } => (*job, schedule_again(set, *job)?),
        Mutation::Miss { job, reason } => (*job, load(set, *job)?.miss(now, reason.clone())?),
        Mutation::Stop { job, reason } => (*job, load(set, *job)?.stop(reason.clone(), now)?),
        Mutation::Decide { job, decision, seen, keys } => return decide(context, set, *job, decision, *seen, *keys),
        Mutation::RemoteScheduling(change) => return super::remote_scheduling::apply(context, set, change),
        _ => return Err(Reject::NotFound.into()),
    };
    let backs_off = matches!(mutation, Mutation::Report { .. } | Mutation::Release { .. }) && set.is_after_0_4();
    let is_out = matches!(mutation, Mutation::Report { outcome: Outcome::Published { .. }, .. });
    let changed = if backs_off && !is_out { changed.backing_off(set.job(job)?, now) } else { changed };
    let post = set.post(set.job(job)?.post)?;
    set.need(job_ids(post).map(Key::Job))?;
    finish(set, post.clone(), vec![not_while_held(post, only_signed(post, changed, now)?)?])
}

/// A server that came back from a backup hears again what its publishers did since, and refuses their tickets now: it is too late for them.
/// What they made is there all the same, and must not be offered as missed. Only those are heard who can have the sign-in of an account.
fn out_since_backup(context: &Context, set: View<'_>, mutation: &Mutation) -> Decided<Option<Job>> {
    let (id, remote, attempt) = match mutation {
        Mutation::Report { job, attempt, outcome: Outcome::Published { remote } } => (*job, remote, Some(*attempt)),
        Mutation::LookedUp { job, found: Lookup::Found { remote } } => (*job, remote, None),
        _ => return Ok(None),
    };
    let job = set.job(id)?;
    let Some(organisation) = organisation(set)? else { return Ok(None) };
    if !job.has_no_ticket_for(remote, attempt) || !set.member(context.actor)?.may(Right::Accounts, &organisation.roles)
    {
        return Ok(None);
    }
    let post = set.post(job.post)?;
    let may_go = job.due_at <= context.now && is_signed(post, job.hash) && is_approved(set, post, job)?;
    Ok(Some(job.clone().out_without_ticket(remote.clone(), may_go, context.now)))
}

/// What came back unsent while its post was put on hold waits with it. What has begun is brought to its end.
fn not_while_held(post: &Post, job: Job) -> Result<Job, Reject> {
    if post.held && job.state == JobState::Scheduled && !job.begun() { job.hold() } else { Ok(job) }
}

/// The rest of a thread follows the part that was found there, unless the text was changed or deleted while that was not
/// known: then nobody signed what would follow, and a person is asked.
pub(super) fn only_signed(post: &Post, job: Job, now: Timestamp) -> Result<Job, Reject> {
    let rest = job.state == JobState::Scheduled && job.begun() && first_ticket(&job).is_none();
    if rest && !is_signed(post, job.hash) { job.stop(Reason::ChangedAfterSignOff, now) } else { Ok(job) }
}

/// What stands there is what was signed off, and what the job was made for.
pub(super) fn is_signed(post: &Post, hash: ContentHash) -> bool {
    !post.deleted
        && post.sign_off.as_ref().is_some_and(|sign_off| sign_off.hash == hash)
        && post.current_hash() == Some(hash)
}

/// Refuses a delivery that has an obstacle. It would go out at its time, but not before `earliest`.
pub(super) fn may_go(set: View<'_>, post: &Post, job: &Job, earliest: Timestamp) -> Decided<()> {
    let found = clearance::find(set, &mut clients::Clients::default(), post, job.account, Some(job))?;
    match found.map(|found| found.gravest).or_else(|| clearance::outside_days(post, job, earliest)) {
        // until 0.5, the job's own state kept a held post from a person or a scheduler
        Some(Obstacle::Held) if !set.is_after_0_5() => Ok(()),
        Some(obstacle) => Err(obstacle.reject().into()),
        None => super::pause::refuse_while_paused(set, job),
    }
}

/// By the team's approvers, and by the client. A client can't stop a thread halfway.
pub(super) fn is_approved(set: View<'_>, post: &Post, job: &Job) -> Decided<bool> {
    Ok(approval(set, post)?.lets_go() && (job.begun() || clients::agree(set, post, job.account)?))
}

/// An account that was entrusted to a publisher is nobody else's. What somebody had taken on before is the publisher's once that lease
/// ends, and what they had sent before they still report.
pub(super) fn publishes(set: View<'_>, job: JobId) -> Decided<()> {
    let Some(organisation) = organisation(set)? else { return Ok(()) };
    match organisation.publisher_of(set.job(job)?.account) {
        Some(publisher) if publisher.person != set.context().actor => Err(Reject::LeaseHeld.into()),
        _ => Ok(()),
    }
}

/// No step of a delivery from here applies while a remote scheduler may have the post.
fn load(set: View<'_>, job: JobId) -> Decided<Job> {
    let job = set.job(job)?;
    if job.remote_copy.is_some() { Err(Reject::LeaseHeld.into()) } else { Ok(job.clone()) }
}

/// The ticket: in the transaction that issues it, the sign-off, the account and the time are checked once more.
fn begin_send(context: &Context, set: View<'_>, id: JobId, fence: u32) -> Decided<Job> {
    let job = set.job(id)?;
    set.need([Key::Post(job.post), Key::Account(job.account)])?;
    let post = set.post(job.post)?;
    let account = set.account(job.account)?;
    may_go(set, post, job, context.now)?;
    if !account.can_publish() || post.is_manual_for(account) {
        return Err(Reject::AccountUnavailable { account: account.id }.into());
    }
    if post.id.is_repost() {
        super::reposts::may_go(set, post, job, account)?;
    }
    // a repeat under a key that the network forgot would be a second post, and one that is too late is asked about
    if first_ticket(job).is_some() && matches!(repeat(context, job, account), Repeat::Unsafe | Repeat::AskFrom(_)) {
        return Err(Reject::TooLate.into());
    }
    Ok(job.clone().begin_send(fence, publisher(context), context.now)?)
}

/// Who publishes, where it could be somebody else.
fn publisher(context: &Context) -> Option<PersonId> {
    context.authority.organisation().map(|_| context.actor)
}

/// What a person is handed is what was signed off, as it is for what the program sends.
fn hand_over(context: &Context, set: View<'_>, id: JobId) -> Decided<Job> {
    let job = set.job(id)?;
    set.need([Key::Post(job.post), Key::Account(job.account)])?;
    let (post, account) = (set.post(job.post)?, set.account(job.account)?);
    may_go(set, post, job, context.now)?;
    if account.removed || !post.is_manual_for(account) {
        return Err(Reject::AccountUnavailable { account: account.id }.into());
    }
    let job = load(set, id)?;
    // a publisher of version 0.4 claims a reminder before it finds that it can't send it
    let is_claimed = job.state == JobState::Claimed && !account.is_by_hand();
    Ok(if is_claimed { job.take_back(context.now)? } else { job }.hand_over(context.now)?)
}

/// Only while the post is still scheduled for that time. The ticket checks the rest.
fn schedule_again(set: View<'_>, id: JobId) -> Decided<Job> {
    let job = load(set, id)?;
    let post = set.post(job.post)?;
    if post.deleted || post.schedule.as_ref().is_none_or(|schedule| schedule.at != job.due_at) {
        return Err(Reject::NotScheduled.into());
    }
    Ok(job.schedule_again(set.context().now)?)
}

/// Nobody goes on being asked to post what may not go any more. It is handed over again once it may.
pub(super) fn take_back_handed(set: View<'_>, post: &Post, jobs: &mut Vec<Job>) -> Decided<()> {
    let handed: Vec<Job> =
        jobs_with(set, post, jobs)?.into_iter().filter(|job| job.state == JobState::Handed).cloned().collect();
    if handed.is_empty() || approval(set, post)?.lets_go() {
        return Ok(());
    }
    jobs.retain(|job| job.state != JobState::Handed);
    for job in handed {
        jobs.push(Job { reason: Some(Reason::NotApproved), ..job.take_back(set.context().now)? });
    }
    Ok(())
}

/// When the next part was sent for the first time, if it ever was.
fn first_ticket(job: &Job) -> Option<Timestamp> {
    job.next_part().and_then(|next| job.parts.get(next)).and_then(|part| part.first_ticket_at)
}

/// How far a clock may seem to go back without having been set.
const CLOCK_SLACK_S: i64 = 60;

/// A repeat under the same key is safe on a server that honours keys, as long as it remembers this one, and once it is not at work on the last
/// request any more. A post of which nothing is out has no more time for it than for its first try: after that nobody expects it.
fn repeat(context: &Context, job: &Job, account: &Account) -> Repeat {
    let (now, network) = (context.now, account.network);
    let Some(ticket) = first_ticket(job) else { return Repeat::Unsafe };
    let alone = job.deadline.map(|deadline| plus(deadline, network.repeat_after_s())).filter(|alone| *alone > now);
    // setting a text again creates nothing, and neither does boosting a status again
    let is_in_place = (job.post.is_edit() && network.edit_rules().is_some_and(|rules| !rules.changes_id))
        || (job.post.is_repost() && network == Network::Mastodon);
    if is_in_place && now <= job.latest_start() {
        return alone.map_or(Repeat::Safe, Repeat::SafeFrom);
    }
    if !account.honours_keys() {
        return alone.filter(|_| now >= plus(ticket, -CLOCK_SLACK_S)).map_or(Repeat::Unsafe, Repeat::AskFrom);
    }
    let in_time = job.remote().is_some() || now <= job.latest_start();
    let safe = if in_time { Repeat::Safe } else { Repeat::Unsafe };
    let Some(lifetime) = network.key_lifetime_s().filter(|_| !planted!(KeyKnownForEver)) else { return safe };
    // a clock that shows a time before the ticket was set: nobody knows how old the key is
    if now > plus(ticket, lifetime) || now < plus(ticket, -CLOCK_SLACK_S) {
        return Repeat::Unsafe;
    }
    alone.map_or(safe, Repeat::SafeFrom)
}

/// A refused or absent lookup after the key's lifetime, or after the grace time, is a person's matter.
fn looked_up(context: &Context, set: View<'_>, id: JobId, found: &Lookup) -> Decided<Job> {
    let job = set.job(id)?;
    let repeat = repeat(context, job, set.account(job.account)?);
    // outside its days, a repeat would get no ticket
    let repeat = match (repeat, clearance::outside_days(set.post(job.post)?, job, context.now)) {
        (Repeat::Safe, Some(_)) => Repeat::Unsafe,
        (Repeat::SafeFrom(at), Some(_)) => Repeat::AskFrom(at),
        (repeat, _) => repeat,
    };
    Ok(job.clone().looked_up(found.clone(), repeat, context.now)?)
}

fn decide(
    context: &Context,
    set: View<'_>,
    id: JobId,
    decision: &Decision,
    seen: Option<ContentHash>,
    keys: PartKeys,
) -> Decided {
    let job = set.job(id)?;
    let post = set.post(job.post)?;
    set.need(job_ids(post).map(Key::Job))?;
    let account = set.whole().find(Key::Account(job.account))?;
    let by_hand = matches!(account, Some(Record::Account(account)) if post.is_manual_for(account));
    let mut changed = job.clone().decide(decision.clone(), by_hand, context.now)?;
    if matches!(decision, Decision::Reopen { .. }) {
        return super::undo::reopened(set, post, changed);
    }
    if *decision != Decision::PublishNow {
        return finish(set, post.clone(), vec![only_signed(post, changed, context.now)?]);
    }
    if post.deleted {
        return Err(Reject::NotFound.into());
    }
    as_seen(context, post, seen)?;
    if post.held {
        return Err(Reject::OnHold.into());
    }
    if post.merge.is_some() {
        return Err(Reject::MergeUnread.into());
    }
    if !clients::agree(set, post, job.account)? {
        return Err(Reject::NotApproved.into());
    }
    if let Some(obstacle) = clearance::outside_days(post, job, context.now) {
        return Err(obstacle.reject().into());
    }
    // whoever signs may speak through each of them
    for delivery in &post.deliveries {
        set.account(*delivery)?;
    }
    // the author's word for what stands there now, for every delivery that is still to come
    let schedule = post.schedule.as_ref().ok_or(Reject::NotScheduled)?;
    let hash = post.current_hash().ok_or(Reject::NotScheduled)?;
    let content = post.draft.content_for(job.account).ok_or(Reject::NoAccounts)?;
    changed.rewrite(JobPart::all_of(content, |n| keys.key(n)), hash)?;
    let mut jobs = vec![changed];
    for other in job_ids(post).filter(|other| *other != id) {
        let other = set.job(other)?;
        // what has begun goes on with what it began with
        if !other.state.before_send() || other.hash == hash || other.begun() {
            continue;
        }
        let mut other = other.clone();
        match post.draft.content_for(other.account) {
            Some(content) => {
                let first = keys_from(jobs.len());
                other.rewrite(JobPart::all_of(content, |n| keys.key(first + n)), hash)?;
                jobs.push(other);
            }
            None => jobs.push(other.cancel(context.now)?),
        }
    }
    // accounts that were added since have no delivery yet, or one that was called off: nobody would miss it
    let mut deliveries: BTreeSet<AccountId> = post.deliveries.iter().copied().collect();
    for target in &post.draft.targets {
        let called_off = match deliveries.insert(target.account) {
            true => None,
            false => match set.job(JobId::of(post.id, target.account))? {
                job if job.state == JobState::Cancelled => Some(job.clone()),
                _ => continue,
            },
        };
        let grace_s = set.account(target.account)?.grace_s;
        let content = post.draft.content_for(target.account).ok_or(Reject::NoAccounts)?;
        let first = keys_from(jobs.len());
        let parts = JobPart::all_of(content, |n| keys.key(first + n));
        let plan = Plan { due_at: schedule.at, grace_s, hash, parts };
        let planned = match called_off {
            Some(job) => job.plan(plan)?,
            None => Job::new(post.id, target.account, plan),
        };
        jobs.push(Job { released_at: Some(context.now), ..planned });
    }
    let sign_off = SignOff { by: context.actor, at: context.now, hash };
    let deliveries = deliveries.into_iter().collect();
    finish(set, Post { sign_off: Some(sign_off), deliveries, ..post.clone() }, jobs)
}

/// Every job of one decision takes its keys from a range of its own.
fn keys_from(job: usize) -> u64 {
    1_000 * job as u64
}
