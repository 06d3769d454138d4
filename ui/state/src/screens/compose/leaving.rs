use contract::ApiError;
use contract::posts::Written;
use domain::post::PostStatus;
use yew::prelude::*;

/// Told the post's title and what came of confirming it.
pub type Report = Callback<(String, Result<Written, ApiError>)>;

#[derive(Debug, Default)]
pub struct Leaving {
    /// Present while no approval chain applies and the user may write.
    pub report: Option<Report>,
    /// What is sent was changed in this editor.
    pub edited: bool,
    pub left: bool,
    /// The confirmation that is under way came from leaving.
    pub confirming: bool,
}

impl Leaving {
    pub fn will_confirm(&self, status: PostStatus) -> bool {
        self.report.is_some() && self.edited && status == PostStatus::InReview
    }

    /// Call when everything is saved. `true`, once: confirm the changes now.
    pub fn confirms_now(&mut self, status: PostStatus) -> bool {
        let confirms = std::mem::take(&mut self.left) && self.will_confirm(status);
        // changes that were confirmed or scheduled since are settled
        self.edited &= !confirms && status == PostStatus::InReview;
        self.confirming |= confirms;
        confirms
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn edited() -> Leaving {
        Leaving { report: Some(Report::noop()), edited: true, ..Leaving::default() }
    }

    #[test]
    fn changes_are_confirmed_once_and_only_after_leaving() {
        let mut leaving = edited();
        assert!(!leaving.confirms_now(PostStatus::InReview), "the user is still typing");
        leaving.left = true;
        assert!(leaving.confirms_now(PostStatus::InReview));
        leaving.left = true;
        assert!(!leaving.confirms_now(PostStatus::InReview), "a refusal is not tried again");
    }

    #[test]
    fn drafts_approvals_and_the_edits_of_others_are_left_alone() {
        let left = || Leaving { left: true, ..edited() };
        assert!(!left().confirms_now(PostStatus::Draft));
        assert!(!left().confirms_now(PostStatus::Missed));
        assert!(!Leaving { report: None, ..left() }.confirms_now(PostStatus::InReview));
        assert!(!Leaving { edited: false, ..left() }.confirms_now(PostStatus::InReview));
    }
}
