use domain::network::Network;
use domain::publishing_service::Service;
use serde_json::{Value, json};
use testkit::platforms::{self, Platform};
use testkit::services::ServiceServer;

use super::Fixture;
use crate::ada;
use crate::teams::{Laptop, joins};

fn switch(server: &ServiceServer, network: Network, account: &str) -> Value {
    let mut request = server.connection(&[network]);
    request["reconnect"] = json!(account);
    request
}

fn manual(f: &Fixture, network: Network, handle: &str) -> String {
    let request = json!({ "network": network, "handle": handle, "url": "", "premium": false });
    f.ask("add_by_hand", request)["account"].as_str().unwrap().to_owned()
}

#[test]
fn an_account_keeps_its_schedule_and_figures_through_every_switch() {
    let (f, postiz, network) = (Fixture::new(Service::Buffer), ServiceServer::start(Service::Postiz), Network::Threads);
    super::allow(&f.app, &postiz);
    (f.server.state().channels, postiz.state().channels) = (vec![network], vec![network]);
    let account = manual(&f, network, "Our shop");
    let later = f.schedule(&account, &ada::content(&["Later"]));

    f.ask("connect_service", switch(&f.server, network, &account));
    let text = "Rye and spelt are fresh from the oven";
    let first = f.send(&account, &ada::content(&[text]));
    f.ends(&first, "published");
    f.ask("collect_metrics", json!({}));
    f.ask("set_remote_scheduling", json!({ "account": account, "enabled": true }));
    f.ask("sync_remote_schedule", json!({}));
    assert_eq!(f.server.posts().len(), 2);

    // the network knows the same post under another id and link
    let threads = Platform::start(network);
    let (id, at) = ("1".to_owned(), f.server.posts()[0].due_at);
    let same = platforms::Post {
        id: id.clone(),
        text: text.to_owned(),
        parent: String::new(),
        fields: json!({}),
        at,
        is_public: true,
    };
    threads.state().posts.insert(id, same);
    crate::platforms::set_up(&f.app, &threads);
    let flow = f.ask("start_connect", json!({ "network": network, "reconnect": account }));
    f.ask("paste_callback", json!({ "url": platforms::approve(flow["url"].as_str().unwrap()) }));
    assert_eq!(
        f.ask("connect_progress", json!({ "flow": flow["flow"] })),
        json!({ "state": "done", "account": account })
    );
    assert_eq!(f.server.posts().len(), 1, "the scheduled post was taken back");
    f.ask("collect_metrics", json!({}));
    let totals = f.totals();
    assert_eq!(totals["posts"], 1);
    let answer = format!("{:?}", f.app.call("take_down_post", json!({ "post": first })));
    assert!(answer.contains("Delete this one on Threads"), "{answer}");

    f.ask("connect_service", switch(&postiz, network, &account));
    f.ask("switch_to_manual", json!({ "account": account }));
    assert_eq!(manual(&f, network, "bakery"), account, "it can be edited like any manual account");
    f.ask("connect_service", switch(&postiz, network, &account));
    f.ask("collect_metrics", json!({}));
    assert_eq!(f.totals()["figures"], totals["figures"]);
    f.pass(1_800);
    f.ends(&later, "published");
    assert_eq!((postiz.posts().len(), f.server.posts().len(), threads.posts_with("Later").len()), (1, 1, 0));
}

#[test]
fn a_switch_that_would_misdirect_or_break_a_post_changes_nothing() {
    let f = Fixture::new(Service::Postiz);
    let (other, account) = (manual(&f, Network::Instagram, "butcher"), manual(&f, Network::X, "bakery"));
    f.connect(Network::Instagram);
    f.schedule(&account, &ada::content(&[&format!("Sourdough https://example.com/{}", "a".repeat(280))]));
    let before = f.ask("list_accounts", json!({}));
    for (network, account, words) in [
        (Network::Instagram, &other, "already connected"),
        (Network::X, &account, "Sourdough"),
        (Network::LinkedIn, &account, "account"),
    ] {
        let failure = f.app.call("connect_service", switch(&f.server, network, account)).unwrap_err();
        assert!(failure.message.contains(words), "{failure:?}");
    }
    assert_eq!(f.ask("list_accounts", json!({})), before);
}

#[test]
#[ignore = "full suite"]
fn a_team_publishes_and_switches_on_the_computer_that_has_the_key() {
    let Some(team) = testkit::TeamServer::start() else { return };
    let [owner, colleague] = ["Ada", "Ben"].map(|name| Laptop::new(name, &team));
    owner.registers(&team);
    owner.ask("found_team", json!({ "server": team.origin, "name": "Bakery" }));
    colleague.registers(&team);
    joins(&owner, &colleague, &team, "administrator");
    let [buffer, postiz] = [Service::Buffer, Service::Postiz].map(ServiceServer::start);
    super::allow(&owner, &buffer);
    super::allow(&owner, &postiz);
    let connected = owner.ask("connect_service", buffer.connection(&[Network::X]));
    let account = connected[0]["account"].as_str().unwrap();
    owner.ask("connect_service", switch(&postiz, Network::X, account));
    owner.settles();
    colleague.settles();
    assert_eq!(colleague.ask("list_accounts", json!({}))[0]["account"]["profile"]["remote_id"], "postiz:x");
    let refusal = colleague.inside().call("switch_to_manual", json!({ "account": account })).unwrap_err();
    assert!(refusal.message.contains("colleague's computer"), "{refusal:?}");

    let post = ada::write(&colleague, &ada::content(&["Rye"]), &[account]);
    let read = colleague.ask("get_post", json!({ "post": post }))["post"]["version"].take();
    colleague.ask("publish_now", json!({ "post": post, "read": read }));
    colleague.settles();
    owner.settles();
    ada::until_status(&owner, &post, "published");
    assert_eq!((buffer.posts().len(), postiz.posts().len()), (0, 1));
}
