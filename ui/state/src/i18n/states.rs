//! The states of posts and deliveries, and why a delivery is in its state.

use domain::account::Account;
use domain::job::{JobState, Reason, Refusal};
use domain::network::descriptor::is_temporary;
use domain::post::PostStatus;
use domain::publishing_service::Service;

use super::Texts;

impl Texts {
    pub fn status(&self, status: PostStatus) -> &'static str {
        match status {
            PostStatus::Draft => self.states.status_draft(),
            PostStatus::InReview => self.states.status_in_review(),
            PostStatus::ChangesRequested => self.states.status_changes_requested(),
            PostStatus::Rejected => self.states.status_rejected(),
            PostStatus::Scheduled => self.states.status_scheduled(),
            PostStatus::Held => self.states.status_held(),
            PostStatus::Publishing => self.states.status_publishing(),
            PostStatus::Published => self.states.status_published(),
            PostStatus::YourTurn => self.states.status_your_turn(),
            PostStatus::Unsure => self.states.status_unsure(),
            PostStatus::Missed => self.states.status_missed(),
            PostStatus::Failed => self.states.status_failed(),
        }
    }

    /// Without a team nobody reviews a post: it only waits for its author to confirm an edit.
    pub fn status_for(&self, status: PostStatus, in_team: bool) -> &'static str {
        if status == PostStatus::InReview && !in_team { self.states.status_edited() } else { self.status(status) }
    }

    pub fn job_state(&self, state: JobState) -> &'static str {
        match state {
            JobState::Scheduled => self.states.job_state_scheduled(),
            JobState::Held => self.states.job_state_held(),
            JobState::Claimed | JobState::Prepared | JobState::Sending => self.states.job_state_claimed(),
            JobState::Reconciling => self.states.job_state_reconciling(),
            JobState::Published => self.states.job_state_published(),
            JobState::Handed => self.states.job_state_handed(),
            JobState::Refused => self.states.job_state_refused(),
            JobState::Missed => self.states.job_state_missed(),
            JobState::Unsure => self.states.job_state_unsure(),
            JobState::Cancelled => self.states.job_state_cancelled(),
            JobState::Skipped => self.states.job_state_skipped(),
        }
    }

    /// What happened to a delivery and what to do, in a sentence or two.
    pub fn reason(&self, reason: &Reason, state: JobState, account: &Account) -> String {
        let (t, network) = (&self.states, account.network);
        let name = Service::of(account).map_or(network.name(), |service| service.name());
        let text = match reason {
            Reason::RefusedByNetwork { status, detail }
                if let Some(sentence) =
                    network_texts::rules(self.language).refusal(Refusal::of(*status, detail), name) =>
            {
                sentence
            }
            Reason::RefusedByNetwork { .. } => t.reason_refused_by_network(name),
            Reason::ReconnectNeeded => t.reason_reconnect_needed(name),
            Reason::NeverSent { detail } if is_temporary(network, detail) => t.reason_not_accepted_yet(name),
            Reason::NeverSent { .. } => t.reason_never_sent(name),
            Reason::RateLimited { .. } => t.reason_rate_limited(name),
            Reason::AnswerLost { .. } if state == JobState::Reconciling => t.reason_awaiting_confirmation(name),
            Reason::AnswerLost { .. } => t.reason_answer_lost(name),
            Reason::Interrupted => t.reason_interrupted().to_owned(),
            Reason::NotFoundAfterwards => t.reason_not_found_afterwards(name),
            Reason::ChangedAfterSignOff => t.reason_changed_after_sign_off().to_owned(),
            Reason::NotApproved => t.reason_not_approved().to_owned(),
            Reason::AccountUnavailable => t.reason_account_unavailable().to_owned(),
            Reason::NobodyPublishing => t.reason_nobody_publishing().to_owned(),
            Reason::BreaksRules { .. } => t.reason_breaks_rules(name),
            Reason::Plugin { detail } => detail.clone(),
            Reason::MediaMissing => t.reason_media_missing().to_owned(),
            Reason::OnHold => t.reason_on_hold().to_owned(),
            // the usual advice would be to publish it now
            Reason::OutsideDays => return self.post_days.not_sent().to_owned(),
            Reason::ByPerson => t.reason_by_person().to_owned(),
        };
        match state {
            JobState::Unsure => t.advice_unsure(&text),
            JobState::Missed => t.advice_missed(&text),
            _ => text,
        }
    }
}
