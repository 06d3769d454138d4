//! The photos that the plan asks for.

use std::time::Duration;

use serde_json::{Value, json};
use testkit::picture;

use super::week_plan::{drafts, list, next_week, schedule, set_up, stored};
use crate::ada::{self, Program, ask};
use crate::computer::Computer;

pub const BUN: &str = "A cardamom bun on a plate";
pub const LATER: &str = "Flour on the bench";

/// A writer's two posts without a photo, and a shot for later weeks. Returns the drafts.
pub fn plan_with_shots(program: &impl Program) -> Vec<Value> {
    set_up(program, &["instagram"]);
    let brief = ask(program, "get_week_brief", json!({ "from": next_week() }));
    let code = brief["text"].as_str().unwrap().split("\"plan\": \"").nth(1).unwrap().split('"').next().unwrap();
    let post = |slot: usize, text: &str, headline: &str, shot: Value| {
        json!({ "slot": brief["slots"][slot]["local"], "format": "tip", "text": text, "support": [text],
            "card": { "headline": headline }, "shot": shot })
    };
    let posts = [
        post(1, "Twenty seats stand beneath an old walnut tree.", "Under the walnut tree", json!("The terrace")),
        post(
            0,
            "Knotted by hand each morning from a buttery dough.",
            "Knotted by hand",
            json!({ "what": BUN, "how": "From above" }),
        ),
    ];
    let later = json!([{ "what": LATER, "how": "Close up" }, { "what": "…" }, { "what": LATER.to_uppercase() }]);
    let text = json!({ "plan": code, "shots": later, "posts": posts }).to_string();
    let imported = ask(program, "import_week_plan", json!({ "text": text }));
    assert!(imported["left_over"].as_array().is_none_or(Vec::is_empty), "{imported}");
    drafts(program)
}

pub fn shots(program: &impl Program) -> Vec<Value> {
    list(&ask(program, "list_shots", json!({}))).to_vec()
}

fn open(program: &impl Program) -> Vec<Value> {
    shots(program).iter().filter(|shot| shot["photo"].is_null()).map(|shot| shot["what"].clone()).collect()
}

fn photo(program: &impl Program, seed: u8) -> Value {
    ada::import(program, "photo.jpg", &picture::jpeg(1_200, 1_500, seed)).unwrap()["id"].take()
}

fn take(program: &impl Program, shot: &Value, photo: &Value) -> Value {
    ask(program, "take_shot", json!({ "shot": shot["id"], "photo": photo }))
}

fn image(program: &impl Program, draft: &Value) -> Value {
    stored(program, draft)["draft"]["base"]["parts"][0]["images"][0].take()
}

pub fn photo_on_card(program: &impl Program, draft: &Value) -> Value {
    let found = ask(program, "find_cards", json!({ "media": [image(program, draft)["media"]] }));
    found[0]["card"]["text"]["slides"][0]["photo"].clone()
}

#[test]
#[ignore = "full suite"]
fn a_photo_lands_on_its_post_with_one_undo_and_a_retake_replaces_it() {
    let laptop = Computer::new();
    let week = plan_with_shots(&laptop);
    let laptop = laptop.restarted();
    assert_eq!(open(&laptop), [BUN, "The terrace", LATER]);
    let bun = shots(&laptop).remove(0);
    assert_eq!(json!([bun["how"], bun["post"]["id"]]), json!(["From above", week[0]["post"]]));
    let missing = laptop.call("take_shot", json!({ "shot": bun["id"], "photo": "ab".repeat(32) }));
    assert_eq!(missing.unwrap_err().code, "bad_request");

    let [first, second] = [1, 2].map(|seed| photo(&laptop, seed));
    let taken = take(&laptop, &bun, &first);
    assert_eq!(photo_on_card(&laptop, &week[0]), first);
    assert!(image(&laptop, &week[0])["alt"].as_str().unwrap().contains(BUN));
    assert_eq!(open(&laptop), ["The terrace", LATER]);
    assert_eq!(drafts(&laptop)[0]["edited"], false);
    ask(&laptop, "undo", json!({ "undo": taken["undo"] }));
    assert_eq!(image(&laptop, &week[0]), week[0]["image"]);
    assert_eq!(open(&laptop), [BUN, "The terrace", LATER]);

    take(&laptop, &bun, &first);
    take(&laptop, &bun, &second);
    assert_eq!(photo_on_card(&laptop, &week[0]), second);
    assert_eq!(laptop.call("get_media", json!({ "media": first })).unwrap_err().code, "not_found");
}

#[test]
fn a_scheduled_post_needs_no_photo_and_a_new_sign_off_after_one() {
    let laptop = Computer::new();
    let week = plan_with_shots(&laptop);
    assert_eq!(list(&schedule(&laptop, &week)["scheduled"]).len(), 2);
    let listed = shots(&laptop);
    assert_eq!(listed[0]["post"]["state"], "scheduled");

    let skipped = ask(&laptop, "skip_shot", json!({ "shot": listed[1]["id"] }));
    assert_eq!(open(&laptop), [BUN, LATER, "Hands at work"]);
    assert_eq!(stored(&laptop, &week[1])["status"], "scheduled");
    ask(&laptop, "undo", json!({ "undo": skipped["undo"] }));
    assert_eq!(shots(&laptop), listed);

    let taken = take(&laptop, &listed[0], &photo(&laptop, 1));
    assert_eq!(taken["post"]["state"], "unconfirmed");
    assert_eq!(stored(&laptop, &week[0])["status"], "in_review");
    ask(&laptop, "undo", json!({ "undo": taken["undo"] }));
    assert_eq!(stored(&laptop, &week[0])["status"], "scheduled");
}

#[test]
#[ignore = "full suite"]
fn a_business_without_posts_is_asked_for_three_new_photos_a_week_and_the_brief_offers_them_first() {
    let laptop = Computer::new();
    set_up(&laptop, &["instagram"]);
    let older = photo(&laptop, 9);
    let text = json!({ "name": "tart.jpg", "alt": "A quince tart", "folder": "", "tags": [] });
    ask(&laptop, "edit_media", json!({ "media": older, "text": text }));
    let asked = open(&laptop);
    for (seed, shot) in (1..).zip(shots(&laptop)) {
        assert_eq!(take(&laptop, &shot, &photo(&laptop, seed))["post"], Value::Null);
    }
    assert_eq!((asked.len(), open(&laptop).len()), (3, 0));
    let brief = ask(&laptop, "get_week_brief", json!({ "from": next_week() }));
    let place = |words: &str| brief["text"].as_str().unwrap().find(words).unwrap();
    assert!(asked.iter().all(|what| place(what.as_str().unwrap()) < place("A quince tart")));

    let laptop = laptop.restarted_after(Duration::from_secs(8 * 86_400));
    let next = open(&laptop);
    assert!(next.len() == 3 && next.iter().all(|what| !asked.contains(what)), "{next:?}");
}
