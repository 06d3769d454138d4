//! One member's computer collects, and the others get what their personas allow.

use std::time::Duration;

use serde_json::{Value, json};
use testkit::x::{USERNAME, X};
use testkit::{TeamServer, until};

use super::x::{connect, measure, post_elsewhere};
use super::{collect, counts, history, publish_as, texts};
use crate::ada::{self, Program as _};
use crate::teams::{Laptop, PATIENCE, bakery, joins, passes};

fn posts(laptop: &Laptop) -> Value {
    laptop.ask("collect_metrics", json!({}));
    laptop.ask("get_insights", json!({}))["posts"].take()
}

fn figures_follow_personas(server: &TeamServer) {
    let ((ada, ben), x) = (bakery(server), X::start());
    let account = connect(&ada, &x);
    ada.ask("set_collection", json!({ "account": account, "automatic": false }));
    let persona = |name: &str, accounts: Value| {
        let text = json!({ "name": name, "color": "clay", "voice": "", "audience": "", "accounts": accounts });
        ada.ask("save_persona", json!({ "persona": null, "text": text }));
        let all = ada.ask("list_personas", json!({}));
        all.as_array().unwrap().iter().find(|one| one["persona"]["text"]["name"] == name).unwrap()["persona"]["id"]
            .clone()
    };
    let [shop, careers, other] = [("Shop", json!([account])), ("Careers", json!([account])), ("Other", json!([]))]
        .map(|(name, accounts)| persona(name, accounts));
    post_elsewhere(&x, "Made elsewhere", 5, 2);
    let (post, remote) = publish_as(&ada, &shop, &account, "Rye is back.");
    let id = remote["id"].as_str().unwrap();
    measure(&x, id, 6, 1);
    x.state().followers = 50;
    x.state().mentions =
        vec![json!({ "id": "71", "conversation_id": id, "text": "Yes!", "created_at": testkit::scripted::now() })];
    ada.settles();
    assert_eq!(collect(&ada)["collector"], "this_computer");

    until("Ben has the post", PATIENCE, || {
        ben.ask("sync_now", json!({}));
        ben.call("get_post", json!({ "post": post })).ok()
    });
    let state = collect(&ben);
    assert_eq!((&state["collector"], &state["spent_mills"]), (&json!("another_computer"), &json!(13)), "{state}");
    let read = history(&ben, &post);
    assert_eq!((counts(&read), texts(&read["replies"])), ([Some(6), Some(2), Some(1)], vec!["Yes!"]));
    assert_eq!(ben.ask("get_insights", json!({})), ada.ask("get_insights", json!({})));
    assert!(ben.call("set_collection", json!({ "account": account, "cap_mills": 9 })).is_err());

    let members = ada.team()["members"].take();
    let person = members.as_array().unwrap().iter().find(|member| member["name"] == "Ben").unwrap()["person"].clone();
    let grant = |persona: &Value| {
        ada.ask("change_member", json!({ "person": person, "role": "creator", "personas": { "only": [persona] } }));
        ada.settles();
        ben.settles();
    };
    grant(&careers);
    assert_eq!(texts(&posts(&ben)), ["Made elsewhere"], "the account's own figures, and not the other persona's post");
    grant(&other);
    assert_eq!(posts(&ben), json!([]));
    assert!(ben.ask("get_insights", json!({}))["totals"]["followers"].is_null());
    grant(&shop);
    assert_eq!(texts(&posts(&ben)), ["Rye is back.", "Made elsewhere"]);
}

#[test]
#[ignore = "full suite"]
fn figures_follow_personas_on_sqlite() {
    let Some(server) = TeamServer::start() else { return };
    figures_follow_personas(&server);
}

#[test]
#[ignore = "full suite"]
fn figures_follow_personas_on_postgres() {
    let Some(server) = TeamServer::start_on_postgres() else { return };
    figures_follow_personas(&server);
}

#[test]
#[ignore = "full suite"]
fn two_computers_with_one_login_take_turns() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, cleo, x) = (Laptop::new("Ada", &server), Laptop::new("Cleo", &server), X::start());
    ada.registers(&server);
    ada.ask("found_team", json!({ "server": server.origin, "name": "Bakery" }));
    let account = connect(&ada, &x);
    ada.ask("set_collection", json!({ "account": account, "automatic": false, "cap_mills": 700 }));
    ada.settles();
    cleo.registers(&server);
    joins(&ada, &cleo, &server, "administrator");
    cleo.settles();
    crate::x::set_up(&cleo, &x);
    ada::connect_in_browser(&cleo, json!({ "network": "x", "reconnect": account }), USERNAME, "").unwrap();
    post_elsewhere(&x, "Made elsewhere", 5, 2);

    let read = |laptop: &Laptop| laptop.ask("collect_metrics", json!({}));
    assert_eq!(read(&ada)["posts"], 1);
    let second = read(&cleo);
    let state = &second["accounts"][0];
    assert_eq!(
        (&second["posts"], &state["posts"], &state["collector"]),
        (&json!(0), &json!(1), &json!("this_computer"))
    );
    assert_eq!(state["settings"], json!({ "automatic": false, "cap_mills": 700 }));
    passes(Duration::from_secs(11 * 60), &server, &[&ada, &cleo]);
    assert_eq!((&read(&cleo)["posts"], &read(&ada)["posts"]), (&json!(1), &json!(0)));
}
