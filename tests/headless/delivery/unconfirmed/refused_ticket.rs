//! Two computers have the login of one account. The one that falls behind must not give back the other's ticket.

use std::fs::File;
use std::time::Duration;

use serde_json::{Value, json};
use testkit::gotosocial::GoToSocial;
use testkit::{TeamServer, until};

use super::job;
use crate::ada::{self, LONG};
use crate::teams::{Laptop, joins, passes};

/// Ben prepares a post and loses touch until `reconnect`, with his copy of the job in `state`. Ada sends it meanwhile.
fn ada_overtakes_ben<T>(state: &str, disconnect: impl Fn(&Laptop) -> T, reconnect: impl Fn(&Laptop, T)) {
    let Some(team) = TeamServer::start() else { return };
    let ([mut ada, ben], network) = (["Ada", "Ben"].map(|name| Laptop::new(name, &team)), GoToSocial::start());
    ada.registers(&team);
    ben.registers(&team);
    ada.ask("found_team", json!({ "server": team.origin, "name": "Bakery" }));
    joins(&ada, &ben, &team, "administrator");
    let account = network.connect(|command, body| ada.ask(command, body));
    ada.settles();
    ben.settles();
    assert_eq!(network.connect(|command, body| ben.ask(command, body)), account);
    ada.closes();

    let post = ada::write(&ben, &ada::content(&["Rye"]), &[&account]);
    let reaches = |laptop: &Laptop, state: &str, attempt: u32| {
        until(&format!("the job is {state}"), LONG, || {
            Some(job(laptop, &post)).filter(|job| job["state"] == state && job["attempt"] == attempt)
        })
    };
    ada::schedule(&ben, &post, 40).unwrap();
    reaches(&ben, "prepared", 0);
    ben.settles();
    let disconnected = disconnect(&ben);
    // the post is due, and Ben's lease is over
    passes(Duration::from_secs(65), &team, &[&ada, &ben]);
    reaches(&ben, state, 1);

    let stalled = network.state();
    ada.opens();
    ada.reads(&post, "Rye");
    reaches(&ada, "sending", 1);
    ada.settles();
    reconnect(&ben, disconnected);
    // the first sync brings the refusal, and the second takes whatever Ben makes of it
    ben.settles();
    ben.settles();
    drop(stalled);
    ada::until_status(&ben, &post, "published");
    assert_eq!(network.state().statuses.len(), 1);
    assert_eq!(job(&ben, &post)["attempt"], 1);
}

#[test]
#[ignore = "full suite"]
fn a_post_goes_out_once_when_a_slow_computer_is_refused_its_ticket() {
    let stall_sync = |ben: &Laptop| {
        let organisation = ben.ask("get_teams", json!({}))["teams"][0]["organisation"].take();
        let folder = ben.profile().join("teams").join(organisation.as_str().unwrap());
        let turn = File::open(folder.join("turn.lock")).unwrap();
        turn.lock().unwrap();
        turn
    };
    ada_overtakes_ben("sending", stall_sync, |_, turn| turn.unlock().unwrap());
}

#[test]
fn a_post_goes_out_once_when_a_computer_asked_for_its_ticket_offline() {
    let allow = |ben: &Laptop, servers: Value| {
        let mut settings = ben.ask("get_program", json!({}))["settings"].take();
        let before = std::mem::replace(&mut settings["private_servers"], servers);
        ben.ask("change_settings", json!({ "settings": settings }));
        before
    };
    ada_overtakes_ben("scheduled", |ben| allow(ben, json!([])), |ben, servers| drop(allow(ben, servers)));
}
