//! The week's page says what will go out, and shows what the user has just asked for.

use serde_json::{Value, json};
use testkit::until_is;
use testkit::window::Window;

use crate::desk::{Desk, PATIENCE, by_id, choose_in_menu, inspect};
use crate::looks::plan_two_drafts;
use crate::week_plan::{drafts, shows};

fn schedule_drafts(window: &Window) -> Vec<Value> {
    let drafts = drafts(window);
    let seen: Value = drafts.iter().map(|it| json!({ "post": it["post"], "seen": it["seen"] })).collect();
    assert_eq!(window.call("schedule_planned_drafts", &json!({ "drafts": seen }))["left"], json!([]));
    drafts.iter().map(|draft| draft["post"].clone()).collect()
}

fn is_focused_in_view(window: &Window, id: &str) {
    let code = "const page = document.getElementById('week-plan').getBoundingClientRect(); \
        const box = document.activeElement.getBoundingClientRect(); \
        return [document.activeElement.id, box.top >= page.top - 1 && box.top < page.bottom - 100]";
    until_is("the focus, and whether it shows", &json!([id, true]), PATIENCE, || window.script(code, &[]));
}

#[test]
#[ignore = "full suite"]
fn a_post_that_the_client_stops_is_not_counted_or_labelled_as_going_out() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_past_welcome();
    let persona = plan_two_drafts(window);
    let posts = schedule_drafts(window);
    let sent = window.call("export_review", &json!({ "persona": persona, "posts": posts, "language": "english" }));
    window.call("import_review", &json!({ "review": sent["review"], "changes_requested": [1] }));
    window.show(&format!("#/compose/{}", sent["posts"][1].as_str().unwrap()), ".client-waive");
    window.button("Publish without their answer").click();
    window.see("This post no longer waits for the client’s answer.");

    window.show("#/calendar/plan", "#plan-outcome");
    window.find("//*[@id='week-manual'][contains(., 'You post 1 yourself')]");
    window.find("//article[contains(., 'Client wants changes')]/footer[contains(., 'Stopped')]");
    window.find("//article[contains(., 'Sent, approval optional')]/footer[contains(., 'Scheduled')]");
    inspect(window, "week-stopped");
    window.show("#/", ".next-days");
    window.find("//*[@class='next-how'][contains(., 'Client wants changes')]");
    window.find("//*[contains(@class, 'next-up')][contains(., '1 post is waiting for approval.')]");

    window.call("require_client_approval", &json!({ "persona": persona, "required": true }));
    window.show("#/calendar/plan", "#plan-outcome");
    window.find("//article[contains(., 'Waiting for client')]/footer[contains(., 'Stopped')]");
    shows(window, "#week-manual", 0);
}

#[test]
#[ignore = "full suite"]
fn planning_again_shows_the_drafts_that_wait() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_past_welcome();
    plan_two_drafts(window);
    window.call("choose_pasting", &json!({}));
    window.show("#/", ".planned-week");
    window.command("Plan my week");
    shows(window, ".planned-post", 2);
    // planning is offered once the accounts are known
    by_id(window, "week-manual");
    window.press(&["p"]);
    window.see("You already have 2 drafts. A new answer replaces");
    inspect(window, "week-has-drafts");

    // scheduling the last draft doesn't bring the unwritten week
    window.show("#/", ".planned-week");
    window.command("Plan my week");
    shows(window, "#plan-schedule-all:enabled", 1);
    by_id(window, "plan-schedule-all").click();
    by_id(window, "plan-outcome");
    window.show("#/", ".next-days");
    window.command("Plan my week");
    window.see("your posts appear here");
}

#[test]
#[ignore = "full suite"]
fn the_look_picker_comes_into_view() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_past_welcome();
    window.resize(1000, 600);
    plan_two_drafts(window);
    window.show("#/calendar/plan", ".planned-post img");
    // the second time, it is already open
    for _ in 0..2 {
        let scroll =
            "const page = document.getElementById('week-plan'); page.scrollTop = 5000; return page.scrollTop > 0";
        assert_eq!(window.script(scroll, &[]), true);
        choose_in_menu(window, "plan-more", "Change look");
        is_focused_in_view(window, "plan-look");
    }
    window.find("//*[@id='plan-look']/button").click();
    shows(window, "#looks", 0);
}

#[test]
#[ignore = "full suite"]
fn drafts_that_are_added_below_scheduled_posts_come_into_view() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_past_welcome();
    window.resize(1000, 600);
    plan_two_drafts(window);
    schedule_drafts(window);
    window.show("#/calendar/plan", "#week-manual");
    window.press(&["p"]);
    by_id(window, "plan-start").click();
    shows(window, "#plan-schedule-all:enabled", 1);
    is_focused_in_view(window, &format!("planned-{}", drafts(window)[0]["post"].as_str().unwrap()));
}

#[test]
#[ignore = "full suite"]
fn a_post_that_is_not_confirmed_is_named_and_its_time_leads_to_the_editor() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_past_welcome();
    let persona = plan_two_drafts(window);
    let post = schedule_drafts(window).remove(0);
    window.call("save_look", &json!({ "persona": persona, "look": "poster" }));
    window.call("redraw_cards", &json!({ "persona": persona }));
    let stored = window.call("get_post", &json!({ "post": post }))["post"].take();
    let mut draft = stored["draft"].clone();
    draft["days"] = json!({ "from": "2099-01-01" });
    let edited = window.call("edit_draft", &json!({ "post": post, "read": stored["version"], "draft": draft }));

    window.show("#/calendar/plan", "#plan-confirm");
    by_id(window, "plan-confirm").click();
    window.find("//*[@id='plan-refused']//li[button][contains(., '2099')]");
    shows(window, "#week-plan .notice.bad", 0);
    inspect(window, "week-not-confirmed");
    let restored = json!({ "post": post, "read": edited["version"], "draft": stored["draft"] });
    window.call("edit_draft", &restored);
    shows(window, "#plan-refused", 0);

    window.find("//article//button[@class='planned-time']").click();
    window.find("//*[@id='calendar-panel']//*[@id='pick-time']");
}

#[test]
#[ignore = "full suite"]
fn redrawn_posts_stay_in_the_week_and_are_confirmed_together() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_past_welcome();
    let persona = plan_two_drafts(window);
    let posts = schedule_drafts(window);
    window.call("save_look", &json!({ "persona": persona, "look": "poster" }));
    window.call("redraw_cards", &json!({ "persona": persona }));

    window.show("#/calendar/plan", "#plan-confirm");
    window.see("Confirm changes to 2 posts");
    shows(window, ".planned-post", 2);
    inspect(window, "week-unconfirmed");
    by_id(window, "plan-confirm").click();
    window.see("Changes to 2 posts confirmed");
    for post in posts {
        assert_eq!(window.call("get_post", &json!({ "post": post }))["post"]["status"], "scheduled");
    }
    shows(window, "#plan-confirm", 0);
}
