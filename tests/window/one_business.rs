//! What somebody with one business sees, and what they are spared.

use serde_json::{Value, json};
use testkit::until_is;
use testkit::window::{Window, key};

use crate::desk::{Desk, PATIENCE, add_manual, by_id, go};

const JARGON: [&str; 6] = ["persona", "vault", "keyring", "slot", "heartbeat", "deliveries"];
const MENU: &str = "Rye loaf: a dark sourdough with caraway, £4.20.\n\nApple tart: made with local apples, £3.80.";

fn add_persona(window: &Window, name: &str, accounts: &[Value]) {
    let text = json!({ "name": name, "color": "fern", "voice": "Warm", "audience": "", "accounts": accounts });
    window.call("save_persona", &json!({ "persona": null, "text": text }));
}

/// Reads the page's text, and the tooltips and labels of whatever is shown.
fn has_no_jargon(window: &Window, screen: &str) {
    window.settle();
    let code = "const shown = [...document.querySelectorAll('[title], [aria-label]')].filter((e) => e.getClientRects().length);
        return [document.body.innerText, ...shown.flatMap((e) => [e.title, e.getAttribute('aria-label')])].join('\\n')";
    let text = window.script(code, &[]).as_str().unwrap().to_lowercase();
    let is_jargon = |word: &str| JARGON.contains(&word) || JARGON.contains(&word.trim_end_matches('s'));
    let lines: Vec<_> = text.lines().filter(|line| line.split(|c: char| !c.is_alphabetic()).any(is_jargon)).collect();
    assert!(lines.is_empty(), "{screen}: {lines:?}");
}

#[test]
#[ignore = "full suite"]
fn no_jargon_lies_between_the_welcome_and_a_scheduled_week() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_welcome();
    has_no_jargon(&window, "welcome");
    window.button("Start writing").click();
    window.find("//textarea");
    add_persona(&window, "Bakery", &[add_manual(&window, "instagram", "bakery")]);
    let persona = window.call("list_personas", &json!({}))[0]["persona"]["id"].take();
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));

    go(&window, "Today");
    by_id(&window, "today-news");
    has_no_jargon(&window, "today");
    by_id(&window, "today-plan").click();
    by_id(&window, "plan-write-week");
    has_no_jargon(&window, "unwritten week");
    by_id(&window, "plan-start").click();
    by_id(&window, "plan-schedule-all");
    has_no_jargon(&window, "week");
    by_id(&window, "plan-schedule-all").click();
    by_id(&window, "plan-outcome");
    has_no_jargon(&window, "scheduled week");
    go(&window, "Accounts");
    window.see("bakery");
    has_no_jargon(&window, "accounts");

    window.show("#/calendar", ".week-grid.of-cards");
    has_no_jargon(&window, "calendar");
    assert!(window.look_for("//*[@id='persona-switcher' or @id='client-review']").is_none());
    window.command("Show list view");
    window.find("//*[contains(@class, 'post-title')]").click();
    window.find("//*[@id='calendar-panel']//button[contains(@class, 'edit-card')]/span[.='Edit card']");
    has_no_jargon(&window, "side editor");

    add_persona(&window, "Florist", &[]);
    by_id(&window, "persona-switcher");
    // the header has no room for it beside the editor
    window.press(&[key::ESCAPE]);
    by_id(&window, "client-review");
}

#[test]
#[ignore = "full suite"]
fn an_owner_in_the_us_gets_their_clock_dates_and_spelling() {
    let Some(mut desk) = Desk::new() else { return };
    // the locale must exist, but only its name matters
    let locales = tempfile::tempdir().unwrap();
    std::os::unix::fs::symlink("/usr/lib/locale/C.utf8", locales.path().join("en_US.UTF-8")).unwrap();
    desk.set("LOCPATH", locales.path().to_str().unwrap());
    desk.set("LC_ALL", "en_US.UTF-8");
    let window = desk.open_at("2027-03-10T12:00:00Z");
    window.see("Welcome to Sendoff");
    until_is("the region's formats", &json!(["12h", "sunday"]), PATIENCE, || {
        let settings = window.call("get_program", &json!({}))["settings"].take();
        json!([settings["time_format"], settings["week_start"]])
    });
    window.button("Start writing").click();
    go(&window, "Calendar");
    window.see("March 7–13, 2027");
    window.command("New campaign");
    window.see("Color");
}
