//! The week's header sets the posts a week and the languages.

use serde_json::json;
use testkit::model::ScriptedModel;

use crate::assistant::open_bakery;
use crate::desk::{Desk, choose_in_menu, inspect};
use crate::week_plan::{MENU, shows};

#[test]
#[ignore = "full suite"]
fn posts_a_week_and_languages_take_two_clicks_each_and_can_be_undone() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, persona) = open_bakery(&desk, &model);
    let window = &window;
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    let planned = window.call("draft_week", &json!({}))["added"].as_array().unwrap().len();
    window.show("#/calendar/plan", "#plan-frequency");
    shows(window, ".planned-post", planned);

    choose_in_menu(window, "plan-frequency", "4 posts a week");
    window.see("Set to 4 posts a week, and removed");
    shows(window, ".planned-post", 4);
    window.button("Undo").click();
    shows(window, ".planned-post", planned);
    window.find("//*[@id='plan-frequency'][contains(., '7 posts a week')]");

    choose_in_menu(window, "plan-languages", "English and Spanish");
    window.find("//*[@id='plan-languages'][contains(., 'English and Spanish')]");
    assert_eq!(window.call("get_plan_settings", &json!({}))["languages"], json!(["en", "es"]));
    inspect(window, "week-settings");

    let note = "never use emoji";
    window.call("add_note", &json!({ "text": note }));
    let answer = json!({ "items": [{ "words": note, "kind": "instruction" }] });
    window.call("import_week_plan", &json!({ "text": answer.to_string() }));
    choose_in_menu(window, "plan-more", "What your writer is told");
    window.find("//dialog//li[contains(., 'never use emoji')]//button[starts-with(@aria-label, 'Remove')]").click();
    window.see("and it appears here");
}
