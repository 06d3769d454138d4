//! Correcting an item corrects its posts, and adds none.

use serde_json::{Value, json};

use super::Scene;
use super::news_notes::{Asked, OFFER, paste, undo};
use super::questions::midweek;
use super::week_plan::{drafts, edit, list, schedule, set_up, stored};

/// A writer's post with a card, in the week's second slot. Returns its item's id too.
fn offered(scene: &Scene) -> (Asked, Value) {
    set_up(&scene.laptop, &["x"]);
    let asked = Asked::new(&scene.laptop, OFFER);
    let mut post = asked.post(1, "Our plum slice is £3.20.", OFFER);
    post["card"] = json!({ "headline": "Plum slice", "price": "£3.20" });
    let item = json!({ "note": asked.label, "words": OFFER, "kind": "offer", "until": asked.day(12) });
    let id = paste(&scene.laptop, &json!({ "items": [item], "posts": [post] }))["items"][0].take();
    (asked, id)
}

fn card(scene: &Scene, draft: &Value) -> String {
    let cards = scene.ask("find_cards", json!({ "media": [draft["image"]["media"]] }));
    cards[0]["card"]["text"]["slides"].to_string()
}

#[test]
fn a_touched_draft_gets_the_new_price_and_no_twin() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let saved = scene.ask("save_news", json!({ "text": "The quince tart costs £3.10." }));
    edit(&scene.laptop, &drafts(&scene.laptop)[0], "Quince tart for £3.10, come early!");
    let before = drafts(&scene.laptop);
    let corrected =
        scene.ask("save_news", json!({ "news": saved["news"]["id"], "text": "The quince tart costs £3.40." }));
    let week = drafts(&scene.laptop);
    assert_eq!(json!([week.len(), week[0]["post"]]), json!([1, saved["post"]]));
    assert_eq!(week[0]["text"], "Quince tart for £3.40, come early!");
    assert!(card(&scene, &week[0]).contains("£3.40") && !card(&scene, &week[0]).contains("£3.10"));
    undo(&scene, &corrected);
    assert_eq!(drafts(&scene.laptop), before);
}

#[test]
fn a_writers_draft_follows_in_caption_card_and_days_and_stays_unedited() {
    let scene = midweek();
    let (asked, item) = offered(&scene);
    let change = json!({ "item": item, "text": OFFER.replace("3.20", "2.90"), "days": { "until": asked.day(20) } });
    let corrected = scene.ask("correct_item", change);
    let week = drafts(&scene.laptop);
    assert_eq!(corrected["corrected"], json!([week[0]["post"]]));
    assert_eq!(json!([week.len(), week[0]["text"], week[0]["edited"]]), json!([1, "Our plum slice is £2.90.", false]));
    assert!(card(&scene, &week[0]).contains("£2.90"));
    assert_eq!(stored(&scene.laptop, &week[0])["draft"]["days"], json!({ "until": asked.day(20) }));
    assert_eq!(list(&schedule(&scene.laptop, &week)["scheduled"]).len(), 1);
}

#[test]
#[ignore = "full suite"]
fn a_scheduled_post_that_a_correction_makes_wrong_does_not_go_out_by_itself() {
    for (case, status) in ["in_review", "draft", "draft", "draft"].into_iter().enumerate() {
        let scene = midweek();
        let (asked, item) = offered(&scene);
        let changes = [
            json!({ "item": item, "text": OFFER.replace("3.20", "2.90") }),
            json!({ "item": item, "text": "plum slice with cream for a while" }),
            json!({ "item": item, "days": { "until": asked.day(1) } }),
            json!({ "item": item, "kind": "instruction" }),
        ];
        let week = drafts(&scene.laptop);
        schedule(&scene.laptop, &week);
        let corrected = scene.ask("correct_item", changes[case].clone());
        assert_eq!(corrected["stopped"], json!([week[0]["post"]]), "{}", changes[case]);
        assert_eq!(stored(&scene.laptop, &week[0])["status"], status, "{}", changes[case]);
    }
}

#[test]
fn a_value_that_has_no_successor_holds_its_post() {
    let scene = midweek();
    let (_, item) = offered(&scene);
    scene.ask("correct_item", json!({ "item": item, "text": "plum slice with cream for a while" }));
    let warnings = scene.ask("list_plan_warnings", json!({}))["drafts"][0]["warnings"].take();
    assert_eq!(warnings[0]["words"], "£3.20");
    assert_eq!(schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"], json!([]));
}

#[test]
fn impossible_days_are_refused() {
    let scene = midweek();
    let (asked, item) = offered(&scene);
    for days in [
        json!({ "until": asked.day(-1) }),
        json!({ "until": asked.day(400) }),
        json!({ "from": asked.day(5), "until": asked.day(4) }),
    ] {
        assert!(scene.laptop.call("correct_item", json!({ "item": item, "days": days })).is_err(), "{days}");
    }
}

fn warnings(scene: &Scene) -> Vec<Value> {
    list(&scene.ask("list_plan_warnings", json!({}))["drafts"][0]["warnings"]).to_vec()
}

#[test]
fn removing_an_item_stops_and_holds_its_scheduled_post_until_that_is_undone() {
    let scene = midweek();
    let (_, item) = offered(&scene);
    let week = drafts(&scene.laptop);
    schedule(&scene.laptop, &week);
    let removed = scene.ask("delete_note", json!({ "id": item }));
    assert_eq!(
        json!([removed["remaining"], stored(&scene.laptop, &week[0])["status"]]),
        json!([week[0]["post"], "draft"])
    );
    assert!(warnings(&scene)[0]["why"]["reason"].as_str().unwrap().contains("removed"));
    assert_eq!(schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"], json!([]));
    undo(&scene, &removed);
    assert_eq!(stored(&scene.laptop, &week[0])["status"], "scheduled");
}

#[test]
fn a_wrong_last_day_has_one_warning_until_it_is_true_again() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let words = "plum slice £3.20 until Monday";
    let asked = Asked::new(&scene.laptop, words);
    let mut post = asked.post(0, "Until Monday, our plum slice is £3.20. Come by Monday!", words);
    post["slot"] = json!(format!("{} 09:00", asked.day(2)));
    let item = json!({ "note": asked.label, "words": words, "kind": "offer", "until": asked.day(5) });
    let id = paste(&scene.laptop, &json!({ "items": [item], "posts": [post] }))["items"][0].take();
    // a week later, the weekday is the same
    scene.ask("correct_item", json!({ "item": id, "days": { "until": asked.day(12) } }));
    assert_eq!(warnings(&scene).len(), 1, "{:?}", warnings(&scene));
    scene.ask("correct_item", json!({ "item": id, "days": { "until": asked.day(5) } }));
    assert_eq!(json!(warnings(&scene)), json!([]));
}

#[test]
fn the_newest_change_is_the_correction_itself() {
    let scene = midweek();
    let (_, item) = offered(&scene);
    schedule(&scene.laptop, &drafts(&scene.laptop));
    let corrected = scene.ask("correct_item", json!({ "item": item, "text": OFFER.replace("3.20", "2.90") }));
    let newest = scene.ask("list_changes", json!({}))["undo"][0].take();
    assert_eq!(json!([newest["kind"], newest["undo"]]), json!(["edit_document", corrected["undo"][0]]));
}

fn can_be_scheduled(scene: &Scene) -> bool {
    schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"] != json!([])
}

#[test]
#[ignore = "full suite"]
fn other_words_stop_and_hold_a_post_until_it_is_edited_or_confirmed() {
    for is_confirmed in [false, true] {
        let scene = midweek();
        let (_, item) = offered(&scene);
        let week = drafts(&scene.laptop);
        edit(&scene.laptop, &week[0], "Our plum slice is £3.20 each.");
        assert!(can_be_scheduled(&scene));
        let correct = |text: &str| scene.ask("correct_item", json!({ "item": item, "text": text }));
        assert_eq!(correct("Plum slice: £3.20, for a while!")["stopped"], json!([]));
        assert_eq!(correct("plum slice £3.20 per pair for a while")["stopped"], json!([week[0]["post"]]));
        let words = "plum slice £3.40 per pair for a while";
        correct(words);
        assert!(warnings(&scene)[0]["why"]["reason"].as_str().unwrap().contains(words));
        assert!(!can_be_scheduled(&scene));
        if is_confirmed {
            scene.ask("confirm_plan_warning", json!({ "post": week[0]["post"], "words": words, "confirmed": true }));
        } else {
            edit(&scene.laptop, &week[0], "Our plum slice is £3.40 per pair.");
        }
        assert!(can_be_scheduled(&scene), "{:?}", warnings(&scene));
    }
}

#[test]
fn the_hold_of_a_removed_item_outlasts_an_edit() {
    let scene = midweek();
    let (_, item) = offered(&scene);
    let draft = drafts(&scene.laptop).remove(0);
    edit(&scene.laptop, &draft, "Good morning!\nOur plum slice is £3.20.");
    scene.ask("delete_note", json!({ "id": item }));
    edit(&scene.laptop, &draft, "Our plum slice is £3.20.");
    assert!(warnings(&scene)[0]["why"]["reason"].as_str().unwrap().contains("removed"));
    assert!(!can_be_scheduled(&scene));
    scene.ask("confirm_plan_warning", json!({ "post": draft["post"], "words": OFFER, "confirmed": true }));
    assert!(can_be_scheduled(&scene));
}
