//! The settings in an instruction, and the posting times for a number of posts.

use std::collections::BTreeSet;

use assistant::items::{self, ReadItem};
use assistant::week::Plan;
use assistant::week::frequency::{fewest, lower, raise, spread, times_of};
use assistant::week::notes::Note;
use domain::days::Days;
use domain::document::instruction::Settings;
use domain::queue::{Day, QueueText, Slot};
use jiff::civil::{date, time};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

fn read(words: &str, mut item: Value) -> (Days, Settings) {
    item["words"] = json!(words);
    item["kind"] = json!("instruction");
    let plan = Plan::read(&json!({ "items": [item] }).to_string()).unwrap();
    let id = "01234567-89ab-7def-8123-456789abcdef".parse().unwrap();
    let note = Note { id, text: words.to_owned(), written: date(2030, 3, 6) };
    match items::read(&note, &plan.items, Some("en"), "Quay Bakery").unwrap().items.remove(0).1 {
        ReadItem::Instruction(days, sets) => (days, sets),
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_number_must_rest_on_the_owners_words() {
    let count = |words: &str, count: u8, quoted: &str| {
        read(words, json!({ "posts_per_week": count, "count_words": quoted })).1.posts_per_week
    };
    assert_eq!(count("4 posts a week", 4, ""), Some(4));
    assert_eq!(count("2 posts a day", 14, ""), Some(14));
    assert_eq!(count("post daily", 7, "daily"), Some(7));
    assert_eq!(count("4 posts a week", 7, "posts"), None);
    assert_eq!(count("40 posts a week", 40, ""), None);
    assert_eq!(count("never use emoji", 7, "daily"), None);
}

#[test]
fn a_language_must_be_named_unless_it_is_the_notes_own() {
    let count = |words: &str, languages: Value| read(words, json!({ "languages": languages })).1.languages.len();
    assert_eq!(count("also in Spanish", json!(["en", "es"])), 2);
    assert_eq!(count("bitte auf Polnisch", json!([{ "code": "pl", "name": "Polnisch" }])), 1);
    assert_eq!(count("also in Spanish", json!(["ru", "es"])), 0);
    assert_eq!(count("never use emoji", json!(["en"])), 0);
    assert_eq!(count("English, Spanish and French", json!(["en", "es", "fr"])), 0);
}

#[test]
fn a_number_for_this_week_ends_even_if_the_writer_gave_no_last_day() {
    let until = |words: &str| read(words, json!({ "posts_per_week": 3 })).0.until;
    assert!(until("Only 3 posts this week").is_some_and(|last| last < date(2030, 3, 13)));
    assert_eq!(until("3 posts a week"), None);
}

#[test]
fn four_of_seven_days_are_spread_over_the_week() {
    let daily = Slot { time: time(8, 30, 0, 0), days: Day::ALL.into() };
    let mut own = [QueueText { slots: vec![daily], ..QueueText::default() }];
    lower(&BTreeSet::new(), &mut own, 4);
    assert_eq!(Vec::from_iter(times_of(&own[0]).map(|(day, _)| day)), [Day::Mo, Day::We, Day::Th, Day::Sa]);
    assert_eq!(spread(Vec::from_iter(0..7), 3).0, [0, 3, 5]);
}

fn queue() -> impl Strategy<Value = QueueText> {
    let days = prop::collection::btree_set(prop::sample::select(Day::ALL.to_vec()), 1..7);
    let slot = (9..13_i8, days).prop_map(|(hour, days)| Slot { time: time(hour, 0, 0, 0), days });
    prop::collection::vec(slot, 1..3).prop_map(|slots| QueueText { slots, ..QueueText::default() })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_queues_get_the_number_and_none_is_emptied(
        shared in prop::option::of(queue()),
        mut own in prop::collection::vec(queue(), 1..4),
        count in 1..=14_usize,
    ) {
        let shared = BTreeSet::from_iter(shared.iter().flat_map(times_of));
        let all = |own: &[QueueText]| BTreeSet::from_iter(own.iter().flat_map(times_of).chain(shared.iter().copied()));
        let before = all(&own);
        let count = count.max(fewest(&shared, &own).len());
        if count < before.len() {
            lower(&shared, &mut own, count);
            prop_assert!(all(&own).is_subset(&before));
        } else {
            raise(&before, &mut own[0], time(10, 0, 0, 0), count);
            prop_assert!(all(&own).is_superset(&before));
        }
        prop_assert_eq!(all(&own).len(), count);
        prop_assert!(own.iter().all(|queue| !queue.slots.is_empty()));
    }

    #[test]
    fn any_fields_give_valid_settings(words in "[a-c]{1,3}[ 0-9a-cé]{0,12}[a-c]", count in -1..300, code in "(en|es|xx|-)?") {
        let (_, sets) = read(&words, json!({ "posts_per_week": count, "languages": [code, { "code": "fr", "name": "a" }] }));
        prop_assert_eq!(sets.clone().checked(), Ok(sets));
    }
}
