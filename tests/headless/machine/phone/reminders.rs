//! Manual posts of a connected account.

use domain::network::Network;
use domain::publishing_service::Service;
use testkit::TeamServer;
use testkit::services::ServiceServer;

use super::telegram::Bot;
use super::*;
use crate::machine::alarms::connect;
use crate::teams::bakery;

fn remind(app: &impl Program, account: &Value, ahead_s: i64) -> String {
    let mut content = ada::content(&["Rye with music"]);
    content["options"] = json!({ "telegram": { "remind_me": "yes" } });
    let post = ada::write(app, &content, &[account.as_str().unwrap()]);
    ada::schedule(app, &post, ahead_s).unwrap();
    post
}

#[test]
fn a_reminder_is_handed_over_however_late_and_never_sent() {
    let (_folder, _ground, clock, app) = ada::start();
    ada::make_vault(&app);
    let (network, account) = connect(&app);
    let post = remind(&app, &account, 600);
    clock.sleep_through(5 * HOUR);
    ada::until_status(&app, &post, "your_turn");
    let decision = json!({ "decision": "it_is_there", "url": "" });
    ask(&app, "decide_job", json!({ "job": job(&app, &post)["id"], "decision": decision }));
    ada::until_status(&app, &post, "published");
    assert!(network.state().posts.is_empty());
}

#[test]
#[ignore = "full suite"]
fn in_a_team_it_reaches_the_phone_of_whoever_scheduled_it() {
    let Some(server) = TeamServer::start() else { return };
    let (owner, ben) = bakery(&server);
    let (network, account) = connect(&owner);
    owner.settles();
    ben.settles();
    let phone = Bot::start(&ben, 0);
    let post = remind(&ben, &account, 0);
    until("Ben has it", ada::LONG, || is_on_phone(&ben, &post).then_some(()));
    assert!(phone.lock().unwrap().has("Rye with music"));
    owner.reads(&post, "Rye with music");
    ada::until_status(&owner, &post, "your_turn");
    assert!(network.state().posts.is_empty());
}

#[test]
#[ignore = "full suite"]
fn a_post_on_a_colleagues_phone_stays_manual_when_the_account_is_connected() {
    let Some(server) = TeamServer::start() else { return };
    let (owner, mut ben) = bakery(&server);
    let account = ada::add_manual(&owner, "linkedin", "bakery");
    owner.settles();
    ben.settles();
    Bot::start(&ben, 0);
    let post = plan(&ben, &account, "Rye", &[], 3_600);
    ben.settles();
    ask(&ben, "send_to_phone", json!({ "job": job(&ben, &post)["id"] }));
    ben.settles();
    ben.closes();

    let service = ServiceServer::start(Service::Zernio);
    crate::services::allow(&owner, &service);
    let mut request = service.connection(&[Network::LinkedIn]);
    request["reconnect"] = account;
    ask(&owner, "connect_service", request);
    ask(&owner, "sync_remote_schedule", json!({}));
    assert!(service.posts().is_empty());
    assert_eq!(ask(&owner, "get_automatic_publishing", json!({}))["kept_manual"][0]["reason"], "handed_out");
}
