//! Planning a week without leaving the calendar.

use serde_json::{Value, json};
use testkit::window::{Input, Window, key};
use testkit::{picture, until_is};

use crate::desk::{Desk, PATIENCE, add_manual, by_id, change_settings, create_post, inspect};

/// The week of Monday, 12 October 2026, with three accounts.
fn week(desk: &Desk) -> (Window, [Value; 3]) {
    let window = desk.open_at("2026-10-12T07:00:00Z");
    window.find("//h1");
    window.call("finish_welcome", &json!({}));
    change_settings(&window, |settings| settings["zone"] = json!("UTC"));
    window.resize(1280, 800);
    let accounts = ["x", "linkedin", "threads"].map(|network| add_manual(&window, network, "Harbour Bakery"));
    window.show("#/calendar", ".month");
    (window, accounts)
}

/// The cell of an hour; day 1 is Monday.
fn hour(day: u8, hour: u8) -> String {
    format!("(//section[@class='week-column'])[{day}]/*[@data-row='{hour}']")
}

/// Waits until the posts are these: title, time and number of accounts, by time and title.
#[track_caller]
fn posts_become(window: &Window, wanted: &Value) {
    until_is("the posts", wanted, PATIENCE, || {
        let mut lines = window.call("list_posts", &json!({ "filter": {}, "limit": 50 }))["lines"].take();
        let lines = lines.as_array_mut().unwrap();
        lines.sort_by_key(|line| (line["due_at"].to_string(), line["title"].to_string()));
        lines
            .iter()
            .map(|line| json!([line["title"], line["due_at"], line["accounts"].as_array().unwrap().len()]))
            .collect::<Value>()
    });
}

fn choose(window: &Window, item: &str) {
    window.find(&format!("//*[@role='menuitem'][normalize-space()='{item}']")).click();
}

#[test]
#[ignore = "full suite"]
fn ten_posts_for_three_accounts_take_at_most_25_actions_on_one_screen() {
    let Some(desk) = Desk::new() else { return };
    let (window, _) = week(&desk);
    let input = Input::of_the_app();
    // the page counts what it gets: each click, each shortcut, and each run of letters in a field
    let count = "window.counted = { actions: 0, screens: 0 }; let typing = false; \
        const push = history.pushState; history.pushState = function (...all) { counted.screens++; push.apply(this, all) }; \
        addEventListener('hashchange', () => counted.screens++); \
        addEventListener('click', () => { counted.actions++; typing = false }, true); \
        addEventListener('keydown', event => { \
            if (['Control', 'Shift'].includes(event.key)) return; \
            const isText = event.key.length === 1 && !event.ctrlKey && event.target.matches('textarea'); \
            if (!isText || !typing) counted.actions++; \
            typing = isText }, true)";
    window.script(count, &[]);

    window.press(&["6"]);
    window.find(&hour(2, 9)).click();
    let first = window.find("//*[@class='ev pending']").read();
    let mut wanted = Vec::new();
    for number in 1..=10 {
        // these letters are shortcuts of the calendar too
        let text = format!("Loaf {number} is out next week");
        input.type_text(&text);
        input.press("ctrl+Return");
        wanted.push(json!([text, format!("2026-10-{}T{}:00Z", 12 + number, first.trim()), 3]));
        posts_become(&window, &json!(wanted));
    }
    window.find("(//section[@class='week-column'])[5]//*[@class='ev pending']");
    window.find("//*[@id='calendar-panel']//textarea");
    inspect(&window, "planner-panel");
    window.press(&[key::ESCAPE]);
    window.find("//*[@class='planner']");
    let counted = window.script("return [counted.actions, counted.screens, location.hash]", &[]);
    assert!((21..=25).contains(&counted[0].as_u64().unwrap()), "{counted}");
    assert_eq!((&counted[1], &counted[2]), (&json!(0), &json!("#/calendar")));
    posts_become(&window, &json!(wanted));

    window.show("#/", ".next-days");
    window.see("Loaf 1 is out");
}

#[test]
fn drafts_and_ideas_are_dragged_in_and_many_posts_change_from_the_context_menu() {
    let Some(desk) = Desk::new() else { return };
    let (window, accounts) = week(&desk);
    let input = Input::of_the_app();
    create_post(&window, "Rye for 4 euros", &accounts[..1]);
    window.call("save_idea", &json!({ "text": { "title": "Night shift", "note": "", "link": "", "tags": [] } }));
    let listed = |title: &str| window.find(&format!("//*[@id='unscheduled']//li/*[contains(., '{title}')]"));
    let idea_on = |day: &str| window.find(&format!("//*[@data-day='{day}']//*[@data-idea]"));

    window.press(&["6"]);
    window.press(&["b"]);
    input.drag_element(&window, &listed("Rye"), &window.find(&hour(2, 10)));
    let rye = || window.find(&format!("{}/a", hour(2, 10)));
    rye();
    input.drag_element(&window, &listed("Night"), &window.find("//*[@data-day='2026-10-14']/*[@class='day-head']"));
    idea_on("2026-10-14").write(&format!("{}{}", key::SHIFT, key::RIGHT));
    let idea = idea_on("2026-10-15");
    inspect(&window, "planner-unscheduled");

    // on a time it becomes a draft, which Escape keeps there with what was typed
    input.drag_element(&window, &idea, &window.find(&hour(5, 11)));
    window.field("Text of part 1").write(&format!("{} for 4 euros", key::END));
    window.press(&[key::ESCAPE]);
    window.find(&format!("{}/*[@data-idea][contains(., 'Draft')]", hour(5, 11))).click();
    assert_eq!(window.field("Text of part 1").read(), "Night shift for 4 euros", "never an older text first");
    window.press(&[key::ESCAPE]);

    input.point_at(&window, &rye());
    input.right_click();
    window.find("//*[@class='context-menu']//*[@role='menu']");
    inspect(&window, "planner-menu");
    choose(&window, "Duplicate one week later");
    window.see("1 copy scheduled one week later");

    window.press(&["3"]);
    window.find("(//*[contains(@class, 'list-line')])[2]");
    window.press(&[key::CONTROL, "a"]);
    window.see("2 selected");
    input.press("Menu");
    choose(&window, "Replace text…");
    window.field("Find").write("4 euros");
    window.field("Replace with").write("5 euros");
    window.see("2 of 2 will change.");
    inspect(&window, "planner-replace");
    by_id(&window, "bulk-apply").click();
    window.see("Text replaced in 2 posts");
    input.press("shift+F10");
    choose(&window, "Change accounts…");
    window.see("2 of 2 will change.");
    by_id(&window, "bulk-apply").click();
    let due = window.call("get_today", &json!({}))["next"]["due_at"].take();
    let later = due.as_str().unwrap().replace("10-13", "10-20");
    let with = |count: u8| {
        json!([["Rye for 5 euros", due, count], ["Rye for 5 euros", later, count], ["Night shift", null, 0]])
    };
    posts_become(&window, &with(2));
    window.press(&["z"]);
    posts_become(&window, &with(1));
    assert_eq!(window.call("count_posts", &json!({})), json!({ "draft": 1, "scheduled": 2 }));
}

#[test]
#[ignore = "full suite"]
fn a_dropped_photo_becomes_a_card_and_a_selection_stays_whole_beyond_the_week() {
    let Some(desk) = Desk::new() else { return };
    let (window, accounts) = week(&desk);
    let day = |day: u8| format!("//section[@data-day='2026-10-{day}']");
    window.press(&["2"]);
    window.see("drop a photo");
    let input = Input::for_dragging(&window);
    let photo = input.file("loaf.png", &picture::png(600, 400, 1));
    let _drag = input.drop_files(&window, &window.find(&day(16)), &[&photo]);
    window.find("//*[@id='calendar-panel']//*[contains(@class, 'tile')]//img");
    window.field("Text of part 1").write(&format!("Rye{}From six", key::ENTER));
    let draft = |on: u8| window.find(&format!("{}/a[img][bdi='Rye'][bdi='From six'][span='Draft']", day(on)));
    draft(16);
    window.press(&[key::ESCAPE]);
    window.find("//*[@class='planner']");

    // the draft stays on its day, and is scheduled where it was moved to
    window.press(&["j"]);
    window.find("//a[contains(@class, 'selected')]");
    window.press(&[key::SHIFT, key::RIGHT]);
    draft(17).click();
    window.field("Text of part 1").click();
    window.press(&[key::CONTROL, key::ENTER]);
    window.find(&format!("{}/a[contains(@class, 'scheduled')]", day(17)));
    window.find("//*[@class='planner']");

    let buns = create_post(&window, "Buns", &accounts[..1]);
    let when = json!({ "local": "2026-10-18T09:00:00", "zone": "UTC" });
    window.call("schedule_post", &json!({ "post": buns["post"], "read": buns["version"], "when": when }));
    window.find(&format!("{}/a", day(18)));
    inspect(&window, "week-cards");
    window.press(&[key::CONTROL, "a"]);
    window.see("2 selected");
    window.press(&[key::SHIFT, key::RIGHT]);
    window.see("1 outside this view");
    window.press(&[key::SHIFT, key::RIGHT]);
    posts_become(&window, &json!([["Rye", "2026-10-19T09:00:00Z", 3], ["Buns", "2026-10-20T09:00:00Z", 1]]));
}
