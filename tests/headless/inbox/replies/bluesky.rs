use serde_json::{Value, json};
use testkit::app_view::RealNetwork;
use testkit::http::{client, json as answer};
use testkit::servers::exceptions;
use testkit::{BlueskyPerson, Fault, until};

use super::{Computer, PATIENCE, arrives, ask, becomes, decide, reply, view};
use crate::{ada, servers_or_skip};

const POST: &str = "app.bsky.feed.post";

fn records(person: &BlueskyPerson, collection: &str) -> Vec<Value> {
    let request = client().get(format!("{}/xrpc/com.atproto.repo.listRecords", person.pds));
    let listed = answer(request.query(&[("repo", person.did.as_str()), ("collection", collection)]));
    listed["records"].as_array().unwrap().iter().map(|record| record["value"].clone()).collect()
}

fn computer(pds: &str, plc: &str) -> Computer {
    let computer = super::with_vault();
    let allowed = [exceptions(pds), exceptions(plc)].concat();
    let settings = json!({ "private_servers": allowed, "plc_directory": plc, "bluesky_server": pds });
    ask(&computer.app, "change_settings", json!({ "settings": settings }));
    computer
}

fn answers_and_moderates(Computer { app, .. }: &Computer, [author, ben]: &[BlueskyPerson; 2]) {
    let key = |record: &Value| record["uri"].as_str().unwrap().rsplit('/').next().unwrap().to_owned();
    let post = author.creates(POST, json!({ "text": "Rye is back." }));
    let other = author.creates(POST, json!({ "text": "So is spelt." }));
    let replied = ben.creates(POST, json!({ "text": "A reply", "reply": { "root": post, "parent": post } }));
    let mentioned = ben.mentions(author, "A mention");
    let embed = json!({ "$type": "app.bsky.embed.record", "record": other });
    let quoted = ben.creates(POST, json!({ "text": "A quote", "embed": embed }));
    let cases = [("reply", &post, &replied), ("mention", &mentioned, &mentioned), ("quote", &quoted, &quoted)];
    let [conversation, mention, _] = cases.map(|(kind, root, parent)| {
        let conversation = arrives(app, &format!("A {kind}"));
        assert_eq!(view(app, &conversation)["kind"], kind);
        reply(app, &conversation, kind);
        becomes(app, &conversation, "sent");
        let sent = records(author, POST).into_iter().filter(|record| record["text"] == kind);
        assert_eq!(
            sent.map(|record| record["reply"].clone()).collect::<Vec<_>>(),
            [json!({ "root": root, "parent": parent })]
        );
        conversation
    });
    assert_eq!(view(app, &conversation)["about"]["text"], "Rye is back.");

    ben.does("com.atproto.repo.deleteRecord", &json!({ "repo": ben.did, "collection": POST, "rkey": key(&mentioned) }));
    until("the deletion is noticed", PATIENCE, || {
        ask(app, "collect_inbox", json!({ "recheck": true }));
        super::form(app, &mention)["unavailable"].as_str().map(str::to_owned)
    });

    let gate = "app.bsky.feed.threadgate";
    let closed = json!({ "$type": gate, "post": post["uri"], "allow": [], "createdAt": "2026-01-01T00:00:00Z" });
    author.does(
        "com.atproto.repo.putRecord",
        &json!({ "repo": author.did, "collection": gate, "rkey": key(&post), "record": closed }),
    );
    let message = view(app, &conversation)["messages"][0]["id"].take();
    for (undo, count) in [(false, 1), (false, 1), (true, 0)] {
        for action in ["like", "hide", "block"] {
            ask(app, "act_on_message", json!({ "message": message, "action": action, "undo": undo }));
        }
        assert_eq!(["app.bsky.feed.like", "app.bsky.graph.block"].map(|kind| records(author, kind).len()), [count; 2]);
        let gate = records(author, gate).remove(0);
        assert_eq!((&gate["hiddenReplies"], &gate["allow"]), (&json!(vec![&replied["uri"]; count]), &json!([])));
    }
}

#[test]
#[ignore = "full suite"]
fn a_login_from_the_browser_answers_in_the_right_thread_and_moderates() {
    let (pds, _) = servers_or_skip!();
    let people = ["ada", "ben"].map(|name| BlueskyPerson::new(pds, name));
    pds.app_view.indexes(&people.each_ref());
    let computer = computer(&pds.url, &pds.plc);
    let request =
        json!({ "network": "bluesky", "server": pds.url, "handle": people[0].handle, "come_back": "loopback" });
    ada::connect_in_browser(&computer.app, request, &people[0].handle, testkit::people::PASSWORD).unwrap();
    answers_and_moderates(&computer, &people);
    assert_eq!(ask(&computer.app, "collect_inbox", json!({}))["accounts"][0]["problems"], json!([]));
    pds.app_view.assert_valid_inbox_answers("app.bsky.", 2);
}

#[test]
#[ignore = "full suite"]
fn notifications_come_from_the_real_app_view() {
    let Some(network) = RealNetwork::start() else { return };
    let people = ["ada", "ben"].map(|name| BlueskyPerson::at(&network.pds, name));
    let computer = computer(&network.pds, &network.plc);
    ada::connect_bluesky(&computer.app, &people[0]);
    answers_and_moderates(&computer, &people);
}

#[test]
#[ignore = "full suite"]
fn a_chat_is_answered_in_the_chat_and_never_repeated_automatically() {
    let (pds, _) = servers_or_skip!();
    let [author, ben] = ["ada", "ben"].map(|name| BlueskyPerson::new(pds, name));
    pds.app_view.sends_message(&ben, &author, "Before");
    let computer = computer(&pds.url, &pds.plc);
    let app = &computer.app;
    let account = ada::connect_bluesky(app, &author);
    assert_eq!(ask(app, "collect_inbox", json!({}))["accounts"][0]["problems"][0]["reconnect"], true);
    ada::sign_in(app, &author, &author.chat_password(), Some(&account)).unwrap();
    let conversation = arrives(app, "Before");
    pds.app_view.sends_message(&ben, &author, "After");
    assert_eq!(arrives(app, "After"), conversation);
    assert_eq!(view(app, &conversation)["author"]["handle"], ben.handle);

    // longer than a post may be, and the same both times: the first must not be taken for the second
    let text = format!("{} {}", ben.did, "rye".repeat(200));
    let fail_once = |fault| {
        let text = text.clone();
        pds.proxy.fault(fault, 1, move |asked| asked.line.contains("sendMessage") && asked.text.contains(&text))
    };
    let lost = fail_once(Fault::AnswerLost);
    reply(app, &conversation, &text);
    becomes(app, &conversation, "sent");
    let repeated = reply(app, &conversation, &text);
    assert_eq!(repeated["state"], "sent");
    fail_once(Fault::NeverArrives);
    ask(
        app,
        "reply_to_conversation",
        json!({ "conversation": conversation, "text": text, "revision": repeated["revision"] }),
    );
    let unconfirmed = becomes(app, &conversation, "unconfirmed");
    assert_eq!((lost.count(), pds.app_view.chat(&author, &ben).len()), (1, 3));
    decide(app, &unconfirmed, "retry");
    becomes(app, &conversation, "sent");
    assert_eq!(pds.app_view.chat(&author, &ben), ["Before", "After", &text, &text]);
    assert_eq!(author.posts().len(), 0);
    ask(app, "collect_inbox", json!({}));
    assert_eq!(view(app, &conversation)["messages"].as_array().unwrap().len(), 4);
    pds.app_view.assert_valid_inbox_answers("chat.bsky.", 4);
}

#[test]
fn a_group_chat_names_its_members_and_a_new_one_stops_a_reply() {
    let (pds, _) = servers_or_skip!();
    let [author, ben, cleo, dan] = ["ada", "ben", "cleo", "dan"].map(|name| BlueskyPerson::new(pds, name));
    pds.app_view.joins_chat([&author, &ben], &cleo);
    pds.app_view.sends_message(&ben, &author, "Share a stall?");
    let Computer { app, .. } = &computer(&pds.url, &pds.plc);
    ada::sign_in(app, &author, &author.chat_password(), None).unwrap();
    let conversation = arrives(app, "stall");
    assert_eq!(super::form(app, &conversation)["readers"]["people"], json!([ben.handle, cleo.handle]));

    pds.app_view.joins_chat([&author, &ben], &dan);
    reply(app, &conversation, "Gladly");
    let stopped = becomes(app, &conversation, "failed");
    assert!(stopped["reason"].as_str().unwrap().contains("joined the group"), "{stopped}");
    assert_eq!(super::form(app, &conversation)["readers"]["people"], json!([ben.handle, cleo.handle, dan.handle]));
    decide(app, &stopped, "retry");
    becomes(app, &conversation, "sent");
    assert_eq!(pds.app_view.chat(&author, &ben), ["Share a stall?", "Gladly"]);
}

#[test]
fn a_lost_reply_is_not_repeated_once_the_person_has_written_again() {
    let (pds, _) = servers_or_skip!();
    let [author, ben] = ["ada", "ben"].map(|name| BlueskyPerson::new(pds, name));
    pds.app_view.indexes(&[&author, &ben]);
    let Computer { app, .. } = &computer(&pds.url, &pds.plc);
    ada::connect_bluesky(app, &author);
    let order = ben.mentions(&author, "One cake");
    let conversation = arrives(app, "One cake");
    let text = format!("Booked for {}", ben.did);
    let words = text.clone();
    let lost = pds.proxy.fault(Fault::NeverArrives, u32::MAX, move |asked| asked.text.contains(&words));
    let queued = reply(app, &conversation, &text);
    until("a request is lost", PATIENCE, || (lost.count() > 0).then_some(()));
    let mention = json!([{ "$type": "app.bsky.richtext.facet#mention", "did": author.did }]);
    let facets = json!([{ "index": { "byteStart": 0, "byteEnd": 4 }, "features": mention }]);
    ben.creates(
        POST,
        json!({ "text": "@ada Cancel that", "facets": facets, "reply": { "root": order, "parent": order } }),
    );
    assert_eq!(arrives(app, "Cancel that"), conversation);
    becomes(app, &conversation, "unconfirmed");
    let log = ask(app, "get_job_log", json!({ "job": queued["job"] })).to_string();
    assert!(log.contains("A new message arrived"), "{log}");
}
