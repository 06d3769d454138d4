//! Remote scheduling: the account's option, the ticket for a copy, and what became of the copy.

use super::approvals::organisation;
use super::delivery::{is_approved, may_go, only_signed, publishes};
use super::posts::finish;
use super::{Context, Decided, View, missed_stops};
use crate::account::Account;
use crate::job::{Job, JobState, RemoteChange, RemoteCopy, RemoteStep};
use crate::post::Post;
use crate::record::{Key, Record};
use crate::reject::Reject;
use crate::schedule::Schedule;
use crate::team::Right;

pub(super) fn apply(context: &Context, set: View<'_>, change: &RemoteChange) -> Decided {
    let (job, key, step) = match change {
        RemoteChange::Set { account, enabled } => {
            let account = Account { remote_scheduling: *enabled, ..set.account(*account)?.clone() };
            return Ok(vec![Record::Account(account)]);
        }
        RemoteChange::Step { job, key, step } => (set.job(*job)?, key, step),
    };
    set.need([Key::Post(job.post), Key::Account(job.account)])?;
    let (post, account) = (set.post(job.post)?, set.account(job.account)?);
    if *step != RemoteStep::Abandon && !may_have_login(set, job, key)? {
        return Err(Reject::NotPermitted.into());
    }
    // an organisation's server knows what went out, unless it was restored together with the account's publisher
    if matches!(step, RemoteStep::Restored { .. })
        && let Some(organisation) = organisation(set)?
        && organisation.publisher_of(job.account).is_none_or(|publisher| publisher.person != context.actor)
    {
        return Err(Reject::NotPermitted.into());
    }
    let mut changed = if let RemoteStep::Begin { hash, request } = step {
        may_begin(set, job, post, account)?;
        if *hash != job.hash {
            return Err(Reject::ChangedAfterSignOff.into());
        }
        job.clone().with_copy(RemoteCopy {
            key: key.clone(),
            request: request.clone(),
            hash: *hash,
            due_at: job.due_at,
            sent_at: context.now,
            sent_by: context.actor,
            id: None,
            withdrawing: false,
        })?
    } else if set.is_after_0_6() && job.is_published_as(key) {
        job.clone().corrected(step, context.now)?
    } else if let Some(stray) = job.strays.iter().find(|stray| stray.remote_copy.key == *key) {
        let copy = &stray.remote_copy;
        let outdated = post.deleted || post.current_hash() != Some(copy.hash) || !post.is_true_at(copy.due_at);
        only_signed(post, job.clone().follow_stray(key, step, outdated, context.now)?, context.now)?
    } else {
        let outdated = job.has_outdated_copy(post, account, is_approved(set, post, job)?);
        job.clone().follow_copy(key, step, outdated, context.now)?
    };
    let published = match step {
        RemoteStep::Published { .. } => job.copies().find(|copy| copy.key == *key),
        RemoteStep::Restored { found: Some(_) } => job.remote_copy.as_deref(),
        _ => None,
    };
    if let Some(copy) = published.filter(|_| job.remote().is_none()) {
        changed.missed_stop = missed_stops::of_copy(set, post, job, copy)?.or(changed.missed_stop);
    }
    // news of a stray that isn't the delivery says nothing about the post's time
    let is_dated = changed.remote() != job.remote() || job.strays.iter().all(|stray| stray.remote_copy.key != *key);
    finish(set, if is_dated { dated(post, &changed) } else { post.clone() }, vec![changed])
}

/// The lead time is the publisher's to check: a restored server must accept a resent ticket however late.
fn may_begin(set: View<'_>, job: &Job, post: &Post, account: &Account) -> Decided<()> {
    publishes(set, job.id)?;
    may_go(set, post, job, job.due_at)?;
    if job.state != JobState::Scheduled || !job.is_one_request(account) {
        return Err(Reject::JobIs { state: job.state }.into());
    }
    if !account.remote_scheduling || !account.can_publish() || post.is_manual_for(account) {
        return Err(Reject::AccountUnavailable { account: account.id }.into());
    }
    Ok(())
}

/// Only somebody who can ask the scheduler is believed. A false "withdrawn" would publish the post twice.
fn may_have_login(set: View<'_>, job: &Job, key: &str) -> Decided<bool> {
    let Some(organisation) = organisation(set)? else { return Ok(true) };
    let actor = set.context().actor;
    Ok(job.remote_copy.as_ref().is_some_and(|copy| copy.sent_by == actor)
        || job.strays.iter().any(|stray| stray.remote_copy.sent_by == actor && stray.remote_copy.key == key)
        || organisation.publisher_of(job.account).is_some_and(|publisher| publisher.person == actor)
        || set.member(actor)?.may(Right::Accounts, &organisation.roles))
}

/// A post that was moved or unscheduled too late gets its time back, unless other deliveries go by the new one.
fn dated(post: &Post, job: &Job) -> Post {
    let zone = match &post.schedule {
        None if job.begun() => "UTC",
        Some(moved) if job.is_out() && moved.at != job.due_at && post.deliveries.len() == 1 => moved.zone.as_str(),
        _ => return post.clone(),
    };
    Post { schedule: Schedule::at_instant(job.due_at, zone).ok(), ..post.clone() }
}
