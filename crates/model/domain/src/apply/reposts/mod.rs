//! Writing reposts, and keeping them apart from posts. Their deliveries follow the rules for posts.

mod planned;

pub(super) use self::planned::{check_plan, follow, mark_unscheduled};
use super::approvals::organisation;
use super::posts::{jobs_of, new, planned as planned_time, sign_off};
use super::{Decided, View, bounded, bounded_count};
use crate::PostKind;
use crate::account::Account;
use crate::id::{AccountId, JobId, PersonaId};
use crate::job::Job;
use crate::mutation::Mutation;
use crate::network::options::Options;
use crate::post::{Content, Draft, Post};
use crate::record::{Key, Record};
use crate::reject::{Field, Reject};
use crate::repost::{NewRepost, Obstacle, Original, Source, draft_of, draft_of_link, source_for};

fn refuse(account: &Account, why: Obstacle) -> Reject {
    Reject::CannotRepost { network: account.network, why }
}

pub(super) fn apply(set: View<'_>, repost: &NewRepost) -> Decided {
    let context = set.context();
    if repost.post.kind() != PostKind::Repost {
        return Err(Reject::IsRepost.into());
    }
    let ids: Vec<AccountId> = repost.accounts.iter().copied().collect();
    let draft = match &repost.of {
        Original::Post(original) => of_post(set, set.post(*original)?, &ids)?,
        Original::Link(url) => of_link(set, url, &ids)?,
    };
    let post = new(context, set, repost.post, &draft)?;
    sign_off(
        context,
        set,
        Post { schedule: Some(planned_time(context, &repost.when, repost.keys)?), ..post },
        repost.keys,
    )
}

/// Accounts that the actor may post to.
fn accounts<'a>(set: View<'a>, ids: &[AccountId]) -> Decided<Vec<&'a Account>> {
    bounded_count(Field::Accounts, ids.len(), Draft::TARGETS_MAX)?;
    set.need(ids.iter().copied().map(Key::Account))?;
    let account = |id: &AccountId| -> Decided<&'a Account> {
        match (set.find(Key::Account(*id))?, set.whole().find(Key::Account(*id))?) {
            (Some(Record::Account(account)), _) if !account.removed => Ok(account),
            (None, Some(_)) => Err(Reject::AccountOutOfReach { account: *id }.into()),
            _ => Err(Reject::AccountUnavailable { account: *id }.into()),
        }
    };
    ids.iter().map(account).collect()
}

/// The draft that reposts a published post from these accounts.
pub(super) fn of_post(set: View<'_>, original: &Post, ids: &[AccountId]) -> Decided<Draft> {
    if original.deleted {
        return Err(Reject::NotFound.into());
    }
    set.need(original.deliveries.iter().copied().map(Key::Account))?;
    let mut deliveries = Vec::new();
    for job in jobs_of(set, original)? {
        deliveries.push((job, set.whole().account(job.account)?.network));
    }
    let mut sources = Vec::new();
    for account in accounts(set, ids)? {
        sources.push((account, source_for(account, original, &deliveries).map_err(|why| refuse(account, why))?));
    }
    Ok(draft_of(original, &sources, persona_for(set, original, ids)?))
}

/// The original's persona, if it has all of these accounts. Otherwise the repost belongs to the accounts' personas.
fn persona_for(set: View<'_>, original: &Post, accounts: &[AccountId]) -> Decided<Option<PersonaId>> {
    let Some(id) = original.draft.persona else { return Ok(None) };
    let Some(Record::Persona(persona)) = set.whole().find(Key::Persona(id))? else { return Ok(None) };
    Ok((!persona.deleted && accounts.iter().all(|account| persona.text.accounts.contains(account))).then_some(id))
}

fn of_link(set: View<'_>, url: &str, ids: &[AccountId]) -> Decided<Draft> {
    bounded(Field::Link, url, Options::TEXT_MAX)?;
    // as it is written, so that approvers read the link that is used
    if !url::Url::parse(url).is_ok_and(|read| matches!(read.scheme(), "https" | "http") && read.as_str() == url) {
        return Err(Reject::Empty { field: Field::Link }.into());
    }
    let accounts = accounts(set, ids)?;
    if let Some(other) = accounts.iter().find(|other| accounts.first().is_some_and(|one| one.network != other.network))
    {
        return Err(refuse(other, Obstacle::NotPublished).into());
    }
    Ok(draft_of_link(url, &accounts))
}

/// A repost's content is never sent, so the networks' limits don't apply to it.
pub(super) fn obeys_rules(account: &Account, content: &Content) -> Result<(), Reject> {
    let is_there = content.reposts().is_some_and(|(network, _)| network == account.network);
    let obstacle = account.repost_obstacle().or((!is_there).then_some(Obstacle::NotPublished));
    obstacle.map_or(Ok(()), |why| Err(refuse(account, why)))
}

/// A ticket needs an original that is live. Where there are approval chains, it must still say what the approvers saw.
pub(super) fn may_go(set: View<'_>, repost: &Post, job: &Job, account: &Account) -> Decided<()> {
    let content = repost.draft.content_for(job.account).ok_or(Reject::NoAccounts)?;
    obeys_rules(account, content)?;
    let Some((_, Source::Delivery { post, account: from })) = content.reposts() else { return Ok(()) };
    let (all, source) = (set.whole(), Key::Job(JobId::of(post, from)));
    all.need([Key::Post(post), source])?;
    let (Some(Record::Post(original)), Some(Record::Job(source))) = (all.find(Key::Post(post))?, all.find(source)?)
    else {
        return Err(refuse(account, Obstacle::NotPublished).into());
    };
    if !source.is_live() {
        return Err(refuse(account, Obstacle::NotPublished).into());
    }
    let has_chains = organisation(set)?.is_some_and(|organisation| !organisation.chains.is_empty());
    if has_chains && source.live_text(&original.draft, 0) != repost.draft.text_for(job.account, 0) {
        return Err(refuse(account, Obstacle::Edited).into());
    }
    Ok(())
}

/// Of a repost's draft, only what is never published can be changed, and its persona.
pub(super) fn unchanged(old: &Post, new: &Post) -> Result<(), Reject> {
    let (before, after) = (&old.draft, &new.draft);
    let is_same =
        || (&before.base, &before.targets, &before.mentions) == (&after.base, &after.targets, &after.mentions);
    if !old.id.is_repost() || is_same() { Ok(()) } else { Err(Reject::IsRepost) }
}

/// No mutation for posts creates, rewrites or repeats a repost, or turns a post into one.
pub(super) fn keep_apart(set: View<'_>, mutation: &Mutation, writes: &[Record]) -> Decided<()> {
    let creates = matches!(mutation, Mutation::Repost(_) | Mutation::Automate(_) | Mutation::MoveWorkspace(_));
    for record in writes {
        match record {
            Record::Series(series) if series.draft.is_repost() => return Err(Reject::IsRepost.into()),
            Record::Post(post) if post.id.is_repost() != post.draft.is_repost() => return Err(Reject::IsRepost.into()),
            Record::Post(post) if post.id.is_repost() => match set.whole().find(record.key())? {
                Some(Record::Post(old)) => unchanged(old, post)?,
                _ if creates => {}
                _ => return Err(Reject::IsRepost.into()),
            },
            _ => {}
        }
    }
    Ok(())
}
