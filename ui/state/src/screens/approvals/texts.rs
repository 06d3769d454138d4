//! The words of approval: its steps, what is said about a post, and the screen where people decide.

use domain::approval::{StepState, Verdict};
use domain::team::Role;

/// What was decided about.
#[derive(Debug, Clone, Copy)]
pub enum Subject<'a> {
    One(&'a str),
    Many(usize),
}

use crate::i18n::ApprovalsTexts;

impl ApprovalsTexts {
    pub fn step_state(&self, state: StepState) -> &'static str {
        match state {
            StepState::Later => self.step_state_later(),
            StepState::Open => self.step_state_open(),
            StepState::Met => self.step_state_met(),
            StepState::Stuck => self.step_state_stuck(),
        }
    }

    pub fn of_role(&self, role: Role) -> &'static str {
        match role {
            Role::Owner => self.of_role_owner(),
            Role::Administrator => self.of_role_administrator(),
            Role::Approver => self.of_role_approver(),
            Role::Creator => self.of_role_creator(),
            Role::Viewer => self.of_role_viewer(),
            Role::Own(_) => self.of_role_own(),
            Role::Guest => self.of_role_guest(),
        }
    }

    pub fn approved(&self, names: &str) -> String {
        match names {
            "" => self.approved_unnamed().to_owned(),
            names => self.approved_by(names),
        }
    }

    pub fn verdict(&self, verdict: Verdict, who: Option<&str>) -> String {
        let (mine, who) = (who.is_none(), who.unwrap_or_default());
        match verdict {
            Verdict::Approve => self.verdict_approve(mine, who),
            Verdict::RequestChanges => self.verdict_request_changes(mine, who),
            Verdict::Reject => self.verdict_reject(mine, who),
            Verdict::Hold => self.verdict_hold(mine, who),
            Verdict::Override => self.verdict_override(mine, who),
        }
    }

    pub fn withdraw(&self, verdict: Verdict) -> &'static str {
        match verdict {
            Verdict::Approve => self.withdraw_approve(),
            Verdict::Hold => self.withdraw_hold(),
            Verdict::RequestChanges | Verdict::Reject | Verdict::Override => self.withdraw_decision(),
        }
    }

    pub fn ask_title(&self, verdict: Verdict) -> &'static str {
        match verdict {
            Verdict::Approve => self.ask_title_approve(),
            Verdict::RequestChanges => self.ask_title_request_changes(),
            Verdict::Reject => self.ask_title_reject(),
            Verdict::Hold => self.ask_title_hold(),
            Verdict::Override => self.ask_title_override(),
        }
    }

    pub fn ask_what(&self, verdict: Verdict) -> &'static str {
        match verdict {
            Verdict::Approve => "",
            Verdict::RequestChanges => self.ask_what_request_changes(),
            Verdict::Reject => self.ask_what_reject(),
            Verdict::Hold => self.ask_what_hold(),
            Verdict::Override => self.ask_what_override(),
        }
    }

    pub fn note(&self, verdict: Verdict) -> &'static str {
        match verdict {
            Verdict::RequestChanges => self.note_request_changes(),
            Verdict::Override => self.note_override(),
            Verdict::Approve | Verdict::Reject | Verdict::Hold => self.note_optional(),
        }
    }

    pub fn done(&self, verdict: Verdict, subject: Subject<'_>) -> String {
        let what = match subject {
            Subject::One("") => self.subject_untitled().to_owned(),
            Subject::One(title) => self.subject_title(title),
            Subject::Many(count) => self.subject_posts(count),
        };
        match verdict {
            Verdict::Approve => self.done_approve(&what),
            Verdict::RequestChanges => self.done_request_changes(&what),
            Verdict::Reject => self.done_reject(&what),
            Verdict::Hold => self.done_hold(&what),
            Verdict::Override => self.done_override(&what),
        }
    }

    pub fn changed_since(&self, verdict: Option<Verdict>, who: Option<&str>) -> String {
        let (mine, who) = (who.is_none(), who.unwrap_or_default());
        match verdict {
            Some(Verdict::Approve) => self.changed_since_approve(mine, who),
            Some(Verdict::RequestChanges) => self.changed_since_request_changes(mine, who),
            Some(Verdict::Reject) => self.changed_since_reject(mine, who),
            Some(Verdict::Hold) => self.changed_since_hold(mine, who),
            Some(Verdict::Override) => self.changed_since_override(mine, who),
            None => self.changed_since_review().to_owned(),
        }
    }
}
