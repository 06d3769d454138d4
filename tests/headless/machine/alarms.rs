//! Alarms, the heartbeat, and the settings that a machine gets from its owner's computers.

use std::process::Command;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use domain::network::Network;
use fakes::mailbox::{self, Mailbox};
use serde_json::{Value, json};
use testkit::inside::Inside;
use testkit::machine::Machine;
use testkit::platforms::Platform;
use testkit::process::Process;
use testkit::scripted::{self, Request, Response};
use testkit::servers::{free_port, installed};
use testkit::{Device, HandClock, http, until};

use crate::ada::{self, Program, ask};

const PATIENCE: Duration = Duration::from_secs(60);

/// A web server that records its requests. It gives the queued answers, and then accepts everything.
pub struct Receiver {
    pub url: String,
    requests: Arc<Mutex<Vec<Request>>>,
    answers: Arc<Mutex<Vec<Response>>>,
}

impl Receiver {
    pub fn start(program: &impl Program) -> Self {
        let (requests, answers) = (Arc::<Mutex<Vec<Request>>>::default(), Arc::<Mutex<Vec<Response>>>::default());
        let (seen, queued) = (Arc::clone(&requests), Arc::clone(&answers));
        let port = scripted::serve(move |request| {
            let answer = queued.lock().unwrap().pop();
            seen.lock().unwrap().push(request.clone());
            answer.unwrap_or_else(|| Response::new(200, json!({ "ok": true })))
        });
        let url = format!("http://127.0.0.1:{port}");
        ada::also_allow(program, &url);
        Self { url, requests, answers }
    }

    fn answer_next(&self, response: Response) {
        self.answers.lock().unwrap().push(response);
    }

    pub fn bodies(&self) -> Vec<Value> {
        self.requests.lock().unwrap().iter().map(Request::json).collect()
    }

    /// Lets time pass until so many more requests have come.
    pub fn wait_for(&self, more: usize, clock: &HandClock) {
        let count = self.bodies().len() + more;
        until("the requests arrive", PATIENCE, || {
            clock.sleep_through(Duration::from_secs(60));
            (self.bodies().len() >= count).then_some(())
        });
    }
}

fn computer() -> Device {
    let mut device = Device::new();
    device.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
    ada::make_vault(&device);
    device.always_unlock();
    device
}

pub fn connect(program: &impl Program) -> (Platform, Value) {
    let telegram = Platform::start(Network::Telegram);
    ada::change_settings(program, |settings| telegram.point_at(settings));
    let account = ask(program, "connect_with_password", telegram.token().unwrap())["account"].take();
    (telegram, account)
}

pub fn schedule(program: &impl Program, account: &Value, ahead: i64) -> String {
    let post = ada::write(program, &ada::content(&["Secret rye."]), &[account.as_str().unwrap()]);
    ada::schedule(program, &post, ahead).unwrap();
    post
}

#[test]
#[ignore = "full suite"]
fn with_the_laptop_off_a_revoked_login_raises_one_alarm_at_ntfy() {
    let Some(program) = installed("ntfy/bin/ntfy") else { return };
    let address = format!("127.0.0.1:{}", free_port());
    let mut command = Command::new(program);
    command.args(["serve", "--listen-http", &address, "--visitor-request-limit-exempt-hosts", "127.0.0.1"]);
    let (_ntfy, topic) = (Process::start(command), format!("http://{address}/bakery"));
    until("ntfy listens", PATIENCE, || std::net::TcpStream::connect(&address).ok());
    let messages = || -> Vec<Value> {
        let (_, lines) = http::answer(http::client().get(format!("{topic}/json?poll=1")));
        lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    };

    let (mut machine, laptop) = (Machine::start(), computer());
    let ((telegram, account), monitor) = (connect(&laptop), Receiver::start(&laptop));
    let manual = ada::add_manual(&laptop, "linkedin", "bakery");
    ada::also_allow(&laptop, &format!("http://{address}"));
    ask(&laptop, "set_alarms", json!({ "channel": { "via": "ntfy", "url": topic }, "heartbeat_url": monitor.url }));
    ask(&laptop, "pair_machine", json!({ "code": machine.first_code() }));
    ask(&laptop, "move_to_machine", json!({}));
    ask(&laptop, "test_alarms", json!({}));
    telegram.state().is_revoked = true;
    schedule(&laptop, &account, 4);
    schedule(&laptop, &manual, 4);
    ask(&laptop, "sync_now", json!({}));

    // no process of the laptop is running
    until("both alarms arrive", PATIENCE, || (messages().len() >= 3).then_some(()));
    // a heartbeat follows a complete check
    let beats_at = |path: &str| {
        until(path, PATIENCE, || monitor.requests.lock().unwrap().iter().any(|beat| beat.path() == path).then_some(()));
    };
    machine.call("set_alarms", &json!({ "heartbeat_url": format!("{}/before", monitor.url) }));
    beats_at("/before");
    machine.kill();
    machine.call("set_alarms", &json!({ "heartbeat_url": format!("{}/after", monitor.url) }));
    machine.restart();
    beats_at("/after");

    let all = messages();
    let mut titles: Vec<_> = all.iter().map(|message| message["title"].as_str().unwrap()).collect();
    titles.sort_unstable();
    assert_eq!(titles, ["Sendoff: Reconnect an account", "Sendoff: Test alarm", "Sendoff: Time to post manually"]);
    let text = all.iter().map(|message| message["message"].as_str().unwrap()).collect::<String>().to_lowercase();
    assert!(text.contains("telegram") && !text.contains("rye") && !text.contains("bakery"), "{text}");
}

#[test]
#[ignore = "full suite"]
fn each_computer_sends_its_changes_without_undoing_the_others() {
    let (mut machine, first, second) = (Machine::start(), computer(), computer());
    let change = |device: &Device, settings: Value| ask(device, "change_settings", json!({ "settings": settings }));
    change(&first, json!({ "language": "german", "private_servers": ["127.0.0.1/32:9", "127.0.0.1/32:10"] }));
    ask(&first, "set_alarms", json!({ "channel": { "via": "webhook", "url": "http://127.0.0.1:9/secret" } }));
    ask(&first, "pair_machine", json!({ "code": machine.first_code() }));
    ask(&first, "move_to_machine", json!({}));

    change(&second, json!({ "zone": "Asia/Tokyo", "private_servers": ["127.0.0.1/32:11"] }));
    ask(&second, "pair_machine", json!({ "code": machine.run(&["code"]) }));
    ask(&second, "set_alarms", json!({ "details": true }));
    change(&first, json!({ "private_servers": ["127.0.0.1/32:9"] }));
    ask(&first, "sync_now", json!({}));
    let settings = machine.call("get_program", &json!({}))["settings"].take();
    assert_eq!([&settings["language"], &settings["zone"]], ["german", "Asia/Tokyo"]);
    assert_eq!(settings["private_servers"], json!(["127.0.0.1/32:11", "127.0.0.1/32:9"]));
    let alarms = ask(&second, "get_alarms", json!({ "on_machine": true }));
    assert!(alarms["destination"] == "127.0.0.1" && alarms["details"] == true, "{alarms}");

    machine.kill();
    assert_eq!(ask(&second, "set_alarms", json!({ "channel": { "via": "off" } }))["unsent"], true);
    machine.restart();
    machine.line_with("ready to publish");
    let _running = second.serve();
    until("the change arrives by itself", PATIENCE, || {
        (ask(&second, "get_alarms", json!({}))["unsent"] == false).then_some(())
    });
    assert_eq!(machine.call("get_alarms", &json!({}))["destination"], Value::Null);
}

#[test]
fn an_alarm_is_retried_until_it_arrives_and_never_after() {
    let (folder, ground, clock, app) = ada::start();
    ada::make_vault(&app);
    let ((_telegram, account), hook, monitor) = (connect(&app), Receiver::start(&app), Receiver::start(&app));
    let posts = [600, 1_200].map(|ahead| schedule(&app, &account, ahead));
    clock.sleep_through(Duration::from_secs(3 * 60 * 60));
    for post in &posts {
        until("it is missed", PATIENCE, || (ada::jobs(&app, post)[0]["state"] == "missed").then_some(()));
    }
    hook.answer_next(Response::new(503, json!({})));
    let channel = json!({ "via": "webhook", "url": hook.url });
    ask(&app, "set_alarms", json!({ "channel": channel, "details": true, "heartbeat_url": monitor.url }));
    // there is no heartbeat while an alarm waits
    monitor.wait_for(1, &clock);
    let sent = hook.bodies();
    assert!(sent.len() == 2 && sent[0] == sent[1] && sent[0]["kind"] == "missed", "{sent:?}");
    assert_eq!(sent[0]["message"].as_str().unwrap().matches("Secret rye.").count(), 2, "{sent:?}");

    app.end();
    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    ask(&app, "unlock_vault", json!({ "passphrase": ada::PASSPHRASE }));
    monitor.wait_for(2, &clock);
    assert_eq!(hook.bodies(), sent);

    // the backup drive is replaced by a file
    let outside = tempfile::tempdir().unwrap();
    let drive = outside.path().join("drive");
    ask(&app, "set_up_backups", json!({ "folder": drive }));
    until("the first backup is tested", PATIENCE, || {
        ask(&app, "get_backup_status", json!({}))["tested_at"].is_string().then_some(())
    });
    std::fs::remove_dir_all(&drive).unwrap();
    std::fs::write(&drive, "").unwrap();
    clock.sleep_through(Duration::from_secs(4 * 24 * 60 * 60));
    until("the backup has failed", PATIENCE, || {
        clock.sleep_through(Duration::from_secs(60));
        ask(&app, "get_backup_status", json!({}))["problem"].is_string().then_some(())
    });
    monitor.wait_for(3, &clock);
    let kinds: Vec<_> = hook.bodies().iter().map(|body| body["kind"].clone()).collect();
    assert_eq!(kinds, ["missed", "missed", "backup"]);
}

#[test]
fn a_test_says_what_is_wrong_and_shows_no_secret() {
    let (_folder, _ground, _clock, app) = ada::start();
    ada::make_vault(&app);
    let server = Receiver::start(&app);
    let test = |channel: Value| {
        let view = ask(&app, "set_alarms", json!({ "channel": channel }));
        let result = app.call("test_alarms", json!({}));
        assert!(!format!("{view}{result:?}").contains("s3cret"));
        result.map_or_else(|failure| format!("{}: {}", failure.code, failure.message), |_| "sent".to_owned())
    };
    for (channel, path) in [
        (json!({ "via": "ntfy", "url": server.url }), "channel.url"),
        (json!({ "via": "webhook", "url": "hook" }), "channel.url"),
        (json!({ "via": "telegram", "token": "1:a/b", "chat": "7" }), "channel.token"),
        (json!({ "via": "email", "server": "127.0.0.1", "to": "ada" }), "channel.to"),
    ] {
        assert_eq!(app.call("set_alarms", json!({ "channel": channel })).unwrap_err().answer["path"], path);
    }

    // any web server may answer 200
    assert!(test(json!({ "via": "ntfy", "url": format!("{}/s3cret", server.url) })).starts_with("network_refused"));

    ada::change_settings(&app, |settings| settings["api_addresses"]["telegram"] = json!(server.url));
    let telegram = json!({ "via": "telegram", "token": "1:s3cret", "chat": "-7" });
    server.answer_next(Response::new(400, json!({ "ok": false, "description": "Bad Request: chat not found" })));
    assert!(test(telegram.clone()).contains("chat not found"));
    server.answer_next(Response::new(400, json!({ "ok": false, "parameters": { "migrate_to_chat_id": -1007 } })));
    assert_eq!(test(telegram), "sent");
    assert_eq!(server.bodies().last().unwrap()["chat_id"], -1007);

    let Some(smtp) = Mailbox::shared() else { return };
    let (address, to) = (format!("127.0.0.1:{}", smtp.port), mailbox::address("ada"));
    let email = |password: &str| {
        test(json!({ "via": "email", "server": address, "user": Mailbox::USER, "password": password, "to": to }))
    };
    assert!(email(Mailbox::PASSWORD).starts_with("address_not_allowed"));
    ada::also_allow(&app, &format!("http://{address}"));
    assert!(email("s3cret").starts_with("wrong_credentials"));
    assert_eq!(email(Mailbox::PASSWORD), "sent");
    let emails = smtp.all(&to);
    assert!(emails.len() == 1 && emails[0].contains("Subject: Sendoff: Test alarm"), "{emails:?}");

    let unknown = format!("http://127.0.0.1:{}", scripted::serve(|_| Response::file(b"OK (not found)".to_vec())));
    ada::also_allow(&app, &unknown);
    ask(&app, "set_alarms", json!({ "heartbeat_url": format!("{unknown}/s3cret") }));
    assert!(test(json!({ "via": "off" })).contains("monitor not found"));
}

#[test]
fn an_alarm_that_discord_fails_to_save_is_not_taken_for_delivered() {
    let (_folder, _ground, _clock, app) = ada::start();
    ada::make_vault(&app);
    let port = scripted::serve(|request| match request.parameter("wait").as_str() {
        "true" => Response::new(500, json!({ "message": "500: Internal Server Error", "code": 0 })),
        _ => Response::new(204, Value::Null),
    });
    let origin = format!("http://127.0.0.1:{port}");
    ada::also_allow(&app, &origin);
    for (path, is_discord) in [
        ("api/webhooks/1234567890123456789/token", true),
        ("api/v10/webhooks/1234567890123456789/token?wait=false&thread_id=7", true),
        ("api/webhooks/alarms/token", false),
    ] {
        ask(&app, "set_alarms", json!({ "channel": { "via": "webhook", "url": format!("{origin}/{path}") } }));
        let tested = app.call("test_alarms", json!({}));
        assert_eq!(format!("{tested:?}").contains("HTTP 500"), is_discord, "{path}: {tested:?}");
    }
}
