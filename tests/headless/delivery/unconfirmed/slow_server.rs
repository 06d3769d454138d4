//! Claims and tickets from a team server that is slow, or that knows more than the computer that asks.

use std::sync::Arc;
use std::time::Duration;

use serde_json::json;
use testkit::gotosocial::GoToSocial;
use testkit::{Asked, Fault, TeamServer, until};

use super::{job, send};
use crate::ada::{self, LONG};
use crate::teams::{Laptop, joins, passes};

fn owner(team: &TeamServer, network: &GoToSocial) -> (Laptop, String) {
    let ada = Laptop::new("Ada", team);
    ada.registers(team);
    ada.ask("found_team", json!({ "server": team.origin, "name": "Bakery" }));
    let account = network.connect(|command, body| ada.ask(command, body));
    ada.settles();
    (ada, account)
}

#[test]
#[ignore = "full suite"]
fn a_slow_ticket_is_used_within_its_life_or_returned_with_the_cause() {
    let Some((team, proxy)) = TeamServer::start_behind_a_proxy() else { return };
    let (network, to_network) = GoToSocial::behind_proxy();
    let (ada, account) = owner(&team, &network);
    let shared = Arc::new(ada);
    let ada = &*shared;
    let tickets_take = |seconds, then_fail: bool| {
        let (ada, clock, time) = (Arc::downgrade(&shared), Arc::clone(&team.clock), Duration::from_secs(seconds));
        proxy.heal();
        proxy.fault(Fault::NeverArrives, u32::MAX, move |asked| {
            let Some(ada) = ada.upgrade().filter(|_| asked.text.contains("\"begin_send\"")) else { return false };
            clock.sleep_through(time);
            ada.sleeps(time);
            then_fail
        });
    };
    let log = |post: &str| ada.ask("get_job_log", json!({ "job": job(ada, post)["id"] })).to_string();
    let is_post = |asked: &Asked| asked.line == "POST /api/v1/statuses";

    tickets_take(16, false);
    let post = send(ada, &ada::content(&["Rye"]), &account);
    until("the server is named", LONG, || log(&post).contains("the team server was too slow").then_some(()));
    assert_eq!(to_network.asked(is_post).len(), 0);
    until("it is listed", LONG, || {
        (ada.ask("list_overdue", json!({}))["deliveries"][0]["cause"] == "team_server_slow").then_some(())
    });
    tickets_take(6, false);
    ada::until_status(ada, &post, "published");

    to_network.fault(Fault::Slow(Duration::from_secs(60)), 1, is_post);
    let post = send(ada, &ada::content(&["Spelt"]), &account);
    until("the request has arrived", LONG, || (network.state().statuses.len() == 2).then_some(()));
    // the ticket is over before the request's own 25 seconds are
    passes(Duration::from_secs(24), &team, &[ada]);
    until("the request is cut off", LONG, || log(&post).contains("\"no answer in time\"").then_some(()));
    assert_eq!(to_network.asked(is_post).len(), 2);

    ada::until_status(ada, &post, "published");
    tickets_take(10, true);
    send(ada, &ada::content(&["Oat"]), &account);
    until("a timeout counts as slow", LONG, || {
        (ada.ask("list_overdue", json!({}))["stopped"] == "team_server_slow").then_some(())
    });
}

#[test]
#[ignore = "full suite"]
fn a_claim_on_a_post_that_changed_meanwhile_is_not_left_to_expire() {
    let Some((team, proxy)) = TeamServer::start_behind_a_proxy() else { return };
    let (network, ben) = (GoToSocial::start(), Laptop::new("Ben", &team));
    let (ada, account) = owner(&team, &network);
    ben.registers(&team);
    joins(&ada, &ben, &team, "administrator");
    let post = ada::write(&ada, &ada::content(&["Rye"]), &[&account]);
    ada::schedule(&ada, &post, 120).unwrap();
    ada.settles();
    ben.settles();

    let organisation = ada.ask("get_teams", json!({}))["teams"][0]["organisation"].take();
    let folder = ada.profile().join("teams").join(organisation.as_str().unwrap());
    let adas_sync = std::fs::File::open(folder.join("turn.lock")).unwrap();
    adas_sync.lock().unwrap();
    for change in ["hold", "resume"] {
        ben.ask("change_posts", json!({ "posts": [post], "change": { "change": change } }));
    }
    ben.settles();
    passes(Duration::from_secs(120), &team, &[&ada, &ben]);
    until("Ada claims her old copy", LONG, || (job(&ada, &post)["state"] == "claimed").then_some(()));
    adas_sync.unlock().unwrap();

    ada::until_status(&ada, &post, "published");
    assert!(!proxy.asked(|asked| asked.text.contains("\"release\"")).is_empty());
    assert_eq!(network.state().statuses.len(), 1);
}
