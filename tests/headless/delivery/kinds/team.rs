//! What only a team server decides: choices that reach it late, and its retention.

use std::time::Duration;

use serde_json::json;
use testkit::gotosocial::GoToSocial;
use testkit::{TeamServer, until};

use super::scene::{AHEAD_S, id, when};
use crate::ada;
use crate::teams::{Laptop, PATIENCE, bakery, passes};

fn publish_now(laptop: &Laptop, account: &str, text: &str) -> String {
    let post = ada::write(laptop, &ada::content(&[text]), &[account]);
    laptop.ask("publish_now", json!({ "post": post, "read": 1 }));
    post
}

#[test]
#[ignore = "full suite"]
fn publish_now_survives_an_outage_and_a_restored_server_does_not_repeat_it() {
    let Some(mut server) = TeamServer::start() else { return };
    let ((ada, mut ben), network) = (bakery(&server), GoToSocial::start());
    let account = network.connect(|command, body| ada.ask(command, body));
    ada.settles();
    ben.settles();
    server.stop();
    let backup = server.backup();
    let post = publish_now(&ben, &account, "Rye is back");
    passes(Duration::from_secs(70), &server, &[&ada, &ben]);
    server.begin();
    ben.settles();
    assert_eq!(ben.team()["attention"], json!([]));
    ada.settles();
    ada::until_status(&ada, &post, "published");
    ada.settles();

    // Ada's report reaches the restored server before Ben's post does
    ben.closes();
    server.stop();
    server.restore(&backup);
    server.begin();
    ada.settles();
    ben.opens();
    ben.settles();
    ada.settles();
    ada::until_status(&ada, &post, "published");
    assert_eq!(network.state().statuses.len(), 1);
}

#[test]
#[ignore = "full suite"]
fn the_servers_retention_keeps_a_post_while_its_repost_waits() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, network) = (Laptop::new("Ada", &server), GoToSocial::start());
    ada.registers(&server);
    ada.ask("found_team", json!({ "server": server.origin, "name": "Bakery" }));
    let account = network.connect(|command, body| ada.ask(command, body));
    let post = publish_now(&ada, &account, "Rye is back");
    ada::until_status(&ada, &post, "published");
    let request = json!({ "post": post, "accounts": [account], "when": when(AHEAD_S) });
    let repost = id(&ada.ask("schedule_repost", request)["post"]);
    let expired = || {
        ada.settles();
        ada.ask("preview_retention", json!({ "retention": { "posts_days": 30 } }))["posts"].take()
    };
    ada.settles();
    passes(Duration::from_secs(31 * 86_400), &server, &[&ada]);
    until("her session has ended", PATIENCE, || {
        ada.ask("sync_now", json!({}));
        (ada.team()["sync"]["state"] == "signed_out").then_some(())
    });
    ada.signs_in(&server, &ada.email);
    assert_eq!(expired(), 0);
    ada.ask("delete_post", json!({ "post": repost }));
    assert_eq!(expired(), 1);
}
