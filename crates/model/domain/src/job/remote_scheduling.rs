//! Remote scheduling: the copy of a post that a network's or a service's scheduler keeps and publishes (ADR 121).

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::{Job, JobState, Mark, Reason, Remote, StrayOrigin, StrayStanding, plus};
use crate::account::Account;
use crate::hash::ContentHash;
use crate::id::{AccountId, JobId, PersonId};
use crate::post::Post;
use crate::publishing_service::Service;
use crate::reject::Reject;
use crate::team::Right;

/// A post that a scheduler has, or may have.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemoteCopy {
    /// Unique to this copy.
    pub key: String,
    pub request: String,
    /// The sign-off that it was made from.
    pub hash: ContentHash,
    pub due_at: Timestamp,
    pub sent_at: Timestamp,
    pub sent_by: PersonId,
    /// The scheduler's id, once it has confirmed the post.
    pub id: Option<String>,
    /// A request to cancel it may have been sent.
    pub withdrawing: bool,
}

impl RemoteCopy {
    /// How long a scheduler may take to show a post that it has accepted or published.
    pub const SETTLE_S: i64 = 5 * 60;
    /// How far a scheduler's clock may be from ours. Publishing pauses beyond that.
    pub const SKEW_S: i64 = 2 * 60;
    /// Leaves time to settle a lost reply before the post is due.
    pub const MIN_LEAD_S: i64 = 10 * 60;

    /// The scheduler has confirmed it, and nobody has tried to cancel it.
    pub const fn is_confirmed(&self) -> bool {
        self.id.is_some() && !self.withdrawing
    }

    /// The scheduler can't have begun to publish it.
    pub(super) fn is_early(&self, now: Timestamp) -> bool {
        plus(now, Self::SKEW_S) < self.due_at
    }

    /// Whether a scheduler that didn't show it at `asked_at` should have. `by_id` is as in [`RemoteStep::Absent`].
    pub(super) fn is_absence_credible(&self, asked_at: Timestamp, by_id: bool, now: Timestamp) -> bool {
        let settled = |since| asked_at.min(now) >= plus(since, Self::SETTLE_S);
        (by_id || settled(self.sent_at)) && (self.is_early(now) || settled(self.due_at))
    }
}

/// How remote scheduling ended, if the user should know.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "note", rename_all = "snake_case")]
pub enum RemoteNote {
    Declined { at: Timestamp, detail: String },
    OldVersionPublished,
    Untraceable,
    Restored,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "change", rename_all = "snake_case")]
pub enum RemoteChange {
    Set {
        account: AccountId,
        enabled: bool,
    },
    /// `key` names the copy, so that a late step can't affect a newer one.
    Step {
        job: JobId,
        key: String,
        step: RemoteStep,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum RemoteStep {
    /// Asks for the ticket.
    Begin {
        hash: ContentHash,
        request: String,
    },
    /// Carries the whole copy, for a restored server that has lost the ticket.
    Accepted {
        copy: Box<RemoteCopy>,
    },
    /// The request certainly had no effect, and may work later.
    NotSent,
    /// The scheduler refused the request or its files.
    Declined {
        detail: String,
    },
    Withdraw,
    Withdrawn,
    Published {
        remote: Remote,
    },
    Failed {
        detail: String,
    },
    /// It was neither scheduled nor published.
    Absent {
        asked_at: Timestamp,
        /// The id was known when asking. Otherwise the request may still have been on its way.
        by_id: bool,
    },
    /// The scheduler won't tell whether it went out.
    Unknowable {
        detail: String,
    },
    /// The user will check the scheduler themselves.
    Abandon,
    /// This workspace or publisher was restored from a backup, and the original may have sent the post or handed it over.
    Restored {
        found: Option<Remote>,
    },
}

impl RemoteChange {
    pub const fn name(&self) -> &'static str {
        let Self::Step { step, .. } = self else { return "set_remote_scheduling" };
        match step {
            RemoteStep::Begin { .. } => "remote_begin",
            RemoteStep::Accepted { .. } => "remote_accepted",
            RemoteStep::NotSent => "remote_not_sent",
            RemoteStep::Declined { .. } => "remote_declined",
            RemoteStep::Withdraw => "remote_withdraw",
            RemoteStep::Withdrawn => "remote_withdrawn",
            RemoteStep::Published { .. } => "remote_published",
            RemoteStep::Failed { .. } => "remote_failed",
            RemoteStep::Absent { .. } => "remote_absent",
            RemoteStep::Unknowable { .. } => "remote_unknowable",
            RemoteStep::Abandon => "remote_abandon",
            RemoteStep::Restored { .. } => "remote_restored",
        }
    }

    pub const fn right(&self) -> Right {
        match self {
            Self::Set { .. } => Right::Accounts,
            Self::Step { step: RemoteStep::Abandon, .. } => Right::Content,
            Self::Step { .. } => Right::Delivery,
        }
    }

    /// Its name in the audit log, which leaves out the intermediate steps.
    pub const fn audit_name(&self) -> Option<&'static str> {
        let Self::Step { step, .. } = self else { return Some(self.name()) };
        match step {
            RemoteStep::Accepted { .. } | RemoteStep::Withdrawn | RemoteStep::Abandon => Some(self.name()),
            RemoteStep::Published { .. } => Some("published"),
            RemoteStep::Failed { .. } => Some("refused"),
            _ => None,
        }
    }
}

impl Job {
    /// Schedulers don't publish replies, so a thread or a first comment can't be scheduled remotely.
    pub fn is_single_post(&self) -> bool {
        self.parts.len() == 1 && self.post.is_standalone()
    }

    /// Whether a scheduler may have a copy that must not go out any more.
    pub fn has_outdated_copy(&self, post: &Post, account: &Account, approved: bool) -> bool {
        self.remote_copy.as_ref().is_some_and(|copy| {
            let signed = post.merge.is_none() && post.is_signed() && post.current_hash() == Some(copy.hash);
            !(self.state == JobState::Scheduled && signed && approved && post.is_true_at(copy.due_at))
                || account.removed
        })
    }

    /// The original of a restored workspace may have sent it, and the user hasn't decided yet.
    pub fn is_unconfirmed_since_restore(&self) -> bool {
        self.state == JobState::Unsure && self.remote_note == Some(RemoteNote::Restored)
    }

    /// Keeps publishers away from a job that has a copy, whatever else has changed, and forgets what is settled.
    pub(crate) fn parked(mut self) -> Self {
        if self.remote_copy.is_some() {
            self.set_mark(Mark::AtScheduler);
        }
        self.drop_settled_strays();
        self.drop_unsent_texts();
        self
    }

    pub(crate) fn with_copy(mut self, copy: RemoteCopy) -> Result<Self, Reject> {
        if self.remote_copy.is_some() || self.begun() || self.unconfirmed().is_some() {
            return Err(Reject::AlreadySent);
        }
        if self.state.before_send() && self.state != JobState::Held {
            (self.state, self.lease_until, self.reason) = (JobState::Scheduled, None, None);
        }
        self.fence = self.fence.saturating_add(1);
        self.attempt = self.attempt.saturating_add(1);
        self.settle();
        Ok(Self { remote_copy: Some(Box::new(copy)), remote_note: None, ..self })
    }

    /// Records what became of the copy `key`. `outdated` is [`Job::has_outdated_copy`].
    pub(crate) fn follow_copy(
        mut self,
        key: &str,
        step: &RemoteStep,
        outdated: bool,
        now: Timestamp,
    ) -> Result<Self, Reject> {
        let stale = Reject::JobIs { state: self.state };
        let declined = |detail: &String| Some(RemoteNote::Declined { at: now, detail: detail.clone() });
        let mut copy = match (self.remote_copy.take(), step) {
            (_, RemoteStep::Restored { found }) if self.state.is_open() => return Ok(self.restored(found.clone(), now)),
            // it has turned up since the user was asked
            (None, RemoteStep::Restored { found: Some(remote) }) if self.is_unconfirmed_since_restore() => {
                return Ok(self.restored(Some(remote.clone()), now));
            }
            (Some(copy), _) if copy.key == key => copy,
            // nothing vouches for a copy without a ticket, so it is cancelled
            (None, RemoteStep::Accepted { copy }) => {
                return self.with_copy(RemoteCopy { withdrawing: true, ..(**copy).clone() });
            }
            (None, RemoteStep::Declined { detail }) if self.state == JobState::Scheduled => {
                return Ok(Self { remote_note: declined(detail), ..self });
            }
            _ => return Err(stale),
        };
        self.not_before = None;
        match step {
            RemoteStep::Accepted { copy: accepted } => {
                copy.id.clone_from(&accepted.id);
                self.remote_copy = Some(copy);
            }
            RemoteStep::Withdraw => {
                copy.withdrawing = true;
                self.remote_copy = Some(copy);
            }
            RemoteStep::NotSent if copy.id.is_none() => {}
            RemoteStep::Declined { detail } if copy.id.is_none() => self.remote_note = declined(detail),
            RemoteStep::Begin { .. }
            | RemoteStep::NotSent
            | RemoteStep::Declined { .. }
            | RemoteStep::Restored { .. } => return Err(stale),
            RemoteStep::Withdrawn => self.cancelled(*copy, now),
            _ if self.remote().is_some() => {}
            RemoteStep::Published { remote } => return Ok(self.copy_published(&copy, remote.clone(), outdated, now)),
            RemoteStep::Failed { .. } if outdated => {}
            RemoteStep::Failed { detail } => self.fail(detail.clone(), now),
            RemoteStep::Absent { asked_at, by_id } => {
                if !copy.is_absence_credible(*asked_at, *by_id, now) {
                    return Err(Reject::NotYet);
                }
                if !copy.is_early(now) || copy.is_confirmed() {
                    self.lose_copy(*copy, StrayStanding::Absent, now);
                } else if copy.id.is_none() {
                    // its request may be stuck on the way
                    self.keep_stray(*copy, StrayOrigin::HandedOver, StrayStanding::Absent);
                }
            }
            RemoteStep::Unknowable { detail } => {
                self.cannot_confirm = Some(detail.clone());
                self.lose_copy(*copy, StrayStanding::Dismissed, now);
            }
            RemoteStep::Abandon => self.lose_copy(*copy, StrayStanding::Dismissed, now),
        }
        Ok(self)
    }

    /// Only a single post that was found counts as published. Nobody knows how far a thread got, so the user is asked.
    fn restored(mut self, found: Option<Remote>, now: Timestamp) -> Self {
        let sent_at = now.min(self.due_at);
        if let Some(remote) = found.filter(|_| self.parts.len() == 1) {
            return self.there(remote, sent_at);
        }
        for part in &mut self.parts {
            part.first_ticket_at.get_or_insert(sent_at);
        }
        self.remote_note = Some(RemoteNote::Restored);
        self.finish(JobState::Unsure, Reason::NotFoundAfterwards, now);
        self
    }

    /// A service accepted the post and then failed to publish it.
    pub(super) fn fail(&mut self, detail: String, now: Timestamp) {
        const UNPROCESSABLE: u16 = 422;
        self.finish(JobState::Refused, Reason::RefusedByNetwork { status: UNPROCESSABLE, detail }, now);
    }

    /// The copy is the delivery, whatever was planned since.
    pub(super) fn copy_published(mut self, copy: &RemoteCopy, remote: Remote, outdated: bool, now: Timestamp) -> Self {
        // a service's request may carry the whole thread, and `there` learns how much of it went out
        if !Service::is_request(&copy.request) {
            self.parts.truncate(1);
        }
        self.mark_sent(copy, now);
        (self.hash, self.due_at) = (copy.hash, copy.due_at);
        self.remote_note = outdated.then_some(RemoteNote::OldVersionPublished);
        self.there(remote, now.min(copy.due_at))
    }

    fn lose_copy(&mut self, copy: RemoteCopy, standing: StrayStanding, now: Timestamp) {
        self.parts.truncate(1);
        self.mark_sent(&copy, now);
        self.keep_stray(copy, StrayOrigin::HandedOver, standing);
        self.remote_note = Some(RemoteNote::Untraceable);
        self.finish(JobState::Unsure, Reason::NotFoundAfterwards, now);
    }

    fn mark_sent(&mut self, copy: &RemoteCopy, now: Timestamp) {
        if let Some(part) = self.parts.first_mut() {
            (part.request, part.request_hash) = (None, None);
            part.first_ticket_at = Some(now.min(copy.due_at));
            match self.sent_texts.get(&copy.key).cloned() {
                Some(text) => self.sent_texts.insert(part.key.clone(), text),
                None => self.sent_texts.remove(&part.key),
            };
        }
    }
}
