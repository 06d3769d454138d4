//! What Today and the unwritten week offer while no written post lies ahead.

use jiff::{SignedDuration, Timestamp};
use serde_json::json;
use testkit::model::ScriptedModel;
use testkit::picture::{camera_jpeg, scene};
use testkit::until_is;
use testkit::window::{Input, key};

use crate::assistant::open_bakery;
use crate::desk::{Desk, PATIENCE, by_id, inspect};
use crate::week_plan::{MENU, drafts, shows};

#[test]
#[ignore = "full suite"]
fn a_rejected_draft_is_not_ready_and_past_drafts_give_way_to_planning() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, persona) = open_bakery(&desk, &model);
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    window.call("draft_week", &json!({ "persona": persona }));
    let week = drafts(&window);
    let last = week.last().unwrap();
    let sent = window.call("export_review", &json!({ "persona": persona, "posts": [last["post"]] }));
    window.call("import_review", &json!({ "review": sent["review"], "changes_requested": [1] }));
    window.show("#/", ".planned-week");
    window.see(&format!("{} planned draft", week.len() - 1));
    drop(window);

    let last_due: Timestamp = last["at"].as_str().unwrap().parse().unwrap();
    let window = desk.open_at(&(last_due + SignedDuration::from_hours(1)).to_string());
    window.show("#/", "#today-plan");
    assert!(!drafts(&window).is_empty());
    shows(&window, ".planned-week", 0);
}

#[test]
#[ignore = "full suite"]
fn the_draft_of_a_piece_of_news_is_not_yet_a_week() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, persona) = open_bakery(&desk, &model);
    window.call("save_news", &json!({ "persona": persona, "text": "We have a new oven." }));
    assert_eq!(drafts(&window).len(), 1);
    drop(window);
    let window = desk.open();
    window.show("#/", "#today-plan");
    shows(&window, ".planned-week", 0);

    // the week opens on what it has, and leads to writing the rest
    window.show("#/calendar/plan", ".planned-post");
    shows(&window, "#plan-chat", 0);
    by_id(&window, "plan-write-rest").click();
    shows(&window, "#plan-chat", 1);
}

#[test]
#[ignore = "full suite"]
fn the_first_news_leaves_the_unwritten_week_open() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, _) = open_bakery(&desk, &model);
    window.show("#/calendar/plan", "#plan-news-text");
    by_id(&window, "plan-news-text").write(&format!("We have a new oven.{}", key::ENTER));
    window.see("Your message · not read yet");
    assert!(drafts(&window).is_empty());
    window.button("Post it as typed").click();
    by_id(&window, "post-note").click();
    window.find("//*[contains(@class, 'unwritten-day')]/p[contains(., 'oven')]");
    shows(&window, ".planned-post", 0);

    // without waiting for each item to be saved
    let items = ["Noor has joined us.", "Rye is back.", "We now take cards."];
    by_id(&window, "plan-news-text").write(&items.map(|item| format!("{item}{}", key::ENTER)).concat());
    shows(&window, ".note-chip", 4);
    let notes = window.call("list_notes", &json!({}))["notes"].take();
    assert_eq!([0, 1, 2].map(|at| notes[at]["text"].as_str().unwrap()), items);
}

#[test]
#[ignore = "full suite"]
fn without_ai_a_week_with_only_a_photo_asks_for_a_line_or_news() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, _) = open_bakery(&desk, &model);
    window.show("#/calendar/plan", "#plan-news-text");
    let input = Input::of_the_app();
    let photo = input.file("loaf.jpg", &camera_jpeg(&scene(1200, 900, 1), None));
    window.choose_files("#plan-photo-files", &[photo.as_path()]);
    window.see_within("Added 1 photo", 3 * PATIENCE);
    shows(&window, "#plan-start:not([aria-busy])", 1);
    shows(&window, ".new-photos", 1);
    by_id(&window, "plan-start").click();
    shows(&window, "input[id^='photos-line-']", 1);
    window.press(&[key::ESCAPE]);
    window.see("Write a line about your photos");
    inspect(&window, "week-needs-words");
    by_id(&window, "plan-to-news").click();
    until_is("the focus", &json!("plan-news-text"), PATIENCE, || {
        window.script("return document.activeElement.id", &[])
    });

    by_id(&window, "plan-describe").click();
    window.find("//input[starts-with(@id, 'photos-line-')]").write(&format!("Our first rye loaf{}", key::ENTER));
    shows(&window, "input[id^='photos-line-']", 0);
    window.press(&[key::ESCAPE]);
    shows(&window, ".planned-post", 1);
}
