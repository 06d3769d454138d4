//! A post's figures by its age, and the median of several such curves.

/// Fewer posts don't make a usual one.
pub const POSTS_MIN: usize = 3;
/// A gap between two readings is bridged if the later one is at most this many times as old, or less than two hours later.
const GAP_RATIO_MAX: i64 = 4;
const GAP_S: i64 = 2 * 60 * 60;

/// Counts by age in seconds, oldest first.
pub type Curve = Vec<(i64, u64)>;

/// Interpolates between readings. `None` after the last one and within a long gap: a post that was first read when it was a
/// month old says nothing about its first hour.
pub fn value_at(curve: &[(i64, u64)], age_s: i64) -> Option<f64> {
    let next = curve.partition_point(|(age, _)| *age < age_s);
    let (after_s, after) = *curve.get(next)?;
    if after_s == age_s {
        return Some(after as f64);
    }
    let (before_s, before) = next.checked_sub(1).and_then(|at| curve.get(at)).copied().unwrap_or((0, 0));
    let gap_s = after_s.saturating_sub(before_s);
    if age_s < before_s || (gap_s > GAP_S && after_s > before_s.saturating_mul(GAP_RATIO_MAX)) {
        return None;
    }
    let share = age_s.saturating_sub(before_s) as f64 / gap_s as f64;
    Some(before as f64 + (after as f64 - before as f64) * share)
}

/// The median at this age, and how many curves it is of.
pub fn median_at(curves: &[Curve], age_s: i64) -> Option<(f64, usize)> {
    let mut values: Vec<f64> = curves.iter().filter_map(|curve| value_at(curve, age_s)).collect();
    if values.len() < POSTS_MIN {
        return None;
    }
    values.sort_by(f64::total_cmp);
    let (low, high) = (values.get((values.len() - 1) / 2)?, values.get(values.len() / 2)?);
    Some(((low + high) / 2.0, values.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOUR: i64 = 3_600;

    #[test]
    fn the_usual_post_comes_only_from_posts_that_were_read_at_that_age() {
        let curve = |likes: u64| vec![(HOUR, likes), (3 * HOUR, 3 * likes)];
        let mut curves = vec![curve(2), curve(4), vec![(700 * HOUR, 900)]];
        assert_eq!(median_at(&curves, 2 * HOUR), None);
        curves.push(curve(100));
        assert_eq!(median_at(&curves, 2 * HOUR), Some((8.0, 3)));
        assert_eq!(median_at(&curves, HOUR / 2), Some((2.0, 3)));
        assert_eq!(median_at(&curves, 4 * HOUR), None);
    }
}
