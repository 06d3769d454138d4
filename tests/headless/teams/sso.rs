//! Single sign-on from the app, with real identity providers and the deep link.

use std::time::Duration;

use serde_json::{Value, json};
use testkit::gotosocial::GoToSocial;
use testkit::teams::IdentityProvider;
use testkit::{TeamServer, until};

use crate::ada::Program;
use crate::teams::{Laptop, PATIENCE, bakery, passes};

fn organisation(laptop: &Laptop) -> String {
    laptop.team()["organisation"].as_str().unwrap().to_owned()
}

/// Pastes an organisation's link into the sign-in dialog, and returns the organisations that the laptop then has.
fn follows(laptop: &Laptop, link: &Value, login: &str) -> Vec<Value> {
    let begun = laptop.ask("start_team_sign_in", json!({ "server": link, "come_back": null }));
    let back = IdentityProvider::signs_in(begun["url"].as_str().unwrap(), login);
    assert!(back.starts_with("sendoff://sign-in?"), "{back}");
    laptop.inside().link(&back);
    assert_eq!(laptop.ask("team_sign_in_progress", json!({ "flow": begun["flow"] }))["state"], "done");
    laptop.ask("get_teams", json!({}))["teams"].as_array().unwrap().iter().map(|team| team["name"].clone()).collect()
}

fn visits(laptop: &Laptop, provider: &Value) {
    let opened = laptop.ask("use_identity_provider", json!({ "provider": provider }));
    let page = IdentityProvider::signs_in(opened["url"].as_str().unwrap(), &laptop.email);
    assert!(page.contains("Your account is linked"), "{page}");
}

#[test]
fn two_organisations_sign_in_their_own_people_and_one_requires_it() {
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let eve = Laptop::new("Eve", &server);
    eve.registers(&server);
    eve.ask("found_team", json!({ "server": server.origin, "name": "Mill" }));
    let Some(of_bakery) = IdentityProvider::start(&mut server, &organisation(&ada)) else { return };
    let of_mill = IdentityProvider::start(&mut server, &organisation(&eve)).unwrap();
    let provider = ada.ask("save_identity_provider", of_bakery.to_add("Bakery ID"))["id"].take();
    eve.ask("save_identity_provider", of_mill.to_add("Mill ID"));

    for (owner, name) in [(&ada, "Bakery"), (&eve, "Mill")] {
        let link = owner.ask("get_single_sign_on", json!({}))["link"].take();
        assert_eq!(owner.ask("list_identity_providers", json!({}))[0]["default_role"], Value::Null);
        owner.ask("invite", json!({ "email": "cleo@example.com", "role": "creator", "personas": null }));
        assert_eq!(follows(&Laptop::new("Cleo", &server), &link, "cleo@example.com"), [name]);
    }

    let untested = ada.call("require_single_sign_on", json!({ "required": true })).unwrap_err();
    assert_eq!(untested.code, "bad_request");
    visits(&ada, &provider);
    assert!(ada.ask("list_identity_providers", json!({}))[0]["tested_at"].is_string());
    ada.ask("require_single_sign_on", json!({ "required": true }));

    let base =
        json!({ "parts": [{ "text": "Rye is back.", "images": [] }], "content_warning": "", "visibility": "public" });
    let draft = json!({ "title": "", "persona": null, "base": base, "targets": [] });
    let post = ben.ask("create_post", json!({ "draft": draft }))["post"].take();
    until("Ben is asked for single sign-on", PATIENCE, || {
        ben.ask("sync_now", json!({}));
        (ben.team()["sync"]["state"] == "sso_required").then_some(())
    });
    assert_eq!(ben.team()["waiting_count"], 1);
    visits(&ben, &provider);
    ben.settles();
    ada.reads(post.as_str().unwrap(), "Rye is back.");

    // Cleo has no password, so Ada can't leave the organisation to her
    let members = ada.team()["members"].take();
    let cleo =
        members.as_array().unwrap().iter().find(|member| member["name"].as_str().unwrap().contains("cleo")).unwrap();
    ada.ask("change_member", json!({ "person": cleo["person"], "role": "owner", "personas": "all", "view_only": [] }));
    let refused = ada.call("leave_team", json!({ "only_here": false })).unwrap_err();
    assert!(format!("{refused:?}").contains("with a password"), "{refused:?}");
    assert_eq!(ada.team()["role"], "owner");

    for (audiences, stored) in [(json!([" 42 "]), json!(["42"])), (json!([]), Value::Null)] {
        let mut request = of_bakery.to_add("Bakery ID");
        (request["provider"], request["settings"]["trusted_audiences"]) = (provider.clone(), audiences);
        assert_eq!(ada.ask("save_identity_provider", request)["trusted_audiences"], stored);
    }
}

#[test]
#[ignore = "full suite"]
fn work_done_with_a_session_that_is_too_old_syncs_after_signing_in_again() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let limit = json!({ "max_session_hours": 1 });
    assert_eq!(ben.call("set_sign_in_policy", limit.clone()).unwrap_err().code, "forbidden");
    ada.ask("set_sign_in_policy", limit);
    passes(Duration::from_secs(3_700), &server, &[&ada, &ben]);
    let base = json!({ "parts": [{ "text": "Rye", "images": [] }], "content_warning": "", "visibility": "public" });
    let post =
        ben.ask("create_post", json!({ "draft": { "title": "", "persona": null, "base": base, "targets": [] } }));
    ben.is_told("Sign in again");
    assert_eq!((&ben.team()["sync"]["state"], &ben.team()["waiting_count"]), (&json!("session_too_old"), &json!(1)));
    for laptop in [&ben, &ada] {
        laptop.signs_in(&server, &laptop.email);
        laptop.settles();
    }
    ada.reads(post["post"].as_str().unwrap(), "Rye");
}

#[test]
#[ignore = "full suite"]
fn a_laptop_that_publishes_is_warned_before_and_after_its_session_ends() {
    const HOUR: Duration = Duration::from_secs(60 * 60);
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let network = GoToSocial::start();
    network.connect(|command, body| ada.ask(command, body));
    ada.ask("set_sign_in_policy", json!({ "max_session_hours": 8 }));
    let end = |laptop: &Laptop| laptop.ask("get_teams", json!({}))["teams"][0]["session_end"]["state"].clone();
    let reaches = |laptop: &Laptop, state: &str| {
        until(state, PATIENCE, || {
            laptop.ask("sync_now", json!({}));
            (laptop.team()["sync"]["state"] == state).then_some(())
        });
    };
    ada.settles();
    assert_eq!(end(&ada), Value::Null);

    passes(7 * HOUR, &server, &[&ada, &ben]);
    ada.settles();
    ben.settles();
    ada.is_told("Sign in again soon");
    assert_eq!([end(&ada), end(&ben)], [json!("near"), Value::Null], "Ben publishes nothing");
    ada.signs_in(&server, &ada.email);
    ada.settles();
    until("the warning is gone", PATIENCE, || end(&ada).is_null().then_some(()));

    passes(15 * 24 * HOUR, &server, &[&ada, &ben]);
    reaches(&ada, "signed_out");
    reaches(&ben, "signed_out");
    assert_eq!([end(&ada), end(&ben)], [json!("passed"), Value::Null]);
    let is_told = || ada.shown().iter().any(|body| body.contains("signed out of")).then_some(());
    until("Ada is told", PATIENCE, is_told);
}
