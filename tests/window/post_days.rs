//! Moving a post that names a day, and giving a post its days.

use serde_json::{Value, json};
use testkit::until_is;
use testkit::window::key;

use crate::desk::{Desk, PATIENCE, add_manual, by_id, change_settings, create_post, inspect};

#[test]
#[ignore = "full suite"]
fn a_post_that_says_tomorrow_is_asked_about_and_its_days_refuse_a_move() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_at("2026-10-12T07:00:00Z");
    window.find("//h1");
    window.call("finish_welcome", &json!({}));
    change_settings(&window, |settings| settings["zone"] = json!("UTC"));
    window.resize(1280, 800);
    let account = add_manual(&window, "linkedin", "Harbour Bakery");
    let post = create_post(&window, "The tasting is tomorrow.", &[account])["post"].take();
    let when = json!({ "local": "2026-10-13T10:00:00", "zone": "UTC", "fold": "first" });
    window.call("schedule_post", &json!({ "post": post, "read": 1, "when": when }));
    let stored = || window.call("get_post", &json!({ "post": post }))["post"].take();
    let due = || stored()["schedule"]["local"].take();
    let days = || stored()["draft"]["days"].take();
    let move_later = || {
        window.show("#/calendar", ".month .ev");
        window.press(&["j"]);
        window.press(&[key::SHIFT, key::RIGHT]);
    };

    move_later();
    window.see("It says “tomorrow”, which may be wrong on");
    inspect(&window, "move-names-a-day");
    by_id(&window, "move-cancel").click();
    assert_eq!(due(), "2026-10-13T10:00:00");
    move_later();
    by_id(&window, "move-anyway").click();
    until_is("its time", &json!("2026-10-14T10:00:00"), PATIENCE, due);

    let editor = format!("#/compose/{}", post.as_str().unwrap());
    window.show(&editor, "#pick-time");
    by_id(&window, "pick-time").click();
    by_id(&window, "schedule-date").write("15 Oct 2026");
    window.find("//*[contains(@class, 'picker card')]//button[contains(@class, 'go')]").click();
    window.see("It says “tomorrow”, which may be wrong on");
    by_id(&window, "move-cancel").click();
    assert_eq!(due(), "2026-10-14T10:00:00");
    by_id(&window, "pick-time").click();
    by_id(&window, "limit-days").click();
    by_id(&window, "true-until").write("14 Oct 2026");
    until_is("its days", &json!({ "until": "2026-10-14" }), PATIENCE, days);
    inspect(&window, "post-days");
    move_later();
    window.see("It can’t go out on another day");

    let mut early = stored();
    early["draft"]["days"] = json!({ "until": "2026-10-13" });
    window.call("edit_draft", &json!({ "post": post, "read": early["version"], "draft": early["draft"] }));
    window.show("#/calendar", ".month .ev .client-icon.changes_requested");

    window.show(&editor, "#allow-any-day");
    by_id(&window, "allow-any-day").click();
    until_is("its days", &Value::Null, PATIENCE, days);
}
