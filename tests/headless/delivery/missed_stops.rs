//! A stop that was made offline comes too late, and everyone learns of it.

use serde_json::{Value, json};
use testkit::TeamServer;
use testkit::gotosocial::GoToSocial;

use crate::ada;
use crate::teams::{Laptop, bakery};

fn went_out(laptop: &Laptop) -> Vec<Value> {
    let rows = laptop.ask("get_automatic_publishing", json!({}))["missed_stops"].take();
    rows.as_array().unwrap().iter().map(|row| json!([row["post"], row["stop"]])).collect()
}

#[test]
#[ignore = "full suite"]
fn a_colleague_publishes_what_was_stopped_offline_and_today_says_so_until_it_is_dealt_with() {
    let Some((team_server, proxy)) = TeamServer::start_behind_a_proxy() else { return };
    let (ada, mut ben) = bakery(&team_server);
    let server = GoToSocial::start();
    let account = server.connect(|command, body| ada.ask(command, body));
    let posts = ["Half price", "New oven", "Closed on Monday", "Spelt returns", "We are hiring"].map(|text| {
        let post = ada::write(&ada, &ada::content(&[text]), &[&account]);
        ada::schedule(&ada, &post, 3_600).unwrap();
        post
    });
    let [deleted, held, edited, untouched, in_time] = &posts;
    ada.settles();
    ben.settles();

    let offline = proxy.unplug();
    ben.ask("delete_post", json!({ "post": deleted }));
    ben.ask("change_posts", json!({ "posts": [held, in_time], "change": { "change": "hold" } }));
    ben.writes(edited, "Closed on Monday", "Closed on Tuesday");
    ben.closes();
    drop(offline);
    for post in [deleted, held, edited, untouched] {
        ada.settles();
        let read = ada.ask("get_post", json!({ "post": post }))["post"]["version"].take();
        ada.ask("publish_now", json!({ "post": post, "read": read }));
        ada::until_status(&ada, post, "published");
    }
    ada.settles();
    ben.opens();
    ben.settles();
    ada.settles();
    for rows in [went_out(&ada), went_out(&ben)] {
        let expected = [json!([deleted, "deleted"]), json!([held, "held"]), json!([edited, "edited"])];
        assert!(rows.len() == expected.len() && expected.iter().all(|row| rows.contains(row)), "{rows:?}");
    }

    ada.ask("take_down_post", json!({ "post": deleted }));
    ben.ask("dismiss_missed_stop", json!({ "job": ada::jobs(&ben, held)[0]["id"] }));
    ben.settles();
    ada.settles();
    ben.settles();
    for rows in [went_out(&ada), went_out(&ben)] {
        assert_eq!(rows, [json!([edited, "edited"])]);
    }
}
