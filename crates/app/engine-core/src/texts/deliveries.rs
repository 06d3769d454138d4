//! Chooses the text for a step in a delivery's log, and for a delivery that needs attention.

use contract::upcoming::BlockedBy;
use domain::Mutation;
use domain::account::Account;
use domain::job::{Decision, Job, JobState, Lookup, Outcome, Reason, Refusal, RemoteChange, RemoteNote};
use domain::mutation::PostsChange;
use networks::link::LinkError;

use super::PublisherTexts;
use crate::unsent::Unsent;

impl PublisherTexts {
    /// One line of the job's log: what this step did.
    pub fn step(self, mutation: &Mutation, job: &Job) -> String {
        match mutation {
            Mutation::SchedulePost { .. } | Mutation::Repost(_) => self.scheduled(),
            Mutation::Reply(change) if change.draft().is_some() => self.scheduled(),
            Mutation::EditPublished(_) if job.state.is_open() => self.scheduled(),
            Mutation::Reply(_) | Mutation::EditPublished(_) => self.unscheduled(),
            Mutation::SignOff { .. } => self.changes_confirmed(),
            Mutation::Unschedule { .. } | Mutation::DeletePost { .. } => self.unscheduled(),
            Mutation::RestorePost { .. } | Mutation::ScheduleAgain { .. } => self.scheduled_again(),
            Mutation::ChangePosts { change, .. } => match (job.state, change) {
                (JobState::Held, _) => self.held(),
                (JobState::Missed, _) => self.resumed_late(),
                (_, PostsChange::Resume | PostsChange::SendAnyway | PostsChange::ReleaseOutdated { .. }) => {
                    self.resumed()
                }
                (JobState::Cancelled, _) => self.unscheduled(),
                (_, PostsChange::Persona { .. } | PostsChange::Speak { .. }) => self.persona_changed(),
                (_, PostsChange::Label { .. }) => self.labels_changed(),
                (_, change) if change.is_edit() => self.changes_confirmed(),
                _ => self.rescheduled(),
            },
            Mutation::RestorePosts { .. } | Mutation::PutBackPosts { .. } => self.restored(),
            Mutation::Claim { .. } => self.started(),
            Mutation::Prepare { .. } if let Some((part, all)) = part_of(job) => return self.prepared_part(part, all),
            Mutation::Prepare { .. } => self.prepared(),
            Mutation::BeginSend { .. } if let Some((part, all)) = part_of(job) => return self.sending_part(part, all),
            Mutation::BeginSend { .. } => self.sending(),
            Mutation::Report { outcome, .. } => return self.report(outcome),
            Mutation::Stop { reason: Reason::BreaksRules { detail }, .. } if job.post.is_repost() => {
                return ended(detail);
            }
            Mutation::LoseAnswer { reason, .. } | Mutation::Stop { reason, .. } => return self.why(reason),
            Mutation::LookedUp { found: Lookup::Unknown { detail }, .. }
                if let Some(sentence) = self.at_service(detail) =>
            {
                return sentence;
            }
            Mutation::LookedUp { found, .. } => self.looked_up(found, job.state),
            Mutation::Release { reason: Reason::Interrupted, .. } => self.resuming(),
            Mutation::Release { reason, .. } => return self.will_retry(&self.why(reason)),
            Mutation::RemoteScheduling(RemoteChange::Step { step, .. }) => self.root().remote_scheduling.step(step),
            Mutation::HandOver { .. } => self.reminded(),
            Mutation::MarkMissedStop { .. } => self.root().remote_scheduling.log_missed_stop(),
            Mutation::DismissMissedStop { undo: true, .. } => self.undid_decision(),
            Mutation::DismissMissedStop { .. } => self.root().remote_scheduling.log_left_online(),
            Mutation::Miss { reason, .. } => return self.time_passed(&self.why(reason)),
            Mutation::Decide { decision, .. } => match decision {
                Decision::ItIsThere { .. } => self.marked_as_posted(),
                Decision::PublishNow => self.chose_to_publish(),
                Decision::TakenDown => self.taken_down(),
                Decision::SendAnyway { .. } => self.similar_ruled_out(),
                Decision::Skip => self.chose_to_skip(),
                Decision::Reopen { .. } => self.undid_decision(),
            },
            other => return ended(&other.name().replace('_', " ")),
        }
        .to_owned()
    }

    fn refusal(self, status: u16, detail: &str) -> Option<String> {
        network_texts::rules(self.root().language).refusal(Refusal::of(status, detail), self.the_network())
    }

    fn at_service(self, detail: &str) -> Option<String> {
        domain::publishing_service::Service::of_accepted(detail)
            .map(|service| self.root().services.accepted(service.name()))
    }

    /// `None` if the stored detail is no [`Unsent`].
    pub(super) fn unsent(self, detail: &str) -> Option<String> {
        let (unsent, appended) = Unsent::from_detail(detail)?;
        let sentence = unsent.sentence(self.root());
        Some(self.reason_not_sent(&ended(&format!("{sentence}{appended}"))))
    }

    fn report(self, outcome: &Outcome) -> String {
        match outcome {
            Outcome::Published { .. } => self.accepted().into(),
            Outcome::NeverSent { detail } => self.unsent(detail).unwrap_or_else(|| self.no_connection().into()),
            Outcome::Refused { status, detail } => {
                self.refusal(*status, detail).unwrap_or_else(|| self.rejected(status))
            }
            Outcome::SignInRefused => self.login_refused().into(),
            Outcome::RateLimited { .. } => self.rate_limited().into(),
            Outcome::Ambiguous { detail } if let Some(sentence) = self.at_service(detail) => sentence,
            Outcome::Ambiguous { .. } => self.response_lost().into(),
        }
    }

    fn looked_up(self, found: &Lookup, state: JobState) -> &'static str {
        match (found, state) {
            (Lookup::Found { .. }, _) => self.found(),
            (Lookup::Failed { .. }, _) => self.root().remote_scheduling.log_failed(),
            (Lookup::Similar { .. }, _) => self.similar_found(),
            (Lookup::MaybeDeleted, _) => self.maybe_deleted(),
            (Lookup::InProgress, _) => self.root().services.in_progress(),
            (Lookup::Absent, JobState::Prepared) => self.resending(),
            (Lookup::Absent, JobState::Unsure) => self.not_found(),
            (Lookup::Absent, _) => self.not_found_yet(),
            (Lookup::Unknown { .. } | Lookup::Unknowable { .. }, JobState::Unsure) => self.check_failed(),
            (Lookup::Unknown { .. } | Lookup::Unknowable { .. }, _) => self.check_failed_retrying(),
        }
    }

    pub fn why(self, reason: &Reason) -> String {
        match reason {
            Reason::RefusedByNetwork { status, detail } => {
                self.refusal(*status, detail).unwrap_or_else(|| quoting(self.reason_rejected(status), detail))
            }
            Reason::ReconnectNeeded => self.reason_login().into(),
            Reason::NeverSent { detail } => self.unsent(detail).unwrap_or_else(|| self.reason_not_sent(&ended(detail))),
            Reason::RateLimited { .. } => self.reason_rate_limit().into(),
            Reason::AnswerLost { detail } if let Some(sentence) = self.at_service(detail) => sentence,
            Reason::AnswerLost { .. } => self.reason_no_answer().into(),
            Reason::Interrupted => self.reason_interrupted().into(),
            Reason::NotFoundAfterwards => self.reason_not_shown().into(),
            Reason::ChangedAfterSignOff => self.reason_changed().into(),
            Reason::NotApproved => self.reason_not_approved().into(),
            Reason::AccountUnavailable => self.reason_disconnected().into(),
            Reason::NobodyPublishing => self.reason_not_running().into(),
            Reason::BreaksRules { detail } => self.reason_breaks_rules(&ended(detail)),
            Reason::Plugin { detail } => ended(detail),
            Reason::MediaMissing => self.reason_media_missing().into(),
            Reason::OutsideDays => self.reason_outside_days().into(),
            Reason::OnHold => self.reason_on_hold().into(),
            Reason::ByPerson => self.reason_your_choice().into(),
        }
    }

    /// What a person must know about a delivery that needs them, and what to do.
    pub fn trouble(self, job: &Job, account: &Account) -> String {
        use domain::PostKind::*;
        match job.post.kind() {
            Edit => return self.root().edits.trouble(job, account),
            Reply => return self.root().replies.trouble(job, account),
            Plain | Planned | Automated | Republished | FollowUp | Repost | AutomatedRepost => {}
        }
        let (network, subject) = (account.network.name(), self.subject(job));
        let reason = match &job.reason {
            Some(Reason::BreaksRules { detail }) if job.post.is_repost() => ended(detail),
            reason => reason.as_ref().map(|reason| self.why(reason)).unwrap_or_default(),
        };
        match job.state {
            JobState::Unsure => {
                let reason = match (&job.cannot_confirm, &job.reason) {
                    _ if job.remote_note == Some(RemoteNote::Restored) => self.root().backup.maybe_sent().to_owned(),
                    (Some(why), _) => self.cannot_confirm(network, &ended(why)),
                    _ if job.remote_note == Some(RemoteNote::Untraceable) => {
                        self.root().remote_scheduling.untraceable().to_owned()
                    }
                    _ if job.unconfirmed().is_none() => reason,
                    (_, Some(Reason::NotFoundAfterwards)) => self.not_shown_yet(network),
                    _ => self.keeps_checking(&reason),
                };
                self.unconfirmed(&subject, &reason)
            }
            _ if job.remote_copy.is_some() => self.root().remote_scheduling.log_accepted().to_owned(),
            JobState::Handed => self.post_manually(network, &account.full_handle()),
            JobState::Missed | JobState::Refused if job.unconfirmed().is_some() => {
                self.not_resent(&reason, &subject, network)
            }
            JobState::Missed => self.missed(&reason, network),
            JobState::Refused if job.needs_link() && !job.has_ticket() => self.needs_link(&subject, network),
            JobState::Refused if job.post.is_repost() => self.root().reposts.failed(network, &reason),
            JobState::Refused => {
                let (state, advice) = match job.next_part().unwrap_or(0) {
                    0 => (self.nothing_posted(network), self.edit_post()),
                    out => (self.partly_posted(out, network), self.edit_rest()),
                };
                if has_advice(job) { format!("{state} {reason}") } else { format!("{reason} {state} {advice}") }
            }
            JobState::Scheduled if matches!(job.reason, Some(Reason::Plugin { .. })) => reason,
            JobState::Scheduled | JobState::Claimed | JobState::Prepared if !job.begun() => {
                self.late(network, &reason).trim_end().to_owned()
            }
            _ => reason,
        }
    }

    fn subject(self, job: &Job) -> String {
        part_of(job).map_or_else(|| self.this_post().to_owned(), |(part, all)| self.this_part(part, all))
    }

    pub fn may_be_live(self, job: &Job, account: &Account) -> String {
        self.unconfirmed_take_down(&self.subject(job), account.network.name())
    }

    /// Why a link is refused. `None` if it may be right.
    pub fn wrong_link(self, error: &LinkError, job: &Job, account: &Account) -> Option<String> {
        let (network, handle) = (account.network.name(), account.full_handle());
        let problem = match error {
            LinkError::NotAPost => self.link_not_a_post(network),
            LinkError::OtherAccount => self.link_other_account(&handle),
            LinkError::OtherPost => self.link_other_post(&handle),
            LinkError::NotFound => self.link_not_found(network, &handle),
            LinkError::Opaque | LinkError::Call(_) => return None,
        };
        Some(match part_of(job).filter(|_| !job.needs_link()) {
            Some((part, _)) => self.copy_part_link(&problem, part),
            None => self.copy_post_link(&problem),
        })
    }

    /// Why a scheduled post can't go out, and what to do.
    pub fn blocked(self, by: BlockedBy) -> &'static str {
        match by {
            BlockedBy::Edit => self.blocked_by_edit(),
            BlockedBy::Merge => self.blocked_by_merge(),
            BlockedBy::Approval => self.blocked_by_approval(),
            BlockedBy::Account => self.blocked_by_account(),
            BlockedBy::Vault => self.blocked_by_vault(),
            BlockedBy::Plugin => self.root().plugin_accounts.blocked(),
            BlockedBy::Pause => self.blocked_by_pause(),
        }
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
