//! Two people insert and delete words. The merge sees only the three texts, and must arrive at the words that the edits add up to.
//!
//! `tests/loro` makes the same edits in a CRDT and takes the expected text from there.

use domain::merge;
use proptest::prelude::*;

const WORDS: usize = 24;

/// For each word of the base: whether a word is inserted before it, and whether it is deleted.
type Edits = Vec<(bool, bool)>;

/// Some people change little and some much.
fn edits() -> impl Strategy<Value = Edits> {
    (0.02..0.3)
        .prop_flat_map(|odds| prop::collection::vec((prop::bool::weighted(odds), prop::bool::weighted(odds)), WORDS))
}

fn word(by: usize, at: usize) -> String {
    format!("w{by}ö{at:02} ")
}

/// The base after the edits of these writers.
fn edited(writers: &[(usize, &Edits)]) -> String {
    let mut text = String::new();
    for at in 0..WORDS {
        for (by, edits) in writers {
            // a text doesn't show whether a word went before or after one that its writer deleted: here it is always before
            let follows_deleted = at.checked_sub(1).is_some_and(|before| edits[before].1);
            if edits[at].0 && !follows_deleted {
                text += &word(*by, at);
            }
        }
        if writers.iter().all(|(_, edits)| !edits[at].1) {
            text += &word(0, at);
        }
    }
    text
}

fn sorted(text: &str) -> Vec<&str> {
    let mut words: Vec<&str> = text.split_whitespace().collect();
    words.sort_unstable();
    words
}

proptest! {
    #[test]
    fn a_merge_has_the_words_of_both_edits_and_their_order_unless_they_overlap(mine in edits(), theirs in edits()) {
        let (mine, theirs) = ((1, &mine), (2, &theirs));
        let merged = merge::text(&edited(&[]), &edited(&[mine]), &edited(&[theirs]));
        let expected = edited(&[mine, theirs]);
        prop_assert_eq!(sorted(&merged.text), sorted(&expected));
        if !merged.overlaps {
            prop_assert_eq!(merged.text, expected);
        }
    }
}
