//! Cancelling an unconfirmed reply offers its text again only if the reply isn't on the network.

use serde_json::{Value, json};
use testkit::TeamServer;
use testkit::gotosocial::GoToSocial;

use super::mastodon::asked;
use super::{arrives, becomes, cleo_reads, cleo_writes, decide, form, last_reply, reply};
use crate::delivery::unconfirmed::until_asked;
use crate::teams::{bakery, passes};

#[test]
fn cancelling_looks_for_the_reply_first() {
    for has_arrived in [true, false] {
        let server = GoToSocial::start();
        let (computer, conversation, _) = asked(&server, "public");
        let app = &computer.app;
        server.state().delays = Some("At seven");
        let id = reply(app, &conversation, "At seven")["reply"].take();
        until_asked(app, &[id.as_str().unwrap()], |time| computer.clock.sleep_through(time));
        let cancel = || app.call("decide_reply", json!({ "reply": id, "decision": "cancel" }));

        server.state().is_down = true;
        assert!(cancel().unwrap_err().message.contains("check whether it has arrived"));
        server.state().is_down = false;
        if has_arrived {
            server.state().arrive();
            cancel().unwrap_err();
            assert_eq!(last_reply(app, &conversation)["state"], "sent");
            assert_eq!(cleo_reads(&server), ["@cleo At seven"]);
        } else {
            cancel().unwrap();
        }
        assert_eq!(form(app, &conversation)["draft"]["text"], if has_arrived { "" } else { "@cleo At seven" });
    }
}

#[test]
#[ignore = "full suite"]
fn a_computer_that_cannot_look_does_not_offer_the_text_again() {
    let Some(team) = TeamServer::start() else { return };
    let ((ada, ben), server) = (bakery(&team), GoToSocial::start());
    server.connect(|command, body| ada.ask(command, body));
    ada.settles();
    ben.settles();
    cleo_writes(&server, "Any rye?", "public", &Value::Null);
    let [conversation, _] = [&ada, &ben].map(|member| arrives(member, "Any rye?"));
    server.state().delays = Some("At seven");
    let id = reply(&ben, &conversation, "At seven")["reply"].take();
    ben.settles();
    ada.settles();
    until_asked(&ada, &[id.as_str().unwrap()], |time| {
        ada.settles();
        passes(time, &team, &[&ada, &ben]);
    });
    decide(&ben, &becomes(&ben, &conversation, "unconfirmed"), "cancel");
    assert_eq!(form(&ben, &conversation)["draft"]["text"], "");
}
