//! Correcting the days of a promotion that has its parts. Today is Monday, 4 January.

use serde_json::{Value, json};

use super::news_notes::{Asked, paste};
use super::week_plan::{drafts, edit, list, schedule, set_up, stored};
use crate::ada::ask;
use crate::computer::Computer;

const SOUP: &str = "soup and a roll £6 from jan 11 to jan 24";
const CLOSED: &str = "closed mon jan 18 for painting";

/// The offer, and its announcement, start, reminder and last call.
fn promoted() -> (Computer, Value, Vec<Value>) {
    let laptop = Computer::at("2027-01-04T08:00:00Z");
    set_up(&laptop, &["x"]);
    let note = Asked::new(&laptop, &format!("{SOUP}. {CLOSED}")).label;
    let items = json!([
        { "note": note, "words": SOUP, "kind": "offer", "from": "2027-01-11", "until": "2027-01-24" },
        { "note": note, "words": CLOSED, "kind": "closure", "closed": ["2027-01-18"] },
    ]);
    let item = paste(&laptop, &json!({ "items": items, "posts": [] }))["items"][0].take();
    for (week, slot, part, text) in [
        ("04", "08 09:00", "announce", "From Jan 11 to Jan 24, soup and a roll is £6. We're closed Monday, Jan 18."),
        ("11", "11 09:00", "start", "The pot is on! Soup and a roll is £6, from today to Jan 24."),
        ("11", "17 12:00", "remind", "Cold hands after a long walk? Warm them on soup and a roll for £6."),
        ("18", "22 09:00", "last_call", "Hurry over to the counter: our £6 soup and a roll ends Jan 24."),
    ] {
        let brief = ask(&laptop, "get_week_brief", json!({ "from": format!("2027-01-{week}") }));
        let code = brief["text"].as_str().unwrap().split_once("\"plan\": \"").unwrap().1.split_once('"').unwrap().0;
        let mut post = json!({ "slot": format!("2027-01-{slot}"), "part": part, "text": text, "support": [SOUP] });
        post["card"] = json!({ "headline": "Soup and a roll" });
        if part == "announce" {
            post["support"] = json!([SOUP, CLOSED]);
        }
        paste(&laptop, &json!({ "plan": code, "posts": [post] }));
    }
    let parts = drafts(&laptop);
    assert_eq!(days_of(&parts), ["08", "11", "17", "22"], "{parts:?}");
    (laptop, item, parts)
}

fn days_of(drafts: &[Value]) -> Vec<&str> {
    drafts.iter().map(|draft| draft["when"]["local"].as_str().unwrap().get(8..10).unwrap()).collect()
}

fn correct(laptop: &Computer, item: &Value, from: u8, until: u8) -> Value {
    let days = json!({ "from": format!("2027-01-{from}"), "until": format!("2027-01-{until}") });
    ask(laptop, "correct_item", json!({ "item": item, "days": days }))
}

fn undo_newest(laptop: &Computer) {
    let newest = ask(laptop, "list_changes", json!({}))["undo"][0]["undo"].take();
    ask(laptop, "undo", json!({ "undo": newest }));
}

fn is_ready(draft: &Value) -> bool {
    json!([draft["problems"], draft["contradictions"]]) == json!([[], []])
}

#[test]
#[ignore = "full suite"]
fn a_later_start_moves_its_post_and_leaves_another_monday_alone() {
    let (laptop, item, before) = promoted();
    assert_eq!(correct(&laptop, &item, 13, 24)["removed"], json!([]));
    let parts = drafts(&laptop);
    assert_eq!(parts[0]["text"], "From Jan 13 to Jan 24, soup and a roll is £6. We're closed Monday, Jan 18.");
    assert_eq!(json!([parts[1]["post"], days_of(&parts)[1]]), json!([before[1]["post"], "13"]));
    assert!(is_ready(&parts[1]), "{}", parts[1]);
}

#[test]
#[ignore = "full suite"]
fn an_edit_with_a_weekday_that_does_not_fit_its_date_is_held() {
    let (laptop, _, parts) = promoted();
    edit(&laptop, &parts[2], "Soup and a roll for £6. We have a visitor on Friday, Jan 21.");
    assert_eq!(schedule(&laptop, &drafts(&laptop)[2..3])["scheduled"], json!([]));
    edit(&laptop, &parts[2], "Soup and a roll for £6. We have a visitor on Thursday, Jan 21.");
    assert_eq!(list(&schedule(&laptop, &drafts(&laptop)[2..3])["scheduled"]).len(), 1);
}

#[test]
#[ignore = "full suite"]
fn an_earlier_end_wins_over_the_words_and_names_the_part_that_has_no_day() {
    let (laptop, item, before) = promoted();
    let corrected = correct(&laptop, &item, 11, 15);
    assert_eq!(corrected["item"]["text"], "soup and a roll £6 from jan 11 to jan 15");
    assert_eq!(corrected["removed"], json!([before[2]["post"]]));
    let parts = drafts(&laptop);
    assert_eq!(days_of(&parts), ["08", "11", "14"]);
    assert!(parts[1..].iter().all(is_ready), "{parts:?}");
    let brief = ask(&laptop, "get_week_brief", json!({}))["text"].as_str().unwrap().to_lowercase();
    assert!(brief.contains("to jan 15") && !brief.contains("jan 24"), "{brief}");
}

#[test]
#[ignore = "full suite"]
fn scheduled_parts_follow_and_one_undo_brings_all_back() {
    let (laptop, item, parts) = promoted();
    let scheduled = &parts[1..];
    assert_eq!(list(&schedule(&laptop, scheduled)["scheduled"]).len(), 3);
    let state = || {
        let posts = scheduled.iter().map(|part| stored(&laptop, part));
        let posts = Vec::from_iter(posts.map(|post| json!([post["status"], post["draft"], post["schedule"]])));
        json!([posts, ask(&laptop, "list_notes", json!({}))["items"]])
    };
    let before = state();
    let corrected = correct(&laptop, &item, 11, 17);
    assert_eq!(json!([list(&corrected["stopped"]).len(), list(&corrected["undo"]).len()]), json!([3, 1]));
    assert_eq!(days_of(&drafts(&laptop)), ["08", "13", "16"]);
    undo_newest(&laptop);
    assert_eq!(state(), before);

    ask(&laptop, "delete_note", json!({ "id": item }));
    undo_newest(&laptop);
    assert_eq!(state(), before);
}

#[test]
fn one_undo_takes_back_a_note_that_was_posted_as_typed() {
    let laptop = Computer::at("2027-01-04T08:00:00Z");
    set_up(&laptop, &["x"]);
    let note = ask(&laptop, "add_note", json!({ "text": "We have a new oven." }))["note"].take();
    ask(&laptop, "post_as_typed", json!({ "id": note["id"] }));
    undo_newest(&laptop);
    assert!(drafts(&laptop).is_empty());
    assert_eq!(ask(&laptop, "list_notes", json!({})), json!({ "notes": [note], "items": [] }));
}

#[test]
#[ignore = "full suite"]
fn a_date_stays_beside_a_relative_day_that_its_successor_would_make_false() {
    let (laptop, item, parts) = promoted();
    let words = "Tomorrow, Jan 12, is the last day for soup and a roll.";
    correct(&laptop, &item, 11, 12);
    edit(&laptop, &parts[1], words);
    correct(&laptop, &item, 11, 24);
    let start = drafts(&laptop).into_iter().find(|draft| draft["post"] == parts[1]["post"]).unwrap();
    assert!(start["text"] == words && !is_ready(&start), "{start}");
    assert!(ask(&laptop, "list_plan_warnings", json!({})).to_string().contains("The day has changed"));
}

#[test]
fn days_in_another_month_are_written_in_the_offers_language() {
    const CAKE: &str =
        "Bei uns gibt es ein Stück Pflaumenkuchen mit einer großen Tasse Kaffee für 5 €, aber nur bis 24. Januar";
    let laptop = Computer::at("2027-01-04T08:00:00Z");
    set_up(&laptop, &["google_business"]);
    let note = Asked::new(&laptop, CAKE).label;
    let items = json!([{ "note": note, "words": CAKE, "kind": "offer", "until": "2027-01-24" }]);
    let item = paste(&laptop, &json!({ "items": items, "posts": [] }))["items"][0].take();
    let corrected = ask(&laptop, "correct_item", json!({ "item": item, "days": { "until": "2027-03-03" } }));
    let text = corrected["item"]["text"].as_str().unwrap();
    assert!(text.contains("bis 3. März 2027") && !text.contains("until"), "{text}");
}
