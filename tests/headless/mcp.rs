//! `sendoff mcp`, as the official SDK's client sees it.

mod claude_bundle;

use std::process::Command;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use engine::tools::WeekTool;
use serde_json::{Value, json};
use testkit::servers::counterparts;
use testkit::{Device, block_on, picture};

use crate::ada::{self, ask};
use crate::assistant::week_plan::{drafts, set_up};
use crate::personas::add_persona;

/// Runs one request through the MCP Inspector's command line. `None` if it isn't installed.
fn inspect(device: &Device, arguments: &[&str]) -> Option<Result<Value, String>> {
    inspect_server(&device.command(&["mcp"]), arguments)
}

fn inspect_server(server: &Command, arguments: &[&str]) -> Option<Result<Value, String>> {
    let root = counterparts()?;
    let mut inspector = Command::new(root.join("bin/node"));
    inspector.current_dir(root.join("mcp/node_modules/@modelcontextprotocol/inspector-cli/build")).arg("index.js");
    inspector.arg(server.get_program()).args(arguments).arg("--").args(server.get_args());
    let output = inspector.envs(server.get_envs().filter_map(|(name, value)| Some((name, value?)))).output().unwrap();
    Some(serde_json::from_slice(&output.stdout).map_err(|_| String::from_utf8_lossy(&output.stderr).into_owned()))
}

fn use_tool(device: &Device, name: &str, arguments: &[&str]) -> Result<Value, String> {
    let mut all = vec!["--method", "tools/call", "--tool-name", name];
    all.extend(arguments.iter().flat_map(|argument| ["--tool-arg", argument]));
    inspect(device, &all).unwrap()
}

#[test]
fn an_agent_checks_a_text_and_makes_a_draft_but_cannot_send() {
    let device = Device::new();
    let Some(listed) = inspect(&device, &["--method", "tools/list"]) else { return };
    let tools = listed.unwrap()["tools"].take();
    let writing = tools.as_array().unwrap().iter().filter(|tool| tool["annotations"]["readOnlyHint"] != true);
    let writing: Vec<_> = writing.map(|tool| &tool["name"]).collect();
    assert_eq!(writing, ["create_idea", "create_draft", "import_week_plan"]);

    let account = ada::add_manual(&device, "x", "ada");
    let text = json!({ "name": "Bakery", "color": "fern", "voice": "Warm", "audience": "", "accounts": [account] });
    device.call("save_persona", json!({ "persona": null, "text": text })).unwrap();

    let long = format!("text={}", "rye ".repeat(80));
    let check = use_tool(&device, "check_text", &[&long, "persona=Bakery"]).unwrap()["structuredContent"].take();
    assert_eq!(check["ok"], false);
    assert!(check["problems"][0].as_str().unwrap().contains("280"), "{check}");

    let made = use_tool(&device, "create_draft", &["text=Rye is back", "persona=bakery"]).unwrap();
    let post = device.call("get_post", json!({ "post": made["structuredContent"]["post"] })).unwrap();
    let draft = &post["post"]["draft"];
    assert_eq!(json!([post["post"]["status"], post["jobs"], draft["labels"]]), json!(["draft", [], ["MCP"]]));
    assert_eq!(
        (&draft["base"]["parts"][0]["text"], &draft["targets"][0]["account"]),
        (&json!("Rye is back"), &account)
    );

    let made = use_tool(&device, "create_draft", &["text=Rye", "persona=bakery", r#"card={"headline":"Rye is back"}"#])
        .unwrap();
    assert_eq!(made["structuredContent"]["card"], json!({ "alt": "Rye is back", "warnings": [] }));
    let post = device.call("get_post", json!({ "post": made["structuredContent"]["post"] })).unwrap();
    assert_eq!(post["post"]["draft"]["base"]["parts"][0]["images"][0]["alt"], "Rye is back");

    for reading in ["list_trends", "get_insights"] {
        let reply = use_tool(&device, reading, &[]).unwrap();
        assert!(reply["structuredContent"].is_object(), "{reading}: {reply}");
    }
    let unknown = use_tool(&device, "create_draft", &["text=Hello", "persona=Nobody"]).unwrap();
    assert_eq!(unknown["isError"], true);
    let refused = use_tool(&device, "publish_now", &[]).unwrap_err();
    assert!(refused.contains("no tool of this name"), "{refused}");
}

#[test]
#[ignore = "full suite"]
fn an_agent_reads_the_brief_with_its_photos_and_imports_a_week_as_drafts() {
    if counterparts().is_none() {
        return;
    }
    let device = Device::new();
    let persona = set_up(&device, &["x"]);
    let photo = ada::import(&device, "tart.png", &picture::png(900, 600, 1)).unwrap()["id"].take();
    let text = json!({ "name": "tart.png", "alt": "A quince tart on a plate", "folder": "", "tags": [] });
    ask(&device, "edit_media", json!({ "media": photo, "text": text }));
    // its account is on the same network
    add_persona(&device, "Florist", &json!([ada::add_manual(&device, "x", "florist")]));

    let from = testkit::scripted::now().to_zoned_datetime(jiff::tz::TimeZone::UTC).date() + jiff::Span::new().days(7);
    let brief = use_tool(&device, "get_week_brief", &["persona=bakery", r#"accounts=["x"]"#, &format!("from={from}")]);
    let content = brief.unwrap()["content"].take();
    let same = ask(&device, "get_week_brief", json!({ "persona": persona, "from": from }));
    assert_eq!(json!([content[0]["text"], content[1]["mimeType"]]), json!([same["text"], "image/jpeg"]));
    let sheet = image::load_from_memory(&BASE64.decode(content[1]["data"].as_str().unwrap()).unwrap()).unwrap();
    assert_eq!((sheet.width(), sheet.height()), (640, 463));

    let text = content[0]["text"].as_str().unwrap();
    let code = text.rsplit_once(r#""plan":"#).unwrap().1.split('"').nth(1).unwrap();
    let slot = same["slots"][0]["local"].as_str().unwrap().parse::<jiff::civil::DateTime>().unwrap().strftime("%F %R");
    let words = "It is dense and moist, with sunflower and pumpkin seeds.";
    let plan = json!({ "plan": code, "posts": [{
        "slot": slot.to_string(), "format": "tip", "title": "Seeded rye", "text": format!("Try our seeded rye. {words}"),
        "source": "S1", "support": [words], "card": { "headline": "Try our seeded rye" },
    }] });
    let import = |persona: &str, text: &str| {
        use_tool(&device, "import_week_plan", &[&format!("persona={persona}"), &format!("text={text}")]).unwrap()
    };
    assert_eq!(import("Florist", &plan.to_string())["isError"], true);
    let imported = import("Bakery", &plan.to_string())["structuredContent"].take();
    assert_eq!(json!([imported["doubtful"], imported.get("warning")]), json!([[], null]), "{imported}");
    let post = ask(&device, "get_post", json!({ "post": imported["added"][0] }));
    let draft = &post["post"]["draft"];
    assert_eq!(json!([post["post"]["status"], post["jobs"], draft["labels"]]), json!(["draft", [], ["MCP", "Tip"]]));
    assert!(draft["base"]["parts"][0]["images"][0].is_object(), "{draft}");

    let again = import("Bakery", &format!("Here is the plan: {plan}"))["structuredContent"].take();
    assert_eq!(json!([again["added"], again["unchanged"], drafts(&device).len()]), json!([[], 1, 1]));
}

#[test]
fn the_week_tools_refuse_what_does_not_fit_them() {
    let (_folder, _ground, _clock, app) = ada::start();
    set_up(&app, &["x"]);
    add_persona(&app, "Florist", &json!([ada::add_manual(&app, "x", "florist")]));
    let (brief, import) = (WeekTool::GetWeekBrief, WeekTool::ImportWeekPlan);
    for (tool, arguments, expected) in [
        (brief, json!({}), "`persona`"),
        (brief, json!({ "persona": "Nobody" }), "no persona"),
        (brief, json!({ "persona": "Bakery", "accounts": ["florist"] }), "no account"),
        (brief, json!({ "persona": "Bakery", "from": "Monday" }), "aren't valid"),
        (import, json!({ "persona": "Bakery", "text": 7 }), "a string or an object"),
        (import, json!({ "persona": "Bakery", "text": "{}", "schedule": true }), "unknown field"),
        (import, json!({ "persona": "Bakery", "text": { "posts": "ü".repeat(140_000) } }), "256 KB"),
    ] {
        let refusal = block_on(app.host().use_week_tool(tool, arguments)).unwrap_err().message;
        assert!(refusal.contains(expected), "{refusal}");
    }
}
