use domain::post::PostStatus;

use super::Icon;

/// The sign of a state, so that no colour has to be told apart.
pub const fn sign(status: PostStatus) -> Icon {
    match status {
        PostStatus::Draft => Icon::Compose,
        PostStatus::InReview => Icon::Eye,
        PostStatus::ChangesRequested => Icon::Reply,
        PostStatus::Rejected => Icon::Refuse,
        PostStatus::Scheduled => Icon::Clock,
        PostStatus::Held => Icon::Hold,
        PostStatus::Publishing => Icon::Rising,
        PostStatus::Published => Icon::Check,
        PostStatus::YourTurn => Icon::Bell,
        PostStatus::Unsure => Icon::Question,
        PostStatus::Missed => Icon::Never,
        PostStatus::Failed => Icon::Cross,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_state_has_a_sign_of_its_own() {
        for (at, status) in PostStatus::ALL.into_iter().enumerate() {
            assert!(PostStatus::ALL.into_iter().skip(at + 1).all(|other| sign(other) != sign(status)), "{status:?}");
        }
    }
}
