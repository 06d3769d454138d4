//! Which of a writer's preferences are read, and which the owner's edits support.

use assistant::week::Plan;
use assistant::week::edits::{Edit, evidence};
use assistant::week::looks::Remarks;
use domain::document::plan_feedback::Preference;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

const POST: &str = r#"{ "slot": "2030-01-07 10:00", "text": "Come in." }"#;

/// Invented words, of which a few are common and most are rare.
struct Prose(u64);

impl Prose {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap() % limit
    }

    fn word(&mut self) -> String {
        let limit = 2 << self.below(11);
        self.below(limit).to_string().bytes().map(|digit| char::from(digit - b'0' + b'a')).collect()
    }

    fn words(&mut self, count: usize) -> Vec<String> {
        (0..count).map(|_| self.word()).collect()
    }

    fn draft(&mut self) -> String {
        self.words(40).join(" ")
    }

    /// Replaces up to `most` words in a row with up to as many others.
    fn random_edit(&mut self, most: usize) -> Option<Edit> {
        let draft = self.words(40);
        let mut edited = draft.clone();
        let [removed, added] = [self.below(most + 1), self.below(most + 1)];
        let start = self.below(draft.len() - removed);
        edited.splice(start..start + removed, self.words(added));
        Edit::new(&draft.join(" "), &edited.join(" "))
    }

    fn edits(&mut self, count: usize, before: &str, after: &str) -> Vec<Edit> {
        let drafts = (0..count).map(|_| self.draft());
        drafts.filter_map(|text| Edit::new(&format!("{text} {before}"), &format!("{text} {after}"))).collect()
    }
}

fn citing(one: &Edit, other: &Edit) -> Preference {
    Preference { rule: "Sign off as Ada.".into(), edits: [one.number(), other.number()] }
}

fn read(preferences: &Value) -> Vec<Preference> {
    let plan = Plan::read(&format!(r#"{{ "preferences": {preferences}, "posts": [{POST}] }}"#)).unwrap();
    assert!(plan.posts.len() == 1 && !plan.is_incomplete, "{plan:?}");
    Remarks::of(&plan).preferences
}

#[test]
fn a_preference_is_read_before_or_after_the_posts_however_it_cites() {
    let expected = [Preference { rule: "Say I, not we.".into(), edits: [123_456, 654_321] }];
    for edits in [json!([123_456, 654_321]), json!(["Draft 123456", "654321", "111111"]), json!("123456 and 654321")] {
        let preferences = json!([{ "rule": "Say I,\nnot we.", "edits": edits }]);
        assert_eq!(read(&preferences), expected);
        let plan = Plan::read(&format!(r#"{{ "posts": [{POST}], "preferences": {preferences:#} }}"#)).unwrap();
        assert_eq!(Remarks::of(&plan).preferences, expected);
        assert!(plan.left_over.is_empty(), "{:?}", plan.left_over);
    }
}

#[test]
fn a_preference_with_a_figure_a_link_or_one_citation_is_left_out() {
    for rule in ["Say that rye costs £4.", "End with https://quay.example.com", "", &"Be brief. ".repeat(20)] {
        assert_eq!(read(&json!([{ "rule": rule, "edits": [123_456, 654_321] }])), [], "{rule}");
    }
    assert_eq!(read(&json!([{ "rule": "Be brief.", "edits": [123_456] }, "Be warm."])), []);
}

#[test]
fn a_preference_needs_two_real_edits_that_share_a_habit() {
    for (before, after) in [("", "Cheerio, Ada"), ("Visit us today!", ""), ("", "🥖")] {
        let mut prose = Prose(1);
        let mut all = prose.edits(4, before, after);
        let preference = citing(&all[0], &all[1]);
        assert!(evidence(&preference, &all).is_some(), "{before}{after}");
        assert!(evidence(&preference, &all[..2]).is_none(), "two edits may agree by chance");
        assert!(evidence(&preference, &all[1..]).is_none(), "one of them isn't the owner's");
        assert!(evidence(&citing(&all[0], &all[0]), &all).is_none());
        all.extend(Edit::new("Rye is back.", "Spelt is back."));
        assert!(evidence(&citing(&all[0], &all[4]), &all).is_none(), "these two share nothing");
    }
}

#[test]
fn a_preference_lasts_while_drafts_follow_it_and_ends_when_the_owner_takes_it_out() {
    let mut prose = Prose(2);
    let mut all = prose.edits(4, "", "Cheerio");
    let preference = citing(&all[0], &all[1]);
    all.extend(prose.edits(20, "Cheerio", "soon Cheerio"));
    assert!(evidence(&preference, &all).is_some());
    all.extend(prose.edits(2, "Cheerio", ""));
    assert!(evidence(&preference, &all).is_none());
}

/// The writer is the worst one: every week, it claims a preference for any two of the newest five edits.
#[test]
fn four_weeks_of_random_edits_leave_no_preference() {
    let mut misled = Vec::new();
    for seed in 0..60 {
        let mut prose = Prose(seed);
        let most = [3, 10, 30][prose.below(3)];
        let mut all: Vec<Edit> = Vec::new();
        let mut kept = Vec::new();
        for _ in 0..4 {
            all.extend((0..7).filter_map(|_| prose.random_edit(most)));
            let newest = || all.iter().rev().take(5);
            kept.extend(newest().flat_map(|one| newest().map(move |other| citing(one, other))));
            kept.retain(|preference| evidence(preference, &all).is_some());
        }
        misled.extend((!kept.is_empty()).then_some((seed, most)));
    }
    assert_eq!(misled, []);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_preferences_are_few_and_can_be_stored(rules in prop::collection::vec("[aé語7\n\u{7}\u{200b} ]{0,4}[a ]{0,200}", 0..12)) {
        let read = read(&rules.iter().map(|rule| json!({ "rule": rule, "edits": [123_456, 654_321] })).collect());
        prop_assert!(read.len() <= 5);
        for Preference { rule, .. } in read {
            prop_assert!(rule.chars().count() <= Preference::RULE_MAX && !rule.contains(['7', '\n', '\x07']));
        }
    }
}
