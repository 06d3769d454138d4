//! Signing in to a writer: ChatGPT against a real OpenID provider, and OpenRouter.

use std::path::{Path, PathBuf};
use std::time::Duration;

use serde_json::{Value, json};
use testkit::browser::go_back;
use testkit::model::chatgpt::{Fault, MODELS};
use testkit::model::open_router::{self, Offer, PAID, PRIVATE, TRAINS};
use testkit::writers::{ACCOUNT, Writers, approve, sign_in};
use testkit::{Device, HandClock, block_on};

use super::{GOOD, shorten};
use crate::ada::{self, Program, ask};
use crate::computer::Computer;

const HOUR: Duration = Duration::from_secs(3_600);
const LOGIN_FILE: &str = "chatgpt-login.json";

fn chatgpt() -> Value {
    json!({ "service": "chatgpt" })
}

fn openrouter() -> Value {
    json!({ "service": "openrouter" })
}

fn computer(writers: &Writers) -> Computer {
    Computer::on(writers.ground(), HandClock::real())
}

fn signed_in() -> Option<(Writers, Computer)> {
    let writers = Writers::start()?;
    let ada = computer(&writers);
    sign_in(&ada, chatgpt()).unwrap();
    Some((writers, ada))
}

fn writer(program: &impl Program) -> Value {
    ask(program, "get_assistant", json!({}))["writer"].clone()
}

fn shortened(program: &impl Program) -> Result<Value, Value> {
    let answer = program.call("suggest_text", shorten()).map_err(|failure| failure.answer["model"].clone())?;
    Ok(answer["model"].clone())
}

fn writes(writers: &Writers, program: &impl Program) {
    writers.chatgpt.will_say(&[GOOD]);
    assert_eq!(shortened(program), Ok(json!(MODELS[0])));
}

#[test]
fn an_empty_profile_signs_in_to_chatgpt_and_writes_after_a_restart() {
    let Some((writers, ada)) = signed_in() else { return };
    let expected = json!({ "way": "chatgpt", "account": ACCOUNT, "login_ended": false, "background": false, "allow_retention": false });
    assert_eq!(writer(&ada), expected);
    writes(&writers, &ada);

    ask(&ada, "change_writer", json!({ "background": true }));
    let ada = ada.restarted_after(2 * HOUR);
    ask(&ada, "unlock_vault", json!({}));
    writes(&writers, &ada);
    assert_eq!((&writers.seen()["refreshes"], &writer(&ada)["background"]), (&json!(1), &json!(true)));

    assert!(ada.call("change_writer", json!({ "model": "codex-auto-review" })).is_err());
    ask(&ada, "change_writer", json!({ "model": MODELS[1] }));
    writers.chatgpt.will_say(&[GOOD]);
    assert_eq!(shortened(&ada), Ok(json!(MODELS[1])));
}

#[test]
fn signing_out_revokes_the_login_and_keeps_the_registration() {
    let Some((writers, ada)) = signed_in() else { return };
    assert_eq!(ask(&ada, "sign_out_writer", json!({}))["revoked"], true);
    assert_eq!((writer(&ada), shortened(&ada)), (Value::Null, Err(json!("not_chosen"))));

    sign_in(&ada, chatgpt()).unwrap();
    let seen = writers.seen();
    let [first, second] = [0, 1].map(|place| &seen["authorizations"][place]);
    assert_eq!((&first["client_id"], &second["client_id"]), (&json!("dynamic_agent_client"), &json!("oaiapp_1")));
    assert_eq!(first["ext_agent_host_id"], second["ext_agent_host_id"]);

    ask(&ada, "choose_pasting", json!({}));
    assert_eq!(writers.seen()["revocations"], 2);
    let ada = ada.restarted();
    let assistant = ask(&ada, "get_assistant", json!({}));
    assert_eq!((&assistant["writer"]["way"], &assistant["model"]), (&json!("paste"), &Value::Null));
    assert_eq!(shortened(&ada), Err(json!("not_chosen")));
}

#[test]
fn a_sign_in_that_fails_a_check_leaves_the_login_as_it_was() {
    let Some((writers, ada)) = signed_in() else { return };
    let usual = json!({
        "account": ACCOUNT, "declines": false, "grants_plan": true, "client_id": null, "claims": {}, "wrong_key": false,
    });
    for (script, fault) in [
        (json!({ "declines": true }), "sign_in_declined"),
        (json!({ "grants_plan": false }), "plan_not_granted"),
        (json!({ "client_id": "oaiapp_2" }), "sign_in_failed"),
        (json!({ "account": "ben@example.com" }), "sign_in_failed"),
        (json!({ "wrong_key": true }), "sign_in_failed"),
        (json!({ "claims": { "iss": "https://other.example" } }), "sign_in_failed"),
        (json!({ "claims": { "aud": ["oaiapp_2"] } }), "sign_in_failed"),
        (json!({ "claims": { "aud": ["oaiapp_1", "oaiapp_2"] } }), "sign_in_failed"),
        (json!({ "claims": { "exp": 1_000_000_000 } }), "sign_in_failed"),
        (json!({ "claims": { "nonce": "another" } }), "sign_in_failed"),
    ] {
        writers.script(&script);
        assert_eq!(sign_in(&ada, chatgpt()), Err(fault.to_owned()), "{script}");
        writers.script(&usual);
    }
    assert_eq!(writer(&ada)["account"], ACCOUNT);
    writes(&writers, &ada);
}

#[test]
fn a_first_sign_in_needs_an_issued_client_id_and_the_plan() {
    let Some(writers) = Writers::start() else { return };
    let ada = computer(&writers);
    writers.script(&json!({ "client_id": "" }));
    assert_eq!(sign_in(&ada, chatgpt()), Err("sign_in_failed".to_owned()));
    writers.script(&json!({ "client_id": null, "grants_plan": false }));
    assert_eq!(sign_in(&ada, chatgpt()), Err("plan_not_granted".to_owned()));
    assert_eq!(writer(&ada), Value::Null);

    writers.script(&json!({ "grants_plan": true }));
    sign_in(&ada, chatgpt()).unwrap();
    let last = &writers.seen()["authorizations"][2];
    assert_eq!((&last["client_id"], &last["prompt"]), (&json!("oaiapp_2"), &json!("consent")));
}

#[test]
fn another_account_ends_the_login_before_and_has_given_no_consent() {
    let Some((writers, ada)) = signed_in() else { return };
    ask(&ada, "change_writer", json!({ "background": true }));
    writers.script(&json!({ "account": "ben@example.com" }));
    sign_in(&ada, json!({ "service": "chatgpt", "other_account": true })).unwrap();
    let writer = writer(&ada);
    assert_eq!((&writer["account"], &writer["background"]), (&json!("ben@example.com"), &json!(false)));
    assert_eq!(writers.seen()["revocations"], 1);
}

#[test]
fn a_browser_with_the_wrong_secret_finishes_nothing_and_a_sign_in_can_be_cancelled() {
    let Some(writers) = Writers::start() else { return };
    let ada = computer(&writers);
    for request in [chatgpt(), openrouter()] {
        let flow = ask(&ada, "start_writer_sign_in", request);
        let number = json!({ "flow": flow["flow"] });
        let back = approve(&flow).as_str().replace("state=", "state=x").replace("/callback/", "/callback/x");
        assert!(block_on(go_back(&back.parse().unwrap(), "false".as_ref())).is_err());
        assert_eq!(ask(&ada, "writer_sign_in_progress", number.clone())["state"], "waiting_for_browser");
        ask(&ada, "cancel_writer_sign_in", number.clone());
        assert_eq!(ada.call("writer_sign_in_progress", number).unwrap_err().code, "sign_in_ended");
    }
    assert_eq!(writer(&ada), Value::Null);
}

#[test]
fn a_refused_token_is_renewed_once_and_other_refusals_keep_the_login() {
    let Some((writers, ada)) = signed_in() else { return };
    for (reply, fault) in [
        (Fault::UsedUp.at_once(), "plan_limit"),
        (Fault::UsedUp.after("Rye"), "plan_limit"),
        (Fault::Ineligible.at_once(), "plan_not_eligible"),
    ] {
        writers.chatgpt.will([reply]);
        assert_eq!(shortened(&ada), Err(json!(fault)));
    }
    writers.chatgpt.will([Fault::InvalidUser.at_once()]);
    writes(&writers, &ada);
    assert_eq!(writers.seen()["refreshes"], 1);

    writers.chatgpt.will([Fault::InvalidUser.at_once(), Fault::InvalidUser.at_once()]);
    assert_eq!(shortened(&ada), Err(json!("login_ended")));
    assert_eq!((&writers.seen()["refreshes"], &writer(&ada)["login_ended"]), (&json!(2), &json!(true)));
    sign_in(&ada, chatgpt()).unwrap();
    writes(&writers, &ada);
}

#[test]
fn only_a_final_refusal_of_a_refresh_ends_the_login() {
    let Some((writers, ada)) = signed_in() else { return };
    ada.clock.sleep_through(2 * HOUR);
    writers.script(&json!({ "token_error": [503, { "error": "temporarily_unavailable" }] }));
    assert_eq!(shortened(&ada), Err(json!("unreachable")));
    writers.script(&json!({ "token_error": null }));
    writes(&writers, &ada);

    ada.clock.sleep_through(2 * HOUR);
    writers.script(&json!({ "token_error": [401, { "error": { "code": "refresh_token_reused" } }] }));
    assert_eq!(shortened(&ada), Err(json!("login_ended")));
    assert_eq!(writer(&ada)["login_ended"], true);
}

/// Signed in with `sendoff call`, with a token that is already due for renewal.
fn command_line(writers: &Writers) -> Device {
    let mut device = Device::new();
    let (name, value) = writers.environment();
    device.set(name, &value);
    device.set("SENDOFF_LOG", "trace");
    device.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
    ada::browser(&mut device, "", "");
    ada::make_vault(&device);
    device.always_unlock();
    writers.script(&json!({ "lifetime_s": 60 }));
    assert_eq!(ask(&device, "start_writer_sign_in", chatgpt())["state"], "done");
    writers.script(&json!({ "lifetime_s": 3_600 }));
    device
}

#[test]
fn processes_that_refresh_at_once_lose_no_login() {
    let Some(writers) = Writers::start() else { return };
    let device = command_line(&writers);
    writers.script(&json!({ "token_delay_ms": 2_000 }));
    std::thread::scope(|scope| {
        for _ in 0..2 {
            scope.spawn(|| assert_eq!(ask(&device, "list_models", json!({}))["models"][0]["name"], MODELS[0]));
        }
    });
    let seen = writers.seen();
    assert_eq!((&seen["refreshes"], &seen["revocations"]), (&json!(1), &json!(0)));
    writes(&writers, &device);
}

fn files_with(folder: &Path, secret: &str) -> Vec<PathBuf> {
    let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let has = |path: &Path| String::from_utf8_lossy(&std::fs::read(path).unwrap_or_default()).contains(secret);
    let found = |path: PathBuf| match path.is_dir() {
        true => files_with(&path, secret),
        false => has(&path).then_some(path).into_iter().collect(),
    };
    paths.flat_map(found).collect()
}

#[test]
fn no_token_is_in_the_database_a_log_an_export_or_a_backup() {
    let Some(writers) = Writers::start() else { return };
    let device = command_line(&writers);
    writes(&writers, &device);
    ask(&device, "export_all", json!({}));
    let key = ask(&device, "renew_recovery_key", json!({}));
    ask(&device, "confirm_recovery_key", key.clone());
    let drive = tempfile::tempdir().unwrap();
    ask(&device, "back_up_workspace", json!({ "folder": drive.path() }));

    // a backup is encrypted, so only restoring it shows what it has
    let other = computer(&writers);
    ask(&other, "restore_workspace", json!({ "folder": drive.path(), "recovery_key": key["key"] }));
    assert_eq!((&writer(&other)["login_ended"], shortened(&other)), (&json!(true), Err(json!("login_ended"))));

    let file = device.profile().join(LOGIN_FILE);
    let login: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
    let sealed = login["tokens"].as_str().unwrap();
    assert_eq!(files_with(device.folder(), sealed), [file]);
    assert!(files_with(other.folder.path(), sealed).is_empty());
    let seen = writers.seen();
    let tokens = seen["tokens"].as_array().unwrap();
    assert_eq!(tokens.len(), 6, "three of the sign-in, and three of a refresh");
    for token in tokens {
        for folder in [device.folder(), other.folder.path()] {
            assert_eq!(files_with(folder, token.as_str().unwrap()), Vec::<PathBuf>::new());
        }
    }
}

/// The model and the provider preference of the one request that this causes.
fn asked_of_openrouter(writers: &Writers, ada: &Computer) -> (Value, Value) {
    writers.openrouter.take_requests();
    writers.openrouter.will_say(&[GOOD]);
    shortened(ada).unwrap();
    let body = writers.openrouter.take_requests().last().unwrap().json();
    (body["model"].clone(), body["provider"].clone())
}

#[test]
fn openrouter_writes_with_a_free_model_that_keeps_nothing() {
    let Some(writers) = Writers::start() else { return };
    let ada = computer(&writers);
    assert_eq!(sign_in(&ada, openrouter()).unwrap()["name"], PRIVATE);
    assert_eq!(
        asked_of_openrouter(&writers, &ada),
        (json!(PRIVATE), json!({ "data_collection": "deny", "zdr": true }))
    );
    for model in [PAID, TRAINS] {
        assert!(ada.call("change_writer", json!({ "model": model })).is_err());
    }
    writers.openrouter.will([open_router::Fault::DailyLimit.at_once()]);
    assert_eq!(shortened(&ada), Err(json!("daily_limit")));

    writers.delete_keys();
    assert_eq!((shortened(&ada), &writer(&ada)["login_ended"]), (Err(json!("login_ended")), &json!(true)));
    sign_in(&ada, openrouter()).unwrap();
    assert_eq!(writer(&ada)["login_ended"], false);
    assert_eq!((&ask(&ada, "sign_out_writer", json!({}))["revoked"], writer(&ada)), (&json!(false), Value::Null));
}

#[test]
fn without_a_private_free_model_the_user_decides() {
    let Some(writers) = Writers::offering(Offer::NonePrivate) else { return };
    let ada = computer(&writers);
    assert_eq!(sign_in(&ada, openrouter()), Err("no_private_model".to_owned()));
    assert_eq!(shortened(&ada), Err(json!("no_private_model")));
    assert!(writers.openrouter.take_requests().is_empty());

    ask(&ada, "change_writer", json!({ "allow_retention": true }));
    assert_eq!(asked_of_openrouter(&writers, &ada), (json!(TRAINS), Value::Null));
    assert!(ada.call("change_writer", json!({ "allow_retention": false })).is_err());
    assert_eq!((&writer(&ada)["allow_retention"], shortened(&ada)), (&json!(false), Err(json!("no_private_model"))));
}
