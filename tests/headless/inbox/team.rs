//! One member's computer collects, and the others get what their rights allow.

use jiff::SignedDuration;
use serde_json::{Value, json};
use testkit::{TeamServer, scripted, until};

use super::{collect, connect, find, listed, says, update};
use crate::ada::Program as _;
use crate::metrics::texts;
use crate::on_both;
use crate::teams::privacy::holding;
use crate::teams::{Laptop, PATIENCE, bakery};

fn sync(laptops: &[&Laptop]) {
    for laptop in laptops {
        laptop.settles();
        collect(*laptop);
    }
}

fn person(laptop: &Laptop, name: &str) -> Value {
    laptop.team()["members"].as_array().unwrap().iter().find(|member| member["name"] == name).unwrap()["person"].clone()
}

fn exports(laptop: &Laptop, command: &str, word: &str) -> bool {
    let path = std::path::PathBuf::from(laptop.ask(command, json!({}))["path"].as_str().unwrap());
    !holding(path.ancestors().find(|path| path.is_dir()).unwrap(), &[word]).is_empty()
}

on_both!(messages_follow_rights_retention_and_erasure, |server| {
    let (ada, ben) = bakery(&server);
    let (network, account) = connect(&ada);
    network.state().now = Some(scripted::now() - SignedDuration::from_hours(40 * 24));
    says(&network, "kim", "ancient", json!({}));
    network.state().now = None;
    says(&network, "kim", "damsons", json!({}));
    says(&network, "kim", "quinces", json!({ "visibility": "direct" }));
    sync(&[&ada]);
    let (direct, him) = (find(&ada, "quinces")["id"].take(), person(&ada, "Ben"));
    ada.ask("add_conversation_note", json!({ "conversation": direct, "text": "medlars" }));
    assert!(ada.call("update_conversations", json!({ "conversations": [direct], "assignee": him })).is_err());
    sync(&[&ada, &ben]);
    assert_eq!(listed(&ben, json!({})), ["damsons", "ancient"]);
    assert_eq!([&ada, &ben].map(|laptop| laptop.ask("list_unanswered", json!({}))["messages"]["count"].take()), [1, 0]);
    update(&ben, "ancient", json!({ "booking": true }));
    sync(&[&ben, &ada]);
    assert!(holding(&ben.profile(), &["quinces", "medlars"]).is_empty());
    assert!(ben.call("erase_conversation", json!({ "conversation": find(&ben, "damsons")["id"] })).is_err());

    ada.ask("save_role", json!({ "name": "Support", "permissions": ["direct_messages"] }));
    let becomes = |role: Value, personas: Value| {
        ada.ask("change_member", json!({ "person": him, "role": role, "personas": personas }));
        sync(&[&ada, &ben]);
    };
    becomes(json!({ "own": ada.team()["roles"][0]["id"] }), json!("all"));
    assert_eq!(texts(&find(&ben, "quinces")["notes"]), ["medlars"]);
    assert!(exports(&ben, "export_all", "damsons"));
    let shop = json!({ "name": "Shop", "color": "clay", "voice": "", "audience": "", "accounts": [account] });
    ada.ask("save_persona", json!({ "text": shop }));
    let shop = ada.ask("list_personas", json!({}))[0]["persona"]["id"].take();
    becomes(json!("creator"), json!({ "only": [] }));
    assert!(!exports(&ben, "export_all", "damsons"), "what he may no longer see has left his computer");
    ada.ask("delete_persona", json!({ "persona": shop }));
    sync(&[&ada, &ben]);
    assert!(listed(&ben, json!({})).is_empty(), "deleting the persona doesn't open its inbox");
    becomes(json!("creator"), json!("all"));

    let retention = |hold: bool| json!({ "retention": { "messages_days": 30, "hold": hold } });
    assert_eq!(ada.ask("preview_retention", retention(false))["conversations"], 1);
    assert_eq!(ada.ask("set_retention", retention(true))["retention"]["messages_days"], 30);
    let erase = json!({ "conversation": find(&ada, "damsons")["id"] });
    assert_eq!(ada.call("erase_conversation", erase.clone()).unwrap_err().code, "forbidden");
    assert_eq!(listed(&ben, json!({})), ["damsons", "ancient"]);
    ada.ask("set_retention", retention(false));
    let mut folders = std::fs::read_dir(ben.profile().join("teams")).unwrap().flatten().map(|entry| entry.path());
    let his = folders.find(|folder| folder.join("sendoff.db").exists()).unwrap();
    crate::inbox::copy_database(&his);
    ada.ask("erase_conversation", erase);
    collect(&ben);
    assert!(listed(&ben, json!({})).is_empty());
    assert_eq!(
        [&ada, &ben].map(crate::inbox::customers::counted),
        [[0, 1]; 2],
        "the expired conversation's booking stays"
    );
    until("it has left Ben's daily copies", PATIENCE, || {
        ben.settles();
        holding(&his.join("backups"), &["damsons"]).is_empty().then_some(())
    });
    assert_eq!(["damsons", "quinces"].map(|word| exports(&ada, "export_organisation", word)), [false, true]);
    assert!(ada.ask("set_retention", json!({ "retention": {} }))["retention"]["messages_days"].is_null());
});

#[test]
#[ignore = "full suite"]
fn members_see_each_other_and_their_offline_changes_are_merged() {
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let (network, _) = connect(&ada);
    let first = says(&network, "kim", "rye", json!({}));
    sync(&[&ada, &ben]);
    let id = find(&ben, "rye")["id"].take();
    update(&ada, "rye", json!({ "assignee": person(&ada, "Ben") }));
    ben.is_told("Assigned to you: kim on Mastodon");
    ada.ask("attend_conversation", json!({ "conversation": id, "open": true }));
    for typing in [false, true] {
        ben.ask("attend_conversation", json!({ "conversation": id, "open": true, "typing": typing }));
        until("Ada sees Ben", PATIENCE, || {
            let viewers = ada.ask("list_conversation_viewers", json!({ "conversation": id }));
            (viewers[0]["name"] == "Ben" && viewers[0]["typing"] == typing).then_some(())
        });
    }

    server.stop();
    says(&network, "kim", "and spelt", json!({ "in_reply_to_id": first }));
    collect(&ada);
    update(&ada, "rye", json!({ "add_labels": ["Order"] }));
    update(&ben, "rye", json!({ "add_labels": ["VIP"], "state": "done" }));
    ben.ask("add_conversation_note", json!({ "conversation": id, "text": "gooseberries" }));
    server.begin();
    sync(&[&ben, &ada, &ben]);
    for laptop in [&ada, &ben] {
        let view = find(laptop, "gooseberries");
        assert_eq!(view["labels"], json!(["Order", "VIP"]));
        assert_eq!(view["state"], "open", "Ben closed it without seeing the second message");
    }

    ben.ask("delete_my_account", json!({ "server": server.origin, "password": testkit::teams::PASSWORD }));
    until("his note is erased", PATIENCE, || {
        collect(&ada);
        (find(&ada, "rye")["notes"] == json!([])).then_some(())
    });
}
