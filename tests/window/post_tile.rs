//! Changing a planned draft on its tile in the week.

use serde_json::{Value, json};
use testkit::window::{Window, key};
use testkit::{until, until_is};

use crate::desk::{Desk, PATIENCE, by_id, inspect, open_task};
use crate::looks::plan_two_drafts;
use crate::week_plan::{drafts, focus_matches, shows};

fn first(window: &Window, field: &str) -> Value {
    drafts(window)[0][field].take()
}

fn type_a_caption_and_undo_it(window: &Window) {
    let before = first(window, "text");
    window.press(&["e"]);
    window.find("//article//textarea").rewrite("The rye is back.");
    until_is("it is saved while it is typed", &json!("The rye is back."), PATIENCE, || first(window, "text"));
    window.type_keys(" Come by.");
    inspect(window, "tile-caption");
    window.press(&[key::ESCAPE]);
    window.see("Caption changed.");
    assert_eq!(first(window, "text"), "The rye is back. Come by.");
    window.press(&["z"]);
    until_is("one undo takes both saves back", &before, PATIENCE, || first(window, "text"));
}

fn change_the_pictures_words(window: &Window) {
    window.press(&["w"]);
    by_id(window, "planned-words-headline").rewrite("Dark rye");
    inspect(window, "tile-words");
    window.press(&[key::CONTROL, key::ENTER]);
    window.see_within("Picture changed.", 3 * PATIENCE);
    let words = window.call("get_file_texts", &json!({ "media": [first(window, "image")["media"]] }));
    assert!(words.to_string().contains("Dark rye"), "{words}");
    focus_matches(window, ".planned-post.current");
}

fn change_the_time(window: &Window) {
    window.find("//article[2]//button[@class='planned-time']").click();
    by_id(window, "planned-clock").rewrite("23:41");
    inspect(window, "tile-time");
    window.press(&[key::ENTER]);
    let is_moved = |draft: &Value| draft["when"]["local"].as_str().unwrap().contains("T23:41");
    until("it is moved", PATIENCE, || drafts(window).iter().any(is_moved).then_some(()));
}

#[test]
#[ignore = "full suite"]
fn a_caption_a_pictures_words_and_the_time_are_changed_in_place() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_past_welcome();
    window.resize(1280, 800);
    plan_two_drafts(window);
    window.show("#/calendar/plan", ".planned-post .another-design");
    shows(window, ".planned-text.editable", 2);
    window.find("//article//footer").click();
    type_a_caption_and_undo_it(window);
    change_the_pictures_words(window);
    change_the_time(window);
}

#[test]
#[ignore = "full suite"]
fn a_rejected_draft_that_was_changed_is_sent_again_from_its_tile() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_past_welcome();
    window.resize(1280, 800);
    plan_two_drafts(window);
    let request = json!({ "persona": first(window, "persona"), "posts": [first(window, "post")] });
    let review = window.call("export_review", &request)["review"].take();
    window.call("import_review", &json!({ "review": review, "changes_requested": [1] }));
    window.show("#/", ".today");
    open_task(window, ".client-task");
    window.find("//a[contains(@class, 'client-edit')][.='Edit post'][contains(@href, '/compose/')]");
    window.show("#/calendar/plan", ".planned-client");
    window.see("waits for a change");
    shows(window, ".client-send-again", 0);

    window.find("//article//footer").click();
    window.press(&["e"]);
    window.find("//article//textarea").rewrite("The rye is back.");
    window.press(&[key::ESCAPE]);
    window.see("and send it again");
    inspect(window, "tile-send-again");
    window.find("//button[contains(@class, 'client-send-again')]").click();
    window.see("Saved 2 posts as a web page and a PDF.");
    shows(window, ".client-send-again", 0);
}
