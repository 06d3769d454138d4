/// Offered grace times, in seconds.
const GRACES: [u32; 8] = [0, 5 * 60, 15 * 60, 30 * 60, 3_600, 3 * 3_600, 6 * 3_600, 24 * 3_600];

/// The offered grace times and the one that is set, if it is another.
pub fn graces(current: u32) -> Vec<u32> {
    let mut all = GRACES.to_vec();
    if !all.contains(&current) {
        all.push(current);
        all.sort_unstable();
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_grace_time_of_ones_own_stays_in_the_list() {
        assert_eq!(graces(1_800), GRACES);
        assert_eq!(graces(100).get(1), Some(&100));
        assert_eq!(graces(100).len(), GRACES.len() + 1);
    }
}
