//! The week's hour grid in the week in which Berlin's clocks go back, with icons, thumbnails and profile pictures.

use domain::network::Network;
use serde_json::{Value, json};
use testkit::window::{Window, key};
use testkit::{picture, until};

use crate::desk::{Desk, PATIENCE, change_settings, inspect};

/// The cell of a day (0 is Monday) and a row.
const CELL: &str = "const cell = (day, row) => document.querySelectorAll('.week-column')[day].children[row]; \
    const point = (on, share) => { on.scrollIntoView({ block: 'center' }); const box = on.getBoundingClientRect(); \
        return { bubbles: true, cancelable: true, clientX: box.x + 9, clientY: box.y + box.height * share } };";

#[track_caller]
fn becomes(window: &Window, code: &str, wanted: &Value) {
    let begun = std::time::Instant::now();
    until("the page changes", PATIENCE * 2, || {
        let found = window.script(&format!("{CELL} return {code}"), &[]);
        assert!(found == *wanted || begun.elapsed() < PATIENCE, "{code} is {found}, not {wanted}\n{}", window.text());
        (found == *wanted).then_some(())
    });
}

#[track_caller]
fn holds(window: &Window, (day, row): (u8, u8), times: &[&str]) {
    becomes(window, &format!("[...cell({day}, {row}).querySelectorAll('time')].map(e => e.innerText)"), &json!(times));
}

fn drag(window: &Window, post: &str, (day, row): (u8, u8), share: f64) {
    let code = "const dataTransfer = new DataTransfer(), to = cell(arguments[1], arguments[2]), at = point(to, arguments[3]); \
        const fire = (on, kind) => on.dispatchEvent(new DragEvent(kind, { ...at, dataTransfer })); \
        fire(document.getElementById('event-' + arguments[0]), 'dragstart'); fire(to, 'dragover'); fire(to, 'drop')";
    window.script(&format!("{CELL} {code}"), &[json!(post), json!(day), json!(row), json!(share)]);
}

#[test]
fn posts_are_shown_moved_and_begun_at_their_times() {
    let Some(desk) = Desk::new() else { return };
    // Thursday, 12:20 in Berlin
    let window = desk.open_at("2026-10-22T10:20:00Z");
    window.find("//h1");
    window.call("finish_welcome", &json!({}));
    change_settings(&window, |settings| settings["zone"] = json!("Europe/Berlin"));
    window.resize(1280, 800);
    let accounts = [Network::X, Network::LinkedIn, Network::Threads].map(|network| {
        let manual = json!({ "network": network, "handle": "Harbour Bakery", "url": "", "premium": false });
        window.call("add_by_hand", &manual)["account"].take()
    });
    window.call("set_avatar", &json!({ "account": accounts[0], "data": picture::upload("", 200)["data"] }));
    let image = window.call("import_image", &picture::upload("loaf.png", 90))["id"].take();
    let post = |title: &str, local: &str, zone: &str, images: Value| {
        let base =
            json!({ "parts": [{ "text": title, "images": images }], "content_warning": "", "visibility": "public" });
        let targets = accounts.each_ref().map(|account| json!({ "account": account, "variant": null }));
        let draft = json!({ "title": "", "persona": null, "base": base, "targets": targets });
        let written = window.call("create_post", &json!({ "draft": draft }));
        let when = json!({ "local": local, "zone": zone });
        window.call("schedule_post", &json!({ "post": written["post"], "read": written["version"], "when": when }));
        written["post"].as_str().unwrap().to_owned()
    };
    let rye = post("Rye loaves are back again", "2026-10-23T08:00:00", "Europe/London", json!([]));
    let buns = post(
        "Cardamom buns are back",
        "2026-10-23T09:30:00",
        "Europe/Berlin",
        json!([{ "media": image, "alt": "Buns" }]),
    );
    let schedule = |post: &str| window.call("get_post", &json!({ "post": post }))["post"]["schedule"].take();

    window.show("#/calendar", ".month .ev");
    window.find("//*[contains(@class, 'month')]//img[@class='ev-thumb']");
    let cut = "[...document.querySelectorAll('.ev-title')].map(e => e.scrollWidth > e.clientWidth || e.scrollHeight > e.clientHeight + 1)";
    becomes(&window, cut, &json!([false, false]));
    let font = "[...document.fonts].filter(font => font.family.includes('Network icons')).map(font => font.status)";
    becomes(&window, font, &json!(["loaded"]));
    window.find("//*[@role='img'][@aria-label='Scheduled, X, LinkedIn, Threads']");
    inspect(&window, "month");

    // the second 02:00 has row 3, so every later hour has the row after its number
    window.press(&["6"]);
    window.find("//*[@class='week-hours']");
    holds(&window, (4, 10), &["09:00", "09:30"]);
    becomes(&window, "[5, 6].map(day => cell(day, 3).matches('.void'))", &json!([true, false]));
    becomes(&window, "!!cell(3, 13).querySelector('.now-line')", &json!(true));
    let below_head = "Math.abs(cell(0, 9).getBoundingClientRect().top - document.querySelector('.week-head').getBoundingClientRect().bottom) < 2";
    becomes(&window, below_head, &json!(true));
    inspect(&window, "week");

    drag(&window, &rye, (6, 3), 0.6);
    holds(&window, (6, 3), &["02:30"]);
    let moved = schedule(&rye);
    assert_eq!((&moved["at"], &moved["zone"]), (&json!("2026-10-25T01:30:00Z"), &json!("Europe/London")));
    becomes(&window, "document.activeElement.id", &json!(format!("event-{rye}")));
    for (cell, time) in [((6, 3), "02:15"), ((6, 3), "02:00"), ((6, 2), "02:45")] {
        window.press(&[","]);
        holds(&window, cell, &[time]);
    }
    assert_eq!(schedule(&rye)["at"], "2026-10-25T00:45:00Z");
    window.see("moved to Sun 02:45");
    window.press(&["z"]);
    holds(&window, (6, 3), &["02:00"]);

    // a selection moves together
    window.press(&[key::CONTROL, "a"]);
    window.see("2 selected");
    drag(&window, &buns, (4, 15), 0.6);
    holds(&window, (4, 15), &["14:30"]);
    holds(&window, (6, 8), &["07:00"]);
    window.see("2 posts moved");
    window.press(&[key::ESCAPE]);

    let click = "cell(5, 17).dispatchEvent(new MouseEvent('click', point(cell(5, 17), 0.7)))";
    window.script(&format!("{CELL} {click}"), &[]);
    window.field("Text of part 1").click();
    window.type_keys("Open late");
    window.see("16:30");

    window.show("#/accounts", ".account");
    becomes(&window, "[...document.querySelectorAll('.account .av img')].map(e => e.naturalWidth)", &json!([96]));
    window.show("#/calendar", ".week-hours");
}
