use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use testkit::model::{Reply, ScriptedModel, TOKENS};
use testkit::{TeamServer, until_is};

use super::{GOOD, POST, Scene, shorten};
use crate::ada::{self, Program};
use crate::teams::{PATIENCE, bakery};

#[test]
fn a_running_ollama_is_found_and_pulls_a_model() {
    let scene = Scene::bare();
    assert_eq!(scene.fault("suggest_text", shorten()), "not_chosen");
    let models = json!([{ "name": "relayed", "local": false }, { "name": "tiny", "local": true }]);
    let server = json!({ "name": "Ollama", "url": scene.model.url(), "models": models, "can_pull": true });
    assert_eq!(scene.ask("find_model_servers", json!({})), json!([server]));

    let pull = json!({ "model": "qwen3.5-4b", "ollama": scene.model.url() });
    let lines =
        |last: &str| Reply::Plain(200, "application/x-ndjson", format!("{{\"total\":9,\"completed\":4}}\n{last}"));
    scene.model.will([lines("{\"error\":\"no space left\"}\n"), lines(""), lines("{\"status\":\"success\"}")]);
    for _ in 0..2 {
        assert_eq!(scene.fault("install_model", pull.clone()), "download_failed");
    }
    assert_eq!(scene.ask("install_model", pull)["name"], "qwen3.5:4b");
    assert_eq!(scene.ask("list_models", json!({}))["models"], models);
}

#[test]
fn a_key_stays_in_the_vault_and_goes_only_to_its_endpoint() {
    const KEY: &str = "sk-test-0123456789";
    let scene = Scene::bare();
    let choice = json!({ "url": scene.model.url(), "model": "tiny", "key": KEY });
    assert_eq!(scene.fault("choose_model", choice.clone()), "vault_missing");
    ada::make_vault(&scene.laptop);
    scene.ask("choose_model", choice);
    let scene = scene.restarted();
    assert_eq!(scene.fault("test_model", json!({})), "vault_locked");
    scene.ask("unlock_vault", json!({ "passphrase": ada::PASSPHRASE }));
    scene.model.will([Reply::error(401, &format!("Incorrect key {KEY}"))]);
    let refused = scene.laptop.call("test_model", json!({})).unwrap_err();
    assert_eq!(scene.model.take_requests()[0].header("authorization"), format!("Bearer {KEY}"));
    let shown =
        json!([refused.answer, scene.ask("get_assistant", json!({})), scene.ask("list_sent_prompts", json!({}))]);
    assert!(!shown.to_string().contains(KEY), "{shown}");
    for file in std::fs::read_dir(scene.folder.path().join("profile")).unwrap() {
        let bytes = std::fs::read(file.unwrap().path()).unwrap_or_default();
        assert!(!String::from_utf8_lossy(&bytes).contains(KEY));
    }

    let other = ScriptedModel::start();
    other.will_say(&[GOOD]);
    scene.ask("choose_model", json!({ "url": other.url(), "model": "tiny" }));
    scene.ask("suggest_text", shorten());
    assert_eq!(other.take_requests()[0].header("authorization"), "");
    assert_eq!(scene.choose("tiny")["has_key"], false, "the key went with its model");
}

#[test]
fn tokens_count_against_the_monthly_limit_and_prompts_are_listed() {
    let scene = Scene::new();
    scene.ask("change_assistant", json!({ "monthly_tokens": TOKENS }));
    scene.model.will_say(&[GOOD, GOOD]);
    scene.ask("suggest_text", shorten());
    let scene = scene.restarted();
    assert_eq!(scene.ask("get_assistant", json!({}))["tokens_used"], TOKENS);
    assert_eq!(scene.fault("suggest_text", shorten()), "monthly_limit");
    let sent = scene.ask("list_sent_prompts", json!({}));
    assert_eq!(
        (sent.as_array().unwrap().len(), &sent[0]["prompt"]),
        (1, &scene.ask("preview_prompt", json!({ "request": shorten() })))
    );
    scene.ask("clear_sent_prompts", json!({}));
    assert_eq!(scene.ask("list_sent_prompts", json!({})), json!([]));

    scene.clock.sleep_through(Duration::from_secs(31 * 24 * 60 * 60));
    assert_eq!(scene.ask("suggest_text", shorten())["suggestions"][0]["ok"], true);
}

#[test]
fn a_local_only_persona_sends_nothing_to_a_model_that_is_relayed() {
    let scene = Scene::bare();
    let (secret, open) = (scene.persona("Board", &[]), scene.persona("Bakery", &[]));
    assert_eq!(scene.choose("relayed")["local"], false);
    scene.ask("set_local_only", json!({ "persona": secret, "local_only": true }));
    let request = |persona: &Value| json!({ "task": "shorten", "text": POST, "persona": persona });
    assert_eq!(scene.fault("suggest_text", request(&secret)), "local_only");
    assert!(scene.model.take_requests().is_empty());
    scene.model.will_say(&[GOOD, GOOD]);
    scene.ask("suggest_text", request(&open));
    scene.choose("tiny");
    scene.ask("suggest_text", request(&secret));
}

#[test]
#[ignore = "full suite"]
fn an_organisation_limits_its_members_to_local_models_and_sees_that_a_model_helped() {
    let Some(server) = TeamServer::start() else { return };
    let ((ada, ben), model) = (bakery(&server), ScriptedModel::start());
    ada.ask("set_local_only", json!({ "local_only": true }));
    ada.settles();
    ben.settles();
    until_is("Ben's rule", &json!(true), PATIENCE, || ben.ask("get_assistant", json!({}))["local_only"].take());
    ben.ask("choose_model", json!({ "url": model.url(), "model": "relayed" }));
    assert_eq!(ben.call("suggest_text", shorten()).unwrap_err().answer["model"], "local_only");
    assert_eq!(ben.call("set_local_only", json!({ "local_only": false })).unwrap_err().code, "rejected");
    assert_eq!(ada.ask("get_assistant", json!({}))["model"], Value::Null, "the model is each computer's own");

    let draft = json!({ "title": "", "persona": null, "base": ada::content(&[GOOD]), "targets": [], "assisted_by": { "tiny": 1 } });
    let post = json!({ "post": ben.ask("create_post", json!({ "draft": draft }))["post"] });
    ben.settles();
    until_is("the models that Ada sees", &json!(["tiny"]), PATIENCE, || {
        ada.call("list_versions", post.clone()).unwrap_or_default()["versions"][0]["models"].clone()
    });
}

#[test]
fn a_download_resumes_and_is_used_only_if_its_checksum_matches() {
    let scene = Scene::bare();
    let file: Arc<Vec<u8>> = Arc::new(b"GGUF".iter().copied().chain((0..=255).cycle().take(300_000)).collect());
    let sha256: String = Sha256::digest(&*file).iter().map(|byte| format!("{byte:02x}")).collect();
    let install = json!({ "url": format!("http://127.0.0.1:{}/small.gguf", scene.model.port), "sha256": sha256 });
    assert_eq!(scene.fault("install_model", install.clone()), "not_allowed");
    scene.allow_server();
    let tampered = Arc::new([b"GGUF!", &file[5..]].concat());
    scene.model.will([
        Reply::File(tampered, usize::MAX),
        Reply::File(file.clone(), 100_000),
        Reply::File(file, usize::MAX),
    ]);
    assert_eq!(scene.fault("install_model", install.clone()), "checksum");
    assert_eq!(scene.fault("install_model", install.clone()), "download_failed");
    let scene = scene.restarted();
    assert_eq!(scene.ask("get_assistant", json!({}))["model"], Value::Null);
    assert_eq!(scene.ask("install_model", install)["name"], "small");
    let ranges: Vec<String> =
        scene.model.take_requests().iter().map(|request| request.header("range").to_owned()).collect();
    assert_eq!(ranges, ["bytes=0-", "bytes=0-", "bytes=100000-"]);

    scene.ground.programs.none.store(true, std::sync::atomic::Ordering::Relaxed);
    assert_eq!(scene.fault("test_model", json!({})), "no_runtime");
    let Some((program, _)) = testkit::model::real() else { return };
    scene.ask("change_assistant", json!({ "llama_server": program }));
    assert_eq!(scene.fault("test_model", json!({})), "did_not_start", "the file only looks like a model");
}
