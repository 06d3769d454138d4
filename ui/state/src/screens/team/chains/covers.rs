use std::collections::BTreeSet;

/// Takes it out if it is in, and puts it in if not.
pub fn toggle<T: Ord>(set: &mut BTreeSet<T>, one: T) {
    if !set.remove(&one) {
        set.insert(one);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_press_takes_the_first_back() {
        let mut set = BTreeSet::new();
        toggle(&mut set, 1);
        assert_eq!(set, [1].into());
        toggle(&mut set, 1);
        assert!(set.is_empty());
    }
}
