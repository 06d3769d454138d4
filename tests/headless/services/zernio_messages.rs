//! Direct messages on Instagram and Facebook through Zernio.

use domain::job::{DAY_S, plus};
use domain::network::Network;
use domain::publishing_service::Service;
use jiff::Timestamp;
use serde_json::{Value, json};
use testkit::services::Chats;
use testkit::{Fault, scripted, until};

use super::Fixture;
use super::one_key::{approve, key, sign_in};
use super::zernio::{assert_follows_the_specification, requests, with_files};
use crate::ada::LONG;
use crate::inbox::{collect, find};
use crate::metrics::texts;

const HOUR_S: i64 = 60 * 60;

fn ago(seconds: i64) -> Timestamp {
    plus(scripted::now(), -seconds)
}

/// `prepare` runs first, because the inbox may be read as soon as the account is connected.
fn connected(network: Network, prepare: impl FnOnce(&mut Chats)) -> (Fixture, String) {
    let f = Fixture::new(Service::Zernio);
    f.server.state().channels = vec![network];
    prepare(&mut f.server.state().zernio.chats);
    let account = f.connect(network);
    collect(&f.app);
    (f, account)
}

fn listed(f: &Fixture) -> usize {
    f.ask("list_conversations", json!({}))["conversations"].as_array().unwrap().len()
}

#[test]
fn every_page_and_late_history_arrive_and_only_new_messages_are_news() {
    let network = Network::Instagram;
    let (f, _) = connected(network, |chats| {
        for number in 1..=7 {
            chats.add(network, &format!("guest{number}"), &format!("Table {number}?")).at = ago(number * HOUR_S);
            chats.add(network, "hannah", &format!("Bouquet {number}")).at = ago(DAY_S - number * 60);
        }
        chats.add(network, "forgotten", "Long ago").at = ago(100 * DAY_S);
    });
    assert_eq!(listed(&f), 8);
    let hannah = || find(&f.app, "bouquet");
    assert_eq!(
        json!([hannah()["kind"], hannah()["author"]["name"], hannah()["message_count"]]),
        json!(["direct", "hannah", 7])
    );

    f.server.state().zernio.chats.add(network, "ben", "Copied late").at = ago(2 * DAY_S);
    f.server.state().zernio.chats.add(network, "hannah", "Hello first").at = ago(2 * DAY_S);
    f.pass(16 * 60);
    collect(&f.app);
    assert_eq!(find(&f.app, "copied")["messages"][0]["backfill"], true);
    assert_eq!(
        json!([hannah()["messages"][0]["text"], hannah()["messages"][0]["backfill"]]),
        json!(["Hello first", true])
    );

    f.server.state().zernio.chats.add(network, "hannah", "Like these").attachments = 2;
    collect(&f.app);
    let new = hannah()["messages"][8].take();
    assert_eq!(json!([new["backfill"], new["attachments"], new["public"]]), json!([false, 2, false]));
    assert_eq!(new["url"], "https://instagram.example/direct/hannah");
    f.server.state().zernio.chats.add(network, "hannah", "Sent from my phone").is_own = true;
    collect(&f.app);
    assert_eq!(hannah()["state"], "waiting");

    let reads = requests(&f, "GET", "/messages");
    collect(&f.app);
    assert_eq!(requests(&f, "GET", "/messages"), reads, "an unchanged conversation isn't read again");
    f.server.state().zernio.chats.messages.iter_mut().for_each(|one| one.is_unsent = one.text == "Like these");
    f.ask("collect_inbox", json!({ "recheck": true }));
    assert!(!hannah().to_string().contains("Like these"));
    assert_follows_the_specification(&f);
}

#[test]
fn a_reply_goes_out_once_privately_and_only_within_a_day() {
    for network in [Network::Instagram, Network::Facebook] {
        let (f, _) = connected(network, |chats| {
            chats.add(network, "hannah", "How much is a bouquet?").at = ago(HOUR_S);
            chats.add(network, "ben", "Do you deliver?").at = ago(23 * HOUR_S);
        });
        let waiting = || f.ask("list_unanswered", json!({}))["messages"]["first"].take();
        let time = |value: &Value| value.as_str().unwrap().parse::<Timestamp>().unwrap();
        let first = waiting()[0].take();
        assert_eq!(first["conversation"]["text"], "Do you deliver?", "its time runs out first");
        assert_eq!(time(&first["reply_until"]), plus(time(&first["conversation"]["at"]), DAY_S));

        let shown = || find(&f.app, "bouquet");
        let lost = f.server.proxy.fault(Fault::AnswerLost, 1, |asked| asked.text.contains("From 80 pounds"));
        f.ask("reply_to_conversation", json!({ "conversation": shown()["id"], "text": "From 80 pounds" }));
        until("the reply is confirmed", LONG, || (shown()["replies"][0]["state"] == "sent").then_some(()));
        collect(&f.app);
        assert_eq!(texts(&shown()["messages"]), ["How much is a bouquet?", "From 80 pounds"]);
        let sent = f.server.state().zernio.chats.messages.split_off(2);
        assert_eq!((lost.count(), sent.len(), sent[0].person.as_str()), (1, 1, "hannah"));
        assert!(f.server.state().zernio.comments.is_empty() && f.server.posts().is_empty());
        assert_eq!(waiting().as_array().unwrap().len(), 1);

        f.pass(2 * 60 * 60);
        let late = json!({ "conversation": first["conversation"]["id"], "text": "Yes" });
        assert!(f.app.call("reply_to_conversation", late).unwrap_err().message.contains("time limit"));
        assert_eq!(requests(&f, "POST", "/messages"), 1);
        if network == Network::Facebook {
            assert_follows_the_specification(&f);
        }
    }
}

#[test]
fn today_puts_questions_first_and_leaves_out_thanks_for_an_answer() {
    let network = Network::Instagram;
    let (f, _) = connected(network, |chats| {
        chats.add(network, "pedro", "Are you open?").at = ago(6 * HOUR_S);
        let answer = chats.add(network, "pedro", "Until six.");
        answer.is_own = true;
        answer.at = ago(5 * HOUR_S);
        chats.add(network, "pedro", "Thank you so much, I love it!").at = ago(4 * HOUR_S);
        chats.add(network, "sofia", "Thank you so much, I love it!").at = ago(3 * HOUR_S);
        chats.add(network, "hannah", "How much is a cake?").at = ago(HOUR_S);
    });
    let first = f.ask("list_unanswered", json!({}))["messages"]["first"].take();
    let names = first.as_array().unwrap().iter().map(|one| &one["conversation"]["author"]["name"]);
    assert_eq!(json!(Vec::from_iter(names)), json!(["hannah", "sofia"]));
}

#[test]
fn a_login_without_messages_is_offered_a_sign_in_and_keeps_its_comments_meanwhile() {
    let network = Network::Instagram;
    let (f, account) = connected(network, |chats| {
        chats.lacks_permission = true;
        chats.add(network, "hannah", "How much is a bouquet?").at = ago(HOUR_S);
    });
    let asks_to_reconnect = || {
        let check = f.ask("check_connection", json!({ "account": account }));
        let permissions = check["findings"].as_array().unwrap().iter().filter(|one| one["topic"] == "permissions");
        assert_eq!(permissions.count(), 1, "{check:#}");
        assert_eq!(check.to_string().contains("no further permissions"), check["needs_reconnect"] == false);
        (check["needs_reconnect"] == true, check.to_string().matches("allow messages").count())
    };
    assert_eq!(asks_to_reconnect(), (true, 1));
    f.ends(&f.send(&account, &with_files("Tulips", &[&f.image()], &json!({}))), "published");
    f.server.comment(&f.server.posts()[0].id, "cleo", "Any roses?");
    let problems = || collect(&f.app)["accounts"][0]["problems"].take();
    let offer = problems();
    assert!(offer[0]["reconnect"] == true && texts(&offer)[0].contains("direct messages"), "{offer}");
    assert_eq!((listed(&f), find(&f.app, "roses")["kind"].take()), (1, json!("reply")));
    assert_eq!(asks_to_reconnect(), (true, 1));

    f.ask("save_service_key", key(&f.server, testkit::services::KEY));
    assert_eq!(approve(&f.app, &f.server, sign_in("instagram", &json!(account)))["account"], account);
    assert_eq!((problems(), asks_to_reconnect()), (json!([]), (false, 0)));
    assert_eq!(find(&f.app, "bouquet")["messages"][0]["backfill"], true);

    f.server.state().zernio.chats.lacks_permission = true;
    assert_eq!(asks_to_reconnect(), (true, 1), "before the inbox has noticed");
    f.server.state().zernio.chats.lacks_permission = false;
    f.server.state().zernio.chats.lacks_inbox = true;
    let plan = problems();
    assert!(plan[0]["reconnect"] == false && texts(&plan)[0].contains("Zernio plan"), "{plan}");
    assert_eq!(plan.as_array().unwrap().len(), 1);
    f.ends(&f.send(&account, &with_files("Peonies", &[&f.image()], &json!({}))), "published");
}
