//! Categories, corrections and bursts of replies.

use serde_json::json;

use super::{collect, connect, find, listed, says, update};
use crate::ada::{self, ask};
use crate::metrics::Computer;

#[test]
fn sorting_says_why_learns_from_a_correction_and_hides_nothing() {
    let computer = Computer::new();
    let (program, (network, _)) = (&computer.program, connect(&computer.program));
    says(&network, "eve", "Buy followers now", json!({}));
    says(&network, "ben", "The queue went round the block", json!({}));
    collect(program);
    let spam = json!({ "category": "spam", "reason": { "kind": "words", "words": ["Buy followers"] } });
    assert_eq!(find(program, "followers")["sorting"], spam);
    assert_eq!(find(program, "round")["category"], "other");

    update(program, "round", json!({ "category": "complaint" }));
    update(program, "followers", json!({ "category": "spam" }));
    says(&network, "kim", "A queue down the block again", json!({}));
    says(&network, "eve", "Hello dear", json!({}));
    says(&network, "cleo", "Is there a queue on Sunday mornings?", json!({}));
    collect(program);
    let learned = json!({ "category": "complaint", "reason": { "kind": "learned", "words": ["block", "queue"] } });
    assert_eq!(find(program, "again")["sorting"], learned);
    assert_eq!(find(program, "dear")["sorting"]["reason"]["kind"], "sender");
    assert_eq!(find(program, "Sunday")["category"], "needs_answer");
    assert_eq!(listed(program, json!({ "state": "open" })).len(), 5);
}

#[test]
fn with_the_embedding_model_a_correction_reaches_other_words_and_its_vector_goes_with_the_message() {
    let computer = Computer::new();
    let (program, (network, _)) = (&computer.program, connect(&computer.program));
    let profile = computer.folder.path().join("profile");
    // as wide as the real model
    let mut topics: Vec<&[&str]> = vec![&[]; 192];
    topics[..2].copy_from_slice(&[&["sluggish", "dawdling"], &["Sunday"]]);
    testkit::text_models::install_toy_embedding(&profile, &topics);
    says(&network, "ben", "sluggish", json!({}));
    says(&network, "cleo", "Sunday", json!({}));
    collect(program);
    update(program, "sluggish", json!({ "category": "complaint" }));
    // a message of the same second would count as left alone
    computer.clock.sleep_through(std::time::Duration::from_secs(2));
    says(&network, "kim", "dawdling", json!({}));
    collect(program);
    let similar = json!({ "category": "complaint", "reason": { "kind": "learned", "words": [] } });
    assert_eq!(find(program, "dawdling")["sorting"], similar);
    assert_ne!(find(program, "Sunday")["category"], "complaint");

    update(program, "dawdling", json!({ "state": "done" }));
    assert_eq!(find(program, "dawdling")["sorting"], similar);
    let vectors = || super::large::count(&profile, "SELECT count(vector) FROM bulk_inbox_message");
    assert_eq!(vectors(), 3);
    ask(program, "erase_conversation", json!({ "conversation": find(program, "sluggish")["id"] }));
    assert_eq!(vectors(), 2);
}

#[test]
fn an_answered_question_needs_no_answer_until_the_next_one() {
    let computer = Computer::new();
    let (program, (network, _)) = (&computer.program, connect(&computer.program));
    let question = says(&network, "cleo", "Do you open on Sunday?", json!({}));
    says(&network, "ben", "I was in town", json!({}));
    collect(program);
    update(program, "town", json!({ "category": "needs_answer" }));
    let waiting = || listed(program, json!({ "category": "needs_answer" })).len();
    assert_eq!(waiting(), 2);

    for words in ["Sunday", "town"] {
        ask(program, "reply_to_conversation", json!({ "conversation": find(program, words)["id"], "text": "Yes" }));
    }
    testkit::until_is("conversations that need an answer", &0, crate::teams::PATIENCE, waiting);
    for (text, expected) in [("I see", "other"), ("And on Monday?", "needs_answer")] {
        says(&network, "cleo", text, json!({ "in_reply_to_id": question }));
        collect(program);
        let conversation = find(program, "Sunday");
        assert_eq!([&conversation["text"], &conversation["category"]], [text, expected]);
    }
}

#[test]
fn a_burst_offers_the_queue_and_stays_dismissed_until_it_doubles() {
    let computer = Computer::new();
    let (program, (network, account)) = (&computer.program, connect(&computer.program));
    let next = ada::write(program, &ada::content(&["Party time"]), &[&account]);
    ada::schedule(program, &next, 3_600).unwrap();
    let post = network.state().publish(json!({ "status": "Prices go up" }))["id"].take();
    let bursts_after = |people: std::ops::Range<u32>, text: &str| {
        for person in people {
            says(&network, &format!("reader{person}"), text, json!({ "in_reply_to_id": post }));
        }
        collect(program);
        ask(program, "list_reply_bursts", json!({}))
    };
    assert_eq!(bursts_after(0..9, "Ridiculous"), json!([]));
    let burst = bursts_after(9..10, "I see")[0].take();
    assert_eq!([&burst["replies"], &burst["complaints"], &burst["queue"]], [&json!(10), &json!(9), &json!([next])]);
    ask(program, "dismiss_reply_burst", json!({ "key": burst["key"] }));
    assert_eq!(bursts_after(10..19, "Oh"), json!([]));
    assert_eq!(bursts_after(19..20, "Oh")[0]["replies"], 20);
}
