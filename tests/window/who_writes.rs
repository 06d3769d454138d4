//! "Who writes?", and a single request by copy and paste, with the system's clipboard and keys.

use serde_json::{Value, json};
use testkit::browser::go_back;
use testkit::model::open_router::Offer;
use testkit::model::{Reply, ScriptedModel};
use testkit::window::{Input, Window, key};
use testkit::writers::{ACCOUNT, Writers, approve};
use testkit::{block_on, until_is};

use crate::assistant::{open_bakery, open_other_way};
use crate::desk::{Desk, PATIENCE, by_id, inspect, make_vault};
use crate::week_chat::copied;
use crate::week_plan::{focus_matches, shows};

const POST: &str = "We are very happy to tell you that our bakery is open again, with fresh bread for everyone.";
const SHORTER: &str = "Our bakery is open again, with fresh bread for everyone.";

fn ask_to_shorten(window: &Window) {
    window.show("#/compose", ".compose textarea");
    window.find("//textarea").write(POST);
    window.command("Assistant: Shorten");
}

fn copy_request(window: &Window) -> String {
    by_id(window, "chat-copy").click();
    focus_matches(window, "#chat-answer");
    String::from_utf8(copied("UTF8_STRING", b"You are a social media editor")).unwrap()
}

fn paste_answer_and_accept(window: &Window, input: &Input, request: &str) {
    let form = request.rsplit_once("as they are:\n").unwrap().1.replace("(the text)", SHORTER);
    let _clipboard = input.copy("UTF8_STRING", format!("Sure!\n```\n{form}\n```\nWant 3 more?").as_bytes());
    input.press("ctrl+v");
    window.see("Checked: length, links");
    window.press(&[key::ALT, "y"]);
    until_is("the text", &SHORTER.to_owned(), PATIENCE, || window.find("//textarea").read());
}

fn way(window: &Window) -> Value {
    window.call("get_assistant", &json!({}))["writer"]["way"].clone()
}

#[test]
#[ignore = "full suite"]
fn a_post_is_shortened_by_copy_and_paste() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, _) = open_bakery(&desk, &model);
    let input = Input::of_the_app();
    ask_to_shorten(&window);
    focus_matches(&window, "#writer-chatgpt");
    inspect(&window, "who-writes");
    by_id(&window, "writer-others").click();
    inspect(&window, "who-writes-other-ways");

    // Escape closes only the dialog
    window.press(&[key::ESCAPE]);
    shows(&window, "dialog[open]", 0);
    by_id(&window, "assistant-run").click();
    by_id(&window, "writer-paste").click();
    let request = copy_request(&window);
    input.press("ctrl+v");
    window.see("This is Sendoff’s request.");
    inspect(&window, "assistant-paste");
    paste_answer_and_accept(&window, &input, &request);
    assert_eq!(way(&window), "paste");
}

#[test]
#[ignore = "full suite"]
fn a_failed_request_is_copied_for_a_chat_and_the_writer_stays() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, _) = open_bakery(&desk, &model);
    let input = Input::of_the_app();
    model.set_context(4_096);
    model.will([Reply::Dropped("Our bakery".into())]);
    ask_to_shorten(&window);
    open_other_way(&window, "writer-local");
    window.see("too few for a week");
    by_id(&window, "use-running-model").click();
    window.see("dropped in the middle of its answer");
    inspect(&window, "assistant-failed");
    by_id(&window, "writer-copy").click();
    paste_answer_and_accept(&window, &input, &copy_request(&window));
    assert_eq!(way(&window), "model");
}

#[test]
#[ignore = "full suite"]
fn only_local_models_are_offered_where_nothing_else_is_allowed() {
    let Some(desk) = Desk::new() else { return };
    let model = ScriptedModel::start();
    let (window, _) = open_bakery(&desk, &model);
    window.call("choose_pasting", &json!({}));
    window.call("set_local_only", &json!({ "persona": null, "local_only": true }));
    ask_to_shorten(&window);
    by_id(&window, "use-running-model");
    shows(&window, "#writer-chatgpt, #writer-openrouter, #writer-paste, #writer-key", 0);
    inspect(&window, "who-writes-local-only");
}

fn finish_in_browser(desk: &Desk) {
    block_on(go_back(&approve(&json!({ "url": desk.opened() })), "false".as_ref())).unwrap();
}

#[test]
#[ignore = "full suite"]
fn a_sign_in_is_cancelled_refused_finished_and_ended() {
    let (Some(writers), Some(mut desk)) = (Writers::offering(Offer::NonePrivate), Desk::new()) else { return };
    let (variable, ports) = writers.environment();
    desk.set(variable, &ports);
    desk.patient_browser();
    let model = ScriptedModel::start();
    let (window, _) = open_bakery(&desk, &model);
    make_vault(&window);
    ask_to_shorten(&window);
    by_id(&window, "writer-openrouter").click();
    desk.opened();
    window.see("Finish in your browser");
    inspect(&window, "who-writes-waiting");
    by_id(&window, "writer-cancel").click();
    focus_matches(&window, "#writer-openrouter");

    writers.script(&json!({ "grants_plan": false }));
    by_id(&window, "writer-chatgpt").click();
    finish_in_browser(&desk);
    window.see("didn’t allow Sendoff to use your plan");
    window.button("Copy and paste instead");
    inspect(&window, "who-writes-refused");

    // the request that opened the dialog goes on by itself
    writers.script(&json!({ "grants_plan": true }));
    writers.chatgpt.will_say(&[SHORTER]);
    by_id(&window, "writer-chatgpt").click();
    finish_in_browser(&desk);
    window.see("You’re using your ChatGPT plan");
    window.see("Checked: length, links");

    window.show("#/settings/ai", "#chatgpt-usage");
    window.see(ACCOUNT);
    by_id(&window, "writer-background").click();
    let has_consent = || window.call("get_assistant", &json!({}))["writer"]["background"].clone();
    until_is("the consent", &json!(true), PATIENCE, has_consent);
    inspect(&window, "who-writes-settings");
    by_id(&window, "sign-out-writer").click();
    window.see("No AI is chosen");

    // only the user lets a provider keep the text
    by_id(&window, "change-model").click();
    by_id(&window, "writer-openrouter").click();
    finish_in_browser(&desk);
    window.see("may keep your text or train on it");
    by_id(&window, "writer-allow-retention").click();
    window.see("OpenRouter writes");
    shows(&window, "dialog[open]", 0);
}
