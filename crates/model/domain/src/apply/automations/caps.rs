//! The caps of rules and accounts. They are counted in shared records, so they hold across devices.

use jiff::Timestamp;

use super::{Rule, managed, refuse, setting};
use crate::apply::{Decided, View};
use crate::automation::{AccountUse, DAY_S, GAP_S, Managed as _, State, Why};
use crate::document::automation_policy::AutomationPolicy;
use crate::id::{AccountId, PostId};
use crate::job::plus;
use crate::post::Post;
use crate::record::{Key, Record, WriteSet};
use crate::scope::Scope;

fn post(set: View<'_>, id: PostId) -> Decided<Option<&Post>> {
    Ok(match set.whole().find(Key::Post(id))? {
        Some(Record::Post(post)) if !post.deleted => Some(post),
        _ => None,
    })
}

/// Adds one post now, unless the last 24 hours are full.
fn count(made: &mut Vec<Timestamp>, cap: u32, now: Timestamp, why: Why) -> Decided<()> {
    made.retain(|at| plus(*at, DAY_S) > now);
    if made.len() >= cap as usize {
        return Err(refuse(why));
    }
    made.push(now);
    Ok(())
}

fn usage(set: View<'_>, accounts: &[AccountId]) -> Decided<Vec<(AccountId, AccountUse)>> {
    set.need(accounts.iter().map(|account| Key::Document(AccountUse::id_of(*account))))?;
    let of = |account: AccountId| Ok((account, managed(set, AccountUse::id_of(account))?.unwrap_or_default()));
    accounts.iter().copied().map(of).collect()
}

fn record(account: AccountId, usage: &AccountUse, now: Timestamp) -> Record {
    usage.record(AccountUse::id_of(account), Scope::Organisation, Timestamp::UNIX_EPOCH, now)
}

/// Counts a new post. Returns the rule's state and the accounts' records with it.
pub(super) fn admit(set: View<'_>, rule: &Rule, accounts: &[AccountId]) -> Decided<(State, WriteSet)> {
    let (mut state, caps, now) = (rule.state.clone(), rule.text.caps, set.context().now);
    count(&mut state.made, caps.per_day, now, Why::RuleCap)?;
    if state.waiting.len() >= caps.waiting as usize {
        set.need(state.waiting.iter().map(|id| Key::Post(*id)))?;
        state.waiting.retain(|id| matches!(post(set, *id), Ok(Some(post)) if post.sign_off.is_none()));
        if state.waiting.len() >= caps.waiting as usize {
            return Err(refuse(Why::WaitingCap));
        }
    }
    let cap = setting::<AutomationPolicy>(set, AutomationPolicy::id())?.account_per_day;
    let mut writes = WriteSet::new();
    for (account, mut usage) in usage(set, accounts)? {
        count(&mut usage.made, cap, now, Why::AccountCap)?;
        writes.push(record(account, &usage, now));
    }
    Ok((state, writes))
}

/// Reserves a time on these accounts, unless another rule's post is too close to it.
pub(super) fn reserve(set: View<'_>, id: PostId, accounts: &[AccountId], at: Timestamp) -> Decided {
    let now = set.context().now;
    let near = |other: Timestamp| other.as_second().abs_diff(at.as_second()) < GAP_S.unsigned_abs();
    let mut writes = WriteSet::new();
    for (account, mut usage) in usage(set, accounts)? {
        usage.planned.retain(|_, due| *due > now);
        for (other, _) in usage.planned.iter().filter(|(_, due)| near(**due)) {
            // it may have been moved or deleted since
            if post(set, *other)?.and_then(|other| other.schedule.as_ref()).is_some_and(|time| near(time.at)) {
                return Err(refuse(Why::BadTime));
            }
        }
        usage.planned.insert(id, at);
        writes.push(record(account, &usage, now));
    }
    Ok(writes)
}
