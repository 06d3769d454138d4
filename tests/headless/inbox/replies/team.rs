//! Ada owns the bakery and has the login. Ben is a creator.

use std::time::{Duration, Instant};

use serde_json::{Value, json};
use testkit::gotosocial::GoToSocial;
use testkit::{Fault, TeamServer};

use super::{arrives, becomes, cleo_reads, cleo_writes, decide, form, last_reply, reply, view};
use crate::ada::Program as _;
use crate::teams::{Laptop, bakery};

fn connected(team: &TeamServer) -> (Laptop, Laptop, GoToSocial) {
    let ((ada, ben), server) = (bakery(team), GoToSocial::start());
    server.connect(|command, body| ada.ask(command, body));
    ada.settles();
    ben.settles();
    (ada, ben, server)
}

#[test]
#[ignore = "full suite"]
fn of_two_members_one_answers_and_the_other_keeps_their_text() {
    let Some((team, proxy)) = TeamServer::start_behind_a_proxy() else { return };
    let (ada, ben, server) = connected(&team);
    let status = cleo_writes(&server, "Any rye?", "public", &Value::Null);
    let [conversation, _] = [&ada, &ben].map(|member| arrives(member, "Any rye?"));
    let revision = view(&ada, &conversation)["revision"].take();
    let request = json!({ "conversation": conversation, "text": "Yes", "revision": revision });
    let began = Instant::now();
    let results = std::thread::scope(|scope| {
        let (request, members) = (&request, [&ada, &ben]);
        members
            .map(|one| scope.spawn(move || one.call("reply_to_conversation", request.clone())))
            .map(|call| call.join().unwrap())
    });
    match &results {
        [Ok(_), Err(_)] => assert_eq!(form(&ben, &conversation)["draft"]["text"], "Yes"),
        [Err(_), Ok(_)] => assert_eq!(form(&ada, &conversation)["draft"]["text"], "Yes"),
        // a command waits three seconds for the server, and a later refusal is shown in the conversation
        [Ok(_), Ok(_)] if began.elapsed() >= Duration::from_secs(3) => {
            ada.settles();
            ben.settles();
            let loser = if last_reply(&ada, &conversation)["state"] == "failed" { &ada } else { &ben };
            decide(loser, &becomes(loser, &conversation, "failed"), "cancel");
            assert_eq!(form(loser, &conversation)["draft"]["text"], "@cleo Yes");
        }
        both => panic!("{both:?}"),
    }
    becomes(&ben, &conversation, "sent");
    assert_eq!(cleo_reads(&server), ["@cleo Yes"]);

    // now Ben's reply reaches the server only after Ada's
    cleo_writes(&server, "And spelt?", "public", &status);
    let [conversation, _] = [&ada, &ben].map(|member| arrives(member, "And spelt?"));
    proxy.fault(Fault::NeverArrives, u32::MAX, |asked| asked.text.contains("Sold out"));
    assert_eq!(reply(&ben, &conversation, "Sold out")["state"], "queued");
    reply(&ada, &conversation, "Tomorrow");
    becomes(&ada, &conversation, "sent");
    proxy.heal();
    ben.settles();
    let stopped = becomes(&ben, &conversation, "failed");
    assert!(stopped["reason"].as_str().unwrap().contains("answered first"), "{stopped}");
    decide(&ben, &stopped, "cancel");
    assert_eq!(form(&ben, &conversation)["draft"]["text"], "@cleo Sold out");
    assert_eq!(cleo_reads(&server), ["@cleo Yes", "@cleo Tomorrow"]);
}

#[test]
fn a_direct_reply_reaches_only_members_with_that_right() {
    let Some(team) = TeamServer::start() else { return };
    let (ada, ben, server) = connected(&team);
    cleo_writes(&server, "My order?", "direct", &Value::Null);
    let conversation = arrives(&ada, "My order?");
    let sent = reply(&ada, &conversation, "On its way");
    becomes(&ada, &conversation, "sent");
    let ben_has_it = || {
        ada.settles();
        ben.settles();
        [("get_post", json!({ "post": sent["reply"] })), ("get_job_log", json!({ "job": sent["job"] }))]
            .map(|(command, body)| ben.call(command, body).is_ok())
    };
    assert_eq!(ben_has_it(), [false; 2]);

    ada.ask("save_role", json!({ "name": "Support", "permissions": ["inbox", "direct_messages"] }));
    let role = ada.team()["roles"][0]["id"].take();
    ada.ask("change_member", json!({ "person": ben.team()["me"], "role": { "own": role }, "personas": "all" }));
    assert_eq!(ben_has_it(), [true; 2]);
    ben.ask("collect_inbox", json!({}));
    let revision = view(&ben, &conversation)["revision"].take();
    ben.ask("reply_to_conversation", json!({ "conversation": conversation, "text": "Today", "revision": revision }));
    becomes(&ben, &conversation, "sent");
    assert_eq!(cleo_reads(&server), ["@cleo On its way", "@cleo Today"]);

    ada.ask("save_role", json!({ "role": role, "name": "Support", "permissions": ["inbox"] }));
    assert_eq!(ben_has_it(), [false; 2]);
}

#[test]
#[ignore = "full suite"]
fn a_reply_waits_for_approval_and_a_new_message_stops_it() {
    let Some(team) = TeamServer::start() else { return };
    let (ada, ben, server) = connected(&team);
    let step = json!({ "id": "00000000-0000-0000-0000-000000000000", "name": "Owner", "people": [ada.team()["me"]] });
    let text = json!({ "name": "Replies", "covers": {}, "replies": true, "time_counts": false, "steps": [step] });
    ada.ask("save_chain", json!({ "chain": null, "read": 0, "text": text }));
    ada.settles();
    let status = cleo_writes(&server, "Any rye?", "public", &Value::Null);
    let [conversation, _] = [&ada, &ben].map(|member| arrives(member, "Any rye?"));
    reply(&ben, &conversation, "Yes");
    let waiting = becomes(&ada, &conversation, "awaiting_approval");
    assert_eq!(ada.ask("get_to_approve", json!({}))["count"], 1);
    cleo_writes(&server, "Never mind", "public", &status);
    arrives(&ada, "Never mind");
    let posts = json!([{ "post": waiting["id"], "read": waiting["version"] }]);
    ada.ask("review_posts", json!({ "posts": posts, "verdict": "approve", "note": "" }));
    let stopped = becomes(&ben, &conversation, "failed");
    assert!(stopped["reason"].as_str().unwrap().contains("A new message"), "{stopped}");
    assert_eq!(cleo_reads(&server), [""; 0]);
    decide(&ben, &stopped, "retry");
    becomes(&ben, &conversation, "sent");
    assert_eq!(cleo_reads(&server), ["@cleo Yes"]);
}

#[test]
#[ignore = "full suite"]
fn a_colleagues_reply_is_stopped_if_its_question_was_edited() {
    let Some(team) = TeamServer::start() else { return };
    let (ada, ben, server) = connected(&team);
    let status = cleo_writes(&server, "Is the rye vegan?", "public", &Value::Null);
    let [conversation, _] = [&ada, &ben].map(|member| arrives(member, "vegan"));
    // nobody collects this before Ben answers what he saw
    server.state().statuses.get_mut(status.as_str().unwrap()).unwrap()["status"] = json!("@ada Is it free of nuts?");
    reply(&ben, &conversation, "Yes");
    let stopped = becomes(&ben, &conversation, "failed");
    assert!(stopped["reason"].as_str().unwrap().contains("edited"), "{stopped}");
    assert_eq!(cleo_reads(&server), [""; 0]);
}
