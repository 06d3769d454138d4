//! Items that are made while no persona is chosen.

use serde_json::{Value, json};
use testkit::TeamServer;
use testkit::picture::upload;

use super::{Agency, MARKER, day, draft, persona};
use crate::ada::{self, Program, ask};
use crate::teams::Laptop;

/// Adds an idea, a photo, a note, a snippet, a campaign and a draft, each with this word.
fn add_items(app: &impl Program, word: &str, seed: u8) {
    let (from, to) = (day(0), day(20));
    for (command, text) in [
        ("save_idea", json!({ "title": word, "note": format!("We are buying {word}."), "link": "", "tags": [] })),
        ("save_entry", json!({ "kind": "note", "title": word, "from": from, "to": to, "color": "fern", "note": "" })),
        ("save_snippet", json!({ "kind": "template", "name": word, "parts": [word] })),
        ("save_campaign", json!({ "name": word, "brief": format!("Announce {word}."), "from": from, "to": to })),
    ] {
        ask(app, command, json!({ "text": text }));
    }
    ask(app, "import_image", upload(&format!("{word}.png"), seed));
    ask(app, "create_post", json!({ "draft": draft(word, &Value::Null, &[]) }));
}

/// Which of the lists have the word, except that of the posts.
fn listed(app: &impl Program, persona: &Value, word: &str) -> [bool; 5] {
    let calendar = json!({ "from": day(0), "to": day(1), "filter": {} });
    let read = |command: &str, mut body: Value| {
        body["for_persona"] = persona.clone();
        ask(app, command, body)
    };
    let entries = read("get_calendar", calendar)["entries"].take();
    let [ideas, files, snippets, campaigns] =
        ["get_ideas", "list_media", "list_snippets", "list_campaigns"].map(|command| read(command, json!({})));
    [ideas, files, entries, snippets, campaigns].map(|reply| reply.to_string().contains(word))
}

fn client(app: &impl Program, name: &str) -> Value {
    let persona = persona(app, name, &json!([ada::add_manual(app, "linkedin", name)]));
    ask(app, "save_fact", json!({ "persona": persona, "title": "About us", "text": "We open at six every day." }));
    persona
}

fn brief(app: &impl Program, persona: &Value) -> String {
    ask(app, "get_week_brief", json!({ "persona": persona }))["text"].as_str().unwrap().to_owned()
}

/// The keys of the items that Today lists.
fn newly_private(app: &impl Program) -> Vec<Value> {
    let listed = ask(app, "list_shared", json!({ "newly_private": true }));
    let items = listed["groups"].as_array().unwrap().iter().flat_map(|group| group["items"].as_array().unwrap());
    items.map(|item| item["key"].clone()).collect()
}

#[test]
fn the_first_clients_items_stay_theirs_when_a_second_comes() {
    let (_folder, _ground, _clock, app) = ada::start();
    let gym = client(&app, "Gym");
    add_items(&app, MARKER, 1);
    assert_eq!(listed(&app, &gym, MARKER), [true; 5]);

    let cafe = client(&app, "Harbour");
    assert_eq!([&gym, &cafe].map(|persona| listed(&app, persona, MARKER)), [[true; 5], [false; 5]]);
    assert_eq!([&gym, &cafe].map(|persona| brief(&app, persona).contains(MARKER)), [true, false]);
    assert_eq!(newly_private(&app), Vec::<Value>::new());

    // deleting the first shares neither its items nor the private ones
    add_items(&app, "quince", 2);
    ask(&app, "delete_persona", json!({ "persona": gym }));
    assert_eq!([MARKER, "quince"].map(|word| listed(&app, &cafe, word)), [[false; 5]; 2]);
    assert_eq!(listed(&app, &Value::Null, "quince"), [true; 5]);
    add_items(&app, "medlar", 3);
    assert_eq!(listed(&app, &cafe, "medlar"), [true; 5]);
    let text = brief(&app, &cafe);
    assert_eq!([MARKER, "quince", "medlar"].map(|word| text.contains(word)), [false, false, true]);

    let items = newly_private(&app);
    assert_eq!(items.len(), 6);
    ask(&app, "keep_items_private", json!({}));
    assert_eq!(newly_private(&app), Vec::<Value>::new());
    ask(&app, "assign_persona", json!({ "items": items, "persona": cafe }));
    assert_eq!(listed(&app, &cafe, "quince"), [true; 5]);
}

#[test]
fn a_deleted_clients_items_do_not_reach_the_next() {
    let (_folder, _ground, _clock, app) = ada::start();
    let gym = client(&app, "Gym");
    add_items(&app, MARKER, 1);
    ask(&app, "delete_persona", json!({ "persona": gym }));
    assert_eq!(listed(&app, &client(&app, "Harbour"), MARKER), [false; 5]);
    assert_eq!(listed(&app, &Value::Null, MARKER), [true; 5]);
}

#[test]
fn items_from_before_any_persona_serve_the_only_one_and_are_then_listed_once() {
    let (_folder, _ground, _clock, app) = ada::start();
    add_items(&app, "quince", 1);
    let gym = client(&app, "Gym");
    assert_eq!(listed(&app, &gym, "quince"), [true; 5]);
    assert_eq!(newly_private(&app), Vec::<Value>::new());

    let cafe = client(&app, "Harbour");
    assert_eq!([&gym, &cafe].map(|persona| listed(&app, persona, "quince")), [[false; 5]; 2]);
    let mut items = newly_private(&app);
    assert_eq!(items.len(), 6);
    add_items(&app, "medlar", 2);
    assert_eq!(newly_private(&app), items, "these never had readers");

    let post = items.remove(items.iter().position(|key| key["kind"] == "post").unwrap());
    ask(&app, "assign_persona", json!({ "items": items, "persona": null }));
    assert_eq!([&gym, &cafe].map(|persona| listed(&app, persona, "quince")), [[true; 5]; 2]);
    assert_eq!(newly_private(&app), [post]);
    ask(&app, "keep_items_private", json!({}));
    assert_eq!(newly_private(&app), Vec::<Value>::new());
}

#[test]
#[ignore = "full suite"]
fn a_limited_member_gets_new_items_only_while_their_persona_is_the_only_one() {
    let Some(server) = TeamServer::start() else { return };
    let Agency { ada, ben, .. } = &Agency::new(&server);
    let bens = |word: &str| {
        ada.settles();
        ben.settles();
        let posts = ben.ask("list_posts", json!({ "filter": {}, "limit": 9 })).to_string();
        (listed(ben, &Value::Null, word), posts.contains(word))
    };
    add_items(ada, "scones", 1);
    assert_eq!(bens("scones"), ([true; 5], true));

    persona(ada, "Gym", &json!([]));
    add_items(ada, MARKER, 2);
    assert_eq!(bens(MARKER), ([false; 5], false));
    ada.ask("assign_persona", json!({ "items": newly_private(ada), "persona": null }));
    assert_eq!(bens(MARKER), ([true; 5], true));
}

#[test]
fn with_several_personas_an_invitation_needs_a_choice() {
    let Some(server) = TeamServer::start() else { return };
    let Agency { ada, cafe, .. } = &Agency::new(&server);
    let invite = |laptop: &Laptop, name: &str, mut body: Value| {
        body["email"] = json!(TeamServer::address(name));
        body["role"] = json!("viewer");
        laptop.call("invite", body).map(|invitation| invitation["personas"].clone()).map_err(|error| error.code)
    };
    assert_eq!(invite(ada, "cleo", json!({})), Ok(json!([cafe])));
    assert_eq!(invite(ada, "fay", json!({ "all_personas": true })), Ok(Value::Null));
    persona(ada, "Gym", &json!([]));
    assert_eq!(invite(ada, "dan", json!({})), Err("bad_request".to_owned()));
    assert_eq!(invite(ada, "dan", json!({ "personas": [cafe] })), Ok(json!([cafe])));
    assert_eq!(invite(ada, "eve", json!({ "all_personas": true })), Ok(Value::Null));
}
