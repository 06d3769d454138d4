//! The request for a last look, and its answer.

use assistant::week::Photo;
use assistant::week::last_look::{Finished, LastLook};
use domain::document::draft_checks::{Finding, PictureFix};
use domain::id::MediaId;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use super::week_checks::week;

fn file(seed: u8) -> MediaId {
    MediaId::of(&[seed])
}

fn look() -> LastLook {
    let drafts = vec![
        Finished::new("Hungry? We deliver.\n\n#rye\n\nWe deliver.", "deliver", Vec::new()),
        Finished::new("Rye is £6.20.", "Seeded rye | £5.20", vec![file(1), file(2)]),
    ];
    let spare = vec![Photo::new(file(3), "A loaf".to_owned())];
    let instructions = vec!["Don't say why we were closed".to_owned()];
    LastLook { business: "Corner Bakery".to_owned(), drafts, sources: week().sources, spare, instructions }
}

fn ids() -> Vec<String> {
    look().request().lines().filter_map(|line| line.strip_prefix("## Post ")).map(str::to_owned).collect()
}

/// What it finds in the second post, without how much it saw.
fn found(wrong: &Value) -> Option<Vec<Finding>> {
    let answer = json!({ "checked": [{ "id": ids()[1], "wrong": wrong }] });
    let mut found = look().read(&answer.to_string()).remove(1)?;
    assert_eq!(found.pop(), Some(Finding::Read));
    Some(found)
}

#[test]
fn the_request_has_each_sentence_once_beside_the_sources_whole_sentence_and_numbers_the_pictures() {
    let look = look();
    let request = look.request();
    assert!(request.contains("We don’t deliver.\nSentences:\n1. Hungry?\n2. We deliver.\n\n## Post"), "{request}");
    assert!(request.contains("Pictures: 21, 22\n"), "{request}");
    assert!(request.contains("\n> Don't say why we were closed\n"), "{request}");
    let (_, rest) = request.split_once("## The rest of the material").unwrap();
    assert!(rest.contains("Seeded rye"), "{request}");
    assert_eq!(look.sheet(), [(21, file(1)), (22, file(2)), (look.spare[0].number, file(3))]);
    assert_eq!(look.read(&request), [None, None], "the request is no answer");
}

#[test]
fn an_answer_counts_only_for_the_drafts_that_it_covers_whole() {
    let ids = ids();
    let wrong = Finding::Meaning { words: "We deliver.".into(), reason: "They don’t.".into(), fix: None };
    let first = Some(vec![wrong, Finding::Read, Finding::Seen]);
    let answer = |sentences| {
        let first = json!({ "id": ids[0], "wrong": [{ "sentences": sentences, "why": "They don’t." }] });
        format!("Sure!\n```json\n{}\n```", json!({ "checked": [first, { "id": ids[1], "wrong": [] }] }))
    };
    let read = |answer: &str| look().read(answer);
    assert_eq!(read(&answer(json!([2]))), [first.clone(), Some(vec![Finding::Read])], "it saw no pictures");
    assert_eq!(read(&answer(json!(2)))[0], first);
    assert_eq!(read(&answer(json!([1, 2])))[0].as_ref().unwrap().len(), 4);
    assert_eq!(read(&answer(json!([9])))[0], None);
    let whole = answer(json!([2]));
    assert_eq!(read(whole.rsplit_once("\"wrong\"").unwrap().0), [first, None], "it is cut off");
    let redrawn = LastLook { drafts: vec![Finished::new("Rye is £6.20.", "", vec![file(4)])], ..look() };
    assert_eq!(redrawn.read(&whole), [None], "it has another picture");
}

#[test]
fn a_fix_brings_no_number_or_link_of_its_own() {
    for (fix, is_offered) in
        [("Rye is £5.20.", true), ("", true), ("Rye is £7.20.", false), ("Rye: https://rye.example/", false)]
    {
        let found = found(&json!([{ "fault": "untrue", "sentence": 1, "why": "Wrong.", "fix": fix }]));
        let fix = is_offered.then(|| fix.to_owned());
        assert_eq!(found, Some(vec![Finding::Meaning { words: "Rye is £6.20.".into(), reason: "Wrong.".into(), fix }]));
    }
}

#[test]
fn a_spare_photo_goes_to_one_slide_and_an_unknown_one_to_none() {
    let spare = look().spare[0].number;
    let wrong =
        |picture: u32, fault: &str, fix: u32| json!({ "fault": fault, "picture": picture, "why": "No.", "fix": fix });
    let fixes = |wrong: Value| {
        let fix = |finding| if let Finding::Picture { slide, fix, .. } = finding { (slide, fix) } else { panic!() };
        found(&wrong).map(|found| Vec::from_iter(found.into_iter().map(fix)))
    };
    let twice = fixes(json!([wrong(21, "photo", spare), wrong(22, "photo", spare)]));
    assert_eq!(twice, Some(vec![(0, PictureFix::OtherPhoto(file(3))), (1, PictureFix::NoPhoto)]));
    assert_eq!(fixes(json!([wrong(22, "photo", 7)])), Some(vec![(1, PictureFix::NoPhoto)]));
    assert_eq!(fixes(json!([wrong(21, "crop", spare)])), Some(vec![(0, PictureFix::WholePhoto)]));
    assert_eq!(fixes(json!([wrong(23, "photo", spare)])), None);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn an_answer_is_read_among_any_words(before in "[a-zé🥖 {}\\[\\]:,\n]{0,40}", why in "[a-zé][a-zé ,'\"]{0,30}[a-zé]", after in "\\PC{0,40}") {
        let entry = json!({ "id": ids()[1], "wrong": [{ "sentence": 1, "why": why }] });
        let read = look().read(&format!("{before}\n{}{after}", json!({ "checked": [entry] })));
        prop_assert!(read[0].is_none() && read[1].as_ref().is_some_and(|found| found.len() == 2), "{read:?}");
    }
}

#[test]
fn a_sentence_stays_whole_and_an_alt_text_does_not_repeat_its_card() {
    let statements = "Anna K. likes it. Come to ul. Polna 3.\n\nRye is back – A loaf on a board.\n\nRye is back";
    let request = LastLook { drafts: vec![Finished::new(statements, "", Vec::new())], ..look() }.request();
    let sentences = "1. Anna K. likes it.\n2. Come to ul. Polna 3.\n3. A loaf on a board.\n4. Rye is back\n";
    assert!(request.contains(sentences) && request.contains("\"whole photo\""), "{request}");
}
