//! The old post stays live until its corrected copy may go out.

use serde_json::json;
use testkit::gotosocial::GoToSocial;
use testkit::{Fault, TeamServer};

use super::{computer, publish, statuses};
use crate::ada::{self, Program, ask};
use crate::teams::bakery;

fn republish(app: &impl Program, post: &str, text: &str) -> Option<String> {
    let copy = app.call("republish_post", json!({ "post": post, "text": text })).ok()?;
    copy["post"].as_str().map(str::to_owned)
}

#[test]
fn nothing_is_deleted_while_publishing_is_paused_and_nothing_is_sent_unless_it_was_deleted() {
    let ((_folder, _, app), (server, proxy)) = (computer(), GoToSocial::behind_proxy());
    let account = server.connect(|command, body| ask(&app, command, body));
    let post = publish(&app, &ada::content(&["Rey"]), &[&account]);
    ask(&app, "set_publishing", json!({ "paused": true }));
    let copy = republish(&app, &post, "Rye").unwrap();
    assert_eq!((republish(&app, &post, "Rye"), statuses(&server)), (None, json!([["Rey", 0]])));

    let refusal = Fault::Instead { status: 422, kind: "application/json", body: r#"{"error":"no"}"#.to_owned() };
    proxy.fault(refusal, 1, |asked| asked.line.starts_with("DELETE"));
    ask(&app, "set_publishing", json!({ "paused": false }));
    assert!(ada::until_status(&app, &copy, "failed")["jobs"].to_string().contains("be taken down"));
    assert_eq!(statuses(&server), json!([["Rey", 0]]));

    ada::until_status(&app, &republish(&app, &post, "Rye bread").unwrap(), "published");
    assert_eq!(statuses(&server), json!([["Rye bread", 0]]));
    assert_eq!(ask(&app, "get_post", json!({ "post": copy }))["post"]["deleted"], true);
}

#[test]
#[ignore = "full suite"]
fn the_old_post_waits_for_the_approval_of_its_copy() {
    let Some(team) = TeamServer::start() else { return };
    let ((ada, ben), server) = (bakery(&team), GoToSocial::start());
    let account = server.connect(|command, body| ada.ask(command, body));
    let post = publish(&ada, &ada::content(&["Rey"]), &[&account]);
    let step = json!({ "id": uuid::Uuid::nil(), "name": "Review", "people": [ben.team()["me"]], "quorum": "any" });
    let chain = json!({ "name": "All", "covers": {}, "time_counts": false, "steps": [step] });
    ada.ask("save_chain", json!({ "chain": null, "read": 0, "text": chain }));
    let copy = republish(&ada, &post, "Rye").unwrap();
    ada.settles();
    ben.settles();
    assert_eq!(statuses(&server), json!([["Rey", 0]]));
    let read = ben.ask("get_post", json!({ "post": copy }))["post"]["version"].take();
    ben.ask("review_posts", json!({ "posts": [{ "post": copy, "read": read }], "verdict": "approve", "note": "" }));
    ada::until_status(&ada, &copy, "published");
    assert_eq!(statuses(&server), json!([["Rye", 0]]));
}
