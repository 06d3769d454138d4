//! Whom a pause reaches in an organisation, and what each member is told.

use std::time::Duration;

use domain::network::Network;
use serde_json::{Value, json};
use testkit::platforms::Platform;
use testkit::{TeamServer, until};

use crate::ada;
use crate::teams::{Laptop, PATIENCE, joins, passes};

/// Ada owns the bakery, and Ben is an administrator. Cara is a creator.
struct Bakery {
    ada: Laptop,
    ben: Laptop,
    cara: Laptop,
    server: TeamServer,
    network: Platform,
    /// Ben's laptop has its login.
    account: String,
}

impl Bakery {
    fn open() -> Option<Self> {
        let server = TeamServer::start()?;
        let [ada, ben, cara] = ["Ada", "Ben", "Cara"].map(|name| Laptop::new(name, &server));
        ada.registers(&server);
        ada.ask("found_team", json!({ "server": server.origin, "name": "Bakery" }));
        for (laptop, role) in [(&ben, "administrator"), (&cara, "creator")] {
            laptop.registers(&server);
            joins(&ada, laptop, &server, role);
        }
        let network = Platform::start(Network::Telegram);
        crate::platforms::set_up(&ben, &network);
        ada::also_allow(&ben, &server.origin);
        ben.settles();
        let account = ben.ask("connect_with_password", network.token().unwrap())["account"].take();
        let bakery = Self { ada, ben, cara, server, network, account: account.as_str().unwrap().to_owned() };
        bakery.settle();
        Some(bakery)
    }

    fn settle(&self) {
        for laptop in [&self.ben, &self.ada, &self.cara, &self.ben] {
            laptop.settles();
        }
    }

    /// Cara's post, once it is due.
    fn due_post(&self, text: &str) -> String {
        let post = ada::write(&self.cara, &ada::content(&[text]), &[&self.account]);
        ada::schedule(&self.cara, &post, 120).unwrap();
        self.cara.settles();
        self.ben.settles();
        self.pass(130);
        post
    }

    fn pass(&self, seconds: u64) {
        passes(Duration::from_secs(seconds), &self.server, &[&self.ada, &self.ben, &self.cara]);
    }

    fn until_published(&self, text: &str) {
        until("it is published", PATIENCE, || {
            self.ben.ask("sync_now", json!({}));
            (self.network.posts_with(text).len() == 1).then_some(())
        });
    }
}

fn set_paused(laptop: &Laptop, paused: bool) -> Value {
    laptop.ask("set_publishing", json!({ "paused": paused }))
}

fn status(laptop: &Laptop) -> Value {
    laptop.ask("get_pause", json!({}))
}

#[test]
#[ignore = "full suite"]
fn an_owners_pause_stops_a_colleagues_computer_and_everyone_reads_who_paused() {
    let Some(bakery) = Bakery::open() else { return };
    let reply = set_paused(&bakery.ada, true);
    assert_eq!(reply["sentence"], "Ada paused publishing for everyone.");
    let post = bakery.due_post("Party tonight!");
    bakery.settle();
    assert_eq!(status(&bakery.cara)["paused_by"], json!(["Ada"]));
    assert!(bakery.cara.ask("get_today", json!({})).to_string().contains("Ada paused publishing for everyone."));
    assert_eq!(set_paused(&bakery.cara, false)["reach"], "everyone", "a creator can't end it");

    bakery.pass(2 * 60 * 60);
    ada::until_status(&bakery.ben, &post, "missed");
    bakery.settle();
    assert_eq!(bakery.cara.ask("list_overdue", json!({}))["deliveries"][0]["cause"], "paused");
    assert_eq!(bakery.network.posts_with("Party tonight!").len(), 0);
}

#[test]
#[ignore = "full suite"]
fn a_resume_reaches_the_computer_that_paused() {
    let Some(bakery) = Bakery::open() else { return };
    set_paused(&bakery.ben, true);
    bakery.due_post("Rye is back.");
    bakery.ada.settles();
    assert_eq!(set_paused(&bakery.ada, false)["reach"], Value::Null);
    bakery.until_published("Rye is back.");
    bakery.ben.ask("open_team", json!({ "organisation": null }));
    assert_eq!(status(&bakery.ben)["reach"], "this_computer", "his own workspace is his to resume");
}

#[test]
#[ignore = "full suite"]
fn a_pause_of_one_computer_says_who_goes_on() {
    let Some(bakery) = Bakery::open() else { return };
    let only_here = bakery.ada.ask("set_publishing", json!({ "paused": true, "only_here": true }));
    for reply in [only_here, set_paused(&bakery.cara, true)] {
        assert_eq!(reply["reach"], "this_computer");
        assert_eq!(reply["still_publishing"], json!(["your team’s other computers"]));
    }
    bakery.due_post("Rye is back.");
    bakery.until_published("Rye is back.");
}

#[test]
#[ignore = "full suite"]
fn a_pause_that_the_server_doesnt_have_says_so_and_survives_a_restart() {
    let Some(mut bakery) = Bakery::open() else { return };
    bakery.server.stop();
    let reply = set_paused(&bakery.ada, true);
    assert!(reply["sentence"].as_str().unwrap().contains("hasn’t reached the server yet"), "{reply}");
    bakery.ada.closes();
    bakery.ada.opens();
    assert_eq!(status(&bakery.ada)["unsynced"], true);
    bakery.server.begin();
    bakery.settle();
    assert_eq!(status(&bakery.ada)["unsynced"], false);
    assert_eq!(status(&bakery.ben)["reach"], "everyone");
}
