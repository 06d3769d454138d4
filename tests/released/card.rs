//! From an earlier release's encrypted workspace to a card on Bluesky's real server. With `--installed`, this proves an installation.

use serde_json::{Value, json};
use testkit::BlueskyPerson;
use testkit::servers::servers;

use crate::release::{self, Release};

fn call(release: &Release, command: &str, request: &Value) -> Value {
    release.call("profile", Some(release.fact("/passphrase")), command, request)
}

/// Opens the release's workspace and connects a new Bluesky account. Returns the account's ID too.
fn connected(version: &str, name: &str) -> Option<(Release, BlueskyPerson, Value)> {
    let (pds, _) = servers()?;
    let release = Release::copy(version);
    release.set_cheap_passphrase("profile", "protect_vault", release.fact("/passphrase"));
    assert_eq!(call(&release, "get_program", &json!({}))["version"], env!("CARGO_PKG_VERSION"));

    let settings = json!({ "private_servers": pds.exceptions(), "plc_directory": pds.plc, "bluesky_server": pds.url });
    call(&release, "change_settings", &json!({ "settings": settings }));
    let person = BlueskyPerson::new(pds, name);
    let password = person.app_password("sendoff");
    let login = json!({ "network": "bluesky", "server": "", "handle": person.handle, "password": password });
    let account = call(&release, "connect_with_password", &login)["account"].take();
    Some((release, person, account))
}

/// Publishes the post, and returns the text and the card's alt text as the server has them.
fn publish(release: &Release, person: &BlueskyPerson, post: &Value) -> [String; 2] {
    let stored = || call(release, "get_post", &json!({ "post": post }))["post"].take();
    call(release, "publish_now", &json!({ "post": post, "read": stored()["version"] }));
    assert_eq!(stored()["status"], "published");

    let [published] = &person.posts()[..] else { panic!("{:?}", person.posts()) };
    let card = &published["value"]["embed"]["images"][0];
    let file = image::load_from_memory(&person.blob(card["image"]["ref"]["$link"].as_str().unwrap())).unwrap();
    assert!(file.width() >= 1_080 && card["aspectRatio"]["width"] == file.width(), "{card}");
    crate::profile::assert_no_plain_database(release, "profile");
    [&published["value"]["text"], &card["alt"]].map(|text| text.as_str().unwrap().to_owned())
}

#[test]
fn the_encrypted_workspace_of_0_3_0_publishes_a_card() {
    let Some((release, person, account)) = connected(release::VERSION_0_3, "potter") else { return };
    let call = |command, request| call(&release, command, &request);
    let base = json!({ "parts": [{ "text": "The kiln is open.", "images": [] }], "content_warning": "", "visibility": "public" });
    let draft =
        json!({ "title": "", "persona": null, "base": base, "targets": [{ "account": account, "variant": null }] });
    let post = call("create_post", json!({ "draft": draft }))["post"].take();
    // the photo is one that 0.3.0 encrypted
    let photo = release.fact("/media/image");
    call("render_card", json!({ "fields": { "headline": "New glazes" }, "photo": photo, "post": post }));
    assert_eq!(publish(&release, &person, &post), ["The kiln is open.", "New glazes"]);
}

/// Each release from 0.4.0 on stored these facts of their bakery.
const HOURS: &str = "We open at six on weekdays.";
const PRICE: &str = "A sourdough loaf costs €6.50.";

/// Gives the bakery only this account, and returns the persona's ID.
fn bakery(release: &Release, account: &Value) -> Value {
    let mut bakery = call(release, "list_personas", &json!({}))[0]["persona"].take();
    bakery["text"]["accounts"] = json!([account]);
    call(release, "save_persona", &json!({ "persona": bakery["id"], "text": bakery["text"] }));
    bakery["id"].take()
}

/// Pastes a chat's answer with a post of this `fact` and a false one, and returns the first.
fn paste_week(release: &Release, persona: &Value, fact: &str) -> Value {
    let brief = call(release, "get_week_brief", &json!({ "persona": persona }));
    assert!(brief.to_string().contains(PRICE), "{brief}");
    let week = json!([
        { "text": fact, "support": [fact], "card": { "headline": "Come early" } },
        { "text": "A sourdough loaf costs €4.", "support": [PRICE] },
    ]);
    let pasted = format!("Here is your week:\n\n```json\n{week:#}\n```\n\nWould you like any changes?");
    let mut imported = call(release, "import_week_plan", &json!({ "persona": persona, "text": pasted }));
    assert_eq!(imported["doubtful"], json!([imported["added"][1]]), "{imported}");
    imported["added"][0].take()
}

/// The look of the post's card.
fn look(release: &Release, post: &Value) -> Value {
    let picture = call(release, "get_post", &json!({ "post": post }))["media"][0]["id"].take();
    let card = call(release, "find_cards", &json!({ "media": [picture] }))[0]["card"]["id"].take();
    call(release, "get_card_design", &json!({ "card": card }))["look"].take()
}

#[test]
fn the_encrypted_workspace_of_0_4_0_publishes_a_card_from_a_pasted_week() {
    let Some((release, person, account)) = connected("0.4.0", "baker") else { return };
    let post = paste_week(&release, &bakery(&release, &account), HOURS);
    assert_eq!(publish(&release, &person, &post), [HOURS, "Come early"]);
}

#[test]
fn the_encrypted_workspace_of_0_5_0_publishes_a_card_from_a_pasted_week_in_a_look() {
    let Some((release, person, account)) = connected("0.5.0", "miller") else { return };
    let call = |command, request| call(&release, command, &request);
    let persona = bakery(&release, &account);
    call("save_look", json!({ "persona": persona, "look": "poster" }));
    // its drafts already tell all of its facts, and a repeat would be held
    let buns = "Our cardamom buns are rolled by hand.";
    call("save_fact", json!({ "persona": persona, "title": "Buns", "text": buns }));

    let post = paste_week(&release, &persona, buns);
    assert_eq!(look(&release, &post), "poster");
    assert_eq!(publish(&release, &person, &post), [buns, "Come early"]);
}

#[test]
fn the_encrypted_workspace_of_0_6_0_publishes_a_card_from_a_pasted_week_in_its_stored_look() {
    let Some((release, person, account)) = connected("0.6.0", "grocer") else { return };
    let call = |command, request| call(&release, command, &request);
    let persona = bakery(&release, &account);
    // its drafts may fill both of its slots
    call("set_plan_settings", json!({ "persona": persona, "posts_per_week": 7 }));
    let baguettes = "Our baguettes are shaped by hand.";
    call("save_fact", json!({ "persona": persona, "title": "Baguettes", "text": baguettes }));

    let post = paste_week(&release, &persona, baguettes);
    assert_eq!(look(&release, &post), "editorial");
    assert_eq!(publish(&release, &person, &post), [baguettes, "Come early"]);
}

/// One of them is also shown by a scheduled repost, which has no content of its own.
#[test]
fn the_cards_of_0_5_0_are_all_redrawn_in_a_look() {
    let release = Release::copy("0.5.0");
    release.set_cheap_passphrase("profile", "protect_vault", release.fact("/passphrase"));
    let request = json!({ "persona": call(&release, "list_personas", &json!({}))[0]["persona"]["id"] });
    let done = call(&release, "redraw_cards", &request);
    assert_eq!(done["posts"].as_array().unwrap().len(), 5);
    assert_eq!(done["skipped"], json!([]));
    assert_eq!(call(&release, "list_cards_to_redraw", &request)["posts"], json!([]));
}
