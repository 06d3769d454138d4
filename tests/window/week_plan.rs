//! Reviewing a planned week in the real window.

use serde_json::{Value, json};
use testkit::model::{Reply, ScriptedModel};
use testkit::window::{Window, key};
use testkit::{until, until_is};

use crate::assistant::{open_bakery, open_other_way};
use crate::desk::{Desk, PATIENCE, add_manual, by_id, choose_in_menu, inspect};
use crate::week_changes::rewrite;
use crate::week_chat::{answer, copy_brief, menu_posts};

pub const MENU: &str = "Rye loaf: a dark sourdough with caraway, £4.20.\n\nSpelt rolls: soft and nutty, £1.10 each.\n\n\
    Cinnamon bun: rolled by hand with cardamom, £3.20.\n\nApple tart: made with local apples, £3.80.\n\n\
    Cheese scone: with mature cheddar and chives, £2.60.\n\nSeeded baguette: baked twice a day, £2.90.\n\n\
    Lemon cake: with a sharp sugar glaze, £3.40.\n\nPlum crumble: served warm with cream, £4.50.\n\n\
    Olive focaccia: with rosemary and sea salt, £3.90.";

pub fn drafts(window: &Window) -> Vec<Value> {
    window.call("list_planned_drafts", &json!({}))["drafts"].as_array().unwrap().clone()
}

pub fn shows(window: &Window, selector: &str, count: usize) {
    let code = "return document.querySelectorAll(arguments[0]).length";
    // a debug build takes a while to draw seven cards
    until_is(selector, &json!(count), 3 * PATIENCE, || window.script(code, &[json!(selector)]));
}

/// Not with `:focus`, which matches nothing once an earlier test's window has taken the display's keyboard with it.
pub fn focus_matches(window: &Window, selector: &str) {
    let code = "return document.activeElement.matches(arguments[0])";
    until_is(selector, &json!(true), 3 * PATIENCE, || window.script(code, &[json!(selector)]));
}

fn is_focused(window: &Window, draft: &Value) {
    let id = json!(format!("planned-{}", draft["post"].as_str().unwrap()));
    until_is("the focus", &id, PATIENCE, || window.script("return document.activeElement.id", &[]));
}

#[test]
#[ignore = "full suite"]
fn a_week_is_planned_reviewed_by_keyboard_and_scheduled() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, persona) = open_bakery(&desk, &model);
    let window = &window;
    window.show("#/calendar", "#plan-week");
    by_id(window, "plan-week").click();
    by_id(window, "plan-obstacle");
    inspect(window, "week-plan-empty");

    // while nobody writes, the button asks who does
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    shows(window, "#plan-obstacle", 0);
    by_id(window, "plan-write-week").click();
    open_other_way(window, "writer-local");
    by_id(window, "use-running-model");
    shows(window, "#download-model", 0);
    inspect(window, "week-plan-without-model");

    // the model plans, and can be stopped
    model.set_context(32_000);
    model.will([Reply::Stalls("{".to_owned())]);
    by_id(window, "use-running-model").click();
    shows(window, "dialog[open]", 0);
    window.see("Writing post 1 of 7");
    until("the model is asked", PATIENCE, || model.take_requests().pop());
    inspect(window, "week-plan-writing");
    by_id(window, "plan-stop").click();
    shows(window, "#week-plan[data-writing='false']", 1);
    let brief = window.call("get_week_brief", &json!({}))["text"].take();
    model.will_say(&[&answer(brief.as_str().unwrap(), menu_posts())]);
    window.command("Plan my week");
    by_id(window, "plan-write-week").click();
    until_is("the written drafts", &7, 3 * PATIENCE, || {
        drafts(window).iter().filter(|it| it["model"].is_string()).count()
    });
    shows(window, "#week-plan[data-writing='false'] .planned-post:has(img)", 7);

    let planned = drafts(window);
    window.find("//article//footer").click();
    is_focused(window, &planned[0]);
    window.press(&["a"]);
    shows(window, ".planned-post.kept", 1);
    window.press(&["j"]);
    is_focused(window, &planned[1]);
    let support = ["Olive focaccia: with rosemary and sea salt, £3.90."];
    model.will_say(&[&rewrite(
        json!({ "text": "Olive focaccia with rosemary and sea salt is £3.90.", "support": support }),
    )]);
    window.press(&["r"]);
    window.button("Another idea").click();
    shows(window, ".change-undo", 1);
    assert_ne!(drafts(window)[1]["topic"], planned[1]["topic"]);
    window.press(&["j"]);
    is_focused(window, &planned[2]);
    window.press(&[key::DELETE]);
    shows(window, ".planned-post", 6);
    // the question takes the draft's place and its focus, so that no key reaches another draft
    focus_matches(window, "#planned-posts > .plan-why:nth-child(3)");
    window.press(&[key::DELETE]);
    // the list can arrive before the reply, and until then Undo is for the new idea
    window.see("Discarded “");
    window.press(&["z"]);
    shows(window, ".planned-post", 7);
    shows(window, ".plan-why", 0);
    is_focused(window, &planned[2]);

    // the editor opens beside the plan; a wrong price keeps this one from being scheduled
    window.press(&[key::ENTER]);
    window.find("//*[@id='calendar-panel']//textarea").rewrite("Our apple tart costs £9.90.");
    window.find("//article[contains(., 'Our apple tart costs £9.90.')]//button[contains(., 'Use £3.80')]");
    inspect(window, "week-plan-editor");
    window.press(&[key::ESCAPE]);
    shows(window, "#calendar-panel", 0);

    window.show("#/calendar", "#review-plan");
    window.press(&["3"]);
    shows(window, ".list-line .st.draft", 7);
    by_id(window, "review-plan").click();
    shows(window, ".planned-post", 7);
    window.find("//*[@id='plan-schedule-all'][contains(., 'Schedule 6 posts')]");
    let held = window.find("//*[@id='plan-held'][contains(., 'needs a fix')]");
    assert!(held.read().contains(|letter: char| letter.is_ascii_digit()), "it names the date");
    held.click();
    is_focused(window, &planned[2]);
    window.press(&[key::CONTROL, key::ENTER]);
    window.find("//*[@id='plan-outcome'][contains(., 'Scheduled 6 posts.')]");
    window.find("//*[@id='week-manual'][contains(., 'You post all 6 yourself')]");
    shows(window, ".planned-post", 7);
    assert_eq!(drafts(window).len(), 1);
    inspect(window, "week-plan-scheduled");
    let first = window.call("get_post", &json!({ "post": planned[0]["post"] }))["post"].take();
    assert_eq!((&first["status"], &first["schedule"]["at"]), (&json!("scheduled"), &planned[0]["at"]));
}

#[test]
#[ignore = "full suite"]
fn a_broken_or_stopped_week_keeps_its_posts_and_offers_the_missing_ones() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, persona) = open_bakery(&desk, &model);
    let window = &window;
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    window.call("choose_model", &json!({ "url": model.url(), "model": "relayed" }));
    let brief = window.call("get_week_brief", &json!({}))["text"].take();
    let whole = answer(brief.as_str().unwrap(), menu_posts());
    let before = |dish: &str| whole.split_once(dish).unwrap().0.to_owned();
    model.will([Reply::Dropped(before("Cinnamon bun")), Reply::Stalls(before("Cheese scone"))]);
    window.show("#/calendar/plan", "#plan-write-week");
    by_id(window, "plan-write-week").click();
    window.see_within("Writing stopped, and 5 posts are missing.", 3 * PATIENCE);
    window.see("dropped in the middle of its answer");
    shows(window, ".planned-post", 2);
    inspect(window, "week-plan-broken");

    // the writer repeats the first two, which get no second draft
    by_id(window, "plan-write-missing").click();
    shows(window, "#week-plan[data-writing='true'] .planned-post", 4);
    window.see("Writing post 3 of 5");
    by_id(window, "plan-stop").click();
    window.button("Write the missing 3");
    inspect(window, "week-plan-stopped");

    // a run that is stopped before its first post leaves the same ones missing
    model.will([Reply::Stalls("{".to_owned())]);
    by_id(window, "plan-write-missing").click();
    window.see("Writing post 1 of 3");
    by_id(window, "plan-stop").click();
    window.see("Writing stopped, and 3 posts are missing.");
    window.button("Write the missing 3");

    by_id(window, "writer-copy").click();
    let rest = copy_brief(window);
    let slots = rest.split_once("## Slots").unwrap().1.split_once("##").unwrap().0;
    assert_eq!(slots.lines().filter(|line| line.starts_with("- ")).count(), 3, "{slots}");
}

#[test]
#[ignore = "full suite"]
fn keys_act_on_the_focused_draft_and_stay_in_the_news_field() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, persona) = open_bakery(&desk, &model);
    let window = &window;
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    window.call("draft_week", &json!({}));
    let planned = drafts(window);
    window.show("#/calendar", "#review-plan");
    by_id(window, "review-plan").click();
    is_focused(window, &planned[0]);
    window.press(&["j"]);
    is_focused(window, &planned[1]);

    // a draft before it goes, as when a colleague discards one
    window.call("discard_planned_drafts", &json!({ "posts": [planned[0]["post"]] }));
    shows(window, ".planned-post", planned.len() - 1);
    window.press(&["a"]);
    focus_matches(window, ".planned-post.kept.current");
    is_focused(window, &planned[1]);

    window.press(&["p"]);
    by_id(window, "plan-news-text").click();
    window.type_keys("Anna and Jake are new here.");
    window.press(&[key::ENTER]);
    window.see("Message saved.");
    window.button("Post it as typed").click();
    by_id(window, "post-note").click();
    window.see("Added a draft in your words.");
    by_id(window, "plan-back").click();
    shows(window, ".planned-post", planned.len());
    is_focused(window, &planned[1]);
    // that one, and the owner's own words
    shows(window, ".planned-post.kept", 2);

    window.press(&[key::DELETE]);
    focus_matches(window, ".plan-why");
    inspect(window, "week-plan-why");
    window.press(&[key::TAB]);
    window.press(&[key::ENTER]);
    window.see("Noted for the next plan.");
    focus_matches(window, ".planned-post.current");

    window.show("#/facts", ".card.fact");
    window.find("//button[starts-with(@aria-label, 'Edit “News')]").click();
    by_id(window, "fact-text").rewrite("Anna is new here.");
    assert!(!window.text().contains("[News]"));
    window.press(&[key::CONTROL, key::ENTER]);
    window.see("News updated.");
    assert!(drafts(window).iter().any(|draft| draft["text"] == "Anna is new here."));
}

#[test]
#[ignore = "full suite"]
fn a_field_that_is_clicked_while_the_page_is_drawn_keeps_the_focus() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, persona) = open_bakery(&desk, &model);
    let window = &window;
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    window.call("draft_week", &json!({}));
    window.call("choose_pasting", &json!({}));
    window.show("#/calendar/plan", ".planned-post");
    let click_at_once = "new MutationObserver((_, observer) => { \
            const field = document.getElementById('plan-news-text'); \
            if (!field) return; \
            observer.disconnect(); \
            field.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true })); \
            field.focus(); \
        }).observe(document.body, { childList: true, subtree: true })";
    window.script(click_at_once, &[]);
    window.press(&["p"]);
    shows(window, "#plan-copy-brief:enabled", 1);
    window.type_keys("Anna");
    let typed = "return document.getElementById('plan-news-text').value";
    until_is("the news", &json!("Anna"), PATIENCE, || window.script(typed, &[]));
}

#[test]
#[ignore = "full suite"]
fn a_kept_draft_with_a_problem_is_not_ticked_for_the_client() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, persona) = open_bakery(&desk, &model);
    let window = &window;
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    let brief = window.call("get_week_brief", &json!({}))["text"].take();
    // keeping a repeat lets it be scheduled, but the client shouldn't get it unasked
    let twice = vec![menu_posts().remove(0); 2];
    window.call("import_week_plan", &json!({ "text": answer(brief.as_str().unwrap(), twice) }));
    let repeat = drafts(window).remove(1);
    assert_eq!(repeat["problems"].as_array().unwrap().len(), 1, "{repeat}");
    window.call("keep_planned_draft", &json!({ "post": repeat["post"], "kept": true }));
    window.show("#/calendar", ".calendar");
    window.command("Send to client");
    by_id(window, "client-to");
    window.set("client-to", repeat["when"]["local"].as_str().unwrap().split('T').next().unwrap());
    shows(window, ".client-posts label:has(.client-warning) input:not(:checked)", 1);
    shows(window, ".client-posts input:checked", 1);
}

#[test]
#[ignore = "full suite"]
fn the_sample_has_a_planned_week_that_goes_to_approval() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_welcome();
    window.resize(1440, 900);
    window.call("finish_welcome", &json!({}));
    window.call("open_sample", &json!({}));
    shows(window, ".today", 1);
    window.show("#/calendar/plan", "#planned-posts");
    shows(window, ".planned-post:has(img)", 7);
    inspect(window, "week-plan");
    choose_in_menu(window, "plan-more", "What your writer is told");
    window.find("//dialog//li[contains(., 'moji')]");
    by_id(window, "forget-lessons").click();
    shows(window, "#forget-lessons", 0);
    window.press(&[key::ESCAPE]);
    shows(window, "dialog[open]", 0);
    by_id(window, "plan-schedule-all").click();
    // a change waits for the seventh
    window.find("//*[@id='plan-outcome'][contains(., '6 posts are waiting for approval.')]");
    shows(window, ".planned-post:has(img)", 7);
    inspect(window, "week-plan-done");
}

#[test]
#[ignore = "full suite"]
fn a_later_account_is_offered_to_the_drafts_and_the_bar_undoes_the_scheduling() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, persona) = open_bakery(&desk, &model);
    let window = &window;
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    window.call("draft_week", &json!({}));
    let count = drafts(window).len();
    let account = add_manual(window, "facebook", "bakery");
    let mut text = window.call("list_personas", &json!({}))[0]["persona"]["text"].take();
    text["accounts"] = json!([drafts(window)[0]["accounts"][0], account]);
    window.call("save_persona", &json!({ "persona": persona, "text": text }));

    window.show("#/accounts", ".unplanned-account");
    window.show("#/calendar/plan", "#planned-posts");
    window.see(&format!("None of your {count} planned drafts goes to Facebook yet."));
    inspect(window, "week-plan-new-account");
    window.find("//button[.='Add Facebook']").click();
    window.see(&format!("Added Facebook to {count} drafts."));
    shows(window, ".unplanned-account", 0);
    shows(window, "#week-manual .av", 2);
    assert!(drafts(window).iter().all(|draft| draft["accounts"][1] == account && draft["edited"] == false));

    by_id(window, "plan-schedule-all").click();
    window.find(&format!("//*[@id='plan-outcome'][contains(., 'Scheduled {count} posts.')]"));
    window.find("//*[@id='week-manual'][contains(., 'Nothing goes out automatically yet.')]");
    by_id(window, "plan-save-week");
    by_id(window, "plan-undo").click();
    shows(window, "#plan-schedule-all:enabled", 1);
    assert_eq!(drafts(window).len(), count);
}
