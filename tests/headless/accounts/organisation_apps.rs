//! An administrator enters an app's keys once, and members only sign in.

use serde_json::{Value, json};
use testkit::x::{USERNAME, X, problem};
use testkit::{TeamServer, until};

use crate::ada::{self, Program};
use crate::sync::entrusted::until_published_by;
use crate::teams::privacy::holding;
use crate::teams::{Laptop, PATIENCE, bakery};

const SECRETS: [&str; 3] = ["first-app-secret", "second-app-secret", "third-app-secret"];

fn point_at(laptop: &Laptop, x: &X) {
    ada::change_settings(laptop, |settings| x.point_at(settings));
}

fn connect(laptop: &Laptop, organisation_app: Option<bool>) -> Result<String, Value> {
    ada::connect_in_browser(laptop, json!({ "network": "x", "organisation_app": organisation_app }), USERNAME, "")
}

fn expire_token(x: &X, request: &'static str) {
    x.state().refusals.push((request, problem(401, "Unauthorized", "Unauthorized", "about:blank")));
}

#[test]
#[ignore = "full suite"]
fn a_member_only_signs_in_and_the_account_outlasts_new_secrets_and_removal() {
    let Some(mut server) = TeamServer::start() else { return };
    let ((owner, ben), x) = (bakery(&server), X::start());
    let set_secret = |secret: &str| {
        x.state().client_secret = Some(secret.to_owned());
        owner.ask("save_organisation_app", x.keys());
    };
    point_at(&owner, &x);
    point_at(&ben, &x);
    set_secret(SECRETS[0]);
    assert_eq!(connect(&ben, None).unwrap_err()["code"], "forbidden");

    owner.settles();
    owner.ask("save_role", json!({ "role": null, "name": "Channels", "permissions": ["write", "accounts"] }));
    let team = owner.team();
    let member = team["members"].as_array().unwrap().iter().find(|member| member["name"] == "Ben").unwrap();
    owner.ask("change_member", json!({ "person": member["person"], "personas": member["personas"], "role": { "own": team["roles"][0]["id"] } }));
    owner.settles();
    ben.settles();
    assert_eq!(ben.call("save_organisation_app", x.keys()).unwrap_err().code, "forbidden");
    assert_eq!(connect(&ben, Some(false)).unwrap_err()["code"], "app_keys");
    let account = connect(&ben, None).unwrap();
    ben.ask("save_app_keys", json!({ "network": "x", "client_id": "another-app" }));
    assert_eq!(connect(&ben, Some(true)).unwrap(), account);

    // without the server the new secret is out of reach, which must not sign the account out
    set_secret(SECRETS[1]);
    server.stop();
    assert_eq!(connect(&ben, Some(true)).unwrap_err()["code"], "unreachable");
    let check = || {
        expire_token(&x, "GET /2/users/me");
        let before = x.state().issued.len();
        let _ = ben.call("check_account", json!({ "account": account }));
        assert!(!ben.ask("list_accounts", json!({})).to_string().contains("reconnect_needed"));
        x.state().issued.len() > before
    };
    assert!(!check());
    server.begin();
    assert!(check());

    owner.ask("offer_publishing", json!({ "name": "Office" }));
    owner.settles();
    ben.settles();
    let publisher = ben.ask("list_publishers", json!({}))[0]["id"].take();
    ben.ask("entrust_account", json!({ "account": account, "publisher": publisher }));
    until_published_by(&owner, &account, &json!({ "by": "publisher", "name": "Office", "here": true }));
    set_secret(SECRETS[2]);
    expire_token(&x, "POST /2/tweets");
    let post = ada::write(&owner, &ada::content(&["Rye is back"]), &[&account]);
    ada::schedule(&owner, &post, 2).unwrap();
    ada::until_status(&owner, &post, "published");

    let export = owner.ask("export_organisation", json!({}));
    for folder in [export["path"].as_str().unwrap().as_ref(), server.data(), &owner.profile(), &ben.profile()] {
        assert!(holding(folder, &SECRETS).is_empty(), "{folder:?}");
    }

    owner.ask("remove_organisation_app", json!({ "network": "x" }));
    assert_eq!(connect(&ben, Some(true)).unwrap_err()["code"], "app_keys");
    let before = x.state().issued.len();
    expire_token(&x, "GET /2/users/me");
    owner.ask("check_account", json!({ "account": account }));
    assert!(x.state().issued.len() > before);
    until("the audit log has it all", PATIENCE, || {
        let log = owner.ask("list_audit", json!({ "before": null, "topic": null }))["lines"].take();
        let has = |what: &str, who: &str| {
            log.as_array().unwrap().iter().any(|line| line["what"] == what && line["who"] == who)
        };
        (has("app_saved", "Ada") && has("app_keys_fetched", "Ben") && has("app_removed", "Ada")).then_some(())
    });
}

#[test]
#[ignore = "full suite"]
fn reading_with_the_organisations_app_is_counted_at_the_full_price() {
    let Some(server) = TeamServer::start() else { return };
    let (owner, _ben) = bakery(&server);
    let x = X::start();
    point_at(&owner, &x);
    x.state().client_secret = Some(SECRETS[0].to_owned());
    owner.ask("save_organisation_app", x.keys());
    let now = testkit::scripted::now();
    for text in ["Rye", "Spelt"] {
        x.state().post_elsewhere(text, now - jiff::SignedDuration::from_hours(1));
    }
    connect(&owner, Some(true)).unwrap();
    // the account and two posts
    assert_eq!(owner.ask("collect_metrics", json!({}))["accounts"][0]["spent_mills"], 20);
}
