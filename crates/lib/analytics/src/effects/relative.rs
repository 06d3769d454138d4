//! Results against a baseline that uses only the past, as a prediction must. The back-test predicts these.

/// A post is compared with this many posts before it.
const BASELINE_POSTS: usize = 30;
/// An account's first posts are compared with each other.
const FIRST_POSTS: usize = 10;

/// For the engagements of one account's posts, oldest first: ln(1 + engagements), less the median of the posts before.
/// That removes the account's size and growth, and tames viral posts.
pub fn relative_results(engagements: &[u64]) -> Vec<f64> {
    let logs: Vec<f64> = engagements.iter().map(|count| (*count as f64).ln_1p()).collect();
    let relative = |(index, log): (usize, &f64)| {
        let baseline = index.saturating_sub(BASELINE_POSTS)..index.max(FIRST_POSTS).min(logs.len());
        log - median(logs.get(baseline).unwrap_or_default().to_vec())
    };
    logs.iter().enumerate().map(relative).collect()
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    let middle = values.get(values.len().saturating_sub(1) / 2).zip(values.get(values.len() / 2));
    middle.map_or(0.0, |(low, high)| (low + high) / 2.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_is_relative_to_the_recent_posts() {
        let history: Vec<u64> = [vec![9; 40], vec![99; 40], vec![199]].concat();
        let results = relative_results(&history);
        assert_eq!((results[0], results[39], results[79]), (0.0, 0.0, 0.0));
        assert!((results[80].exp() - 2.0).abs() < 1e-9);
        assert!(relative_results(&[]).is_empty());
    }
}
