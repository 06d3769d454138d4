//! Any chat in place of a model: the request as text, and the pasted reply through the same checks.

use serde_json::{Value, json};

use super::{GOOD, POST, Scene, shorten};

/// What a chat replies to `request`, with these texts in the form that it asks for.
pub fn chat_reply(request: &Value, texts: &[&str]) -> String {
    let form = request["text"].as_str().unwrap().rsplit_once("as they are:\n").unwrap().1;
    let filled = texts.iter().fold(form.to_owned(), |form, text| form.replacen("(the text)", text, 1));
    format!("Sure! Here is **my take**:\n\n```text\n{filled}\n```\n\nShall I add 3 hashtags?")
}

fn request(scene: &Scene, task: &Value) -> Value {
    scene.ask("get_chat_request", json!({ "command": { "suggest_text": task } }))
}

fn with_answer(mut task: Value, answer: &str) -> Value {
    task["answer"] = answer.into();
    task
}

#[test]
fn a_rewrite_needs_no_model_and_survives_a_restart_between_its_steps() {
    let scene = Scene::bare();
    let request = request(&scene, &shorten());
    assert!(request["text"].as_str().unwrap().contains("Our rye bread is finally back"), "{request}");
    let scene = scene.restarted();
    let result = scene.ask("suggest_text", with_answer(shorten(), &chat_reply(&request, &[GOOD])));
    let suggestion = &result["suggestions"][0];
    assert_eq!(suggestion["text"], format!("{GOOD}\n\nhttps://bakery.example.com/rye"));
    assert_eq!((&suggestion["ok"], &result["model"]), (&json!(true), &json!("chat")));
}

#[test]
fn a_pasted_answer_is_checked_and_the_chosen_model_is_left_alone() {
    let scene = Scene::new();
    let reply = chat_reply(&request(&scene, &shorten()), &[&GOOD.replace("12 May", "14 May")]);
    assert_eq!(scene.ask("suggest_text", with_answer(shorten(), &reply))["suggestions"][0]["ok"], false);
    assert!(scene.model.take_requests().is_empty());
    assert_eq!(scene.ask("get_assistant", json!({}))["tokens_used"], 0);
}

#[test]
fn the_request_itself_and_the_answer_to_another_are_refused() {
    let scene = Scene::bare();
    let fault = |answer: &str| scene.fault("suggest_text", with_answer(shorten(), answer));
    assert_eq!(fault(request(&scene, &shorten())["text"].as_str().unwrap()), "pasted_request");
    assert_eq!(fault(GOOD), "pasted_other");
    let other = request(&scene, &json!({ "task": "shorten", "text": "Our buns are back, fresh from the oven." }));
    assert_eq!(fault(&chat_reply(&other, &["Buns are back."])), "pasted_other");
}

#[test]
fn one_paste_brings_a_variant_for_each_network() {
    let scene = Scene::bare();
    let task = json!({ "task": "variants", "text": POST, "networks": ["bluesky", "linkedin"] });
    let reply = chat_reply(&request(&scene, &task), &[GOOD, GOOD]);
    let suggestions = scene.ask("suggest_text", with_answer(task, &reply))["suggestions"].take();
    let mut networks: Vec<_> = suggestions.as_array().unwrap().iter().map(|one| one["network"].as_str()).collect();
    networks.sort_unstable();
    assert_eq!(networks, [Some("bluesky"), Some("linkedin")]);
}

#[test]
fn a_local_only_persona_gets_no_chat() {
    let scene = Scene::bare();
    let persona = scene.persona("clinic", &[]);
    let task = json!({ "task": "shorten", "text": POST, "persona": persona });
    let reply = chat_reply(&request(&scene, &task), &[GOOD]);
    scene.ask("set_local_only", json!({ "persona": persona, "local_only": true }));
    assert_eq!(scene.fault("get_chat_request", json!({ "command": { "suggest_text": task } })), "local_only");
    assert_eq!(scene.fault("suggest_text", with_answer(task, &reply)), "local_only");
}
