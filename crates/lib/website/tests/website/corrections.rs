//! Reading a page again keeps what people corrected.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use website::corrections::{Changes, carried_over, changes, reading};

/// Each word is a line.
fn merged(earlier: &[&str], stored: &str, new: &str) -> String {
    let lines = |text: &str| text.replace(' ', "\n");
    let earlier = Vec::from_iter(earlier.iter().map(|text| reading(&lines(text))));
    carried_over(&earlier, &lines(stored), &lines(new)).replace('\n', " ")
}

#[test]
fn a_correction_stays_until_the_site_changes_its_line() {
    for (stored, new, expected) in [
        ("rye4 oats6 bran2", "rye4 oats5 bran2 spelt7", "rye4 oats6 bran2 spelt7"),
        ("rye4 oats6 bran2", "rye4 oats5 bran3", "rye4 oats6 bran3"),
        ("rye4 oats6 bran2", "rye4 spelt7 oats5 bran2", "rye4 spelt7 oats6 bran2"),
        ("rye4 oats6 bran2", "rye4 oats7 bran2", "rye4 oats7 bran2"),
        ("rye4 oats6 bran2", "rye4 bran2", "rye4 bran2"),
        ("rye4 bran2", "rye5 oats5 bran2", "rye5 bran2"),
        ("rye4 oats5 note bran2", "rye4 oats5 bran3", "rye4 oats5 note bran3"),
    ] {
        assert_eq!(merged(&["rye4 oats5 bran2"], stored, new), expected, "{stored} + {new}");
    }
}

#[test]
fn another_computers_or_an_unknown_reading_is_no_correction() {
    assert_eq!(merged(&["rye5 oats5", "rye4 oats5"], "rye4 oats5", "rye5 oats5"), "rye5 oats5");
    assert_eq!(merged(&[], "rye4 oats6", "rye5 oats5"), "rye5 oats5");
}

#[test]
fn changes_tell_the_sites_lines_from_an_overruled_correction() {
    let earlier = [reading("rye4\noats5\nbran2\nbran2")];
    let found = changes(&earlier, "rye4\noats6\nbran2\nbran2", "bran2\n---\noats7\nrye4");
    assert_eq!([found.added, found.removed, found.overruled], [["oats7"], ["bran2"], ["oats6"]]);
    assert_eq!(changes(&[], "oats6", ""), Changes { removed: vec!["oats6".to_owned()], ..Changes::default() });
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn one_sides_changes_are_taken_whole(base in "[a-e]( [a-e]){0,9}", changed in "[a-g]( [a-g]){0,9}") {
        prop_assert_eq!(&merged(&[&base], &base, &changed), &changed);
        prop_assert_eq!(&merged(&[&base], &changed, &base), &changed);
        prop_assert_eq!(&merged(&[&base], &changed, &changed), &changed);
    }
}
