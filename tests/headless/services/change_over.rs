//! A manual account is connected: what the user may have posted themselves never goes out a second time.

use domain::network::Network;
use domain::publishing_service::Service;
use serde_json::{Value, json};
use testkit::services::ServiceServer;
use testkit::{Fault, TeamServer, until};

use super::{Fixture, allow};
use crate::ada::{self, LONG, Program, ask};
use crate::personas::add_persona;
use crate::teams::{bakery, passes};

const HOUR_S: i64 = 60 * 60;

fn manual(app: &impl Program) -> String {
    ada::add_manual(app, "linkedin", "bakery").as_str().unwrap().to_owned()
}

fn schedule(app: &impl Program, account: &str, text: &str, ahead_s: i64) -> String {
    let post = ada::write(app, &ada::content(&[text]), &[account]);
    ada::schedule(app, &post, ahead_s).unwrap();
    post
}

fn job(app: &impl Program, post: &str) -> Value {
    ada::jobs(app, post).remove(0)
}

fn save(app: &impl Program, post: &str) {
    ask(app, "save_post_files", json!({ "job": job(app, post)["id"] }));
}

fn connect(app: &impl Program, server: &ServiceServer, account: &str) {
    let mut request = server.connection(&[Network::LinkedIn]);
    request["reconnect"] = json!(account);
    ask(app, "connect_service", request);
}

/// Each row's title and reason.
fn kept(app: &impl Program) -> Value {
    let rows = ask(app, "get_automatic_publishing", json!({}))["kept_manual"].take();
    rows.as_array().unwrap().iter().map(|row| json!([row["title"], row["reason"]])).collect()
}

fn confirm(app: &impl Program, post: &str, publish: bool) {
    ask(app, "confirm_kept_manual", json!({ "jobs": [job(app, post)["id"]], "publish": publish }));
}

/// The texts at the service, once everything is handed over that can be.
fn at_service(app: &impl Program, server: &ServiceServer) -> Vec<String> {
    ask(app, "sync_remote_schedule", json!({}));
    let mut texts: Vec<String> = server.posts().into_iter().map(|post| post.text).collect();
    texts.sort();
    texts
}

/// Replaces the whole text and its options, as restoring an earlier version does, and schedules the post again.
fn rewrite(app: &impl Program, post: &str, text: &str) {
    let mut stored = ask(app, "get_post", json!({ "post": post }))["post"].take();
    stored["draft"]["base"] = ada::content(&[text]);
    ask(app, "edit_draft", json!({ "post": post, "read": stored["version"], "draft": stored["draft"] }));
    ada::schedule(app, post, HOUR_S).unwrap();
}

fn until_state(app: &impl Program, post: &str, state: &str) -> Value {
    until(state, LONG, || Some(job(app, post)).filter(|job| job["state"] == state))
}

#[test]
fn due_and_saved_posts_stay_manual_until_the_user_confirms() {
    let f = Fixture::new(Service::Zernio);
    let account = manual(&f.app);
    let due = schedule(&f.app, &account, "Due", 120);
    let saved = schedule(&f.app, &account, "Saved", HOUR_S);
    let mine = schedule(&f.app, &account, "Mine", 2 * HOUR_S);
    schedule(&f.app, &account, "Untouched", 3 * HOUR_S);
    save(&f.app, &saved);
    save(&f.app, &mine);
    f.pass(130);
    until_state(&f.app, &due, "handed");

    connect(&f.app, &f.server, &account);
    assert_eq!(kept(&f.app), json!([["Due", "due"], ["Saved", "handed_out"], ["Mine", "handed_out"]]));
    assert_eq!(at_service(&f.app, &f.server), ["Untouched"]);

    confirm(&f.app, &due, true);
    until_state(&f.app, &due, "published");
    confirm(&f.app, &saved, true);
    confirm(&f.app, &mine, false);
    assert_eq!(kept(&f.app), json!([]));
    assert_eq!(at_service(&f.app, &f.server), ["Due", "Saved", "Untouched"]);
    assert!(f.app.call("confirm_kept_manual", json!({ "jobs": [job(&f.app, &due)["id"]], "publish": true })).is_err());

    f.pass(2 * HOUR_S.unsigned_abs());
    until_state(&f.app, &mine, "handed");
    assert_eq!(at_service(&f.app, &f.server), ["Due", "Saved", "Untouched"]);
}

#[test]
fn yes_answers_for_due_saved_and_edited_posts_at_once() {
    let f = Fixture::new(Service::Zernio);
    let account = manual(&f.app);
    let posts = [("Due", 120), ("Saved", HOUR_S), ("Edited", HOUR_S)]
        .map(|(text, ahead_s)| schedule(&f.app, &account, text, ahead_s));
    let [due, saved, edited] = &posts;
    save(&f.app, saved);
    save(&f.app, edited);
    f.pass(130);
    until_state(&f.app, due, "handed");
    connect(&f.app, &f.server, &account);
    let jobs = posts.each_ref().map(|post| job(&f.app, post)["id"].take());
    let mark = || f.ask("mark_posted", json!({ "jobs": jobs, "posted": true }));

    mark();
    assert_eq!(kept(&f.app), json!([]));
    assert_eq!(job(&f.app, due)["state"], "published");
    // it loses "Remind me", so the question is open again
    rewrite(&f.app, edited, "Edited again");
    assert_eq!(kept(&f.app), json!([["Edited again", "handed_out"]]));
    mark();
    f.pass(HOUR_S.unsigned_abs() + 5);
    until_state(&f.app, saved, "published");
    until_state(&f.app, edited, "published");
    assert!(at_service(&f.app, &f.server).is_empty());

    let automatic = schedule(&f.app, &account, "Automatic", HOUR_S);
    f.app.call("mark_posted", json!({ "jobs": [job(&f.app, &automatic)["id"]], "posted": true })).unwrap_err();
}

#[test]
fn confirming_does_not_release_a_post_that_its_client_rejected() {
    let f = Fixture::new(Service::Zernio);
    let account = manual(&f.app);
    let persona = add_persona(&f.app, "Harbour", &json!([account]));
    let posts = [("Due", 120), ("Saved", HOUR_S)].map(|(text, ahead_s)| schedule(&f.app, &account, text, ahead_s));
    let [due, saved] = &posts;
    let review = f.ask("export_review", json!({ "persona": persona, "posts": posts }))["review"].take();
    for post in &posts {
        f.ask("publish_without_answer", json!({ "post": post }));
    }
    save(&f.app, due);
    save(&f.app, saved);
    f.pass(130);
    until_state(&f.app, due, "handed");
    connect(&f.app, &f.server, &account);
    f.ask("import_review", json!({ "review": review, "changes_requested": [1, 2] }));
    assert_eq!(kept(&f.app).as_array().unwrap().len(), 2);

    f.app.call("confirm_kept_manual", json!({ "jobs": [job(&f.app, due)["id"]], "publish": true })).unwrap_err();
    confirm(&f.app, saved, true);
    f.app.wait_for_publisher();
    assert!(at_service(&f.app, &f.server).is_empty());

    f.ask("lift_client_stop", json!({ "post": saved }));
    assert_eq!(at_service(&f.app, &f.server), ["Saved"]);
}

#[test]
fn editing_an_unconfirmed_post_never_makes_it_automatic() {
    let f = Fixture::new(Service::Zernio);
    let account = manual(&f.app);
    let due = schedule(&f.app, &account, "Due", 120);
    let saved = schedule(&f.app, &account, "Saved", HOUR_S);
    save(&f.app, &saved);
    f.pass(130);
    until_state(&f.app, &due, "handed");
    connect(&f.app, &f.server, &account);

    rewrite(&f.app, &due, "Due, edited");
    rewrite(&f.app, &saved, "Saved, edited");
    assert!(at_service(&f.app, &f.server).is_empty());
    f.pass(HOUR_S.unsigned_abs() + 5);
    for post in [&due, &saved] {
        let stopped = until_state(&f.app, post, "refused");
        assert!(stopped["reason"].to_string().contains("may have posted this yourself"), "{stopped}");
    }
    assert!(f.server.posts().is_empty());

    confirm(&f.app, &due, false);
    until_state(&f.app, &due, "handed");
    confirm(&f.app, &saved, true);
    until_state(&f.app, &saved, "published");
    assert_eq!(at_service(&f.app, &f.server), ["Saved, edited"]);
}

#[test]
fn a_saved_post_that_was_unsigned_or_unscheduled_is_neither_signed_nor_forgotten() {
    let f = Fixture::new(Service::Zernio);
    let account = manual(&f.app);
    let unsigned = schedule(&f.app, &account, "Unsigned", HOUR_S);
    let unscheduled = schedule(&f.app, &account, "Unscheduled", 2 * HOUR_S);
    save(&f.app, &unsigned);
    save(&f.app, &unscheduled);
    let mut before = f.ask("get_post", json!({ "post": unsigned }))["post"].take();
    before["draft"]["base"] = ada::content(&["Half an edit"]);
    f.ask("edit_draft", json!({ "post": unsigned, "read": before["version"], "draft": before["draft"] }));
    f.ask("unschedule_post", json!({ "post": unscheduled }));

    connect(&f.app, &f.server, &account);
    assert_eq!(f.ask("get_post", json!({ "post": unsigned }))["post"]["sign_off"], before["sign_off"]);
    ada::schedule(&f.app, &unsigned, HOUR_S).unwrap();
    ada::schedule(&f.app, &unscheduled, 2 * HOUR_S).unwrap();
    assert!(at_service(&f.app, &f.server).is_empty());
    assert_eq!(kept(&f.app), json!([["Half an edit", "handed_out"], ["Unscheduled", "handed_out"]]));

    // after a confirmation, saving it again counts again
    confirm(&f.app, &unsigned, true);
    assert_eq!(at_service(&f.app, &f.server), ["Half an edit"]);
    f.ask("switch_to_manual", json!({ "account": account }));
    save(&f.app, &unsigned);
    connect(&f.app, &f.server, &account);
    assert!(at_service(&f.app, &f.server).is_empty());
}

#[test]
fn the_posts_other_account_is_not_disturbed() {
    let f = Fixture::new(Service::Zernio);
    let account = manual(&f.app);
    let other = f.connect(Network::X);
    let post = ada::write(&f.app, &ada::content(&["Rye"]), &[&account, &other]);
    ada::schedule(&f.app, &post, HOUR_S).unwrap();
    let jobs = ada::jobs(&f.app, &post);
    let ours = jobs.iter().find(|job| job["account"] == account.as_str()).unwrap();
    f.ask("save_post_files", json!({ "job": ours["id"] }));
    connect(&f.app, &f.server, &account);
    assert_eq!(at_service(&f.app, &f.server), ["Rye"]);
    assert_eq!(f.server.posts()[0].channel, "x");
}

#[test]
#[ignore = "full suite"]
fn an_approved_post_keeps_its_approval_and_a_colleagues_copy_counts() {
    let Some(team) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&team);
    let server = ServiceServer::start(Service::Zernio);
    allow(&ada, &server);
    ada.ask("change_member", json!({ "person": ben.team()["me"], "role": "administrator", "personas": "all" }));
    let account = manual(&ada);
    let step = json!({ "id": uuid::Uuid::nil(), "name": "Review", "people": [ben.team()["me"]], "quorum": "any" });
    ada.ask(
        "save_chain",
        json!({ "chain": null, "read": 0, "text": { "name": "All", "covers": {}, "time_counts": false, "steps": [step] } }),
    );
    let early = schedule(&ada, &account, "Early", HOUR_S);
    let late = schedule(&ada, &account, "Late", 2 * HOUR_S);
    ada.settles();
    ben.settles();
    for post in [&early, &late] {
        let read = ben.ask("get_post", json!({ "post": post }))["post"]["version"].take();
        ben.ask("review_posts", json!({ "posts": [{ "post": post, "read": read }], "verdict": "approve", "note": "" }));
    }
    ben.settles();
    save(&ben, &early);
    ben.settles();

    connect(&ada, &server, &account);
    assert_eq!(kept(&ada), json!([["Early", "handed_out"]]));
    assert_eq!(at_service(&ada, &server), ["Late"]);
    confirm(&ada, &early, true);
    assert_eq!(at_service(&ada, &server), ["Early", "Late"]);
}

#[test]
#[ignore = "full suite"]
fn a_copy_that_a_colleague_saved_offline_takes_the_post_back_from_the_service() {
    let Some((team, proxy)) = TeamServer::start_behind_a_proxy() else { return };
    let (ada, mut ben) = bakery(&team);
    let server = ServiceServer::start(Service::Zernio);
    allow(&ada, &server);
    ada.ask("change_member", json!({ "person": ben.team()["me"], "role": "administrator", "personas": "all" }));
    let account = manual(&ada);
    let post = schedule(&ada, &account, "Rye", HOUR_S);
    ada.settles();
    ben.settles();
    proxy.fault(Fault::NeverArrives, u32::MAX, |_| true);
    save(&ben, &post);
    ben.closes();
    proxy.heal();

    connect(&ada, &server, &account);
    assert_eq!(at_service(&ada, &server), ["Rye"]);
    ben.opens();
    until("the post is taken back", LONG, || {
        ben.settles();
        ada.settles();
        at_service(&ada, &server).is_empty().then_some(())
    });
    assert_eq!(kept(&ada), json!([["Rye", "handed_out"]]));
}

#[test]
#[ignore = "full suite"]
fn with_an_absent_team_server_every_post_stays_manual() {
    let Some((team, proxy)) = TeamServer::start_behind_a_proxy() else { return };
    let (ada, ben) = bakery(&team);
    let server = ServiceServer::start(Service::Zernio);
    allow(&ada, &server);
    let account = manual(&ada);
    let post = schedule(&ada, &account, "Rye", HOUR_S);
    ada.settles();
    proxy.fault(Fault::NeverArrives, u32::MAX, |_| true);
    connect(&ada, &server, &account);
    proxy.heal();
    ada.settles();
    assert_eq!(kept(&ada), json!([["Rye", "unknown"]]));
    assert!(at_service(&ada, &server).is_empty());

    // without the server the post got no reminder, so another publisher wouldn't know to leave it alone
    let request = json!({ "account": account, "publisher": crate::hostile::NOBODY });
    let refusal = ada.call("entrust_account", request).unwrap_err();
    assert!(refusal.message.contains("only this computer knows"), "{refusal:?}");
    passes(std::time::Duration::from_secs(HOUR_S.unsigned_abs() + 5), &team, &[&ada, &ben]);
    until_state(&ada, &post, "refused");
    assert!(server.posts().is_empty());
}

#[test]
fn a_due_post_that_stays_manual_can_still_be_saved() {
    let f = Fixture::new(Service::Zernio);
    let account = manual(&f.app);
    let due = schedule(&f.app, &account, "Due", 120);
    f.pass(130);
    let handed = until_state(&f.app, &due, "handed");
    connect(&f.app, &f.server, &account);
    confirm(&f.app, &due, false);

    assert_eq!(f.ask("list_manual_posts", json!({}))["posts"][0]["job"], handed["id"]);
    save(&f.app, &due);
    assert_eq!(kept(&f.app), json!([]));
    assert!(at_service(&f.app, &f.server).is_empty());
}
