//! The rewrites in an answer, and their labels.

use assistant::week::Plan;
use assistant::week::changes::{Label, Outcome, Restyle, Stated};
use domain::image_cards::Scheme;
use domain::looks::Layout;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::json;

const LABEL: &str = "P0a1b2c-3d4e5f-aaaaaa";

#[test]
fn a_rewrite_is_never_a_new_post_and_the_last_one_counts() {
    let rewrite = |label: &str, text: &str| json!({ "rewrite": label, "slot": "2030-01-07 10:00", "text": text });
    let posts = [rewrite("its id", "The example"), rewrite(LABEL, "First"), rewrite(LABEL, "Second")];
    let plan = Plan::read(&json!({ "posts": posts }).to_string()).unwrap();
    assert!(plan.posts.is_empty() && plan.is_about_changes() && plan.rewrites.len() == 1);
    assert!(matches!(&plan.rewrites[0].outcome, Outcome::Rewritten { post, .. } if post.text == "Second"));
}

#[test]
fn a_layout_and_a_background_are_read_in_the_card_or_beside_it() {
    let rewrite = json!({ "rewrite": LABEL, "text": "Rye", "layout": "Split", "card": { "background": "light" } });
    let plan = Plan::read(&json!({ "posts": [rewrite] }).to_string()).unwrap();
    let wanted = Restyle { layout: Some(Layout::Split), background: Some(Scheme::Light) };
    let outcome = &plan.rewrites[0].outcome;
    assert!(matches!(outcome, Outcome::Rewritten { post, restyle, .. } if *restyle == wanted && post.card.is_empty()));
}

#[test]
fn a_stated_amount_needs_no_sign_but_the_same_figures() {
    let stated = Stated { cited: vec!["the price is 6 now, not 5.20".to_owned()], ..Stated::default() };
    for (words, is_stated) in [("£6", true), ("6,00 €", true), ("£6.50", false), ("£60", false), ("£20", false)] {
        assert_eq!(stated.has(words), is_stated, "{words}");
    }
}

#[test]
fn a_wish_brings_only_its_new_names_and_values() {
    let stated = Stated {
        wished: vec!["write Gordon Wharf in full, drop the £4.10, say £7 and don't call it vegan".to_owned()],
        before: "Rye for £4.10 at Old Gord. Wharf".to_owned(),
        ..Stated::default()
    };
    for words in ["Old Gordon Wharf", "£7"] {
        assert!(stated.knows(words), "{words}");
    }
    for words in ["Old Gordon Quay", "£4.10", "£10", "vegan"] {
        assert!(!stated.knows(words), "{words}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 256, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_label_is_read_back_in_any_case(text in "P[0-9a-f]{6}(-[0-9a-f]{6}){1,5}") {
        prop_assert_eq!(Label::parse(&text.to_uppercase()).unwrap().to_string(), text);
    }

    #[test]
    fn any_label_is_read_without_a_panic(text in "([Pp0-9a-f-]|\\PC){0,20}") {
        let plan = Plan::read(&json!({ "rewrite": text, "text": "Rye" }).to_string());
        prop_assert!(plan.is_err() || plan.unwrap().posts.is_empty());
    }

    #[test]
    fn an_answer_that_is_cut_off_gives_only_whole_rewrites(end in 0_usize..160) {
        let posts = [json!({ "rewrite": LABEL, "text": "Rye is back." }), json!({ "rewrite": "P1-2", "text": "Rye is back." })];
        let answer: String = json!({ "posts": posts }).to_string().chars().take(end).collect();
        for rewrite in Plan::read(&answer).unwrap_or_default().rewrites {
            let is_whole = matches!(rewrite.outcome, Outcome::Rewritten { post, .. } if post.text == "Rye is back.");
            prop_assert!(is_whole);
        }
    }
}
