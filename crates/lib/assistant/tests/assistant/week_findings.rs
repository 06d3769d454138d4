//! The causes of problems, underlined words, fixes and the second reading.

use assistant::topics::has_word_lists;
use assistant::week::findings::{self, Fix};
use assistant::week::{Checker, Plan};
use domain::document::draft_checks::{Cause, Finding};
use serde_json::json;

use super::week_checks::week;

const RYE: &str = "Seeded rye | £5.20";

fn found(text: &str, support: &[&str]) -> Vec<Finding> {
    let week = week();
    let post = json!({ "slot": "2030-01-07 10:00", "format": "offer", "text": text, "support": support });
    let checked = Checker::new(&week).check(&Plan::read(&post.to_string()).unwrap().posts[0], week.today, &[]);
    findings::of(&checked).to_vec()
}

#[test]
fn a_problem_that_is_no_invention_has_its_cause() {
    for (text, support, words, cause) in [
        ("The supper is on 3 October.", &["The supper is on 3 October 2029"][..], "3 October", Cause::PastEvent),
        ("Seeded rye.", &[RYE, "Baked at dawn"], "Baked at dawn", Cause::QuotationNotFound),
        ("Seeded rye.", &[], "Seeded rye.", Cause::NoSource),
    ] {
        let found = found(text, support);
        assert!(found.contains(&Finding::Cause { words: words.into(), cause }), "{found:?}");
    }
}

#[test]
fn a_statements_unknown_words_are_underlined_but_not_a_scene_or_a_question() {
    let text = "Soggy sandwiches ruin a picnic. The seeded rye is £5.20, with apricot jam. Feeling peckish?";
    assert_eq!(found(text, &[RYE]), [Finding::Unsourced { words: "apricot jam".into() }]);
    assert_eq!(found("Seeded rye with marmalade.", &[RYE]), [Finding::Unsourced { words: "marmalade".into() }]);
    let scene = "It rains. Puddles gleam.\n\nThe rye steams in a basket on the windowsill of a cottage.";
    assert_eq!(found(scene, &[RYE]), []);
    assert!(has_word_lists("pt") && !has_word_lists("pl") && !has_word_lists("it"));
}

#[test]
fn an_offer_is_underlined_but_not_a_rewording_or_an_aside() {
    let underlined = |sentence: &str| {
        let words = |finding| if let Finding::Unsourced { words } = finding { Some(words) } else { None };
        Vec::from_iter(found(&format!("Hungry?\n\n{sentence}"), &[RYE]).into_iter().filter_map(words))
    };
    assert_eq!(underlined("We wrap it in paper for you."), ["wrap", "paper"]);
    assert_eq!(underlined("We also do picnics."), ["picnics"]);
    assert_eq!(underlined("Collect your rye, or have it couriered."), ["couriered"]);
    assert_eq!(underlined("We adore the seeded rye."), [""; 0]);
    assert_eq!(underlined("No pressure."), [""; 0]);
}

#[test]
fn what_a_posts_photo_shows_is_not_underlined() {
    let week = week();
    let text = "The seeded rye comes in a basket.";
    let underlines = |alt: &str| {
        let post = json!({ "text": text, "support": [RYE], "photo": week.photos[0].number, "alt": alt });
        let checked = Checker::new(&week).check(&Plan::read(&post.to_string()).unwrap().posts[0], week.today, &[]);
        findings::of(&checked).len()
    };
    assert_eq!([underlines("A loaf"), underlines("A loaf in a basket")], [1, 0]);
}

#[test]
fn a_fix_replaces_one_value_in_any_spelling() {
    let fix = Fix::new("£4.20", "£3.80").unwrap();
    assert_eq!(fix.applied_to("Rye £4.20, cake £14.20, or 4.20 GBP."), "Rye £3.80, cake £14.20, or £3.80.");
    assert_eq!(Fix::new("8am", "7am").unwrap().applied_to("8 loaves from 8am"), "8 loaves from 7am");
    for (wrong, right) in [("£4.20", "7am"), ("8", "6"), ("Monday", "Friday"), ("rye is £4.20", "£3.80")] {
        assert!(Fix::new(wrong, right).is_none(), "{wrong}");
    }
}
