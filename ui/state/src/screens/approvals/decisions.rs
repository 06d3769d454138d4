use contract::approvals::ApprovalView;
use domain::approval::Verdict;

/// What whoever looks may do.
#[derive(Debug, PartialEq, Eq)]
pub struct May {
    pub approve: bool,
    pub request: bool,
    pub reject: bool,
    pub hold: bool,
    pub override_: bool,
    pub withdraw: Option<Verdict>,
}

impl May {
    pub fn of(view: &ApprovalView) -> Self {
        let other = |verdict| view.may_decide && view.decided != Some(verdict);
        Self {
            // whose step others have met already is not asked, and may still change their mind
            approve: view.asked || view.decided.is_some() && other(Verdict::Approve),
            // another time may be as wrong as the one before
            request: other(Verdict::RequestChanges) || view.may_decide && view.asked,
            reject: other(Verdict::Reject),
            hold: other(Verdict::Hold),
            override_: view.may_override,
            withdraw: view.decided.filter(|_| !view.is_closed),
        }
    }
}

#[cfg(test)]
mod tests {
    use domain::approval::Approval;

    use super::*;

    #[test]
    fn whoever_decided_may_change_their_mind() {
        let view = |asked, may_decide, decided| ApprovalView {
            approval: Approval::Waiting,
            steps: Vec::new(),
            said: Vec::new(),
            asked,
            may_decide,
            own_work: false,
            may_override: false,
            decided,
            last_read: None,
            is_closed: false,
            kept_labels: Default::default(),
        };
        let may = |approve, request, reject, withdraw| May {
            approve,
            request,
            reject,
            hold: reject,
            override_: false,
            withdraw,
        };
        assert_eq!(May::of(&view(false, false, None)), may(false, false, false, None));
        assert_eq!(May::of(&view(true, true, None)), may(true, true, true, None));
        let approved = Some(Verdict::Approve);
        assert_eq!(May::of(&view(false, true, approved)), may(false, true, true, approved));
        let published = ApprovalView { is_closed: true, ..view(false, false, approved) };
        assert_eq!(May::of(&published), may(false, false, false, None));
        let asked_for = Some(Verdict::RequestChanges);
        assert_eq!(May::of(&view(false, true, asked_for)), may(true, false, true, asked_for));
        assert_eq!(May::of(&view(false, true, None)), may(false, true, true, None), "others met the step");
    }
}
