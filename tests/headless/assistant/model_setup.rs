//! One step to a model: what is offered, and connecting by a key alone.

use std::sync::atomic::Ordering;

use contract::model_setup::provider_of_key;
use serde_json::{Value, json};
use testkit::model::{Reply, ScriptedModel};

use super::Scene;
use crate::ada;

const GIGABYTE: u64 = 1_000_000_000;

#[test]
fn a_running_model_is_offered_unless_it_is_relayed_to_a_cloud() {
    let scene = Scene::bare();
    let running = || scene.ask("get_model_options", json!({}))["running"].take();
    assert_eq!(running(), json!({ "server": "Ollama", "url": scene.model.url(), "model": "tiny" }));
    assert_eq!(scene.ask("get_assistant", json!({}))["model"], Value::Null, "offering chooses nothing");
    scene.ask("change_assistant", json!({ "ports": [] }));
    assert_eq!(running(), Value::Null);
}

#[test]
fn a_context_that_is_too_small_for_a_week_is_named() {
    let scene = Scene::bare();
    let short_context = |tokens| {
        scene.model.set_context(tokens);
        scene.ask("get_model_options", json!({}))["short_context"].clone()
    };
    assert_eq!((short_context(4_096), short_context(32_000)), (json!(4_096), Value::Null));
}

#[test]
fn the_download_fits_the_memory_and_says_what_will_run_it() {
    let scene = Scene::bare();
    scene.ground.programs.none.store(true, Ordering::Relaxed);
    let offered = |memory: u64, vision: bool| {
        scene.ground.programs.memory.store(memory, Ordering::Relaxed);
        scene.ask("get_model_options", json!({ "vision": vision }))["download"].take()
    };
    let pulled = offered(64 * GIGABYTE, false);
    assert_eq!(json!([pulled["ollama"], pulled["can_run"]]), json!([scene.model.url(), true]));

    scene.ask("change_assistant", json!({ "ports": [] }));
    let catalogue = scene.ask("get_assistant", json!({}))["catalogue"].take();
    let smallest = catalogue.as_array().unwrap().iter().min_by_key(|model| model["bytes"].as_u64()).unwrap();
    let just_enough = 2 * (smallest["bytes"].as_u64().unwrap() + GIGABYTE);
    for (memory, model, fits) in
        [(64 * GIGABYTE, &catalogue[0], true), (just_enough, smallest, true), (GIGABYTE, smallest, false)]
    {
        let download = offered(memory, false);
        assert_eq!((&download["model"], &download["fits_memory"]), (model, &json!(fits)), "{memory} bytes");
    }
    let seeing = offered(64 * GIGABYTE, true);
    assert_eq!(json!([seeing["model"]["vision"], seeing["can_run"]]), json!([true, false]));
}

#[test]
fn a_provider_is_named_only_where_the_key_leaves_no_doubt() {
    for (key, provider) in [
        (" sk-ant-api03-example\n", "Anthropic"),
        ("sk-or-v1-example", "OpenRouter"),
        ("sk-proj-example", "OpenAI"),
        ("sk-exampleT3BlbkFJexample", "OpenAI"),
        ("mstrl_example", "Mistral"),
        ("AIzaExample", "Gemini"),
        ("AQ.example", "Gemini"),
    ] {
        assert_eq!(provider_of_key(key), Some(provider), "{key}");
    }
    for key in ["", "sk-0123456789abcdef", "sk-organic", "gsk_example", "AQexample", "exampleT3BlbkFJ"] {
        assert_eq!(provider_of_key(key), None, "{key}");
    }
}

#[test]
fn a_key_is_tested_with_a_listed_model_and_a_refused_one_changes_nothing() {
    let (scene, provider) = (Scene::new(), ScriptedModel::start());
    ada::make_vault(&scene.laptop);
    let request = json!({ "key": " test-key\n", "url": provider.url() });
    provider.will([Reply::error(401, "Incorrect API key"), Reply::text("ready")]);
    assert_eq!(scene.fault("connect_provider", request.clone()), "bad_key");
    assert_eq!(scene.ask("get_assistant", json!({}))["model"]["url"], scene.model.url());
    let chosen = scene.ask("connect_provider", request);
    assert_eq!(json!([chosen["url"], chosen["has_key"]]), json!([provider.url(), true]));
    let trial = provider.take_requests().pop().unwrap();
    assert_eq!((trial.header("authorization"), &trial.json()["model"]), ("Bearer test-key", &chosen["name"]));
    assert!(scene.model.take_requests().is_empty());
}
