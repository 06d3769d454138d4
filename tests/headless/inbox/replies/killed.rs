//! The process is killed at each step of a reply. Afterwards there is one reply, or a question.

use serde_json::{Value, json};
use testkit::{BlueskyPerson, Device, until};

use super::{PATIENCE, arrives, ask, becomes, decide, reply, view};
use crate::{ada, servers_or_skip};

const ALL: &[&[&str]] = &[&["claimed"], &["prepared"], &["sent"], &["sent", "looked-up"], &["reported"], &["ticket"]];

/// `unsent` is the state of a reply that had a ticket and never left.
fn kill_at_each_step(mut device: Device, conversation: &Value, unsent: &str, count: impl Fn(&str) -> usize) {
    let short: &[&[&str]] = &[&["claimed", "prepared", "sent", "looked-up"]];
    for steps in suite::size(short, ALL) {
        let text = format!("Reply {}.", testkit::people::unique());
        ask(&device, "set_publishing", json!({ "paused": true }));
        assert_eq!(reply(&device, conversation, &text)["state"], "queued");
        ask(&device, "set_publishing", json!({ "paused": false }));
        for step in *steps {
            device.set("SENDOFF_STOP_AT", &format!("publisher-{step}"));
            let mut serving = device.serve();
            until(step, PATIENCE, || serving.said().contains("stopped at publisher-").then_some(()));
            serving.kill();
        }
        device.unset("SENDOFF_STOP_AT");
        let never_left = *steps == ["ticket"];
        if never_left && view(&device, conversation)["network"] == "mastodon" {
            // until the server can no longer be working on the first request
            device.set("SENDOFF_LATER_S", "240");
        }
        let _serving = device.serve();
        let ended = becomes(&device, conversation, if never_left { unsent } else { "sent" });
        if ended["state"] == "unconfirmed" {
            assert_eq!(count(&text), 0);
            decide(&device, &ended, "retry");
            becomes(&device, conversation, "sent");
        }
        assert_eq!(count(&text), 1, "{steps:?}");
    }
}

fn on_bluesky(in_chat: bool) {
    let (pds, mastodon) = servers_or_skip!();
    let [author, ben] = ["ada", "ben"].map(|name| BlueskyPerson::new(pds, name));
    pds.app_view.indexes(&[&author, &ben]);
    let device = ada::laptop(Device::new(), &mastodon.url);
    ada::sign_in(&device, &author, &author.chat_password(), None).unwrap();
    if in_chat {
        pds.app_view.sends_message(&ben, &author, "Any rye?");
    } else {
        ben.mentions(&author, "Any rye?");
    }
    let conversation = arrives(&device, "Any rye?");
    assert_eq!(reply(&device, &conversation, "A single command sends it")["state"], "sent");
    kill_at_each_step(device, &conversation, if in_chat { "unconfirmed" } else { "sent" }, |text| {
        author.posts_with(text).len() + pds.app_view.chat(&author, &ben).iter().filter(|sent| *sent == text).count()
    });
}

#[test]
#[ignore = "full suite"]
fn in_a_bluesky_chat() {
    on_bluesky(true);
}

#[test]
#[ignore = "full suite"]
fn in_a_bluesky_thread() {
    on_bluesky(false);
}

#[test]
#[ignore = "full suite"]
fn on_mastodon() {
    let (_, mastodon) = servers_or_skip!();
    let mut device = ada::laptop(Device::new(), &mastodon.url);
    ada::browser(&mut device, "ada", "");
    ada::connect_from_the_command_line(&device, &ada::mastodon_request(&mastodon.url, None));
    let words = format!("Question {}?", testkit::people::unique());
    mastodon.ben_posts(&json!({ "status": format!("@ada {words}") }));
    let conversation = arrives(&device, &words);
    kill_at_each_step(device, &conversation, "sent", |text| mastodon.statuses_with(text).len());
}
