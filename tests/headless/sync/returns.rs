//! Servers and laptops that come back: from a backup, or after a long time.

use std::time::Duration;

use serde_json::{Value, json};
use testkit::{TeamServer, until};

use crate::ada::{self, Program as _};
use crate::on_both;
use crate::teams::{Laptop, PATIENCE, bakery, joins, passes};

fn until_state(laptop: &Laptop, state: &str) {
    until(&format!("a laptop says {state}"), PATIENCE, || {
        laptop.ask("sync_now", json!({}));
        (laptop.team()["sync"]["state"] == state).then_some(())
    });
}

on_both!(a_server_that_was_restored_gets_back_what_it_lost, |mut server| {
    let (ada, mut ben) = bakery(&server);
    let old = ada::write(&ada, &ada::content(&["Before the backup."]), &[]);
    ben.reads(&old, "Before the backup.");
    server.stop();
    let backup = server.backup();
    server.begin();
    let new = ada::write(&ada, &ada::content(&["After the backup."]), &[]);
    ben.reads(&new, "After the backup.");
    ben.writes(&new, "After the backup.", "After the backup, by Ben.");
    ada.reads(&new, "After the backup, by Ben.");
    ben.settles();
    let history_changed = || ada.ask("list_audit", json!({ "before": null, "topic": null }))["history_changed"].take();
    assert!(history_changed().is_null(), "a server that starts again has changed nothing");
    server.stop();
    server.restore(&backup);
    ben.closes();
    server.begin();
    ada.settles();
    ben.opens();
    ben.settles();
    for laptop in [&ada, &ben] {
        laptop.reads(&old, "Before the backup.");
        laptop.reads(&new, "After the backup, by Ben.");
        assert_eq!(laptop.team()["attention"], json!([]));
    }
    // from here it looks like a log that was cut off, so the owner hears of it
    let told = |laptop: &Laptop| laptop.told().iter().filter(|told| told.starts_with("The history of Bakery")).count();
    until("Ada is told", PATIENCE, || (told(&ada) > 0).then_some(()));
    assert_eq!((told(&ada), told(&ben)), (1, 0));
    assert!(history_changed().is_string());
});

// its numbers were used since the copy was made, and what waited in the copy has arrived long ago
on_both!(a_laptop_that_was_restored_from_a_copy_loses_nothing_and_says_nothing_twice, |mut server| {
    let (ada, mut ben) = bakery(&server);
    let shared = ada::write(&ada, &ada::content(&["Bread at eight."]), &[]);
    ben.reads(&shared, "Bread at eight.");
    server.stop();
    ben.writes(&shared, "Bread at eight.", "Rye bread at eight.");
    let backup = ben.backup();
    server.begin();
    let since = ada::write(&ben, &ada::content(&["Since the copy."]), &[]);
    ben.settles();
    ada.reads(&shared, "Rye bread at eight.");
    ada.writes(&shared, "Rye bread at eight.", "Rye bread at eight, and cake.");
    ada.settles();

    server.stop();
    ben.restore(&backup);
    assert_eq!(ben.call("get_post", json!({ "post": since })).unwrap_err().code, "not_found");
    let after = ada::write(&ben, &ada::content(&["After the restore."]), &[]);
    server.begin();
    ben.settles();
    for laptop in [&ada, &ben] {
        laptop.reads(&shared, "Rye bread at eight, and cake.");
        laptop.reads(&since, "Since the copy.");
        laptop.reads(&after, "After the restore.");
        assert_eq!(laptop.team()["attention"], json!([]));
    }
});

// the copy is older than Ben's place in the bakery, and than the café
on_both!(what_a_restored_server_does_not_know_stays_on_every_laptop, |mut server| {
    let (mut ada, ben) = (Laptop::new("Ada", &server), Laptop::new("Ben", &server));
    ada.registers(&server);
    ben.registers(&server);
    ada.ask("found_team", json!({ "server": server.origin, "name": "Bakery" }));
    ada.settles();
    let bakery = ada.team()["organisation"].clone();
    server.stop();
    let backup = server.backup();
    server.begin();
    joins(&ada, &ben, &server, "creator");
    let bread = ada::write(&ben, &ada::content(&["Bread at eight."]), &[]);
    ada.reads(&bread, "Bread at eight.");
    ada.ask("found_team", json!({ "server": server.origin, "name": "Café" }));
    let coffee = ada::write(&ada, &ada::content(&["Coffee at nine."]), &[]);
    ada.settles();
    server.stop();
    server.restore(&backup);
    server.begin();

    // both are told, and go on working, also after a restart
    until_state(&ben, "not_known");
    until_state(&ada, "not_known");
    ada.closes();
    ada.opens();
    until_state(&ada, "not_known");
    ben.writes(&bread, "Bread at eight.", "Rye bread at eight.");
    ada.writes(&coffee, "Coffee at nine.", "Strong coffee at nine.");

    // whoever is invited again gives back what they wrote
    ada.ask("open_team", json!({ "organisation": bakery }));
    ada.settles();
    ada.ask("invite", json!({ "email": ben.email, "role": "creator", "personas": null }));
    until("Ben has joined once more", PATIENCE, || {
        // the first invitation lies in his mailbox too
        let link = server.follows_invitation(&ben.email);
        ben.call("join_team", json!({ "server": server.origin, "code": link })).ok()
    });
    ada.reads(&bread, "Rye bread at eight.");
    ben.settles();

    // what nobody can invite to lives on in another organisation
    let cafe = ada.ask("get_teams", json!({}))["teams"][1]["organisation"].clone();
    ada.ask("open_team", json!({ "organisation": cafe }));
    until_state(&ada, "not_known");
    let brought = ada.ask("bring_to_team", json!({ "organisation": bakery, "posts": [coffee], "keep": true }));
    assert_eq!(brought["posts"], json!([coffee]));
    ada.ask("leave_team", json!({ "only_here": true }));
    let left = ada.ask("get_teams", json!({}));
    assert_eq!((left["open"].clone(), left["teams"].as_array().unwrap().len()), (Value::Null, 1));
    let filter = json!({ "text": "coffee", "statuses": [], "personas": [], "accounts": [] });
    until("Ben has it", PATIENCE, || {
        ben.ask("sync_now", json!({}));
        let found = ben.ask("list_posts", json!({ "filter": filter, "after": null, "limit": 9 }));
        (found["lines"][0]["title"] == "Strong coffee at nine.").then_some(())
    });
    assert_eq!(ben.team()["attention"], json!([]));
});

#[test]
#[ignore = "full suite"]
fn a_server_that_comes_back_without_its_ledger_empties_no_laptop() {
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let post = ada::write(&ada, &ada::content(&["Bread at eight."]), &[]);
    ben.reads(&post, "Bread at eight.");
    ada.settles();
    server.stop();
    let (whole, forgotten) = (server.backup(), server.backup());
    let ledger = |end: &str| forgotten.path().join(format!("data/ledger.db{end}"));
    for end in ["", "-wal", "-shm"] {
        let _ = std::fs::remove_file(ledger(end));
    }
    // with none at all it would not start
    std::fs::File::create(ledger("")).unwrap();
    server.restore(&forgotten);
    server.begin();
    until_state(&ada, "not_known");
    until_state(&ben, "not_known");
    ben.writes(&post, "Bread at eight.", "Rye bread at eight.");

    // somebody finds the file
    server.stop();
    server.restore(&whole);
    server.begin();
    // whoever was refused for long looks again only now and then, unless they are told to
    ben.settles();
    ada.reads(&post, "Rye bread at eight.");
    for laptop in [&ada, &ben] {
        laptop.settles();
        assert_eq!(laptop.team()["attention"], json!([]));
    }
}

// a laptop that lay in a drawer for three months, and one that nobody touched either: their sign-ins have ended, and nothing else
on_both!(after_ninety_days_offline_everything_is_there, full_suite, |mut server| {
    let (ada, mut ben) = bakery(&server);
    let post = ada::write(&ada, &ada::content(&["Bread at eight. Come early."]), &[]);
    ben.reads(&post, "Bread at eight. Come early.");
    server.stop();
    ben.writes(&post, "Bread at eight. Come early.", "Bread at eight. Come early!");
    let own = ada::write(&ben, &ada::content(&["Written on the way."]), &[]);
    ben.closes();
    server.begin();
    ada.writes(&post, "Bread at eight. Come early.", "Rye bread at eight. Come early.");
    for nth in 0..30 {
        ada::write(&ada, &ada::content(&[&format!("Meanwhile {nth}")]), &[]);
    }
    ada.settles();
    passes(Duration::from_secs(90 * 24 * 60 * 60), &server, &[&ada, &ben]);
    ben.opens();
    for laptop in [&ada, &ben] {
        until_state(laptop, "signed_out");
        laptop.signs_in(&server, &laptop.email);
    }
    ben.settles();
    ben.reads(&post, "Rye bread at eight. Come early!");
    ada.reads(&own, "Written on the way.");
    ada.reads(&post, "Rye bread at eight. Come early!");
    let filter = json!({ "text": "Meanwhile", "statuses": [], "personas": [], "accounts": [] });
    let found = ben.ask("list_posts", json!({ "filter": filter, "after": null, "limit": 100 }));
    assert_eq!(found["lines"].as_array().unwrap().len(), 30);
    assert_eq!(ben.team()["attention"], json!([]));
});
