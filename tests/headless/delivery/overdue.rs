//! A delivery that is past its time says why: in `list_overdue`, `get_program`, alarms and the heartbeat.

use std::sync::Arc;
use std::time::Duration;

use jiff::SignedDuration;
use serde_json::{Value, json};
use testkit::gotosocial::GoToSocial;
use testkit::inside::{Ground, Inside};
use testkit::{Device, Fault, HandClock, TeamServer, until, until_is};

use crate::ada::{self, LONG, Program, ask};
use crate::delivery::duplicates::answer;
use crate::machine::alarms::{Receiver, connect, schedule};
use crate::personas::add_persona;
use crate::teams::{Laptop, passes};

fn causes(program: &impl Program, request: Value) -> Vec<Value> {
    let overdue = ask(program, "list_overdue", request);
    overdue["deliveries"].as_array().unwrap().iter().map(|one| one["cause"].clone()).collect()
}

fn stopped(program: &impl Program) -> Value {
    ask(program, "get_program", json!({}))["overdue"]["stopped"].take()
}

fn first_sentence(program: &impl Program) -> String {
    ask(program, "list_overdue", json!({}))["deliveries"][0]["sentence"].as_str().unwrap().to_owned()
}

/// Lets time pass until an alarm of this kind has these words.
fn until_alarm(hook: &Receiver, kind: &str, words: &str, sleep: impl Fn(Duration)) {
    until(words, LONG, || {
        sleep(Duration::from_secs(5));
        hook.bodies().into_iter().find(|body| body["kind"] == kind && body.to_string().contains(words))
    });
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
    let sentence = first_sentence(&app);
    assert!(sentence.contains("no connection") && !sentence.contains("os error"), "{sentence}");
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
    let (device, clock) = (Device::new(), Arc::new(HandClock::real()));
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

#[test]
fn a_post_missed_during_a_pause_keeps_that_cause() {
    let (folder, ground, clock, app) = ada::start();
    ada::make_vault(&app);
    let ((_telegram, account), hook) = (connect(&app), Receiver::start(&app));
    let posts = [1, 4, 7].map(|hours| schedule(&app, &account, hours * 3_600));
    ask(&app, "set_publishing", json!({ "paused": true }));
    clock.sleep_through(Duration::from_hours(3));
    ada::until_status(&app, &posts[0], "missed");
    ask(&app, "set_publishing", json!({ "paused": false }));
    app.wait_for_publisher();
    assert!(first_sentence(&app).starts_with("Publishing was paused."));

    clock.set_by(SignedDuration::from_hours(3));
    app.wait_for_publisher();
    assert_eq!(stopped(&app), "clock");
    ask(&app, "set_publishing", json!({ "paused": false }));
    ada::until_status(&app, &posts[1], "missed");
    clock.sleep_through(Duration::from_hours(3));
    ada::until_status(&app, &posts[2], "missed");

    app.end();
    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    unlock(&app);
    let mut found = causes(&app, json!({}));
    found.sort_by_key(ToString::to_string);
    assert_eq!(found, ["clock", "not_running", "paused"]);
    ask(&app, "set_alarms", json!({ "channel": { "via": "webhook", "url": hook.url } }));
    for words in ["Publishing was paused.", "clock looked wrong", "asleep"] {
        until_alarm(&hook, "missed", words, |time| clock.sleep_through(time));
    }
    app.end();
}

#[test]
fn alarms_say_that_an_account_is_refused_and_that_its_post_waits() {
    let (_folder, _ground, clock, app) = ada::start();
    ada::make_vault(&app);
    let (network, proxy) = GoToSocial::behind_proxy();
    let (account, hook) = (json!(network.connect(|command, body| ask(&app, command, body))), Receiver::start(&app));
    ask(&app, "set_grace", json!({ "account": account, "grace_s": 86_400 }));
    schedule(&app, &account, 300);
    let refusal = answer(403, &json!({ "error": "Your login is currently disabled" }));
    proxy.fault(refusal, u32::MAX, |asked| asked.line.contains("/api/v1/"));
    app.call("check_account", json!({ "account": account })).ok();
    ask(&app, "set_alarms", json!({ "channel": { "via": "webhook", "url": hook.url } }));
    clock.sleep_through(Duration::from_secs(400));
    until_alarm(&hook, "login_ended", "An account was refused", |time| clock.sleep_through(time));
    until_alarm(&hook, "overdue", "The network refuses this account.", |time| clock.sleep_through(time));
    app.end();
}

#[test]
#[ignore = "full suite"]
fn an_absent_team_server_stops_the_heartbeat_and_one_that_times_out_is_slow() {
    let Some((team, proxy)) = TeamServer::start_behind_a_proxy() else { return };
    let (shared, network) = (Arc::new(Laptop::new("Ada", &team)), GoToSocial::start());
    let ada = &*shared;
    ada.registers(&team);
    ada.ask("found_team", json!({ "server": team.origin, "name": "Bakery" }));
    let account = json!(network.connect(|command, body| ada.ask(command, body)));
    let (hook, monitor) = (Receiver::start(ada), Receiver::start(ada));
    ada.ask("set_grace", json!({ "account": account, "grace_s": 86_400 }));
    let post = schedule(ada, &account, 120);
    ada.settles();
    let after_sync = || {
        ada.call("sync_now", json!({})).ok();
        stopped(ada)
    };

    proxy.fault(Fault::NeverArrives, u32::MAX, |_| true);
    until_is("the server is absent", "team_server_absent", LONG, after_sync);
    ada.ask("set_alarms", json!({ "channel": { "via": "webhook", "url": hook.url }, "heartbeat_url": monitor.url }));
    until_alarm(&hook, "overdue", "The team server", |time| passes(time, &team, &[ada]));
    assert!(monitor.bodies().is_empty());

    let (laptop, server_clock) = (Arc::downgrade(&shared), Arc::clone(&team.clock));
    proxy.heal();
    proxy.fault(Fault::NeverArrives, u32::MAX, move |asked| {
        if let Some(ada) = laptop.upgrade().filter(|_| asked.line.starts_with("POST")) {
            server_clock.sleep_through(Duration::from_secs(10));
            ada.sleeps(Duration::from_secs(10));
        }
        true
    });
    until_is("the server is slow", "team_server_slow", LONG, after_sync);
    until_is("the post says so", &["team_server_slow"], LONG, || causes(ada, json!({})));

    proxy.heal();
    until_is("the server is back", &Value::Null, LONG, after_sync);
    // Skip the back-off in one step. A clock that kept jumping would make the next attempt look slow too.
    passes(Duration::from_secs(30), &team, &[ada]);
    ada::until_status(ada, &post, "published");
    until("the heartbeat is back", LONG, || {
        passes(Duration::from_secs(5), &team, &[ada]);
        monitor.bodies().pop()
    });
}
