//! Writing and cancelling edits of published posts, and updating a post when its edit is applied.

use std::collections::BTreeMap;

use super::draft_limits::bounds;
use super::posts::{content_violations, finish, jobs_of, new, sign_off, touched};
use super::{Decided, View, bounded_count};
use crate::account::Account;
use crate::approval::Vote;
use crate::edit::{EDITS_MAX, EditChange, EditOf, NewEdit, Obstacle, obstacle, revision};
use crate::hash::ContentHash;
use crate::id::{AccountId, JobId, PostId};
use crate::job::{Decision, Job, JobState};
use crate::mutation::Mutation;
use crate::post::{Draft, Post, Target};
use crate::record::{Key, Record, WriteSet};
use crate::reject::{Field, Reject};
use crate::schedule::Schedule;
use crate::team::Right;
use crate::text::ImageFacts;

/// How many edits are loaded at a time.
const BATCH: u16 = 10;

pub(super) fn apply(set: View<'_>, change: &EditChange) -> Decided {
    match change {
        EditChange::Write(edit) => write(set, edit),
        EditChange::Cancel { post, revision: seen } => {
            let edit = set.post(*post)?;
            if !post.is_edit() || revision(Some(edit)) != *seen {
                return Err(Reject::NotFound.into());
            }
            let writes = withdraw(set, edit, |_| true)?;
            if writes.is_empty() { Err(Reject::NothingToSend.into()) } else { Ok(writes) }
        }
    }
}

/// Oldest first.
fn edits_of(set: View<'_>, post: PostId) -> Decided<Vec<&Post>> {
    let mut edits = Vec::new();
    for turn in 0..EDITS_MAX {
        if turn.is_multiple_of(BATCH) {
            set.need((turn..turn + BATCH).map(|turn| Key::Post(post.edit(turn))))?;
        }
        let Some(Record::Post(edit)) = set.whole().find(Key::Post(post.edit(turn)))? else { break };
        edits.push(edit);
    }
    set.need(edits.iter().flat_map(|edit| super::posts::job_ids(edit)).map(Key::Job))?;
    Ok(edits)
}

fn changes_part(edit: &Post, part: u16) -> bool {
    edit.draft.edit_of.as_ref().is_some_and(|of| of.part == part)
}

fn write(set: View<'_>, edit: &NewEdit) -> Decided {
    let (context, original) = (set.context(), set.post(edit.post)?);
    if original.deleted || !original.id.is_original() {
        return Err(Reject::NotFound.into());
    }
    let earlier = edits_of(set, original.id)?;
    if revision(earlier.last().copied()) != edit.after {
        return Err(Reject::EditedMeanwhile.into());
    }
    bounded_count(Field::Posts, earlier.len() + 1, EDITS_MAX.into())?;
    let id = original.id.edit(earlier.last().map_or(0, |last| last.id.turn() + 1));
    let schedule = Schedule::at_instant(edit.at.min(context.now), "UTC").map_err(|error| Reject::Schedule { error })?;
    let post = new(context, set, id, &draft(set, original, edit)?)?;
    let mut writes = sign_off(context, set, Post { schedule: Some(schedule), ..post }, edit.keys)?;
    for replaced in earlier.into_iter().filter(|earlier| changes_part(earlier, edit.part)) {
        writes.extend(withdraw(set, replaced, |account| edit.accounts.contains(&account))?);
    }
    Ok(writes)
}

/// Everything but the text comes from the published post, so the same approval chains apply.
fn draft(set: View<'_>, original: &Post, edit: &NewEdit) -> Decided<Draft> {
    bounded_count(Field::Accounts, edit.accounts.len(), Draft::TARGETS_MAX)?;
    bounds(&Draft { mentions: edit.mentions.clone(), ..Draft::default() })?;
    if edit.text.trim().is_empty() {
        return Err(Reject::Empty { field: Field::Text }.into());
    }
    let mut edited = original.draft.clone();
    edited.add_mentions(&edit.mentions);
    for account in &edit.accounts {
        edited.set_text_for(*account, edit.part, &edit.text);
    }
    bounds(&edited)?;
    set.need(edited.images().into_iter().map(Key::Media).chain(edit.accounts.iter().copied().map(Key::Account)))?;
    let (mut before, mut targets) = (BTreeMap::new(), Vec::new());
    for id in edit.accounts.iter().copied() {
        let account = set.account(id)?;
        if let Some(why) = why_not(set, original, account, edit)? {
            return Err(Reject::CannotEdit { network: account.network, why }.into());
        }
        obeys_rules(set, &edited, account, edit.part)?;
        let live = if set.is_after_0_3() {
            set.job(JobId::of(original.id, id))?.live_text(&original.draft, edit.part)
        } else {
            original.draft.text_for(id, edit.part)
        };
        before.insert(id, live.unwrap_or_default().to_owned());
        targets.push(Target { account: id, variant: edited.content_for(id).map(|all| all.only_part(edit.part)) });
    }
    let base = targets.first().and_then(|first| first.variant.clone()).ok_or(Reject::NoAccounts)?;
    for target in &mut targets {
        target.variant.take_if(|variant| *variant == base);
    }
    let edit_of = Some(Box::new(EditOf { post: original.id, part: edit.part, before }));
    // what is online can be corrected on any day
    Ok(Draft { base, targets, edit_of, days: crate::days::Days::ALL, assisted_by: BTreeMap::new(), ..edited })
}

fn why_not(set: View<'_>, original: &Post, account: &Account, edit: &NewEdit) -> Decided<Option<Obstacle>> {
    let (draft, job) = (&original.draft, set.find(Key::Job(JobId::of(original.id, account.id)))?);
    let (Some(Record::Job(job)), Some(content)) = (job, draft.content_for(account.id)) else {
        return Ok(Some(Obstacle::NotPublished));
    };
    // the draft may have been changed for another account after this one was published
    let is_unchanged =
        original.current_hash() == Some(job.hash) && draft.text_for(account.id, edit.part) == Some(edit.text.as_str());
    Ok(obstacle(account, job, content, edit.part, set.context().now)
        .or(draft.changes_fixed_title(account, edit.part, &edit.text).then_some(Obstacle::FixedTitle))
        .or(is_unchanged.then_some(Obstacle::Unchanged)))
}

/// Only the new text is judged. The network has already accepted the files.
fn obeys_rules(set: View<'_>, edited: &Draft, account: &Account, part: u16) -> Result<(), Reject> {
    let (content, part) = (edited.sent_to(account).ok_or(Reject::NoAccounts)?, u32::from(part));
    let broken =
        content_violations(account, &content, |image| Some(ImageFacts::of(set.media(image.media).ok()?, &image.alt)));
    let violations = broken.into_iter().filter(|(at, _)| *at == part).flat_map(|(_, violations)| violations);
    let violations: Vec<_> = violations.filter(|violation| violation.image.is_none()).collect();
    // a logged edit kept the limits of its time
    if violations.is_empty() || !set.is_after_0_5() {
        Ok(())
    } else {
        Err(Reject::BreaksRules { account: account.id, part, violations })
    }
}

/// Ends an edit's unfinished deliveries to some accounts. They are skipped, because a retry on another account revives cancelled ones.
fn withdraw(set: View<'_>, edit: &Post, is_meant: impl Fn(AccountId) -> bool) -> Decided {
    let (now, mut jobs) = (set.context().now, Vec::new());
    for job in jobs_of(set, edit)?.into_iter().filter(|job| is_meant(job.account)) {
        match job.state {
            JobState::Published | JobState::Skipped => {}
            state if state.is_open() && job.has_ticket() => {
                let network = set.account(job.account)?.network;
                return Err(Reject::CannotEdit { network, why: Obstacle::EditInProgress }.into());
            }
            JobState::Unsure => jobs.push(job.clone().decide(Decision::Skip, false, now)?),
            _ => jobs.push(Job { state: JobState::Skipped, ..job.clone().cancel(now)? }),
        }
    }
    if jobs.is_empty() { Ok(WriteSet::new()) } else { finish(set, touched(edit, now), jobs) }
}

/// Runs after every mutation. Those for posts never write an edit, and an edit that was just applied updates its post.
pub(super) fn follow(set: View<'_>, mutation: &Mutation, writes: &mut WriteSet) -> Decided<()> {
    let is_edit = |record: &Record| match record {
        Record::Post(post) => post.id.is_edit() || post.draft.edit_of.is_some(),
        Record::Series(series) => series.draft.edit_of.is_some(),
        _ => false,
    };
    if !writes.iter().any(is_edit) {
        return Ok(());
    }
    let id = match mutation {
        Mutation::EditPublished(_) => return Ok(()),
        // a skipped request could still arrive after the next edit
        Mutation::Decide { job, decision: Decision::Skip, .. } if set.job(*job)?.state.is_open() => {
            return Err(Reject::AlreadySent.into());
        }
        Mutation::Decide { decision: Decision::TakenDown, .. } | Mutation::HandOver { .. } => {
            return Err(Reject::IsEdit.into());
        }
        Mutation::Report { job, .. } | Mutation::LookedUp { job, .. } | Mutation::Decide { job, .. } => *job,
        _ if matches!(mutation.right(), Right::Content | Right::Inbox) => return Err(Reject::IsEdit.into()),
        _ => return Ok(()),
    };
    if let Some(Record::Job(job)) = writes.iter().find(|record| record.key() == Key::Job(id))
        && job.remote() != set.job(id)?.remote()
    {
        let updated = update_original(set, job)?;
        writes.extend(updated);
    }
    Ok(())
}

/// Gives the post its new text and, where an edit changes it, its new id on the network.
fn update_original(set: View<'_>, applied: &Job) -> Decided {
    let (edit, account) = (set.post(applied.post)?, applied.account);
    let (of, text) = edit.draft.edit_of.as_deref().zip(edit.draft.text_for(account, 0)).ok_or(Reject::NotFound)?;
    let Some(Record::Post(old)) = set.find(Key::Post(of.post))? else { return Ok(WriteSet::new()) };
    // the report on an earlier edit can arrive late
    for later in edits_of(set, of.post)?.into_iter().filter(|one| one.id > edit.id && changes_part(one, of.part)) {
        if jobs_of(set, later)?.iter().any(|job| job.account == account && job.is_out()) {
            return Ok(WriteSet::new());
        }
    }
    let mut post = touched(old, set.context().now);
    post.draft.add_mentions(&edit.draft.mentions);
    post.draft.set_text_for(account, of.part, text);
    let mut jobs: Vec<Job> = jobs_of(set, old)?.into_iter().cloned().collect();
    let mut sends_the_same = true;
    for job in &mut jobs {
        if job.account != account && !job.is_out() {
            let other = set.whole().account(job.account)?;
            sends_the_same &= old.draft.sent_to(other) == post.draft.sent_to(other);
        }
        if let Some(part) = job.parts.get(usize::from(of.part)).filter(|_| job.account == account) {
            job.sent_texts.remove(&part.key);
        }
        if job.account == account
            && let Some(remote) = applied.remote().filter(|remote| !remote.id.is_empty())
            && let Some(part) = job.parts.get_mut(usize::from(of.part))
        {
            part.remote = Some(remote.clone());
        }
    }
    if sends_the_same {
        carry_over(old, &mut post, &mut jobs);
    }
    Ok(jobs.into_iter().map(Record::Job).chain([Record::Post(post)]).collect())
}

/// The edit had its own sign-off and approvals, so the post keeps its own, and deliveries to its other accounts go on.
fn carry_over(old: &Post, post: &mut Post, jobs: &mut [Job]) {
    fn hashes(vote: &mut Vote) -> Vec<&mut ContentHash> {
        let mut all = vote.replaces.as_deref_mut().map(hashes).unwrap_or_default();
        all.extend([&mut vote.hash, &mut vote.text]);
        all
    }
    let texts = ContentHash::of_text(&old.draft).zip(ContentHash::of_text(&post.draft));
    let changed = [old.current_hash().zip(post.current_hash()), texts];
    let mut all: Vec<&mut ContentHash> = post.sign_off.iter_mut().map(|sign_off| &mut sign_off.hash).collect();
    if let Some(review) = post.review.as_deref_mut() {
        all.extend(review.votes.iter_mut().flat_map(hashes));
        all.extend(review.read.iter_mut().map(|read| &mut read.hash));
    }
    for job in jobs {
        all.push(&mut job.hash);
        all.extend(job.granted.as_mut());
        all.extend(job.remote_copy.as_mut().map(|copy| &mut copy.hash));
    }
    for hash in all {
        if let Some((_, new)) = changed.iter().flatten().find(|(old, _)| *old == *hash) {
            *hash = *new;
        }
    }
}
