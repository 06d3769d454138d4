//! Nothing of a team goes out that the right people did not agree to: five laptops, their server, and a real network.

use std::time::Duration;

use contract::Event;
use serde_json::{Value, json};
use testkit::{TeamServer, until};

use crate::ada::{self, Program as _};
use crate::servers_or_skip;
use crate::teams::{Laptop, PATIENCE, bakery, connects, joins, passes};

/// The id of a step that has none yet.
const NO_ID: &str = "00000000-0000-0000-0000-000000000000";

/// Ada owns the bakery; Bea and Cara approve, Dan and Eve create.
struct Team {
    ada: Laptop,
    bea: Laptop,
    cara: Laptop,
    dan: Laptop,
    eve: Laptop,
}

impl Team {
    fn gather(server: &TeamServer) -> Self {
        let (ada, dan) = bakery(server);
        let join = |name, role| {
            let laptop = Laptop::new(name, server);
            laptop.registers(server);
            joins(&ada, &laptop, server, role);
            laptop
        };
        let (bea, cara, eve) = (join("Bea", "approver"), join("Cara", "approver"), join("Eve", "creator"));
        let team = Self { ada, bea, cara, dan, eve };
        for laptop in team.all() {
            until("everybody knows everybody", PATIENCE, || {
                laptop.ask("sync_now", json!({}));
                (laptop.team()["members"].as_array().unwrap().len() == 5).then_some(())
            });
        }
        team
    }

    fn all(&self) -> [&Laptop; 5] {
        [&self.ada, &self.bea, &self.cara, &self.dan, &self.eve]
    }

    /// Two of three agree: Bea, Cara and Eve.
    fn makes_chain(&self) {
        self.makes(&[&self.bea, &self.cara, &self.eve], json!({ "at_least": 2 }));
    }

    fn makes(&self, asked: &[&Laptop], quorum: Value) {
        covers_everything(&self.ada, asked, &quorum);
        self.all().into_iter().for_each(knows_chain);
    }
}

pub fn covers_everything(owner: &Laptop, asked: &[&Laptop], quorum: &Value) {
    let people: Vec<Value> = asked.iter().map(|laptop| laptop.team()["me"].clone()).collect();
    let step = json!({ "id": NO_ID, "name": "Marketing", "people": people, "quorum": quorum });
    let text = json!({ "name": "Everything", "covers": {}, "time_counts": false, "steps": [step] });
    owner.ask("save_chain", json!({ "chain": null, "read": 0, "text": text }));
}

fn knows_chain(laptop: &Laptop) {
    until("the chain is known", PATIENCE, || {
        laptop.ask("sync_now", json!({}));
        (laptop.ask("list_chains", json!({}))["chains"].as_array().unwrap().len() == 1).then_some(())
    });
}

/// Waits until a post has this word on a laptop.
fn is(laptop: &Laptop, post: &str, status: &str) {
    until(&format!("the post is {status}"), PATIENCE, || {
        laptop.ask("sync_now", json!({}));
        let view = laptop.call("get_post", json!({ "post": post })).ok()?;
        (view["post"]["status"] == status).then_some(())
    });
}

fn reviews(laptop: &Laptop, post: &str, verdict: &str, note: &str) -> Value {
    let read = laptop.ask("get_post", json!({ "post": post }))["post"]["version"].clone();
    let posts = json!([{ "post": post, "read": read }]);
    laptop.ask("review_posts", json!({ "posts": posts, "verdict": verdict, "note": note }))
}

fn approval(laptop: &Laptop, post: &str) -> Value {
    laptop.ask("get_approval", json!({ "post": post }))
}

/// How many posts wait for the word of whoever has this laptop.
fn queue(laptop: &Laptop) -> u64 {
    laptop.ask("get_to_approve", json!({}))["count"].as_u64().unwrap()
}

#[test]
fn two_of_three_agree_while_one_is_removed_and_it_goes_out_once() {
    let (pds, mastodon) = servers_or_skip!();
    let Some(server) = TeamServer::start() else { return };
    let team = Team::gather(&server);
    let (person, account) = connects(&team.ada, &server, pds, &mastodon.url);
    team.makes_chain();
    is_account(&team.dan);

    let post = ada::write(&team.dan, &ada::content(&["Rye is back"]), &[&account]);
    // who would be asked, before anybody is
    let plan = approval(&team.dan, &post);
    assert_eq!((plan["approval"].as_str(), plan["steps"][0]["needed"].as_u64()), (Some("not_submitted"), Some(2)));
    ada::schedule(&team.dan, &post, 3600).unwrap();
    is(&team.bea, &post, "in_review");
    assert_eq!((queue(&team.bea), queue(&team.dan)), (1, 0));
    team.bea.is_told("Waiting for your approval");
    let refused = team.dan.call(
        "review_posts",
        json!({
            "posts": [{ "post": post, "read": version(&team.dan, &post) }], "verdict": "approve", "note": "",
        }),
    );
    assert_eq!(refused.unwrap_err().message, "You cannot approve your own post.");

    reviews(&team.bea, &post, "approve", "");
    assert_eq!(queue(&team.bea), 0, "the word is said");
    is(&team.cara, &post, "in_review");
    until("Cara knows that Bea agreed", PATIENCE, || {
        team.cara.ask("sync_now", json!({}));
        (approval(&team.cara, &post)["steps"][0]["approved"] == json!(["Bea"])).then_some(())
    });
    reviews(&team.cara, &post, "approve", "");
    is(&team.ada, &post, "scheduled");
    team.dan.is_told("Approved");

    // Bea leaves, and her word with her: everybody sees that it waits again
    let bea = team.bea.team()["me"].clone();
    team.ada.ask("remove_member", json!({ "person": bea }));
    is(&team.dan, &post, "in_review");
    is(&team.eve, &post, "in_review");
    reviews(&team.eve, &post, "approve", "");
    is(&team.dan, &post, "scheduled");
    // another time, which this chain leaves to its author
    ada::schedule(&team.dan, &post, 6).unwrap();
    ada::until_status(&team.ada, &post, "published");
    ada::until_status(&team.dan, &post, "published");
    assert_eq!(person.posts().len(), 1);
}

fn version(laptop: &Laptop, post: &str) -> Value {
    laptop.ask("get_post", json!({ "post": post }))["post"]["version"].clone()
}

fn is_account(laptop: &Laptop) {
    until("the account is known", PATIENCE, || {
        laptop.ask("sync_now", json!({}));
        (laptop.ask("list_accounts", json!({})).as_array().unwrap().len() == 1).then_some(())
    });
}

/// Bea and Cara decide while the server is gone; Dan writes on meanwhile. What they said counts for what they saw and for nothing else.
#[test]
#[ignore = "full suite"]
fn what_is_said_offline_counts_only_if_the_text_is_still_the_same() {
    let (pds, mastodon) = servers_or_skip!();
    let Some(mut server) = TeamServer::start() else { return };
    let team = Team::gather(&server);
    let (person, account) = connects(&team.ada, &server, pds, &mastodon.url);
    team.makes_chain();
    is_account(&team.dan);
    let [changed, same] = ["Rye at eight", "Rolls at eight"].map(|text| {
        let post = ada::write(&team.dan, &ada::content(&[text]), &[&account]);
        ada::schedule(&team.dan, &post, 25).unwrap();
        post
    });
    for laptop in [&team.bea, &team.cara] {
        is(laptop, &changed, "in_review");
        is(laptop, &same, "in_review");
    }
    server.stop();
    for post in [&changed, &same] {
        reviews(&team.bea, post, "approve", "");
        reviews(&team.cara, post, "approve", "");
    }
    // on their desks nobody else has agreed yet
    assert_eq!(approval(&team.bea, &same)["approval"], "waiting");
    team.dan.writes(&changed, "Rye at eight", "Rye at nine");
    let read = version(&team.dan, &changed);
    team.dan.ask("sign_off", json!({ "post": changed, "read": read }));
    server.begin();
    team.dan.settles();
    team.bea.settles();
    team.cara.settles();
    team.ada.settles();
    is(&team.ada, &changed, "in_review");
    let view = approval(&team.bea, &changed);
    assert_eq!((view["approval"].as_str(), view["steps"][0]["approved"].clone()), (Some("waiting"), json!([])));
    ada::until_status(&team.ada, &same, "published");
    // nobody agreed to the other one, and nobody finds it out
    until("its time is over", std::time::Duration::from_secs(60), || {
        let job = team.ada.ask("get_post", json!({ "post": changed }))["jobs"][0].clone();
        let due: jiff::Timestamp = job["due_at"].as_str().unwrap().parse().unwrap();
        let now = team.ada.ask("get_program", json!({}))["now"].as_str().unwrap().parse::<jiff::Timestamp>().unwrap();
        (now > due).then_some(())
    });
    assert_eq!(person.posts().len(), 1);
    // late is not never: as soon as they agree to what it says now, it goes
    for laptop in [&team.bea, &team.cara] {
        is(laptop, &changed, "in_review");
        reviews(laptop, &changed, "approve", "");
    }
    ada::until_status(&team.ada, &changed, "published");
    assert_eq!(person.posts().len(), 2);
}

#[test]
#[ignore = "full suite"]
fn changes_are_asked_for_with_a_word_and_what_is_different_is_shown_next_time() {
    let Some(server) = TeamServer::start() else { return };
    let team = Team::gather(&server);
    let account = by_hand(&team.ada);
    team.makes_chain();
    is_account(&team.dan);
    let post = ada::write(&team.dan, &ada::content(&["Rye is cheap"]), &[&account]);
    ada::schedule(&team.dan, &post, 3600).unwrap();
    is(&team.bea, &post, "in_review");
    let silent = team.bea.call(
        "review_posts",
        json!({
            "posts": [{ "post": post, "read": version(&team.bea, &post) }], "verdict": "request_changes", "note": " ",
        }),
    );
    assert!(silent.is_err(), "asking for changes without a word helps nobody");
    reviews(&team.bea, &post, "request_changes", "Not cheap. Good.");
    is(&team.dan, &post, "changes_requested");
    team.dan.is_told("Changes requested");
    // on a lock screen stands neither the text nor what was said of it
    assert!(team.dan.shown().iter().all(|shown| !shown.contains("cheap")), "{:?}", team.dan.shown());
    let said = approval(&team.dan, &post)["said"][0].clone();
    assert_eq!((said["name"].as_str(), said["note"].as_str()), (Some("Bea"), Some("Not cheap. Good.")));
    team.dan.writes(&post, "Rye is cheap", "Rye is good");
    let read = version(&team.dan, &post);
    team.dan.ask("sign_off", json!({ "post": post, "read": read }));
    is(&team.bea, &post, "in_review");
    until("it waits for Bea again", PATIENCE, || (queue(&team.bea) == 1).then_some(()));
    let view = approval(&team.bea, &post);
    assert_eq!(view["last_read"]["draft"]["base"]["parts"][0]["text"], "Rye is cheap");
    let reviewed = reviews(&team.bea, &post, "approve", "");
    team.bea.ask("undo", json!({ "undo": reviewed["undo"] }));
    assert_eq!(queue(&team.bea), 1, "taken back");
    // an owner lets it go, with a reason that stays
    reviews(&team.ada, &post, "override", "The client called.");
    is(&team.dan, &post, "scheduled");
    assert_eq!(approval(&team.dan, &post)["approval"], "overridden");
    is_taken_back_from_dan(&team, &account);
    // the chain is gone, comes back, and everybody counts again
    let chain = team.ada.ask("list_chains", json!({}))["chains"][0].clone();
    let gone = team.ada.ask("delete_chain", json!({ "chain": chain["id"], "read": chain["version"] }));
    team.ada.ask("undo", json!({ "undo": gone["undo"] }));
    assert_eq!(team.ada.ask("list_chains", json!({}))["chains"][0]["text"], chain["text"]);
}

/// It is time, and Dan is to post it by hand, when Bea is against it after all.
fn is_taken_back_from_dan(team: &Team, account: &str) {
    let post = ada::write(&team.dan, &ada::content(&["Rolls are back"]), &[account]);
    ada::schedule(&team.dan, &post, 5).unwrap();
    for laptop in [&team.bea, &team.cara] {
        is(laptop, &post, "in_review");
        reviews(laptop, &post, "approve", "");
    }
    is(&team.bea, &post, "your_turn");
    reviews(&team.bea, &post, "hold", "Not before the oven is mended.");
    is(&team.dan, &post, "in_review");
    team.dan.is_told("Put on hold by an approver");
    reviews(&team.bea, &post, "reject", "");
    is(&team.dan, &post, "rejected");
    team.dan.is_told("Rejected");
    assert_eq!(team.dan.ask("get_today", json!({}))["trouble"], json!([]));
    // he had posted it by then
    let job = ada::jobs(&team.dan, &post).pop().unwrap();
    let decision = json!({ "decision": "it_is_there", "url": "" });
    team.dan.ask("decide_job", json!({ "job": job["id"], "decision": decision }));
    is(&team.ada, &post, "published");
}

fn by_hand(laptop: &Laptop) -> String {
    ada::add_manual(laptop, "x", "@bakery").as_str().unwrap().to_owned()
}

#[test]
#[ignore = "full suite"]
fn while_bea_is_away_cara_decides_for_her() {
    let Some(server) = TeamServer::start() else { return };
    let team = Team::gather(&server);
    let account = by_hand(&team.ada);
    team.makes(&[&team.bea], json!("all"));
    is_account(&team.dan);
    let now: jiff::Timestamp = team.bea.ask("get_program", json!({}))["now"].as_str().unwrap().parse().unwrap();
    let until_when = now + jiff::SignedDuration::from_hours(2);
    let cara = team.cara.team()["me"].clone();
    team.bea.ask("go_away", json!({ "until": until_when, "deputy": cara }));
    let post = ada::write(&team.dan, &ada::content(&["Rye is back"]), &[&account]);
    ada::schedule(&team.dan, &post, 7200).unwrap();
    is(&team.cara, &post, "in_review");
    until("it waits for Cara", PATIENCE, || {
        team.cara.ask("sync_now", json!({}));
        (queue(&team.cara) == 1).then_some(())
    });
    assert!(team.cara.team()["members"].as_array().unwrap().iter().any(|member| member["away"]["deputy"] == cara));
    reviews(&team.cara, &post, "approve", "");
    is(&team.dan, &post, "scheduled");
    team.bea.ask("come_back", json!({}));
    assert_eq!(team.bea.call("come_back", json!({})).unwrap_err().code, "not_found", "she is back");

    // a draft that is planned with what is approved waits, and one that cannot move says why
    let draft = ada::write(&team.dan, &ada::content(&["Oats"]), &[&account]);
    let change = |change: Value| team.dan.ask("change_posts", json!({ "posts": [post, draft], "change": change }));
    let moved = change(json!({ "change": "shift", "days": 1 }));
    let why = &moved["left"][0]["why"]["message"];
    assert_eq!((&moved["changed"], why), (&json!([post]), &json!("The post is not scheduled.")));
    let when = json!({ "local": "2099-01-05T09:00:00", "zone": "UTC" });
    assert_eq!(change(json!({ "change": "move_to", "when": when }))["waits"], 1);
    // and moves on while it waits
    assert_eq!(change(json!({ "change": "shift", "days": 1 }))["changed"].as_array().unwrap().len(), 2);
}

#[test]
#[ignore = "full suite"]
fn who_has_not_answered_is_reminded_an_hour_before() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let account = by_hand(&ada);
    covers_everything(&ada, &[&ada], &json!("any"));
    is_account(&ben);
    knows_chain(&ben);
    let post = ada::write(&ben, &ada::content(&["Rye is back"]), &[&account]);
    ada::schedule(&ben, &post, 3600 + 90).unwrap();
    is(&ada, &post, "in_review");
    ada.is_told("Waiting for your approval");
    let needed = "Your approval is needed within the hour";
    assert!(!ada.told().iter().any(|told| told == needed));
    ada.sleeps(Duration::from_secs(100));
    ada.ask("sync_now", json!({}));
    ada.is_told(needed);
    // and Ben, who can do nothing but ask her, does not learn it only when it was missed
    ben.sleeps(Duration::from_secs(100));
    ben.ask("sync_now", json!({}));
    ben.is_told("Due within the hour, and not approved yet");
}

#[test]
#[ignore = "full suite"]
fn a_deadline_passes_while_bea_sleeps_and_cara_is_asked_in_one_notice() {
    let Some(server) = TeamServer::start() else { return };
    let team = Team::gather(&server);
    let account = ada::add_manual(&team.ada, "linkedin", "Bakery").as_str().unwrap().to_owned();
    let [bea, cara] = [&team.bea, &team.cara].map(|laptop| laptop.team()["me"].take());
    let step = json!({ "id": NO_ID, "name": "Marketing", "people": [bea], "within_h": 2, "then": [cara] });
    let text = json!({ "name": "Everything", "covers": {}, "time_counts": false, "steps": [step] });
    team.ada.ask("save_chain", json!({ "chain": null, "read": 0, "text": text }));
    team.all().into_iter().for_each(knows_chain);
    let posts = ["Rye", "Rolls", "Spelt"].map(|text| {
        let post = ada::write(&team.dan, &ada::content(&[text]), &[&account]);
        ada::schedule(&team.dan, &post, 24 * 3600).unwrap();
        is(&team.bea, &post, "in_review");
        is(&team.cara, &post, "in_review");
        post
    });
    assert_eq!((queue(&team.bea), queue(&team.cara)), (3, 0));
    team.bea.is_told("Waiting for your approval");

    passes(Duration::from_secs(3 * 3600), &server, &team.all());
    team.all().into_iter().for_each(Laptop::settles);
    team.bea.is_told("Your approval is overdue");
    team.cara.is_told("Waiting for your approval");
    assert_eq!(team.cara.shown(), ["3 posts are waiting for your approval."]);

    reviews(&team.cara, &posts[0], "approve", "");
    is(&team.dan, &posts[0], "scheduled");
}

#[test]
#[ignore = "full suite"]
fn what_is_due_while_the_server_stays_away_is_missed_and_asked_about() {
    let (pds, mastodon) = servers_or_skip!();
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, _ben) = bakery(&server);
    let (person, account) = connects(&ada, &server, pds, &mastodon.url);
    ada.ask("set_grace", json!({ "account": account, "grace_s": 60 }));
    let post = ada::write(&ada, &ada::content(&["Rye is back"]), &[&account]);
    ada::schedule(&ada, &post, 15).unwrap();
    ada.settles();
    server.stop();
    passes(Duration::from_secs(15 + 60 + 1), &server, &[&ada]);
    server.begin();

    is(&ada, &post, "missed");
    ada.is_told("A post was not sent");
    assert!(person.posts().is_empty());
    let job = ada::jobs(&ada, &post).pop().unwrap();
    ada.ask("decide_job", json!({ "job": job["id"], "decision": { "decision": "publish_now" } }));
    is(&ada, &post, "published");
    assert_eq!(person.posts().len(), 1);
}

#[test]
#[ignore = "full suite"]
fn what_went_out_since_the_backup_is_not_offered_as_missed_by_the_restored_server() {
    let (pds, mastodon) = servers_or_skip!();
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let (person, account) = connects(&ada, &server, pds, &mastodon.url);
    ada.ask("set_grace", json!({ "account": account, "grace_s": 60 }));
    let post = ada::write(&ada, &ada::content(&["Rye is back"]), &[&account]);
    ada::schedule(&ada, &post, 90).unwrap();
    ada.settles();
    server.stop();
    let backup = server.backup();
    server.begin();
    passes(Duration::from_secs(85), &server, &[&ada, &ben]);
    is(&ben, &post, "published");

    server.stop();
    server.restore(&backup);
    passes(Duration::from_secs(90), &server, &[&ada, &ben]);
    server.begin();
    ada.settles();
    ben.settles();
    is(&ada, &post, "published");
    is(&ben, &post, "published");
    assert_eq!(person.posts().len(), 1);
}

#[test]
fn a_notification_approves_what_it_told_of_and_not_what_stands_there_by_then() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    ada::change_settings(&ada, |settings| settings["notify_words"] = json!(true));
    let account = ada::add_manual(&ada, "linkedin", "Bakery");
    covers_everything(&ada, &[&ada], &json!("any"));
    knows_chain(&ben);
    let post = ada::write(&ben, &ada::content(&["Rye is back"]), &[account.as_str().unwrap()]);
    ada::schedule(&ben, &post, 86_400).unwrap();
    let asked = ada.is_told("Waiting for your approval");
    assert!(matches!(ada.inside().clicks(&asked), Event::OpenPost { changed: false, .. }));

    ben.writes(&post, "Rye is back", "Rye is free");
    ben.ask("sign_off", json!({ "post": post, "read": version(&ben, &post) }));
    ben.settles();
    ada.settles();
    assert!(matches!(ada.inside().clicks(&asked), Event::OpenPost { changed: true, .. }));
    asked.offer.expect("a button").taken.try_send(()).unwrap();
    ada.is_told("Your approval was not applied: review the post again");
    ada.settles();
    ben.settles();
    assert_eq!(approval(&ben, &post)["said"], json!([]));
    is(&ben, &post, "in_review");
}

#[test]
#[ignore = "full suite"]
fn two_agree_offline_then_the_client_is_asked_and_one_takes_her_word_back_at_the_last_moment() {
    let (pds, mastodon) = servers_or_skip!();
    let Some(mut server) = TeamServer::start() else { return };
    let team = Team::gather(&server);
    let (person, account) = connects(&team.ada, &server, pds, &mastodon.url);
    let email = TeamServer::address("Finn");
    let finn = team.ada.ask("add_guest", json!({ "email": email, "name": "Finn", "personas": null }))["person"].take();
    team.ada.settles();
    let [bea, cara] = [&team.bea, &team.cara].map(|laptop| laptop.team()["me"].take());
    let steps = json!([
        { "id": NO_ID, "name": "Marketing", "people": [bea, cara], "quorum": "all" },
        { "id": NO_ID, "name": "Client", "people": [finn] },
    ]);
    let text = json!({ "name": "Client sign-off", "covers": {}, "time_counts": false, "steps": steps });
    team.ada.ask("save_chain", json!({ "chain": null, "read": 0, "text": text }));
    team.all().into_iter().for_each(knows_chain);
    let post = ada::write(&team.dan, &ada::content(&["Rye is back"]), &[&account]);
    ada::schedule(&team.dan, &post, 3600).unwrap();
    is(&team.bea, &post, "in_review");
    is(&team.cara, &post, "in_review");

    server.stop();
    reviews(&team.bea, &post, "approve", "");
    reviews(&team.cara, &post, "approve", "");
    server.begin();
    team.all().into_iter().for_each(Laptop::settles);
    is(&team.eve, &post, "in_review");
    let found = team.eve.ask("find_posts", json!({ "text": "rye", "limit": 1 }));
    assert_eq!(found[0]["line"]["waits_for"], json!(["Client"]), "her card says who is waited for");
    server.guest_says(&email, "approve");
    is(&team.dan, &post, "scheduled");

    // Ada's laptop has made it ready, and only waits for the minute
    ada::schedule(&team.dan, &post, 40).unwrap();
    let job = || ada::jobs(&team.cara, &post).pop().unwrap();
    until("it is ready", PATIENCE, || (job()["state"] == "prepared").then_some(()));
    reviews(&team.cara, &post, "hold", "");
    team.cara.settles();
    passes(Duration::from_secs(70), &server, &team.all());
    until("it got no ticket", PATIENCE, || (job()["reason"]["reason"] == "not_approved").then_some(()));
    assert!(person.posts().is_empty());
    reviews(&team.cara, &post, "approve", "");
    is(&team.eve, &post, "published");
    assert_eq!(person.posts().len(), 1);
}
