use jiff::Timestamp;
use serde_json::{Value, json};
use uuid::Uuid;

use super::*;
use crate::hash::ContentHash;
use crate::id::{AccountId, MediaId};
use crate::post::{Content, Draft, Image, Target};

fn with(options: Value) -> Content {
    Content { options: serde_json::from_value(options).unwrap(), ..Content::text("Rye or spelt?") }
}

fn problems(options: Value) -> Vec<OptionProblem> {
    violations(Network::X, &with(json!({ "x": options }))).into_iter().map(|violation| violation.problem).collect()
}

fn hash(base: Content) -> Option<ContentHash> {
    let targets = vec![Target { account: AccountId::new(Uuid::from_u128(1)), variant: None }];
    ContentHash::of(&Draft { base, targets, ..Draft::default() }, Timestamp::UNIX_EPOCH)
}

#[test]
fn values_are_checked_against_the_descriptor() {
    assert_eq!(problems(json!({ "poll": ["a", " ", "é".repeat(25)], "reply_settings": "following" })), []);
    assert_eq!(problems(json!({ "poll": ["", ""], "poll_minutes": 1 })), [], "a blank poll is no poll");
    assert_eq!(problems(json!({ "poll": ["a"] })), [OptionProblem::Count { least: 2, most: 4 }]);
    assert_eq!(problems(json!({ "poll": ["a", "b".repeat(26)] })), [OptionProblem::TooLong { limit: 25 }]);
    let range = OptionProblem::OutOfRange { least: 5, most: 10_080 };
    assert_eq!(problems(json!({ "poll": ["a", "b"], "poll_minutes": 4 })), [range]);
    assert_eq!(problems(json!({ "poll": "a", "reply_settings": "nobody" })), [OptionProblem::Invalid; 2]);
    assert_eq!(problems(json!({ "pol": ["a", "b"] })), [OptionProblem::Unknown]);

    let mut pictured = with(json!({ "x": { "poll": ["a", "b"] } }));
    pictured.parts[0].images.push(Image { media: MediaId::of(b"rye"), alt: String::new() });
    assert_eq!(violations(Network::X, &pictured)[0].problem, OptionProblem::WithMedia);
    assert_eq!(violations(Network::Bluesky, &pictured), [], "other networks ignore X's options");
}

#[test]
fn every_value_changes_the_hash_and_no_options_change_nothing() {
    let plain = Content::text("Rye or spelt?");
    assert_eq!(hash(with(json!({ "x": {} }))), hash(plain.clone()));
    assert!(serde_json::to_value(with(json!({ "x": {} }))).unwrap().get("options").is_none());
    let different = [
        json!({}),
        json!({ "x": { "poll": ["a", "b"] } }),
        json!({ "x": { "poll": ["ab"] } }),
        json!({ "x": { "poll": "ab" } }),
        json!({ "x": { "poll": ["a", "b"], "poll_minutes": 5 } }),
        json!({ "x": { "poll": ["a", "b"], "poll_minutes": 6 } }),
        json!({ "threads": { "poll": ["a", "b"] } }),
    ];
    let hashes: BTreeSet<_> = different.iter().map(|options| hash(with(options.clone()))).collect();
    assert_eq!(hashes.len(), different.len());
}

#[test]
fn two_people_who_change_different_options_keep_both() {
    let draft = |options| Draft { base: with(json!({ "x": options })), ..Draft::default() };
    let base = draft(json!({ "poll_minutes": 5 }));
    let mine = draft(json!({ "poll": ["a", "b"] }));
    let theirs = draft(json!({ "poll_minutes": 5, "reply_settings": "verified" }));
    let merged = crate::merge::draft(&base, &mine, &theirs);
    assert_eq!(merged.draft, draft(json!({ "poll": ["a", "b"], "reply_settings": "verified" })));
    assert!(!merged.overlaps);
}

#[test]
fn oversized_options_are_refused() {
    assert!(with(json!({ "x": { "poll": vec!["a"; 32] } })).options.bounds().is_ok());
    assert!(with(json!({ "x": { "poll": vec!["a"; 33] } })).options.bounds().is_err());
    assert!(with(json!({ "x": { "poll": ["a".repeat(1_001)] } })).options.bounds().is_err());
}
