//! The box for notes, its chips and their questions, and the passages that wait to be kept.

use jiff::ToSpan as _;
use jiff::civil::Date;
use serde_json::{Value, json};
use testkit::model::ScriptedModel;
use testkit::until_is;
use testkit::window::{Window, key};

use crate::assistant::open_bakery;
use crate::desk::{Desk, PATIENCE, by_id, inspect};
use crate::week_plan::{MENU, drafts, focus_matches, shows};

fn first_item(window: &Window) -> Value {
    window.call("list_notes", &json!({}))["items"][0].take()
}

#[test]
#[ignore = "full suite"]
fn a_note_below_the_week_is_no_post_until_it_is_chosen_and_its_chip_is_corrected() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, persona) = open_bakery(&desk, &model);
    let window = &window;
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    window.call("draft_week", &json!({}));
    let planned = drafts(window);
    window.show("#/calendar/plan", "#plan-note-text");
    window.press(&["m"]);
    focus_matches(window, "#plan-note-text");
    window.type_keys("We have a new oven. Don't say what it cost.");
    window.press(&[key::ENTER]);
    window.see("Your message · not read yet");
    shows(window, "#plan-notes #plan-copy-changes", 1);
    assert_eq!(drafts(window), planned);
    inspect(window, "week-note");
    by_id(window, "plan-notes-toggle").click();
    shows(window, "#plan-notes", 0);
    by_id(window, "plan-notes-toggle").click();

    window.button("Post it as typed").click();
    window.see("Customers will see all of these words.");
    assert_eq!(drafts(window), planned);
    by_id(window, "note-post-words").rewrite("We have a new oven.");
    inspect(window, "week-note-form");
    by_id(window, "post-note").click();
    shows(window, ".planned-post", planned.len() + 1);
    shows(window, "#plan-copy-changes", 0);
    shows(window, ".note-chip.message", 0);
    let before = first_item(window);
    assert_eq!(before["text"], "We have a new oven.");
    let closed = before["written"].as_str().unwrap().parse::<Date>().unwrap() + 2.days();
    window.find("//button[contains(@class, 'note-text')]").click();
    by_id(window, "item-words").rewrite("We have two new ovens.");
    shows(window, "#item-closed", 0);
    window.find("//dialog//button[contains(., 'Closed')]").click();
    by_id(window, "item-closed").rewrite(&closed.to_string());
    inspect(window, "week-item-form");
    by_id(window, "save-item").click();
    window.see("Corrected.");
    let item = first_item(window);
    assert_eq!(
        json!([item["kind"], item["text"], item["closed"]]),
        json!(["closure", "We have two new ovens.", [closed]])
    );
    inspect(window, "week-items");
    window.find("//button[contains(., 'Undo')][contains(.., 'Corrected.')]").click();
    // the item is the first of several steps
    window.see("Undone");
    until_is("the item", &before, PATIENCE, || first_item(window));

    window.find("//button[contains(@class, 'note-remove')]").click();
    shows(window, ".note-chip", 0);
    window.see("Removed.");
    focus_matches(window, "#week-plan, .planned-post");
    window.press(&["z"]);
    shows(window, ".note-chip", 1);
}

#[test]
#[ignore = "full suite"]
fn a_question_about_days_is_answered_on_today() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, persona) = open_bakery(&desk, &model);
    let window = &window;
    let saved = window.call("save_news", &json!({ "persona": persona, "text": "Quiz night on 3/4." }));
    let day = (saved["news"]["written"].as_str().unwrap().parse::<Date>().unwrap() + 9.days()).to_string();
    window.show("#/", "#item-questions .note-chip.asked");
    inspect(window, "today-item-question");
    window.find("//*[@id='item-questions']//*[@role='group']/button[last()]").click();
    by_id(window, "item-from").rewrite(&day);
    by_id(window, "item-until").rewrite(&day);
    by_id(window, "save-item").click();
    shows(window, "#item-questions", 0);
    assert_eq!(first_item(window)["days"], json!({ "from": day, "until": day }));
}

#[test]
#[ignore = "full suite"]
fn a_passage_is_counted_once_it_is_kept() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, persona) = open_bakery(&desk, &model);
    let window = &window;
    let page = json!({ "title": "Menu", "url": "https://bakery.example/menu", "text": MENU });
    window.call("accept_persona", &json!({ "proposal": { "persona": persona, "name": "Bakery", "facts": [page] } }));
    window.call("draft_week", &json!({}));
    window.show("#/calendar/plan", ".planned-start");
    window.see("From your website: keep or edit it first");
    window.see(&format!("{} drafts wait for you to keep or edit them", drafts(window).len()));
    shows(window, "#plan-schedule-all:disabled", 1);
    inspect(window, "week-starting-points");
    window.find("//*[contains(@class, 'planned-start')]/button").click();
    window.find("//*[@id='plan-schedule-all'][contains(., 'Schedule 1 post')]").click();
    window.see("Scheduled 1 post.");
}
