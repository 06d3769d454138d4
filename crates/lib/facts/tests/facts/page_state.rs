//! A page's state survives in the text of its fact.

use facts::page_state::PageState;
use proptest::prelude::*;

use crate::seeded;

#[test]
fn marks_and_teasers_are_not_the_pages_own_words() {
    let state = PageState {
        notices: vec!["The wheel is being repaired".to_owned()],
        teasers: vec!["Flood".to_owned()],
        ..PageState::default()
    };
    let marked = state.mark("# Flood\nThe river rose.\n# Rye\nDark.");
    assert_eq!(marked, "[Notice] The wheel is being repaired\n---\n# Flood\n[Teaser]\nThe river rose.\n# Rye\nDark.");
    assert_eq!(PageState::own_words(&marked), "---\n---\n# Rye\nDark.");
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn a_state_is_read_as_it_was_marked(
        notices in prop::collection::vec("[a-zä#\\[]([a-z |\\]]{0,9}[a-z])?", 0..3),
        sold_out in prop::collection::vec("[A-Z][a-z]{1,5}", 0..3),
        published in prop::option::of("20[0-9]{2}-01-16"),
        teasers in prop::sample::subsequence(vec!["Rye".to_owned(), "Oats".to_owned()], 0..=2),
        is_small_print: bool,
        words in "[a-zä \\[\\]\n-]{0,30}",
    ) {
        let state = PageState { notices, sold_out, published, teasers, is_small_print };
        let marked = state.mark(&format!("{words}\n# Rye\n{words}\n# Oats"));
        prop_assert_eq!(PageState::of(&marked), state);
        prop_assert_eq!(PageState::of(&PageState::own_words(&marked)), PageState::default());
    }
}
