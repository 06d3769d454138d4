//! "Also as a Story" on the plan and in the editor.

use serde_json::json;
use testkit::window::key;

use crate::desk::{Desk, PATIENCE, add_manual, by_id, inspect};
use crate::week_chat::{answer, menu_posts};
use crate::week_plan::{MENU, drafts, shows};

#[test]
#[ignore = "full suite"]
fn a_story_is_added_in_one_action_from_the_palette_and_from_the_editor() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_past_welcome();
    window.resize(1280, 800);
    let accounts = ["instagram", "facebook"].map(|network| add_manual(window, network, "bakery"));
    let text = json!({ "name": "Bakery", "color": "fern", "voice": "", "audience": "", "accounts": accounts });
    window.call("save_persona", &json!({ "text": text }));
    let persona = window.call("list_personas", &json!({}))[0]["persona"]["id"].take();
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    let brief = window.call("get_week_brief", &json!({}))["text"].take();
    let answer = answer(brief.as_str().unwrap(), menu_posts().into_iter().take(1).collect());
    window.call("import_week_plan", &json!({ "text": answer }));
    let post = drafts(window)[0]["post"].take();

    window.show("#/calendar/plan", ".planned-post .another-design");
    window.find("//article//footer").click();
    window.press(&[key::CONTROL, "k"]);
    window.type_keys("also as a story");
    window.see("Also as a Story");
    window.press(&[key::ENTER]);
    window.see_within("Story added.", 3 * PATIENCE);
    shows(window, ".planned-post.story:has(img):not(:has(.planned-text))", 1);
    inspect(window, "story-tile");
    window.press(&["z"]);
    shows(window, ".planned-post", 1);

    window.show(&format!("#/compose/{}", post.as_str().unwrap()), "#add-story");
    by_id(window, "add-story").click();
    shows(window, "#story-row img", 1);
    inspect(window, "story-row");
    assert_eq!(drafts(window).len(), 2);
}
