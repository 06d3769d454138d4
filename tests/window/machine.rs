//! Ada pastes a pairing code, moves her workspace and invites Ben.

use std::time::Duration;

use serde_json::json;
use testkit::BlueskyPerson;
use testkit::machine::Machine;
use testkit::servers::servers;
use testkit::window::key;

use crate::desk::{Desk, go, signed_up};

#[test]
fn a_pasted_code_moves_the_workspace_to_the_machine() {
    if testkit::suite::skip_unless_full() {
        return;
    }
    let (Some(desk), Some((pds, _))) = (Desk::new(), servers()) else { return };
    let (machine, window) = (Machine::start(), desk.open());
    window.see("Welcome to Sendoff");
    signed_up(&window, pds, &BlueskyPerson::new(pds, "ada"));
    go(&window, "Settings > Team");
    window.see("A Raspberry Pi");
    window.shot("machine-team");
    window.button("Pair a machine").click();
    window.field("Pairing code").write("7G2KD");
    window.press(&[key::ENTER]);
    window.see("incomplete or has a typo");
    window.shot("machine-code");
    window.field("Pairing code").rewrite(&machine.first_code());
    window.press(&[key::ENTER]);
    window.see("The machine gets the login");
    window.shot("machine-move");
    let judge = crate::teams::Judge::new();
    judge.at(&window, "the move");
    judge.is_content();
    window.find("//button[@id='move-go']").click();
    window.see_within("Your workspace is now on the machine.", Duration::from_secs(60));
    assert_eq!(window.call("list_accounts", &json!({}))[0]["published_by"]["name"], "Always-on machine");

    go(&window, "Settings > Team");
    window.see(&machine.address);
    window.shot("machine-organisation");
    window.find("//button[@id='invite']").click();
    window.find("//input[@id='invite-email']").write("ben@example.org");
    window.press(&[key::ENTER]);
    window.see(&format!("{}/", machine.address));
    window.shot("machine-invitation");
}
