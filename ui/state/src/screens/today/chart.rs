pub const BARS_HEIGHT: u32 = 66;

/// A day with posts is never drawn as empty; a day without is a line.
pub fn bar_height(posts: u32, most: u32) -> u32 {
    match (posts, most) {
        (0, _) | (_, 0) => 2,
        (posts, most) => {
            u32::try_from(u64::from(posts) * u64::from(BARS_HEIGHT) / u64::from(most)).unwrap_or(BARS_HEIGHT).max(6)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bars_keep_their_proportions_and_small_numbers_stay_visible() {
        assert_eq!(bar_height(10, 10), BARS_HEIGHT);
        assert_eq!(bar_height(5, 10), BARS_HEIGHT / 2);
        assert_eq!(bar_height(1, 1_000), 6);
        assert_eq!(bar_height(0, 10), 2);
        assert_eq!(bar_height(u32::MAX, u32::MAX), BARS_HEIGHT);
    }
}
