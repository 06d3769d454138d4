//! What a start costs, in counts that don't depend on the machine (ADR 200). `cargo xtask test` checks the first WASM file's size.

use std::collections::BTreeSet;
use std::process::Command;

use serde_json::{Value, json};
use testkit::until;
use testkit::window::Window;

use crate::desk::{Desk, PATIENCE, add_manual, create_post};

/// The calls that the first screen waits for.
const FIRST: [&str; 5] = ["get_program", "get_teams", "get_today", "list_accounts", "list_personas"];
/// The other commands that it may call, without waiting for them.
const OTHERS_MAX: usize = 2;
/// The event stream follows the start, so a slow test would see it.
const LATER: [&str; 1] = ["next_events"];

fn texts(list: Value) -> BTreeSet<String> {
    serde_json::from_value(list).unwrap()
}

#[test]
fn today_needs_five_calls_and_one_file_of_code() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    let post = create_post(&window, "Rye is back", &[add_manual(&window, "linkedin", "bakery")])["post"].take();
    window.call("publish_now", &json!({ "post": post, "read": 1 }));
    window.show("#/", ".task.your_turn");
    // nothing else is ever answered, and a key comes as soon as Today is in the page
    let source = format!(
        "const pass = fetch; globalThis.called = []; \
         globalThis.fetch = (url, ...rest) => {{ \
           const name = `${{url}}`.split('/call/')[1]; \
           if (name) called.push(name); \
           return (name ? !{}.includes(name) : /(split|chunk)_\\w+\\.wasm/.test(url)) ? new Promise(() => {{}}) : pass(url, ...rest) }}; \
         new MutationObserver(() => {{ \
           const key = new KeyboardEvent('keydown', {{ key: 'j', code: 'KeyJ', bubbles: true, cancelable: true }}); \
           if (document.querySelector('.today .task')) globalThis.tookKey ??= !document.body.dispatchEvent(key) \
         }}).observe(document, {{ childList: true, subtree: true }})",
        json!(FIRST)
    );
    window.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": source }));
    window.devtools("Page.reload", &json!({}));

    let called = until("Today is shown", PATIENCE, || {
        let code =
            "return document.querySelector('.today .task') && globalThis.called?.includes('get_thumbnails') && called";
        Some(window.script(code, &[])).filter(Value::is_array)
    });
    window.see("Rye is back");
    assert_eq!(window.script("return tookKey", &[]), true);
    assert_eq!(window.script("return document.querySelectorAll('.task .skeleton').length", &[]), 0);
    let (first, others): (Vec<String>, Vec<String>) = texts(called)
        .into_iter()
        .filter(|name| !LATER.iter().any(|later| name.starts_with(later)))
        .partition(|name| FIRST.contains(&&**name));
    assert_eq!(first, FIRST);
    assert!(others.len() <= OTHERS_MAX, "{others:?}");
}

/// The fields of each line in the log.
fn logged(desk: &Desk) -> Vec<Value> {
    let logs = std::fs::read_dir(desk.profile().join("logs")).unwrap();
    let log: String = logs.map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap()).collect();
    log.lines().filter_map(|line| Some(serde_json::from_str::<Value>(line).ok()?["fields"].take())).collect()
}

fn loaded_groups(window: &Window) -> BTreeSet<String> {
    let code =
        "return performance.getEntriesByType('mark').flatMap(({ name }) => name.match(/^loaded (.+)/)?.[1] ?? [])";
    texts(window.script(code, &[]))
}

#[test]
fn the_shell_answers_those_calls_ahead_and_other_screens_load_on_intent() {
    let Some(mut desk) = Desk::new() else { return };
    let mut call = Command::new(testkit::programs::sendoff());
    assert!(
        call.arg("--profile")
            .arg(desk.profile())
            .args(["call", "finish_welcome", "{}"])
            .output()
            .unwrap()
            .status
            .success()
    );
    desk.logs_everything();
    let window = desk.open();
    // the interface's development build takes long to compile on a busy machine
    let unasked =
        until("two groups are loaded", 3 * PATIENCE, || Some(loaded_groups(&window)).filter(|all| all.len() > 1));
    assert_eq!(Vec::from_iter(unasked), ["calendar", "today"]);

    // no page has the number 0
    let ahead = logged(&desk).into_iter().filter(|call| call["caller"] == 0).map(|mut call| call["command"].take());
    assert_eq!(Vec::from_iter(texts(ahead.collect())), [&["get_calendar"][..], &FIRST[..]].concat());

    let point = "document.querySelector('.side a[href=\"#/settings\"]').dispatchEvent(new Event('pointerover', { bubbles: true }))";
    window.script(point, &[]);
    until("the settings' code is loaded", 3 * PATIENCE, || loaded_groups(&window).contains("settings").then_some(()));

    window.show("#/accounts", ".bar h1");
    assert!(!loaded_groups(&window).contains("forms"), "a dialog's code is loaded only when it is opened");
    window.button("Connect an account").click();
    until("the dialog's code is loaded", 3 * PATIENCE, || loaded_groups(&window).contains("forms").then_some(()));
    window.find("//dialog[@open]");
}

#[test]
#[ignore = "full suite"]
fn the_plans_answers_are_fetched_before_its_first_visit() {
    let Some(mut desk) = Desk::new() else { return };
    let mut demo = Command::new(testkit::programs::sendoff());
    assert!(demo.arg("--profile").arg(desk.profile()).args(["demo", "--business"]).output().unwrap().status.success());
    desk.logs_everything();
    let window = desk.open();
    let counts = || {
        let calls = logged(&desk);
        ["get_post_details", "list_plan_warnings", "list_post_changes"]
            .map(|name| calls.iter().filter(|call| call["command"] == name).count())
    };
    let ahead = until("the answers are fetched", 3 * PATIENCE, || Some(counts()).filter(|all| !all.contains(&0)));
    window.show("#/calendar/plan", ".planned-tool.change-photo");
    assert_eq!(counts(), ahead);
}
