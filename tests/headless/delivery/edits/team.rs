//! Ada owns the bakery and has the login. Ben is a creator.

use serde_json::json;
use testkit::gotosocial::GoToSocial;
use testkit::machine::Machine;
use testkit::{Fault, TeamServer};

use super::{ask, becomes, computer, edit, publish, statuses};
use crate::ada;
use crate::teams::bakery;

#[test]
#[ignore = "full suite"]
fn an_edit_that_arrives_second_is_refused() {
    let Some((team, proxy)) = TeamServer::start_behind_a_proxy() else { return };
    let (ada, ben) = bakery(&team);
    let server = GoToSocial::start();
    let account = server.connect(|command, body| ada.ask(command, body));
    let post = publish(&ada, &ada::content(&["Rey"]), &[&account]);
    ada.settles();
    ben.settles();
    proxy.fault(Fault::NeverArrives, u32::MAX, |asked| asked.text.contains("Spelt"));
    edit(&ben, &post, "Spelt");
    edit(&ada, &post, "Rye");
    becomes(&ada, &post, "applied");
    proxy.heal();
    ben.settles();
    assert_eq!(becomes(&ben, &post, "applied")["text"], "Rye");
    assert!(ben.team().to_string().contains("Spelt"), "his text is kept");
}

#[test]
#[ignore = "full suite"]
fn an_always_on_machine_edits_a_post_from_before_the_move() {
    let (machine, server, (_folder, _, app)) = (Machine::start(), GoToSocial::start(), computer());
    let account = server.connect(|command, body| ask(&app, command, body));
    let post = publish(&app, &ada::content(&["Rey"]), &[&account]);
    edit(&app, &post, "Rye");
    becomes(&app, &post, "applied");
    ask(&app, "pair_machine", json!({ "code": machine.first_code() }));
    ask(&app, "move_to_machine", json!({ "accounts": [account] }));
    edit(&app, &post, "Rye bread");
    assert!(machine.line_with("delivery").contains("published"));
    becomes(&app, &post, "applied");
    assert_eq!(statuses(&server), json!([["Rye bread", 2]]));
}
