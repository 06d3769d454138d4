//! Posts that are handed to a Mastodon server's own scheduler go out once, with Sendoff closed.

use std::sync::Arc;
use std::time::Duration;

use engine::ports::Clock as _;
use serde_json::{Value, json};
use testkit::gotosocial::GoToSocial;
use testkit::inside::{Ground, Inside};
use testkit::proxy::Asked;
use testkit::{Device, Fault, HandClock, Proxy, TeamServer, until};

use crate::ada::{self, Program, ask};
use crate::teams::{PATIENCE, bakery};

const AHEAD_S: u64 = 1_800;
const RYE: &str = "Rye is back.";
const EDITED: &str = "Rye is gone.";

fn connect(program: &impl Program, server: &GoToSocial) -> String {
    let account = server.connect(|command, body| ask(program, command, body));
    ask(program, "set_remote_scheduling", json!({ "account": account, "enabled": true }));
    account
}

fn schedule(program: &impl Program, account: &str, texts: &[&str]) -> String {
    let post = ada::write(program, &ada::content(texts), &[account]);
    ada::schedule(program, &post, AHEAD_S.cast_signed()).unwrap();
    post
}

fn edit(program: &impl Program, post: &str) {
    let mut stored = ask(program, "get_post", json!({ "post": post }))["post"].take();
    stored["draft"]["base"]["parts"][0]["text"] = json!(EDITED);
    let edited =
        ask(program, "edit_draft", json!({ "post": post, "read": stored["version"], "draft": stored["draft"] }));
    ask(program, "sign_off", json!({ "post": post, "read": edited["version"] }));
}

fn change(post: &str, change: &str) -> Value {
    json!({ "posts": [post], "change": { "change": change } })
}

/// Waits until the post says this about its sender.
fn says(program: &impl Program, post: &str, words: &str) -> Value {
    until(words, PATIENCE, || {
        let sender = ask(program, "list_senders", json!({ "posts": [post] })).get(0)?.clone();
        sender["sentence"].as_str()?.contains(words).then_some(sender)
    })
}

fn is_handed_over(program: &impl Program, post: &str) {
    says(program, post, "Mastodon sends it, even if this computer is off.");
}

fn waiting(server: &GoToSocial) -> Vec<String> {
    server.scheduled().into_iter().map(|one| one.text).collect()
}

fn creates(asked: &Asked) -> bool {
    asked.line.starts_with("POST /api/v1/statuses")
}

fn cancels(asked: &Asked) -> bool {
    asked.line.starts_with("DELETE")
}

struct Setup {
    app: Inside,
    server: GoToSocial,
    proxy: Proxy,
    account: String,
    ground: Ground,
    clock: Arc<HandClock>,
    device: Device,
}

fn setup() -> Setup {
    let (mut device, ground, clock) = (Device::new(), Ground::default(), Arc::new(HandClock::real()));
    device.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
    let app = Inside::start(device.folder(), &ground, &clock).unwrap();
    let (server, proxy) = GoToSocial::behind_proxy();
    ada::make_vault(&app);
    Setup { account: connect(&app, &server), app, server, proxy, ground, clock, device }
}

#[test]
fn a_post_appears_once_while_sendoff_is_closed() {
    let Setup { app, server, proxy, account, ground, clock, device } = setup();
    let post = schedule(&app, &account, &[RYE]);
    is_handed_over(&app, &post);
    assert_eq!(ask(&app, "get_upcoming", json!({})), json!({ "posts": 0, "next": null }));
    app.end();

    server.publish_scheduled();
    clock.sleep_through(Duration::from_secs(86_400));
    server.state().now = Some(clock.now());
    let app = Inside::start(device.folder(), &ground, &clock).unwrap();
    ask(&app, "unlock_vault", json!({ "passphrase": ada::PASSPHRASE }));
    let job = ada::until_status(&app, &post, "published")["jobs"][0].take();
    assert_eq!((server.thread("Rye"), proxy.asked(creates).len()), (vec![RYE.to_owned()], 1));
    assert_eq!(job["finished_at"], job["due_at"]);
    assert_eq!(ada::steps(&app, &job), ["schedule_post", "remote_begin", "remote_accepted", "remote_published"]);
    ask(&app, "take_down_post", json!({ "post": post }));
    assert!(server.thread("Rye").is_empty());
}

#[test]
fn every_change_takes_the_post_back_although_all_replies_are_lost() {
    let Setup { app, server, proxy, account, .. } = &setup();
    proxy.fault(Fault::AnswerLost, u32::MAX, |asked| creates(asked) || cancels(asked));
    let post = schedule(app, account, &[RYE]);
    is_handed_over(app, &post);
    edit(app, &post);
    is_handed_over(app, &post);
    assert_eq!(waiting(server), [EDITED]);

    ada::schedule(app, &post, 7_200).unwrap();
    is_handed_over(app, &post);
    assert_eq!(json!(server.scheduled()[0].at), ada::jobs(app, &post)[0]["due_at"]);
    for (command, stop, resume) in [
        ("change_posts", change(&post, "hold"), change(&post, "resume")),
        ("set_publishing", json!({ "paused": true }), json!({ "paused": false })),
    ] {
        ask(app, command, stop);
        says(app, &post, "This computer sends it");
        assert!(waiting(server).is_empty());
        ask(app, command, resume);
        is_handed_over(app, &post);
    }
    ask(app, "remove_account", json!({ "account": account }));
    assert_eq!((waiting(server).len(), proxy.asked(creates).len()), (0, 5));
}

#[test]
fn an_old_version_that_cannot_be_taken_back_is_announced_and_goes_out_alone() {
    let Setup { app, server, proxy, account, ground, clock, .. } = &setup();
    let post = schedule(app, account, &[RYE]);
    is_handed_over(app, &post);
    proxy.fault(Fault::NeverArrives, u32::MAX, cancels);
    edit(app, &post);
    assert_eq!(says(app, &post, "still has the old version. It will go out")["warning"], "outdated");
    assert_eq!(ask(app, "get_upcoming", json!({}))["withdrawing"], true);
    assert!(app.call("remove_account", json!({ "account": account })).is_err());
    until("the notification", PATIENCE, || {
        clock.sleep_through(Duration::from_secs(5));
        ground.desktop.titles().contains(&"A post hasn’t been taken back".to_owned()).then_some(())
    });

    let due = server.scheduled()[0].at;
    server.state().now = Some(due);
    server.publish_scheduled();
    proxy.heal();
    clock.sleep_through(Duration::from_secs(AHEAD_S));
    let view = ada::until_status(app, &post, "published");
    assert_eq!(view["jobs"][0]["remote_note"]["note"], "old_version_published");
    ground.desktop.notice("An old version went out");
    assert_eq!(server.thread("Rye"), [RYE]);
}

#[test]
fn what_cannot_be_handed_over_says_so_and_is_sent_from_here() {
    let Setup { app, server, proxy, account, clock, .. } = &setup();
    let full = Fault::Instead { status: 422, kind: "application/json", body: r#"{"error":"daily limit"}"#.to_owned() };
    proxy.fault(full, 1, creates);
    let (declined, thread) = (schedule(app, account, &[RYE]), schedule(app, account, &["Spelt 1", "Spelt 2"]));
    assert_eq!(says(app, &declined, "daily limit")["by"], "this_computer");
    says(app, &thread, "can’t schedule threads");
    assert_eq!(ask(app, "get_upcoming", json!({}))["posts"], 2);
    clock.sleep_through(Duration::from_secs(AHEAD_S));
    ada::until_status(app, &declined, "published");
    ada::until_status(app, &thread, "published");

    let soon = schedule(app, account, &["Barley"]);
    is_handed_over(app, &soon);
    ada::schedule(app, &soon, 120).unwrap();
    says(app, &soon, "at least 10 minutes");
    clock.sleep_through(Duration::from_secs(120));
    ada::until_status(app, &soon, "published");
    assert_eq!((server.state().statuses.len(), proxy.asked(cancels).len()), (4, 1));
}

#[test]
fn a_post_that_vanished_or_was_abandoned_is_unconfirmed_and_not_resent() {
    let Setup { app, server, proxy, account, clock, .. } = &setup();
    let posts = [RYE, EDITED].map(|text| schedule(app, account, &[text]));
    posts.iter().for_each(|post| is_handed_over(app, post));
    ask(app, "abandon_remote_copy", json!({ "job": ada::jobs(app, &posts[1])[0]["id"] }));
    server.drop_scheduled();
    clock.sleep_through(Duration::from_secs(AHEAD_S + 600));
    let [job, _] = posts.each_ref().map(|post| ada::until_status(app, post, "unsure")["jobs"][0]["id"].take());
    assert_eq!(proxy.asked(creates).len(), 2);
    ask(app, "decide_job", json!({ "job": job, "decision": { "decision": "publish_now" } }));
    ada::until_status(app, &posts[0], "published");
    assert_eq!(server.thread("Rye"), [RYE]);
}

#[test]
fn the_command_line_hands_over_and_takes_back_and_survives_kills() {
    let Setup { app, server, proxy, account, mut device, .. } = setup();
    let post = ada::write(&app, &ada::content(&[RYE]), &[&account]);
    app.end();
    // `Device::call` leaves the vault locked, so the next change hands the post over
    ada::schedule(&device, &post, 7_200).unwrap();
    device.run(&["call", "set_grace", &json!({ "account": account, "grace_s": 60 }).to_string()]);
    assert_eq!(waiting(&server), [RYE]);
    let kills = [
        ("remote-cancelled", "hold", 0),
        ("remote-ticket", "resume", 1),
        ("remote-cancelled", "hold", 0),
        ("remote-sent", "resume", 1),
    ];
    for (round, (point, action, expected)) in (1..).zip(kills) {
        let mut command = device.command(&["call", "change_posts", &change(&post, action).to_string()]);
        command.env("SENDOFF_STOP_AT", point);
        let mut process = testkit::process::Process::start(command);
        until(point, PATIENCE, || process.said().contains("stopped at").then_some(()));
        process.kill();
        device.set("SENDOFF_LATER_S", &(round * 400).to_string());
        assert_eq!(device.run(&["call", "sync_remote_schedule", "{}"]).stdout.trim_ascii(), b"[]");
        assert_eq!(waiting(&server).len(), expected, "{point}");
    }
    proxy.fault(Fault::NeverArrives, u32::MAX, cancels);
    let output = device.run(&["call", "delete_post", &json!({ "post": post }).to_string()]);
    assert!(String::from_utf8_lossy(&output.stderr).contains("still has the old version"), "{output:?}");
}

#[test]
fn a_team_hands_over_only_what_is_approved_and_warns_while_the_laptop_is_closed() {
    let Some(team_server) = TeamServer::start() else { return };
    let (mut ada, ben) = bakery(&team_server);
    let server = GoToSocial::start();
    let account = server.connect(|command, body| ada.ask(command, body));
    ada.ask("set_remote_scheduling", json!({ "account": account, "enabled": true }));

    let step = json!({ "id": uuid::Uuid::nil(), "name": "Review", "people": [ben.team()["me"]], "quorum": "any" });
    ada.ask(
        "save_chain",
        json!({ "chain": null, "read": 0, "text": { "name": "All", "covers": {}, "time_counts": false, "steps": [step] } }),
    );
    let post = schedule(&ada, &account, &[RYE]);
    ada.ask("sync_remote_schedule", json!({}));
    assert!(waiting(&server).is_empty());
    ada.settles();
    ben.settles();
    assert_eq!(says(&ben, &post, "once it is ready")["by"], "other_computer");
    let read = ben.ask("get_post", json!({ "post": post }))["post"]["version"].take();
    ben.ask("review_posts", json!({ "posts": [{ "post": post, "read": read }], "verdict": "approve", "note": "" }));
    is_handed_over(&ben, &post);
    ada.closes();

    ben.ask("withdraw_review", json!({ "post": post }));
    assert_eq!(ben.ask("list_remote_warnings", json!({}))[0]["warning"], "outdated");
    assert_eq!(waiting(&server), [RYE]);
    ada.opens();
    says(&ben, &post, "once it is ready");
    assert!(waiting(&server).is_empty());
}

impl Setup {
    fn pass(&self, seconds: u64) {
        self.clock.sleep_through(Duration::from_secs(seconds));
        self.server.state().now = Some(self.clock.now());
    }

    fn abandoned(&self, text: &str) -> String {
        let post = schedule(&self.app, &self.account, &[text]);
        is_handed_over(&self.app, &post);
        ask(&self.app, "abandon_remote_copy", json!({ "job": ada::jobs(&self.app, &post)[0]["id"] }));
        post
    }

    fn decide(&self, post: &str, decision: &str) -> Option<Value> {
        let request = json!({ "job": ada::jobs(&self.app, post)[0]["id"], "decision": { "decision": decision } });
        self.app.call("decide_job", request).ok()
    }

    fn warnings(&self) -> usize {
        ask(&self.app, "sync_remote_schedule", json!({})).as_array().unwrap().len()
    }
}

#[test]
fn send_again_asks_the_scheduler_about_a_copy_that_is_no_longer_tracked() {
    let setup @ Setup { app, server, proxy, .. } = &setup();
    let post = setup.abandoned(RYE);
    proxy.fault(Fault::NeverArrives, u32::MAX, cancels);
    assert_eq!(setup.decide(&post, "publish_now"), None, "the copy still waits");
    proxy.heal();
    setup.decide(&post, "publish_now").unwrap();
    is_handed_over(app, &post);
    assert_eq!(waiting(server), [RYE]);

    ask(app, "abandon_remote_copy", json!({ "job": ada::jobs(app, &post)[0]["id"] }));
    server.state().is_down = true;
    server.publish_scheduled();
    setup.pass(AHEAD_S + 600);
    assert_eq!(setup.decide(&post, "publish_now"), None, "the published posts can't be read");
    server.state().is_down = false;
    setup.decide(&post, "publish_now");
    assert_eq!(ada::jobs(app, &post)[0]["state"], "published");
    assert_eq!((server.thread("Rye"), proxy.asked(creates).len()), (vec![RYE.to_owned()], 2));
}

#[test]
fn stopping_a_post_takes_back_a_copy_that_is_no_longer_tracked() {
    let setup @ Setup { app, server, proxy, .. } = &setup();
    let [skipped, deleted, unscheduled] = ["Rye", "Spelt", "Barley"].map(|text| setup.abandoned(text));
    assert_eq!((setup.warnings(), waiting(server).len()), (0, 3));
    proxy.fault(Fault::NeverArrives, u32::MAX, cancels);
    setup.decide(&skipped, "skip").unwrap();
    ask(app, "delete_post", json!({ "post": deleted }));
    ask(app, "unschedule_post", json!({ "post": unscheduled }));
    assert_eq!(setup.warnings(), 3);
    proxy.heal();
    assert_eq!((setup.warnings(), waiting(server).len()), (0, 0));
}

#[test]
fn a_request_that_arrives_after_it_was_given_up_is_taken_back() {
    let setup @ Setup { app, server, account, .. } = &setup();
    server.state().delays = Some("Rye");
    let post = schedule(app, account, &[RYE]);
    until("the request is on its way", PATIENCE, || server.state().delays.is_none().then_some(()));
    setup.pass(420);
    setup.warnings();
    is_handed_over(app, &post);
    let tracked = server.scheduled()[0].id.clone();
    server.state().arrive();
    assert_eq!(setup.warnings(), 0);
    assert_eq!(server.scheduled().into_iter().map(|one| one.id).collect::<Vec<_>>(), [tracked]);
}

#[test]
fn a_cancellation_at_the_last_moment_counts_only_if_the_post_does_not_appear() {
    let setup @ Setup { app, server, proxy, account, .. } = &setup();
    let [stopped, missed] = ["Spelt", RYE].map(|text| schedule(app, account, &[text]));
    [&stopped, &missed].into_iter().for_each(|post| is_handed_over(app, post));
    setup.pass(AHEAD_S - 90);
    ada::schedule(app, &stopped, 7_200).unwrap();
    assert_eq!((setup.warnings(), waiting(server)), (1, vec![RYE.to_owned()]));

    server.publish_scheduled();
    proxy.fault(Fault::Instead { status: 200, kind: "application/json", body: "{}".to_owned() }, 1, cancels);
    ada::schedule(app, &missed, 7_200).unwrap();
    setup.warnings();
    assert_eq!(proxy.asked(cancels).len(), 2);
    setup.pass(90);
    ada::until_status(app, &missed, "published");
    setup.warnings();
    is_handed_over(app, &stopped);
    assert_eq!((server.thread("Rye"), waiting(server)), (vec![RYE.to_owned()], vec!["Spelt".to_owned()]));
}

#[test]
fn a_take_down_and_an_edit_ask_the_scheduler_first_and_the_edit_starts_from_the_live_text() {
    let setup @ Setup { app, server, proxy, account, .. } = &setup();
    let [wrong, edited] = ["Wrong price", RYE].map(|text| schedule(app, account, &[text]));
    [&wrong, &edited].into_iter().for_each(|post| is_handed_over(app, post));
    proxy.fault(Fault::NeverArrives, u32::MAX, |asked| asked.line.contains("scheduled_statuses"));
    edit(app, &edited);
    server.publish_scheduled();
    setup.pass(AHEAD_S + 60);
    assert_eq!(app.call("take_down_post", json!({ "post": wrong })).unwrap_err().code, "unreachable");
    proxy.heal();
    ask(app, "take_down_post", json!({ "post": wrong }));
    assert!(server.thread("Wrong").is_empty());

    let before = |text: &str| {
        let answer = crate::delivery::edits::edit(app, &edited, text);
        crate::delivery::edits::becomes(app, &edited, "applied");
        answer["deliveries"][0]["before"].clone()
    };
    assert_eq!([before(EDITED), before("Rye is sold out.")], [RYE, EDITED]);
}

#[test]
#[ignore = "full suite"]
fn the_command_line_takes_back_what_a_teammate_has_deleted() {
    let Some(team_server) = TeamServer::start() else { return };
    let ((mut ada, ben), server) = (bakery(&team_server), GoToSocial::start());
    let account = connect(&ada, &server);
    let posts = [RYE, EDITED].map(|text| schedule(&ada, &account, &[text]));
    posts.iter().for_each(|post| is_handed_over(&ben, post));
    ada.closes();
    for (post, (command, left)) in posts.iter().zip([("sync_now", 1), ("sync_remote_schedule", 0)]) {
        ben.ask("delete_post", json!({ "post": post }));
        ben.settles();
        let mut sendoff = std::process::Command::new(testkit::programs::sendoff());
        sendoff.arg("--profile").arg(ada.profile()).args(["call", command]);
        sendoff.env("SENDOFF_PASSPHRASE", ada::PASSPHRASE).output().unwrap();
        assert_eq!(waiting(&server).len(), left, "{command}");
    }
}

#[test]
#[ignore = "full suite"]
fn the_command_line_does_not_call_a_post_unpublished_after_a_lost_answer() {
    let Setup { app, server, proxy, device, .. } = setup();
    app.end();
    server.state().is_down = true;
    proxy.fault(Fault::AnswerLost, 1, creates);
    let said = String::from_utf8(device.run(&["post", RYE]).stderr).unwrap();
    assert!(said.contains("may be live") && !said.contains("Not published"), "{said}");
}
