//! The causes of problems, the values on which two texts differ, and fixes.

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
fn texts_differ_only_where_each_has_its_own_value_of_a_kind() {
    assert_eq!(findings::differing("Rye is £5.60 from 7am.", "Rye\n£5.20\n7:00"), [("£5.60".into(), "£5.20".into())]);
    assert_eq!(findings::differing("Rye is £5.20, and spelt £4.50.", "Rye\n£5.20\n3 May"), []);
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
