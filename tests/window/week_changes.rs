//! Asking for a change to a post, with a connected writer and by copy and paste.

use serde_json::{Value, json};
use testkit::model::{Reply, ScriptedModel};
use testkit::window::{Input, Window, key};
use testkit::{until, until_is};

use crate::assistant::open_bakery;
use crate::desk::{Desk, PATIENCE, by_id, inspect};
use crate::week_chat::{answer, copied, menu_posts};
use crate::week_plan::{MENU, drafts, focus_matches, shows};

const SHORT: &str = "Rye loaf with caraway, £4.20.";

/// A connected writer's answer about a single post, which needs no label.
pub fn rewrite(post: Value) -> String {
    json!({ "posts": Value::Array(vec![post]) }).to_string()
}

fn shorter() -> String {
    rewrite(json!({ "text": SHORT, "support": [MENU.lines().next()] }))
}

/// The posts that a request shows, in order.
fn labels(request: &str) -> Vec<&str> {
    request
        .lines()
        .filter_map(|line| line.strip_prefix("### ")?.split(' ').next())
        .filter(|id| id.starts_with('P'))
        .collect()
}

fn reply(request: &str, items: &Value, posts: &Value) -> String {
    let code = request.rsplit_once("\"plan\": \"").unwrap().1.split('"').next();
    json!({ "plan": code, "writer": "Scripted", "items": items, "posts": posts }).to_string()
}

/// Two written drafts, of which the first is about rye.
fn open_week(desk: &Desk, model: &ScriptedModel) -> (Window, Vec<Value>) {
    let (window, persona) = open_bakery(desk, model);
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    let brief = window.call("get_week_brief", &json!({}))["text"].take();
    let posts = menu_posts().into_iter().take(2).collect();
    window.call("import_week_plan", &json!({ "text": answer(brief.as_str().unwrap(), posts) }));
    window.show("#/calendar/plan", ".planned-post img");
    let planned = drafts(&window);
    (window, planned)
}

fn connect(window: &Window, model: &ScriptedModel) {
    model.set_context(32_000);
    window.call("choose_model", &json!({ "url": model.url(), "model": "tiny" }));
    window.find("//*[@id='plan-note-writer'][contains(., 'tiny')]");
}

fn ask(window: &Window, tile: usize, wish: &str) {
    window.find(&format!("//article[{tile}]//button[@class='planned-ask']")).click();
    window.find(&format!("//*[@class='planned-wishes']/button[contains(., '{wish}')]")).click();
}

fn post(window: &Window, draft: &Value) -> Value {
    window.call("get_post", &json!({ "post": draft["post"] }))["post"].take()
}

fn has_caption(window: &Window, draft: &Value, words: &str) {
    let has_it = || post(window, draft)["draft"]["base"]["parts"][0]["text"].as_str().unwrap().starts_with(words);
    until(words, 3 * PATIENCE, || has_it().then_some(()));
}

/// Nothing covers its top or its bottom.
pub fn is_in_view(window: &Window, selector: &str) {
    let code = "const it = document.querySelector(arguments[0]); const box = it.getBoundingClientRect(); \
        return [box.top + 4, box.bottom - 4].every(y => it.contains(document.elementFromPoint(box.x + box.width / 2, y)))";
    until_is(selector, &json!(true), PATIENCE, || window.script(code, &[json!(selector)]));
}

fn schedules(window: &Window, posts: &str) {
    window.find(&format!("//*[@id='plan-schedule-all'][contains(., 'Schedule {posts}')]"));
}

#[test]
#[ignore = "full suite"]
fn a_change_takes_two_actions_and_can_be_stopped_retried_and_undone() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, planned) = open_week(&desk, &model);
    let window = &window;
    let old = planned[0]["text"].as_str().unwrap();
    connect(window, &model);
    window.resize(1024, 768);

    model.will_say(&[&shorter()]);
    ask(window, 1, "Shorter");
    window.see_within("Made shorter, and checked", 3 * PATIENCE);
    has_caption(window, &planned[0], SHORT);
    assert_eq!(drafts(window)[1], planned[1]);
    inspect(window, "week-change-done");
    window.find("//button[contains(@class, 'change-undo')]").click();
    has_caption(window, &planned[0], old);
    shows(window, ".planned-change", 0);

    model.take_requests();
    model.will([Reply::Stalls("{".to_owned())]);
    window.press(&["r"]);
    focus_matches(window, "#planned-wish");
    inspect(window, "week-change-ask");
    window.type_keys("Fewer words, please");
    window.press(&[key::ENTER]);
    until("the model is asked", PATIENCE, || model.take_requests().pop());
    shows(window, ".planned-post[aria-busy]:has(img):has(.change-stop)", 1);
    schedules(window, "1 post");
    inspect(window, "week-change-running");
    window.press(&[key::ESCAPE]);
    shows(window, ".planned-change", 0);
    schedules(window, "2 posts");

    model.will([Reply::error(400, "no")]);
    ask(window, 1, "Shorter");
    shows(window, ".planned-failure #writer-copy", 1);
    is_in_view(window, ".planned-failure [role='alert']");
    has_caption(window, &planned[0], old);
    inspect(window, "week-change-failed");
    model.will_say(&[&shorter()]);
    window.button("Try again").click();
    shows(window, ".change-undo", 1);
    window.press(&["z"]);
    has_caption(window, &planned[0], old);
}

#[test]
#[ignore = "full suite"]
fn a_scheduled_post_stays_until_its_rewrite_is_accepted() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, planned) = open_week(&desk, &model);
    let window = &window;
    connect(window, &model);
    by_id(window, "plan-schedule-all").click();
    shows(window, ".planned-foot .st.scheduled", 2);
    let before = post(window, &planned[0]);

    model.will_say(&[&shorter(), &shorter()]);
    ask(window, 1, "Shorter");
    shows(window, "dialog[open] .planned-compared > section", 2);
    window.see("The old version stays scheduled until you accept.");
    inspect(window, "week-change-offer");
    by_id(window, "change-keep").click();
    shows(window, "dialog[open], .planned-change", 0);
    assert_eq!(post(window, &planned[0]), before);

    ask(window, 1, "Shorter");
    shows(window, "#change-accept", 1);
    by_id(window, "change-accept").click();
    has_caption(window, &planned[0], SHORT);
    assert_eq!(post(window, &planned[0])["schedule"], before["schedule"]);
}

#[test]
#[ignore = "full suite"]
fn wishes_for_a_chat_are_copied_together_and_its_answer_is_pasted() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, planned) = open_week(&desk, &model);
    let window = &window;
    window.call("choose_pasting", &json!({}));
    shows(window, "#plan-note-writer", 1);
    ask(window, 1, "Shorter");
    window.see("Shorter · waiting for your chat");
    ask(window, 2, "Funnier");
    window.see("Copy 2 changes for your chat");
    shows(window, "#plan-schedule-all:disabled", 1);
    is_in_view(window, "#plan-copy-changes");
    inspect(window, "week-change-waiting");
    window.find("//article[2]//button[contains(@class, 'change-remove')]").click();
    window.see("Copy 1 change for your chat");
    schedules(window, "1 post");

    by_id(window, "plan-copy-changes").click();
    shows(window, "#plan-changes[data-copied='true']", 1);
    let request = String::from_utf8(copied("UTF8_STRING", b"# Brief")).unwrap();
    let [label] = labels(&request)[..] else { panic!("{request}") };
    by_id(window, "plan-notes-toggle").click();
    shows(window, "#plan-notes", 0);
    let input = Input::of_the_app();
    let _clipboard = input.copy("UTF8_STRING", b"Sorry, I can't help with that.");
    input.press("ctrl+v");
    shows(window, "#plan-notes [role='alert']", 1);
    is_in_view(window, "#plan-notes [role='alert']");
    let pasted = reply(&request, &json!([]), &json!([{ "rewrite": label, "text": SHORT }]));
    let _clipboard = input.copy("UTF8_STRING", pasted.as_bytes());
    input.press("ctrl+v");
    window.see_within("Changed 1 post.", 3 * PATIENCE);
    has_caption(window, &planned[0], SHORT);
    shows(window, "#plan-copy-changes", 0);
    schedules(window, "2 posts");
}

#[test]
#[ignore = "full suite"]
fn a_wish_in_the_box_is_sent_at_once_and_names_its_post() {
    const WISH: &str = "Make the first post shorter";
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, planned) = open_week(&desk, &model);
    let window = &window;
    connect(window, &model);
    model.will([Reply::Stalls("{".to_owned())]);
    window.press(&["m"]);
    focus_matches(window, "#plan-note-text");
    window.type_keys(WISH);
    window.press(&[key::ENTER]);
    until("the model is asked", PATIENCE, || model.take_requests().pop());
    inspect(window, "week-change-reading");
    by_id(window, "plan-note-stop").click();
    window.see("Your message · not read yet");

    let request = window.call("get_change_request", &json!({}))["text"].take();
    let request = request.as_str().unwrap();
    let label = labels(request)[0];
    let items = json!([{ "words": WISH, "kind": "wish", "post": label }]);
    model.will_say(&[&reply(request, &items, &json!([{ "rewrite": label, "text": SHORT }]))]);
    by_id(window, "plan-send-changes").click();
    has_caption(window, &planned[0], SHORT);
    window.find(&format!("//*[contains(@class, 'note-chip wish')][contains(., 'Changed')][contains(., '{WISH}')]"));
    inspect(window, "week-change-read");
    by_id(window, "plan-note-undo").click();
    until_is("the caption", &planned[0]["text"], PATIENCE, || drafts(window)[0]["text"].clone());
}
