use std::time::Duration;

use serde_json::{Value, json};
use testkit::gotosocial::GoToSocial;
use testkit::model::ScriptedModel;
use testkit::{Fault, until};

use super::{
    Computer, PATIENCE, arrives, ask, becomes, cleo_reads, cleo_writes, decide, form, last_reply, reply, view,
};
use crate::{ada, servers_or_skip};

/// Also returns the conversation, and the id of its status.
pub(super) fn asked(server: &GoToSocial, visibility: &str) -> (Computer, Value, Value) {
    let computer = super::with_vault();
    server.connect(|command, body| ask(&computer.app, command, body));
    let status = cleo_writes(server, "Any rye today?", visibility, &Value::Null);
    let conversation = arrives(&computer.app, "Any rye");
    (computer, conversation, status)
}

#[test]
fn a_reply_has_the_audience_and_the_warning_of_its_message() {
    let (server, computer) = (GoToSocial::start(), super::with_vault());
    let app = &computer.app;
    server.connect(|command, body| ask(app, command, body));
    for (theirs, ours) in [("direct", "direct"), ("private", "private"), ("local", "direct"), ("unlisted", "unlisted")]
    {
        let sent = json!({ "author": theirs, "status": format!("@ada {theirs}?"), "visibility": theirs, "spoiler_text": "Food" });
        let status = server.state().publish(sent);
        let conversation = arrives(app, &format!("{theirs}?"));
        let count = ask(app, "check_reply", json!({ "conversation": conversation, "text": "Yes" }));
        assert_eq!(count["used"], format!("Food@{theirs} Yes").len());
        if ours != "unlisted" {
            let leak = app.call("reply_to_conversation", json!({ "conversation": conversation, "text": "Ask,@dan" }));
            assert!(leak.unwrap_err().message.contains("@dan would let them read"));
        }
        reply(app, &conversation, "Yes");
        becomes(app, &conversation, "sent");
        let sent = server.state().readable_by(theirs).pop().unwrap();
        let got = ["status", "visibility", "spoiler_text", "in_reply_to_id"].map(|field| &sent[field]);
        assert_eq!(json!(got), json!([format!("@{theirs} Yes"), ours, "Food", status["id"]]));
    }
    assert_eq!(cleo_reads(&server), ["@unlisted Yes"]);
}

#[test]
fn replies_survive_a_restart_go_out_in_order_and_are_never_posts() {
    let server = GoToSocial::start();
    let (computer, conversation, _) = asked(&server, "public");
    ask(&computer.app, "set_publishing", json!({ "paused": true }));
    let [first, ..] = ["One", "Two", "Three"].map(|text| reply(&computer.app, &conversation, text)["reply"].take());
    decide(&computer.app, &last_reply(&computer.app, &conversation), "cancel");
    computer.clock.sleep_through(Duration::from_secs(2 * 3_600));
    let computer = super::restart(computer);
    let app = &computer.app;
    assert_eq!(form(app, &conversation)["draft"]["text"], "@cleo Three");

    let mut draft = ask(app, "get_post", json!({ "post": first }))["post"]["draft"].take();
    assert!(app.call("create_post", json!({ "draft": draft })).unwrap_err().message.contains("is a reply"));
    draft["reply_to"] = Value::Null;
    let edit = app.call("edit_draft", json!({ "post": first, "read": 1, "draft": draft }));
    assert!(edit.unwrap_err().message.contains("is a reply"));

    ask(app, "set_publishing", json!({ "paused": false }));
    becomes(app, &conversation, "sent");
    assert_eq!(cleo_reads(&server), ["@cleo One", "@cleo Two"]);
    ask(app, "collect_metrics", json!({}));
    for command in ["list_posts", "list_trash", "get_today", "get_insights"] {
        let request = if command == "list_posts" { json!({ "filter": {}, "limit": 50 }) } else { json!({}) };
        let shown = ask(app, command, request).to_string();
        assert!(!shown.contains("@cleo"), "{command}: {shown}");
    }
    ask(app, "erase_conversation", json!({ "conversation": conversation }));
    assert!(!format!("{:?}", app.call("get_post", json!({ "post": first }))).contains("cleo"));
}

#[test]
fn a_refused_reply_keeps_its_text_and_reopens_the_conversation() {
    let server = GoToSocial::start();
    let (computer, conversation, status) = asked(&server, "public");
    let app = &computer.app;
    let read = view(app, &conversation)["revision"].take();
    let second = cleo_writes(&server, "Or spelt?", "public", &status);
    assert_eq!(arrives(app, "Or spelt"), conversation);
    for (text, revision, why) in [("Yes".to_owned(), read, "has changed"), ("a".repeat(499), Value::Null, "500")] {
        let request = json!({ "conversation": conversation, "text": text, "revision": revision });
        let refusal = app.call("reply_to_conversation", request).unwrap_err().message;
        assert!(refusal.contains(why), "{refusal}");
        assert_eq!(form(app, &conversation)["draft"]["text"], text);
    }
    ask(app, "set_publishing", json!({ "paused": true }));
    reply(app, &conversation, "Both");
    assert_eq!(view(app, &conversation)["state"], "waiting");
    server.state().statuses.remove(second.as_str().unwrap());
    ask(app, "set_publishing", json!({ "paused": false }));
    assert!(!computer.ground.desktop.notice("A reply was not sent").body.contains("Both"));
    assert_eq!(view(app, &conversation)["state"], "open");
    assert_eq!(ask(app, "list_replies", json!({}))["replies"][0]["text"], "@cleo Both");
    assert_eq!(cleo_reads(&server), [""; 0]);
}

#[test]
fn a_lost_answer_is_looked_up_on_a_server_that_ignores_keys() {
    let (server, proxy) = GoToSocial::behind_proxy();
    let (computer, conversation, _) = asked(&server, "direct");
    let lost = proxy.fault(Fault::AnswerLost, 1, |asked| asked.line.starts_with("POST /api/v1/statuses"));
    reply(&computer.app, &conversation, "Yes");
    becomes(&computer.app, &conversation, "sent");
    assert_eq!((lost.count(), cleo_reads(&server)), (1, vec!["@cleo Yes".to_owned()]));
}

#[test]
fn many_notifications_are_read_without_gaps() {
    let (server, computer) = (GoToSocial::start(), super::with_vault());
    server.connect(|command, body| ask(&computer.app, command, body));
    for total in [90, 180] {
        for number in total - 90..total {
            server.state().publish(json!({ "author": format!("fan{number}"), "status": "@ada Hello" }));
        }
        ask(&computer.app, "collect_inbox", json!({}));
        assert_eq!(ask(&computer.app, "get_inbox_summary", json!({}))["open"], total);
    }
}

#[test]
fn liking_and_blocking_can_be_undone_and_old_scopes_ask_to_reconnect() {
    let server = GoToSocial::start();
    let (computer, conversation, status) = asked(&server, "public");
    let app = &computer.app;
    let message = view(app, &conversation)["messages"][0]["id"].take();
    let act = |action: &str, undo: bool| {
        app.call("act_on_message", json!({ "message": message, "action": action, "undo": undo }))
    };
    for (action, undo) in [("like", false), ("block", false), ("block", true)] {
        act(action, undo).unwrap();
    }
    assert_eq!(server.state().actions, [format!("favourite {}", status.as_str().unwrap())]);
    assert!(act("hide", false).unwrap_err().message.contains("doesn’t offer"));
    server.state().scopes = Some("read:accounts read:statuses write:statuses write:media".to_owned());
    assert!(act("like", true).unwrap_err().message.contains("Reconnect"));
    assert_eq!(view(app, &conversation)["messages"][0]["liked"], true);
    assert_eq!(ask(app, "collect_inbox", json!({}))["accounts"][0]["problems"][0]["reconnect"], true);
    reply(app, &conversation, "This still works");
    becomes(app, &conversation, "sent");
}

#[test]
fn saved_replies_and_the_assistant_offer_text_and_send_nothing() {
    let (server, model) = (GoToSocial::start(), ScriptedModel::start());
    let (computer, conversation, _) = asked(&server, "public");
    let app = &computer.app;
    let text = json!({ "kind": "reply", "name": "Thanks", "parts": ["Thanks, {name}! {account}"], "persona": null });
    ask(app, "save_snippet", json!({ "text": text }));
    assert_eq!(form(app, &conversation)["saved_replies"][0]["text"], "Thanks, cleo! ada");
    let request =
        ask(app, "get_chat_request", json!({ "command": { "draft_reply": { "conversation": conversation } } }));
    assert!(request["text"].as_str().unwrap().contains("Any rye today?"));
    let answer = crate::assistant::pasting::chat_reply(&request, &["Thanks for asking."]);
    let pasted = ask(app, "draft_reply", json!({ "conversation": conversation, "answer": answer }));
    assert_eq!(pasted["suggestions"][0]["text"], "Thanks for asking.");
    ask(app, "choose_model", json!({ "url": model.url(), "model": "tiny" }));
    model.will_say(&["Thanks for asking about the rye."; 3]);
    let drafted = ask(app, "draft_reply", json!({ "conversation": conversation }));
    assert_eq!(drafted["suggestions"][0]["text"], "Thanks for asking about the rye.");
    assert!(model.take_requests().iter().any(|request| request.json().to_string().contains("Any rye today?")));
    assert_eq!(last_reply(app, &conversation), Value::Null);
}

#[test]
fn a_direct_reply_with_an_image_reaches_the_test_server_and_the_conversation_goes_on() {
    let (_, mastodon) = servers_or_skip!();
    let computer = super::with_vault();
    let app = &computer.app;
    ada::allow(app, testkit::servers::servers().unwrap().0, &mastodon.url);
    ada::connect_in_browser(app, ada::mastodon_request(&mastodon.url, None), "ada", "").unwrap();
    let words = format!("Order {}.", testkit::people::unique());
    let question = mastodon.ben_posts(&json!({ "status": format!("@ada {words}"), "visibility": "direct" }));
    let conversation = arrives(app, &words);
    let image = ada::import(app, "rye.png", &testkit::picture::png(40, 30, 1)).unwrap();
    let images = json!([{ "media": image["id"], "alt": "A loaf" }]);
    ask(app, "reply_to_conversation", json!({ "conversation": conversation, "text": words, "images": images }));
    until("the reply is a message", PATIENCE, || (view(app, &conversation)["answered"] == true).then_some(()));
    let sent = mastodon.statuses_with(&words);
    assert_eq!(
        (sent.len(), &sent[0]["visibility"], &sent[0]["in_reply_to_id"]),
        (1, &json!("direct"), &question["id"])
    );
    assert_eq!(sent[0]["media_attachments"][0]["description"], "A loaf");
    let thanks = format!("Thanks. {words}");
    mastodon.ben_posts(
        &json!({ "status": format!("@ada {thanks}"), "visibility": "direct", "in_reply_to_id": sent[0]["id"] }),
    );
    assert_eq!(arrives(app, &thanks), conversation);
}
