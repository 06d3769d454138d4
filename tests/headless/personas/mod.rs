//! Working for one persona at a time, without a server.

mod hashtags;
mod imports;
mod reading;
mod speed;
mod today;

use std::process::Command;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use testkit::inside::Inside;
use testkit::{Device, picture};

use crate::ada::{self, Program, add_manual, ask, content, start};
use crate::reports::pdf_text;

const ALL: Value = Value::Null;

fn ask_for(app: &impl Program, persona: &Value, command: &str, mut body: Value) -> Value {
    body["for_persona"] = persona.clone();
    ask(app, command, body)
}

fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap_or_else(|| panic!("not a list: {value}"))
}

/// Returns the persona and its account.
fn client(app: &impl Program, name: &str) -> (Value, Value) {
    let account = add_manual(app, "x", name);
    (add_persona(app, name, &json!([account])), account)
}

pub fn add_persona(app: &impl Program, name: &str, accounts: &Value) -> Value {
    let text = json!({ "name": name, "color": "fern", "voice": name, "audience": name, "accounts": accounts });
    ask(app, "save_persona", json!({ "text": text }));
    let all = ask(app, "list_personas", json!({}));
    let view = list(&all).iter().find(|view| view["persona"]["text"]["name"] == name).unwrap();
    view["persona"]["id"].clone()
}

fn today(app: &Inside) -> jiff::civil::Date {
    let now: jiff::Timestamp = serde_json::from_value(ask(app, "get_program", json!({}))["now"].take()).unwrap();
    jiff::tz::TimeZone::UTC.to_datetime(now).date()
}

fn image(name: &str) -> Value {
    json!({ "name": format!("{name}.png"), "data": STANDARD.encode(picture::png(40 + name.len() as u32, 40, 1)) })
}

#[test]
fn new_data_is_the_chosen_personas_and_the_rest_is_private_until_it_is_shared() {
    let (_folder, _ground, _clock, app) = start();
    let [(bakery, _), (gym, _)] = ["Bakery", "Gym"].map(|name| client(&app, name));
    let day = "2040-03-02";
    for (persona, word) in [(&bakery, "sourdough"), (&gym, "barbell"), (&ALL, "common")] {
        let requests = [
            ("save_idea", json!({ "text": { "title": word, "note": "", "link": "", "tags": [] } })),
            (
                "save_entry",
                json!({ "text": { "kind": "note", "title": word, "from": day, "to": day, "color": "fern", "note": "" } }),
            ),
            ("save_contact", json!({ "text": { "name": word, "handles": { "x": word } } })),
            ("save_search", json!({ "query": word })),
            (
                "save_trend_source",
                json!({ "text": { "kind": "hashtag", "url": "127.0.0.1:9", "query": word, "paused": true } }),
            ),
            ("save_report_preset", json!({ "text": { "name": word, "persona": persona } })),
            ("save_campaign", json!({ "text": { "name": word, "persona": persona, "from": day, "to": day } })),
            ("import_image", image(word)),
        ];
        for (command, body) in requests {
            ask_for(&app, persona, command, body);
        }
    }
    let lists = [
        "get_ideas",
        "list_contacts",
        "list_searches",
        "list_trends",
        "list_report_presets",
        "list_campaigns",
        "list_media",
    ];
    let calendar = ("get_calendar", json!({ "from": day, "to": day, "filter": {} }));
    let check = |is_shared: bool| {
        for (command, body) in lists.map(|name| (name, json!({}))).into_iter().chain([calendar.clone()]) {
            for (persona, expected) in [(&bakery, [true, false, is_shared]), (&ALL, [true; 3])] {
                let reply = ask_for(&app, persona, command, body.clone()).to_string();
                assert_eq!(["sourdough", "barbell", "common"].map(|word| reply.contains(word)), expected, "{command}");
            }
        }
    };
    check(false);
    let unassigned = ask(&app, "list_shared", json!({}));
    let items = list(&unassigned["groups"]).iter().flat_map(|group| list(&group["items"]));
    let keys = Vec::from_iter(items.filter(|item| item["private"] == true).map(|item| &item["key"]));
    ask(&app, "assign_persona", json!({ "items": keys, "persona": null }));
    check(true);

    let read = ask_for(&app, &bakery, "read_media", json!({ "name": "again.png", "data": image("barbell")["data"] }));
    assert_eq!(read["known"], Value::Null, "only the gym has it");
    ask_for(&app, &bakery, "add_media", json!({ "media": [read["media"]["id"]] }));
    assert_eq!([&bakery, &gym].map(|persona| ask_for(&app, persona, "list_media", json!({}))["total"].take()), [3, 2]);

    let idea = ask_for(&app, &gym, "get_ideas", json!({}))["columns"][0]["ideas"][1]["idea"]["id"].take();
    let post = ask(&app, "draft_idea", json!({ "idea": idea }))["post"].take();
    assert_eq!(ask(&app, "get_post", json!({ "post": post }))["post"]["draft"]["persona"], gym);
}

#[test]
fn a_post_without_a_persona_belongs_to_the_personas_of_its_accounts() {
    let (_folder, _ground, _clock, app) = start();
    ada::change_settings(&app, |settings| settings["zone"] = json!("UTC"));
    let [(bakery, oven), (gym, rack)] = ["Bakery", "Gym"].map(|name| client(&app, name));
    let [oven, rack] = [&oven, &rack].map(|account| account.as_str().unwrap());
    let own = ada::write(&app, &content(&["Rye"]), &[oven]);
    ada::write(&app, &content(&["Street party"]), &[oven, rack]);
    ada::write(&app, &content(&["Undecided"]), &[]);
    let each = |command, body: Value, field: &str| {
        [&bakery, &gym, &ALL].map(|persona| ask_for(&app, persona, command, body.clone())[field].take())
    };
    let totals = || each("list_posts", json!({ "filter": {}, "limit": 1 }), "total");
    assert_eq!(totals(), [2, 1, 3]);

    let draft = json!({ "title": "", "persona": null, "base": content(&["Spelt"]), "targets": [] });
    ask_for(&app, &bakery, "create_post", json!({ "draft": draft }));
    ask(&app, "import_posts", json!({ "table": "Text\nSquats", "accounts": [rack], "zone": "UTC" }));
    assert_eq!(totals(), [3, 2, 5]);

    ada::schedule(&app, &own, 3 * 86_400).unwrap();
    assert_eq!(each("get_upcoming", json!({}), "posts"), [1, 0, 1]);
    let rows = ask(&app, "list_persona_summaries", json!({}));
    assert_eq!(
        json!([rows[0]["planned_days"], rows[1]["planned_days"], rows[1]["planned_until"]]),
        json!([4, 0, null])
    );
    ask(&app, "delete_post", json!({ "post": own }));
    assert_eq!(each("list_trash", json!({}), "total"), [1, 0, 1]);

    for (persona, name, accounts) in [(&gym, "Gym", json!([])), (&bakery, "Bakery", json!([oven, rack]))] {
        let text = json!({ "name": name, "color": "fern", "voice": "", "audience": "", "accounts": accounts });
        ask(&app, "save_persona", json!({ "persona": persona, "text": text }));
    }
    assert_eq!(totals(), [3, 0, 4]);

    let post = ada::write(&app, &content(&["Open today"]), &[oven]);
    let when = json!({ "local": "2040-03-02T09:00:00", "zone": "UTC", "fold": "first" });
    ask(&app, "repeat_post", json!({ "post": post, "read": 1, "rule": "FREQ=WEEKLY", "when": when }));
    assert_eq!([&bakery, &gym].map(|persona| list(&ask_for(&app, persona, "list_series", json!({}))).len()), [1, 0]);
}

#[test]
#[ignore = "full suite"]
fn the_choice_is_remembered_for_each_workspace_and_limits_no_other_call() {
    let (folder, ground, clock, app) = start();
    let [(bakery, _), _] = ["Bakery", "Gym"].map(|name| client(&app, name));
    ask(&app, "choose_persona", json!({ "persona": bakery }));
    app.end();
    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    let chosen = || ask(&app, "get_program", json!({}))["persona"].take();
    assert_eq!((chosen(), list(&ask(&app, "list_accounts", json!({}))).len()), (bakery.clone(), 2));
    ask(&app, "open_sample", json!({}));
    assert_eq!(chosen(), ALL);
    ask(&app, "choose_persona", json!({ "persona": null }));
    ask(&app, "leave_sample", json!({ "delete": false }));
    assert_eq!(chosen(), bakery);

    ask(&app, "delete_persona", json!({ "persona": bakery }));
    assert_eq!(chosen(), ALL);
    for (persona, code) in [(bakery, "not_found"), (json!("Gym"), "bad_request"), (json!([]), "bad_request")] {
        assert_eq!(app.call("get_today", json!({ "for_persona": persona })).unwrap_err().code, code);
    }
}

#[test]
fn a_report_has_its_personas_brand_and_figures() {
    let (_folder, _ground, _clock, app) = start();
    let [(bakery, oven), (gym, rack)] = ["Bakery", "Gym"].map(|name| client(&app, name));
    for (account, text, likes) in [(&oven, "Rye", 1_284), (&rack, "Squats", 7_777)] {
        let table = format!("Post id,Date,Post text,Likes\n{likes},2025-03-17T10:00:00Z,{text},{likes}");
        ask(&app, "import_metrics", json!({ "account": account, "table": table, "zone": "UTC" }));
    }
    assert_eq!(list(&ask_for(&app, &gym, "list_metrics_imports", json!({}))).len(), 1);
    let (logo, font) = (ask_for(&app, &bakery, "import_image", image("logo"))["id"].take(), "DejaVu Serif");
    assert!(list(&ask(&app, "list_fonts", json!({}))).contains(&json!(font)));
    let brand = json!({ "persona": bakery, "logo": logo, "colours": ["#FF0000", "#0000ff"], "font": font });
    ask(&app, "save_persona_brand", json!({ "brand": brand }));
    let export = |persona| ask_for(&app, persona, "export_report", json!({ "from": "2025-03-01", "to": "2025-03-31" }));
    let report = export(&bakery);
    let path = report["path"].as_str().unwrap();
    let text = pdf_text(path);
    let found = ["Bakery", "1,284", "Gym", "Squats", "7,777", "9,061"].map(|word| text.contains(word));
    assert_eq!(found, [true, true, false, false, false, false], "{text}");
    let run = |tool, options: &[&str]| Command::new(tool).args(options).arg(path).output().unwrap().stdout;
    let fonts = String::from_utf8(run("pdffonts", &[])).unwrap();
    assert!(fonts.contains("DejaVuSerif") && !fonts.contains("Inter"), "{fonts}");
    assert!(String::from_utf8(run("pdfimages", &["-list"])).unwrap().contains(" image "));
    for (x, colour) in [("10", [255, 0, 0]), ("580", [0, 0, 255])] {
        assert!(run("pdftoppm", &["-r", "72", "-l", "1", "-x", x, "-y", "3", "-W", "1", "-H", "1"]).ends_with(&colour));
    }

    ask(&app, "save_persona_brand", json!({ "brand": { "persona": gym, "font": "No Such Grotesk" } }));
    assert!(export(&gym)["warnings"][0].as_str().unwrap().contains("No Such Grotesk"));
    ada::undo(&app);
    assert_eq!(export(&gym)["warnings"], json!([]));
    for bad in [json!({ "persona": gym, "colours": ["red"] }), json!({ "persona": gym, "font": "a\";" }), json!({})] {
        app.call("save_persona_brand", json!({ "brand": bad })).unwrap_err();
    }
}

#[test]
#[ignore = "full suite"]
fn an_image_for_a_direct_reply_is_private_before_it_is_sent() {
    let (_folder, _ground, _clock, app) = start();
    ask(&app, "open_sample", json!({}));
    let mut request = image("receipt");
    request["conversation"] =
        ask(&app, "list_conversations", json!({ "kind": "direct" }))["conversations"][0]["id"].take();
    let owners = ask(&app, "import_reply_image", request)["owners"].take();
    assert_eq!((&owners["privacy"], list(&owners["personas"]).len()), (&json!("direct"), 1));
}

#[test]
#[ignore = "full suite"]
fn the_command_line_takes_a_personas_name() {
    let device = Device::new();
    let [(bakery, _), _] = ["Bakery", "Gym"].map(|name| client(&device, name));
    let run = |arguments: &[&str]| serde_json::from_slice::<Value>(&device.run(arguments).stdout).unwrap();
    assert_eq!(list(&run(&["call", "list_accounts", "--persona", "bakery"])).len(), 1);
    let file = device.folder().join("rye.png");
    std::fs::write(&file, picture::png(40, 40, 1)).unwrap();
    let added = run(&["media", "add", file.to_str().unwrap(), "--persona", "Bakery"]);
    assert_eq!(added["media"][0]["owners"]["personas"], json!([bakery]));
    assert_eq!(device.run(&["call", "list_accounts", "--persona", "Florist"]).status.code(), Some(1));
    assert_eq!(device.run(&["call", "export_all", "--persona", "Gym"]).status.code(), Some(2));
}
