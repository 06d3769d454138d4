//! A delivery that is past its time says why: in `list_overdue`, `get_program`, alarms and the heartbeat.

use std::time::Duration;

use jiff::SignedDuration;
use serde_json::{Value, json};
use testkit::inside::{Ground, Inside};
use testkit::{Device, Fault, HandClock, until, until_is};

use crate::ada::{self, LONG, Program, ask};
use crate::alarms::{Receiver, connect, schedule};
use crate::personas::add_persona;

fn causes(program: &impl Program, request: Value) -> Vec<Value> {
    let overdue = ask(program, "list_overdue", request);
    overdue["deliveries"].as_array().unwrap().iter().map(|one| one["cause"].clone()).collect()
}

fn stopped(program: &impl Program) -> Value {
    ask(program, "get_program", json!({}))["overdue"]["stopped"].take()
}

fn unlock(app: &Inside) {
    ask(app, "unlock_vault", json!({ "passphrase": ada::PASSPHRASE }));
}

#[test]
fn the_cause_follows_what_is_in_the_way_and_only_its_persona_sees_it() {
    let (folder, ground, clock, app) = ada::start();
    ada::make_vault(&app);
    let (telegram, account) = connect(&app);
    let (bakery, gym) = (add_persona(&app, "Bakery", &json!([account])), add_persona(&app, "Gym", &json!([])));
    let [_, edited, held, _] = [600, 620, 640, 90_000].map(|ahead| schedule(&app, &account, ahead));
    let mut stored = ask(&app, "get_post", json!({ "post": edited }))["post"].take();
    stored["draft"]["base"]["parts"][0]["text"] = json!("Spelt.");
    ask(&app, "edit_draft", json!({ "post": edited, "read": stored["version"], "draft": stored["draft"] }));
    ask(&app, "change_posts", json!({ "posts": [held], "change": { "change": "hold" } }));
    ask(&app, "set_publishing", json!({ "paused": true }));
    assert!(causes(&app, json!({})).is_empty());

    clock.sleep_through(Duration::from_secs(720));
    assert_eq!(causes(&app, json!({ "for_persona": bakery })), ["paused", "edited", "held"]);
    assert!(causes(&app, json!({ "for_persona": gym })).is_empty());
    let summary = json!({ "stopped": "paused", "causes": { "paused": 1, "edited": 1, "held": 1 }, "more": false });
    assert_eq!(ask(&app, "get_program", json!({}))["overdue"], summary);
    assert!(ask(&app, "get_today", json!({}))["late"][0]["sentence"].as_str().unwrap().contains("paused"));

    app.end();
    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    ask(&app, "set_publishing", json!({ "paused": false }));
    assert_eq!(causes(&app, json!({})), ["vault_locked", "edited", "held"]);
    let _unplugged = telegram.proxy.unplug();
    unlock(&app);
    until_is("the causes", &["offline", "edited", "held"], LONG, || causes(&app, json!({})));
    ask(&app, "delete_post", json!({ "post": held }));
    assert_eq!(causes(&app, json!({})), ["offline", "edited"]);
    app.end();
}

#[test]
fn a_clock_pause_raises_an_alarm_stops_the_heartbeat_and_ends_when_the_server_agrees() {
    let (folder, ground, clock, app) = ada::start();
    ada::make_vault(&app);
    let ((telegram, account), hook, monitor) = (connect(&app), Receiver::start(&app), Receiver::start(&app));
    ask(&app, "set_grace", json!({ "account": account, "grace_s": 86_400 }));
    let post = schedule(&app, &account, 300);
    app.end();
    let server_says = |date| {
        telegram.proxy.heal();
        telegram.proxy.fault(Fault::Dated(date), u32::MAX, |asked| asked.line.starts_with("HEAD"));
    };
    server_says("Sun, 22 Nov 2020 13:00:00 GMT");
    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    unlock(&app);
    until_is("publishing stops", "clock", LONG, || stopped(&app));
    ask(&app, "set_alarms", json!({ "channel": { "via": "webhook", "url": hook.url }, "heartbeat_url": monitor.url }));
    hook.wait_for(2, &clock);
    for kind in ["clock", "overdue"] {
        let says_why = |body: &Value| body["kind"] == kind && body["message"].as_str().unwrap().contains("clock");
        assert!(hook.bodies().iter().any(says_why), "{:?}", hook.bodies());
    }
    assert_eq!((causes(&app, json!({})), monitor.bodies().len()), (vec![json!("clock")], 0));

    // the adapter compares with the real time
    let now = engine::ports::Clock::now(&HandClock::real());
    server_says(now.strftime("%a, %d %b %Y %H:%M:%S GMT").to_string().leak());
    until("the pause ends", LONG, || {
        clock.sleep_through(Duration::from_secs(1));
        stopped(&app).is_null().then_some(())
    });
    ada::until_status(&app, &post, "published");
    monitor.wait_for(1, &clock);
    assert!(causes(&app, json!({})).is_empty());
    app.end();
}

#[test]
fn a_step_that_is_undone_ends_its_pause_and_other_processes_see_both() {
    let (device, clock) = (Device::new(), std::sync::Arc::new(HandClock::real()));
    assert_eq!(stopped(&device), "not_running");
    let app = Inside::start(device.folder(), &Ground::default(), &clock).unwrap();
    let step = |minutes| {
        clock.set_by(SignedDuration::from_mins(minutes));
        app.wait_for_publisher();
        stopped(&device)
    };
    assert_eq!(step(11), "clock");
    assert_eq!(step(-11), Value::Null);
    assert_eq!(step(-40), "clock");
    ask(&app, "set_publishing", json!({ "paused": true }));
    assert_eq!(step(40), "paused", "the user's own pause stays");
    app.end();
}

#[test]
fn posts_missed_during_weeks_off_share_one_alarm_that_is_never_repeated() {
    const DAY: Duration = Duration::from_hours(24);
    let (folder, ground, clock, app) = ada::start();
    ada::make_vault(&app);
    let ((_telegram, account), hook, monitor) = (connect(&app), Receiver::start(&app), Receiver::start(&app));
    ask(&app, "set_alarms", json!({ "channel": { "via": "webhook", "url": hook.url }, "heartbeat_url": monitor.url }));
    for days in [1, 2, 19] {
        schedule(&app, &account, days * 86_400);
    }
    app.end();
    clock.sleep_through(20 * DAY);
    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    unlock(&app);
    monitor.wait_for(1, &clock);
    clock.sleep_through(40 * DAY);
    monitor.wait_for(3, &clock);
    let sent = hook.bodies();
    assert!(sent.len() == 1 && sent[0]["kind"] == "missed", "{sent:?}");
    assert_eq!(sent[0]["message"].as_str().unwrap().lines().count(), 3);
    app.end();
}
