//! Posts: writing, planning, signing off.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::approvals::{keeps_labels, note_writer};
use super::delivery::take_back_handed;
use super::draft_limits::bounds;
use super::{Authority, Context, Decided, View, bounded_count, discard, sent};
use crate::account::Account;
use crate::hash::ContentHash;
use crate::id::{AccountId, JobId, PostId};
use crate::job::{Decision, Job, JobPart, JobState, Plan, plus};
use crate::merge::{self, MergedDraft, Replacements};
use crate::mutation::{ImportedPost, Mutation, PartKeys, Since, When};
use crate::network::options;
use crate::post::{Content, Draft, Merge, Outgoing, Post, PostStatus, SignOff, Visibility};
use crate::record::{Key, Record, WriteSet};
use crate::reject::{Field, Reject};
use crate::schedule::Schedule;
use crate::text::check::check_in;
use crate::text::rulebook::Version;
use crate::text::{ImageFacts, NetworkRules, PartText, Violation, waiver};

pub(super) fn apply(context: &Context, set: View<'_>, mutation: &Mutation) -> Decided {
    match mutation {
        Mutation::CreatePost { post, draft } => Ok(vec![Record::Post(new(context, set, *post, draft)?)]),
        Mutation::ImportPosts { posts, keys } => import(context, set, posts, *keys),
        Mutation::DiscardPosts { posts } => discard::apply(context, set, posts),
        Mutation::EditDraft { post, read, draft, since: Some(since) } => {
            let old = set.post(*post)?;
            bounds(draft)?;
            bounded_count(Field::Posts, since.saves as usize, Since::SAVES_MAX as usize)?;
            if old.deleted {
                return Err(Reject::NotFound.into());
            }
            if since.saves == 0 && (old.version != *read || old.draft != since.base) {
                return Err(Reject::Stale { read: *read, current: old.version }.into());
            }
            super::planned::check_edit(set, old, *read, draft, since)?;
            // not by the version: two desks count to the same number, and what stands there is another text
            let changed = match old.draft == since.base {
                true => Post { draft: draft.clone(), ..touched(old, context.now) },
                false => merged(set, old, draft, &since.base)?,
            };
            let version = old.version.checked_add(since.saves.max(1));
            let version = version.ok_or(Reject::Stale { read: *read, current: old.version })?;
            written(set, old, Post { version, ..changed })
        }
        Mutation::EditDraft { post, read, draft, since: None } => {
            written_over(context, set, set.post(*post)?, (*read, None), draft)
        }
        Mutation::RestoreVersion { post, read, seen, draft } => {
            written_over(context, set, set.post(*post)?, (*read, *seen), draft)
        }
        Mutation::SettleMerge { post, read, seen } => {
            let old = set.post(*post)?;
            as_read(context, old, *read, *seen)?;
            // the version stays: nothing that is sent was changed
            finish(set, Post { merge: None, updated_at: context.now, ..old.clone() }, Vec::new())
        }
        Mutation::DeletePost { post } => {
            let old = set.post(*post)?;
            if old.deleted {
                return Err(Reject::NotFound.into());
            }
            let jobs = cancel_open(set, old, context.now)?;
            finish(set, Post { deleted: true, ..touched(old, context.now) }, jobs)
        }
        Mutation::RestorePost { post, as_draft: true, .. } => restore_as_draft(context, set, set.post(*post)?),
        Mutation::RestorePost { post, keys, .. } => restore(context, set, set.post(*post)?, *keys),
        Mutation::SchedulePost { post, read, seen, when, keys } => {
            let old = set.post(*post)?;
            as_read(context, old, *read, *seen)?;
            sign_off(
                context,
                set,
                Post { schedule: Some(planned(context, when, *keys)?), ..touched(old, context.now) },
                *keys,
            )
        }
        Mutation::SignOff { post, read, seen, keys } => {
            let old = set.post(*post)?;
            as_read(context, old, *read, *seen)?;
            if old.schedule.is_none() {
                return Err(Reject::NotScheduled.into());
            }
            sign_off(context, set, touched(old, context.now), *keys)
        }
        Mutation::Unschedule { post } => unschedule(context, set, set.post(*post)?),
        _ => Err(Reject::NotFound.into()),
    }
}

/// The whole draft as somebody wrote it, in place of the one that they read.
fn written_over(
    context: &Context,
    set: View<'_>,
    old: &Post,
    (read, seen): (u32, Option<ContentHash>),
    draft: &Draft,
) -> Decided {
    bounds(draft)?;
    as_read(context, old, read, seen)?;
    written(set, old, Post { draft: draft.clone(), ..touched(old, context.now) })
}

/// Another draft in place of the old one.
pub(super) fn written(set: View<'_>, old: &Post, changed: Post) -> Decided {
    if matches!(old.status, PostStatus::Publishing | PostStatus::Published) {
        return Err(Reject::AlreadySent.into());
    }
    super::reposts::unchanged(old, &changed)?;
    let jobs = if changed.draft.sends_the_same(&old.draft) { Vec::new() } else { take_back(set, old)? };
    finish(set, changed, jobs)
}

/// What `draft` changed of `base`, in the draft that stands there by now.
pub(super) fn merged(set: View<'_>, old: &Post, draft: &Draft, base: &Draft) -> Decided<Post> {
    let context = set.context();
    bounds(base)?;
    let replacements = if set.is_after_0_6() { Replacements::Last } else { Replacements::Both };
    let MergedDraft { draft: both, overlaps } = merge::draft_keeping(replacements, base, draft, &old.draft);
    // each side is within the bounds, both together need not be
    bounds(&both)?;
    let review = match (overlaps, &old.merge) {
        (false, unread) => unread.clone(),
        (true, unread) => {
            let (base, mine, theirs) = (base.clone(), draft.clone(), old.draft.clone());
            let earlier = unread.as_deref().map_or_else(|| Ok(Vec::new()), |unread| earlier(unread, &both))?;
            Some(Box::new(Merge { by: context.actor, at: context.now, base, mine, theirs, earlier }))
        }
    };
    Ok(Post { draft: both, merge: review, ..touched(old, context.now) })
}

/// The sides of a merge that nobody has read when the next one comes. What all stands in the text makes room for what does not.
///
/// # Errors
/// Words would stand nowhere: somebody reads first.
fn earlier(unread: &Merge, text: &Draft) -> Result<Vec<Draft>, Reject> {
    let mut sides: Vec<Draft> = Vec::new();
    for side in unread.earlier.iter().chain([&unread.theirs, &unread.mine]) {
        if !sides.contains(side) {
            sides.push(side.clone());
        }
    }
    while sides.len() > Merge::EARLIER_MAX {
        let in_text = sides.iter().position(|side| merge::holds(text, side)).ok_or(Reject::MergeUnread)?;
        sides.remove(in_text);
    }
    Ok(sides)
}

/// "Now" was chosen a moment ago.
const PAST_TOLERANCE_S: i64 = 60;
/// How long a change may have waited for the team server and still count from when it was made.
const OFFLINE_MAX_S: i64 = 7 * 24 * 60 * 60;

pub(super) fn new(context: &Context, set: View<'_>, post: PostId, draft: &Draft) -> Decided<Post> {
    set.absent(Key::Post(post))?;
    bounds(draft)?;
    Ok(Post {
        id: post,
        author: context.actor,
        draft: draft.clone(),
        schedule: None,
        place: None,
        sign_off: None,
        held: false,
        outdated: None,
        merge: None,
        review: None,
        status: PostStatus::Draft,
        version: 1,
        published_late_at: None,
        deliveries: Vec::new(),
        clients: BTreeSet::new(),
        deleted: false,
        created_at: context.now,
        updated_at: context.now,
        owners: Default::default(),
    })
}

pub(super) fn planned(context: &Context, when: &When, keys: PartKeys) -> Result<Schedule, Reject> {
    let (schedule, _) =
        Schedule::resolve(when.local, &when.zone, when.fold).map_err(|error| Reject::Schedule { error })?;
    if was_past(context, schedule.at, keys) { Err(Reject::InThePast) } else { Ok(schedule) }
}

/// Whether `at` had passed when the user chose it, which is when the keys were made. A team server may hear of the choice much
/// later. The post is then late like any other: only the server's own clock decides whether it still gets a ticket.
pub(super) fn was_past(context: &Context, at: Timestamp, keys: PartKeys) -> bool {
    let made_at = i64::try_from(keys.micros).ok().and_then(|micros| Timestamp::from_microsecond(micros).ok());
    let has_waited = |made_at: &Timestamp| {
        context.authority != Authority::Solo && (plus(context.now, -OFFLINE_MAX_S)..context.now).contains(made_at)
    };
    plus(at, PAST_TOLERANCE_S) < made_at.filter(has_waited).unwrap_or(context.now)
}

fn import(context: &Context, set: View<'_>, posts: &[ImportedPost], keys: PartKeys) -> Decided {
    bounded_count(Field::Posts, posts.len(), ImportedPost::POSTS_MAX)?;
    // everything at once: asking post by post would begin anew for each
    set.need(posts.iter().flat_map(|one| {
        let accounts = one.draft.targets.iter().map(|target| target.account);
        let of_account = |account| [Key::Account(account), Key::Job(JobId::of(one.post, account))];
        std::iter::once(Key::Post(one.post)).chain(accounts.flat_map(of_account))
    }))?;
    let (mut writes, mut keys) = (WriteSet::new(), keys);
    for one in posts {
        let post = new(context, set, one.post, &one.draft)?;
        let Some(when) = &one.when else {
            writes.push(Record::Post(post));
            continue;
        };
        writes.extend(sign_off(context, set, Post { schedule: Some(planned(context, when, keys)?), ..post }, keys)?);
        keys = keys.skip(keys_of(&one.draft));
    }
    Ok(writes)
}

/// How many idempotency keys a sign-off of this takes: one for each part of each account.
pub(super) fn keys_of(draft: &Draft) -> u64 {
    let contents = draft.targets.iter().filter_map(|target| draft.content_for(target.account));
    contents.map(|content| content.outgoing().count() as u64).sum()
}

/// How many a restoration takes at most: what was signed off then may have had more parts than what stands there now.
pub(super) fn keys_of_jobs(set: View<'_>, post: &Post) -> Decided<u64> {
    Ok(jobs_of(set, post)?.into_iter().map(|job| job.parts.len() as u64).sum())
}

pub(super) fn touched(post: &Post, now: Timestamp) -> Post {
    Post { version: post.version.saturating_add(1), updated_at: now, ..post.clone() }
}

/// The version that was read, and what the person saw of it.
pub(super) fn as_read(context: &Context, post: &Post, read: u32, seen: Option<ContentHash>) -> Result<(), Reject> {
    fresh(post, read)?;
    as_seen(context, post, seen)
}

/// In a team a number says nothing: two desks count to the same one, with different texts. Nothing is signed off, settled or
/// written over that the person did not see.
pub(super) fn as_seen(context: &Context, post: &Post, seen: Option<ContentHash>) -> Result<(), Reject> {
    #[cfg(feature = "planted")]
    if crate::planted::is(crate::planted::Planted::SeenNotCompared) {
        return Ok(());
    }
    match seen {
        Some(seen) if seen == post.seen() => Ok(()),
        None if context.authority == Authority::Solo => Ok(()),
        _ => Err(Reject::NotAsRead),
    }
}

fn fresh(post: &Post, read: u32) -> Result<(), Reject> {
    if post.deleted {
        return Err(Reject::NotFound);
    }
    if post.version == read { Ok(()) } else { Err(Reject::Stale { read, current: post.version }) }
}

/// What breaks a rule of the account's network, by part. The composer, the sign-off and the publisher all ask this.
/// `facts` tells what is known of an image; an unknown image is judged by the text alone.
pub fn content_violations<'a>(
    account: &Account,
    content: &'a Content,
    facts: impl FnMut(&'a crate::post::Image) -> Option<ImageFacts<'a>>,
) -> Vec<(u32, Vec<Violation>)> {
    violations_by(account, content, facts, |rules, part| {
        waiver::blocking_for(Version::Current, account, rules, part, &content.options)
    })
}

fn violations_by<'a>(
    account: &Account,
    content: &'a Content,
    mut facts: impl FnMut(&'a crate::post::Image) -> Option<ImageFacts<'a>>,
    check: impl Fn(NetworkRules<'_>, PartText<'_>) -> Vec<Violation>,
) -> Vec<(u32, Vec<Violation>)> {
    let mut found = Vec::new();
    for (number, part) in content.outgoing().enumerate() {
        let images: Vec<ImageFacts<'_>> = part.images.iter().filter_map(&mut facts).collect();
        let Outgoing { text, is_reply, .. } = part;
        let part = PartText { text, content_warning: &content.content_warning, images: &images, is_reply };
        let violations = check(account.rules().placed(&content.options), part);
        if !violations.is_empty() {
            found.push((u32::try_from(number).unwrap_or(u32::MAX), violations));
        }
    }
    found
}

/// Signs off exactly what stands there: checks every rule, then puts one job per account on the schedule.
pub(super) fn sign_off(context: &Context, set: View<'_>, post: Post, keys: PartKeys) -> Decided {
    if post.merge.is_some() {
        return Err(Reject::MergeUnread.into());
    }
    let schedule = post.schedule.as_ref().ok_or(Reject::NotScheduled)?;
    if let Some(original) = &post.draft.original {
        return Err(Reject::OriginalAtService { service: original.service }.into());
    }
    post.draft.days.require(schedule.local.date())?;
    let hash = post.current_hash().ok_or(Reject::NoAccounts)?;
    let targets: BTreeSet<AccountId> = post.draft.targets.iter().map(|target| target.account).collect();
    let images =
        post.draft.targets.iter().filter_map(|target| post.draft.content_for(target.account)).flat_map(Content::media);
    set.need(
        targets
            .iter()
            .flat_map(|account| [Key::Account(*account), Key::Job(JobId::of(post.id, *account))])
            .chain(post.deliveries.iter().map(|account| Key::Job(JobId::of(post.id, *account))))
            .chain(images.map(Key::Media)),
    )?;

    let mut jobs = Vec::new();
    let mut used = 0;
    for account_id in &targets {
        let account = match (set.find(Key::Account(*account_id))?, set.whole().find(Key::Account(*account_id))?) {
            (Some(Record::Account(account)), _) => account,
            (None, Some(_)) => return Err(Reject::AccountOutOfReach { account: *account_id }.into()),
            _ => return Err(Reject::NotFound.into()),
        };
        if account.removed {
            return Err(Reject::AccountUnavailable { account: *account_id }.into());
        }
        let content = post.draft.sent_to(account).ok_or(Reject::NoAccounts)?;
        let grace_s = checked_grace(set, &post, account, &content)?;
        // from 1, as since the first version
        let first = used + 1;
        let parts = JobPart::all_of(&content, |n| keys.key(first + n));
        used += parts.len() as u64;
        let plan = Plan { due_at: schedule.at, grace_s, hash, parts };
        let job = match set.find(Key::Job(JobId::of(post.id, *account_id)))? {
            Some(Record::Job(job)) => job.clone().plan(plan)?,
            _ => Job::new(post.id, *account_id, plan),
        };
        let default_visibility = match post.draft.content_for(*account_id).map(|content| content.visibility) {
            Some(Visibility::AccountDefault) => account.default_visibility(Some(&job)),
            _ => Visibility::Public,
        };
        jobs.push(Job { default_visibility, ..job });
    }
    super::reposts::check_plan(context, set, &post.draft)?;
    if post.held {
        // another time, or another text, is no word to let it go
        jobs = jobs
            .into_iter()
            .map(|job| if job.can_be_held() { job.hold() } else { Ok(job) })
            .collect::<Result<_, _>>()?;
    }
    if jobs.iter().all(|job| job.state == JobState::Published) {
        // a new time would be a lie about what is out
        return Err(Reject::AlreadySent.into());
    }
    // accounts that were signed off before and are no longer wanted
    for account in post.deliveries.iter().filter(|account| !targets.contains(account)) {
        let job = set.job(JobId::of(post.id, *account))?;
        if job.state.before_send() {
            jobs.push(job.clone().cancel(context.now)?);
        }
    }
    let mut deliveries: BTreeSet<AccountId> = post.deliveries.iter().copied().collect();
    deliveries.extend(targets);
    let sign_off = SignOff { by: context.actor, at: context.now, hash };
    finish(set, Post { sign_off: Some(sign_off), deliveries: deliveries.into_iter().collect(), ..post }, jobs)
}

/// Checks the content by the rules for its kind, and returns how many seconds late it may go out.
fn checked_grace(set: View<'_>, post: &Post, account: &Account, content: &Content) -> Decided<u32> {
    use crate::PostKind::*;
    Ok(match (&post.draft.reply_to, post.id.kind()) {
        (Some(to), _) => super::replies::obeys_rules(set, account, to, content).map(|()| crate::reply::GRACE_S)?,
        (None, Reply) => return Err(Reject::IsReply.into()),
        (None, Edit) => crate::edit::GRACE_S,
        (None, Repost | AutomatedRepost) => super::reposts::obeys_rules(account, content).map(|()| account.grace_s)?,
        (None, Plain | Planned | Automated | Republished | FollowUp) => {
            obeys_rules(set, post.id, account, content).map(|()| account.grace_s)?
        }
    })
}

fn obeys_rules<'a>(set: View<'a>, post: PostId, account: &Account, content: &'a Content) -> Result<(), super::Halt> {
    for media in content.media() {
        if set.find(Key::Media(media))?.is_none() {
            return Err(Reject::MediaMissing.into());
        }
    }
    if !set.is_after_0_3() {
        return Ok(());
    }
    if let Some(violation) = options::violations_with_files(account, content, |id| set.media(id).ok())
        .into_iter()
        .next()
        .or_else(|| super::thumbnail::too_large_until_0_6(set, account, content))
    {
        return Err(Reject::BadOption { account: account.id, violation }.into());
    }
    let facts = |image: &'a crate::post::Image| Some(ImageFacts::of(set.media(image.media).ok()?, &image.alt));
    // the original of a corrected copy is deleted before the network can refuse that copy
    let may_waive = set.is_after_0_4() && post.kind() != crate::PostKind::Republished;
    let broken = violations_by(account, content, facts, |rules, part| match may_waive {
        true => waiver::blocking_for(set.rulebook(), account, rules, part, &content.options),
        false => check_in(set.rulebook(), rules, part),
    });
    match broken.into_iter().next() {
        Some((part, violations)) => Err(Reject::BreaksRules { account: account.id, part, violations }.into()),
        None => Ok(()),
    }
}

/// Whoever is making a delivery ready has read the text as it was: they must not come back with it, not even if it is
/// changed back by then. A delivery that has begun is brought to its end with the text that it began with.
pub(super) fn take_back(set: View<'_>, post: &Post) -> Decided<Vec<Job>> {
    let mut taken = Vec::new();
    for job in jobs_of(set, post)? {
        if job.state.is_open() && (job.begun() || !job.state.before_send()) {
            return Err(Reject::AlreadySent.into());
        }
        if matches!(job.state, JobState::Claimed | JobState::Prepared | JobState::Handed) {
            taken.push(job.clone().take_back(set.context().now)?);
        }
    }
    Ok(taken)
}

/// Brings a deleted post back as it was. What the deletion called off waits again for what was signed off then; if it is too
/// late for all of it, it is a draft.
pub(super) fn restore(context: &Context, set: View<'_>, old: &Post, keys: PartKeys) -> Decided {
    if !old.deleted {
        return Err(Reject::Exists.into());
    }
    let restored = Post { deleted: false, ..touched(old, context.now) };
    let jobs = jobs_of(set, old)?;
    let called_off: Vec<&Job> = jobs
        .iter()
        .copied()
        .filter(|job| job.state == JobState::Cancelled && job.finished_at == Some(old.updated_at))
        .collect();
    // what is on hold is never too late by itself
    if !old.held && called_off.iter().all(|job| context.now > job.latest_start()) {
        // what went out, or waits for a decision, keeps its time
        let draft = !called_off.is_empty() && jobs.iter().all(|job| job.state == JobState::Cancelled);
        let restored = if draft { Post { schedule: None, sign_off: None, ..restored } } else { restored };
        return finish(set, restored, Vec::new());
    }
    let mut used = 0;
    let mut waiting = Vec::new();
    for job in called_off {
        let first = used;
        used += job.parts.len() as u64;
        let again = job.clone().wait_again(|n| keys.key(first + n))?;
        waiting.push(if old.held && again.can_be_held() { again.hold()? } else { again });
    }
    finish(set, restored, waiting)
}

/// Brings a deleted post back without scheduling anything. One that went out, or waits for a decision, keeps its time.
fn restore_as_draft(context: &Context, set: View<'_>, old: &Post) -> Decided {
    if !old.deleted {
        return Err(Reject::Exists.into());
    }
    let restored = Post { deleted: false, ..touched(old, context.now) };
    let draft = jobs_of(set, old)?.iter().all(|job| job.state == JobState::Cancelled);
    finish(set, if draft { Post { schedule: None, sign_off: None, ..restored } } else { restored }, Vec::new())
}

/// Takes off the schedule what has not gone out. A post of which something is out keeps its time: it is history.
pub(super) fn unschedule(context: &Context, set: View<'_>, old: &Post) -> Decided {
    if old.deleted {
        return Err(Reject::NotFound.into());
    }
    if old.schedule.is_none() {
        return Err(Reject::NotScheduled.into());
    }
    let (mut jobs, mut out) = (Vec::new(), false);
    let stops_doubts = set.is_after_0_3() && !planted!(UnscheduledThreadGoesOn);
    for job in jobs_of(set, old)? {
        match job.state {
            _ if stops_doubts && job.may_go_on_by_itself() => {
                jobs.push(job.clone().decide(Decision::Skip, false, context.now)?);
                out = true;
            }
            JobState::Skipped if stops_doubts && job.parts.len() > 1 && job.may_be_live() => out = true,
            // nothing was sent, and without a time nothing could be decided about it
            JobState::Missed | JobState::Refused if !job.parts.iter().any(|part| part.remote.is_some()) => {
                jobs.push(job.clone().cancel(context.now)?);
            }
            JobState::Missed | JobState::Refused | JobState::Published | JobState::Unsure => out = true,
            _ => jobs.extend(cancel_if_open(job, context.now)?),
        }
    }
    // the order of the writes is part of a team's log
    jobs.sort_by_key(|job| set.job(job.id).is_ok_and(|before| !before.state.before_send()));
    if out && jobs.is_empty() {
        return Err(Reject::AlreadySent.into());
    }
    super::reposts::mark_unscheduled(set, old, &mut jobs);
    let changed = Post { held: false, ..touched(old, context.now) };
    finish(set, if out { changed } else { Post { schedule: None, sign_off: None, ..changed } }, jobs)
}

pub(super) fn jobs_of<'a>(set: View<'a>, post: &Post) -> Decided<Vec<&'a Job>> {
    jobs_with(set, post, &[])
}

/// The same; `changed` lie over what is stored.
pub(super) fn jobs_with<'a>(set: View<'a>, post: &Post, changed: &'a [Job]) -> Decided<Vec<&'a Job>> {
    let ids: Vec<JobId> = job_ids(post).collect();
    let known = |id: JobId| changed.iter().find(|job| job.id == id);
    set.need(ids.iter().copied().filter(|id| known(*id).is_none()).map(Key::Job))?;
    ids.into_iter().map(|id| known(id).map_or_else(|| set.job(id), Ok)).collect()
}

pub(super) fn cancel_open(set: View<'_>, post: &Post, now: Timestamp) -> Decided<Vec<Job>> {
    let mut cancelled = Vec::new();
    for job in jobs_of(set, post)? {
        cancelled.extend(cancel_if_open(job, now)?);
    }
    Ok(cancelled)
}

fn cancel_if_open(job: &Job, now: Timestamp) -> Result<Option<Job>, Reject> {
    match job.state {
        JobState::Sending | JobState::Reconciling => Err(Reject::AlreadySent),
        state if state.before_send() => job.clone().cancel(now).map(Some),
        _ => Ok(None),
    }
}

/// Writes jobs and post together, the post with the word that follows from all its jobs.
pub(super) fn finish(set: View<'_>, mut post: Post, mut jobs: Vec<Job>) -> Decided {
    super::owners::of_post(set, &mut post)?;
    keeps_labels(set, &mut post)?;
    note_writer(set, &mut post)?;
    take_back_handed(set, &post, &mut jobs)?;
    sent::remember(set, &post, &mut jobs)?;
    let (word, held) = super::status::status(set, &post, &jobs_with(set, &post, &jobs)?)?;
    post.status = word;
    post.published_late_at = sent::published_late_at(set, &post, &jobs)?;
    // what comes later is not held back by what nobody sees any more
    post.held &= held || post.deleted;
    if let Some(outdated) = post.outdated.as_mut().filter(|_| !post.held) {
        outdated.waive();
    }
    let mut writes: WriteSet = jobs.into_iter().map(Job::parked).map(Record::Job).collect();
    writes.push(Record::Post(post));
    Ok(writes)
}

/// The ids of all jobs of a post.
pub(super) fn job_ids(post: &Post) -> impl Iterator<Item = JobId> + use<'_> {
    let id: PostId = post.id;
    post.deliveries.iter().map(move |account| JobId::of(id, *account))
}
