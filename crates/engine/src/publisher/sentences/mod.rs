//! What the program says outside of its window: in the log of a delivery, about one that needs a person, and to the desktop.

pub(crate) mod blocked;
mod english;
mod german;

use contract::program::Language;
use domain::Mutation;
use domain::account::Account;
use domain::job::{Job, Reason, Refusal};
use networks::link::LinkError;

/// The sentences of one language. A sentence that one language lacks does not compile.
#[derive(Debug)]
pub(crate) struct Sentences {
    /// One line of the job's log: what this step did.
    pub step: fn(&Mutation, &Job) -> String,
    /// What a person must know about a delivery that needs them, and what to do.
    pub trouble: fn(&Job, &Account) -> String,
    /// In the log: a handle goes out without a link to its account.
    pub plain_mention: fn(handle: &str) -> String,
    // unconfirmed posts
    pub found_later: &'static str,
    pub identified: &'static str,
    pub not_checked: &'static str,
    pub not_sent_again: fn(network: &str) -> String,
    pub not_identified: &'static str,
    pub cannot_delete: &'static str,
    /// Why a link is refused. `None` if it may be right.
    pub wrong_link: fn(&LinkError, &Job, &Account) -> Option<String>,
    pub may_be_live: fn(&Job, &Account) -> String,
    // notifications
    pub late: &'static str,
    pub account_refused: fn(network: &str) -> String,
    pub live: &'static str,
    pub live_as: fn(network: &str, handle: &str) -> String,
    pub unsure: &'static str,
    pub missed: &'static str,
    pub missed_many: &'static str,
    pub missed_count: fn(usize) -> String,
    pub your_turn: &'static str,
    pub failed: &'static str,
    pub paused: &'static str,
    pub clock_jumped: fn(minutes: u64) -> String,
    pub restored: &'static str,
    pub vault_locked: &'static str,
    pub vault_awaited: fn(at: &str) -> String,
    pub reconnect: fn(network: &str) -> String,
    pub signed_out: fn(handle: &str) -> String,
    /// The server of a team refused changes.
    pub refused: &'static str,
    pub refused_count: fn(count: u32) -> String,
    /// Posts wait for the person's word.
    pub asked: &'static str,
    pub asked_count: fn(count: usize) -> String,
    pub soon: &'static str,
    pub soon_count: fn(count: usize) -> String,
    pub overdue: &'static str,
    pub overdue_count: fn(count: usize) -> String,
    pub approved: &'static str,
    pub approved_count: fn(count: usize) -> String,
    /// The button that approves a post.
    pub approve: &'static str,
    pub not_approved: &'static str,
    pub changes_requested: &'static str,
    pub rejected: &'static str,
    pub sent_back_count: fn(count: usize) -> String,
    pub held: &'static str,
    pub held_count: fn(count: usize) -> String,
    pub commented: &'static str,
    pub commented_count: fn(count: usize) -> String,
    /// Posts of the person go out soon, and somebody has not agreed.
    pub unapproved: &'static str,
    pub unapproved_count: fn(count: usize) -> String,
    /// Nobody is left who could agree.
    pub stuck: &'static str,
    pub stuck_count: fn(count: usize) -> String,
    pub not_opened: fn(organisation: &str) -> String,
    pub not_opened_what: &'static str,
    pub history_changed: fn(organisation: &str) -> String,
    pub history_changed_what: &'static str,
    pub removed: fn(organisation: &str) -> String,
    pub removed_unsent: fn(count: u64) -> String,
}

pub(crate) const fn sentences(language: Language) -> &'static Sentences {
    match language {
        Language::English => &english::SENTENCES,
        Language::German => &german::SENTENCES,
    }
}

/// Ends what somebody else said with a full stop, unless it has an end.
fn ended(text: &str) -> String {
    let text = text.trim();
    if text.ends_with(['.', '!', '?']) || text.is_empty() { text.to_owned() } else { format!("{text}.") }
}

/// `sentence`, followed by the network's own reason if it gave one.
fn quoting(sentence: String, detail: &str) -> String {
    const SHOWN: usize = 300;
    let detail = detail.trim();
    match detail.char_indices().nth(SHOWN) {
        _ if detail.is_empty() => ended(&sentence),
        Some((end, _)) => format!("{sentence}: {}…", detail.get(..end).unwrap_or_default()),
        None => format!("{sentence}: {}", ended(detail)),
    }
}

/// Whether the reason's own sentence says what to do.
fn has_advice(job: &Job) -> bool {
    match &job.reason {
        Some(Reason::RefusedByNetwork { status, detail }) => Refusal::of(*status, detail) != Refusal::Other,
        Some(Reason::ReconnectNeeded) => true,
        _ => false,
    }
}

/// Which part of a thread is next, counted from one, and how many there are; nothing for a post of one part.
fn part_of(job: &Job) -> Option<(usize, usize)> {
    let all = job.parts.len();
    (all > 1).then(|| (job.next_part().map_or(all, |next| next + 1), all))
}
