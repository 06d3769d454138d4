pub mod chart;
pub mod trouble;

use domain::post::PostStatus;

/// There are posts, and all of them are published.
pub fn are_out(mut states: impl Iterator<Item = PostStatus>) -> bool {
    states.next() == Some(PostStatus::Published) && states.all(|state| state == PostStatus::Published)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_day_is_over_once_all_its_posts_are_published() {
        use PostStatus::{Failed, Held, Missed, Published, Unsure};
        let over = |states: &[PostStatus]| are_out(states.iter().copied());
        assert!(over(&[Published, Published]));
        assert!(!over(&[]));
        for state in [Missed, Failed, Unsure, Held] {
            assert!(!over(&[Published, state]) && !over(&[state, Published]), "{state:?}");
        }
    }
}
