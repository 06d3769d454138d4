//! From a website to a scheduled week, as a new user.
//!
//! `SENDOFF_JOURNEY_MODEL` names the URL of a real model's server on this computer, and `SENDOFF_JOURNEY_SITE` one of
//! `bakery`, `physio` and `bikes`. The week is printed.

use std::io::Write as _;
use std::time::Duration;

use serde_json::{Value, json};
use testkit::sites::Site;
use testkit::window::{Input, Window, key};
use testkit::{BlueskyPerson, scripted, servers, until};

use crate::desk::{Desk, PATIENCE, add_manual, by_id, go, inspect};
use crate::onboarding::count_actions;

/// For a whole week from a real model on a slow computer.
const REAL_MODEL: Duration = Duration::from_secs(60 * 60);
const SCRIPTED_MODEL: Duration = Duration::from_secs(90);

/// Lists its models as LM Studio does, and answers with the beginning of the topic that the prompt quotes last.
fn scripted_writer() -> u16 {
    scripted::listen(|request, mut stream| {
        let (kind, body) = if request.path().ends_with("/chat/completions") {
            let prompt = request.json()["messages"].as_array()?.last()?["content"].as_str()?.to_owned();
            let topic: Vec<&str> = prompt.rsplit("\"\"\"").nth(1)?.split_whitespace().take(30).collect();
            let choice = json!({ "delta": { "content": topic.join(" ") }, "finish_reason": "stop" });
            ("text/event-stream", format!("data: {}\n\ndata: [DONE]\n\n", json!({ "choices": [choice] })))
        } else {
            let model = |id| json!({ "id": id, "owned_by": "organization_owner" });
            let models = [model("text-embedding-nomic-embed-text-v1.5"), model("writer")];
            ("application/json", json!({ "data": models }).to_string())
        };
        write!(stream, "HTTP/1.1 200 OK\r\nconnection: close\r\ncontent-type: {kind}\r\n\r\n{body}").ok()
    })
}

fn real_model_port() -> Option<u16> {
    let url = std::env::var("SENDOFF_JOURNEY_MODEL").ok()?;
    let port = url.strip_prefix("http://127.0.0.1:").and_then(|rest| rest.split('/').next()?.parse().ok());
    Some(port.expect("a URL like http://127.0.0.1:8080/v1"))
}

fn chosen_site() -> Site {
    match std::env::var("SENDOFF_JOURNEY_SITE").as_deref().unwrap_or("bakery") {
        "bakery" => Site::bakery(),
        "physio" => Site::physio(),
        "bikes" => Site::bikes(),
        other => panic!("there is no site named {other}"),
    }
}

fn actions(window: &Window) -> u64 {
    window.script("return actions.length", &[]).as_u64().unwrap()
}

fn wait_for_focus(window: &Window, field: &str) {
    until(field, PATIENCE, || window.focus().starts_with(field).then_some(()));
}

#[test]
fn a_week_is_scheduled_from_a_website_in_at_most_fifteen_actions() {
    let (Some((pds, _)), Some(desk)) = (servers::servers(), Desk::new()) else { return };
    let (site, ada, real_model) = (chosen_site(), BlueskyPerson::new(pds, "ada"), real_model_port());
    let window = desk.open_welcome();
    window.resize(1280, 800);
    // only what loopback needs: a real user's website, network and model are found without these settings
    let allowed: Vec<String> = pds.exceptions().into_iter().chain([site.exception()]).collect();
    let settings = json!({ "private_servers": allowed, "plc_directory": pds.plc, "bluesky_server": pds.url });
    window.call("change_settings", &json!({ "settings": settings }));
    window.call("change_assistant", &json!({ "ports": [real_model.unwrap_or_else(scripted_writer)] }));
    let input = Input::of_the_app();
    count_actions(&window);

    wait_for_focus(&window, "INPUT#welcome-url");
    input.type_text(&site.url());
    input.press("Return");
    window.see_within("Here’s what Sendoff found", SCRIPTED_MODEL);
    window.shot("website-proposal");
    by_id(&window, "website-accept").click();

    until("the account is asked for", SCRIPTED_MODEL, || window.look_for("//*[@id='choose-bluesky']")).click();
    let before_sign_in = actions(&window);
    for (field, text) in
        [("INPUT#connect-handle", &ada.handle), ("INPUT#connect-password", &ada.app_password("sendoff"))]
    {
        wait_for_focus(&window, field);
        window.type_at_once(&[], text);
        window.press(&[key::ENTER]);
    }
    let sign_in = actions(&window) - before_sign_in;

    let use_model = until("a model is offered", SCRIPTED_MODEL, || window.look_for("//*[@id='use-running-model']"));
    window.shot("website-model");
    use_model.click();
    let planned = until("the model has written", real_model.map_or(SCRIPTED_MODEL, |_| REAL_MODEL), || {
        let mut plan = window.call("list_planned_drafts", &json!({}));
        let run = &plan["runs"][0];
        assert!(run["stopped"].is_null() || run["stopped"]["model"] == "not_chosen", "{run}");
        let is_written = run["running"] == false && run["stopped"].is_null();
        is_written.then(|| plan["drafts"].take())
    });
    let planned = planned.as_array().unwrap();
    for draft in planned {
        let checks = json!([draft["model"], draft["problems"], draft["warnings"], draft["contradictions"]]);
        println!("{} {checks}\n{}\n[{}]\n", draft["at"], draft["text"].as_str().unwrap(), draft["image"]["alt"]);
    }
    window.find("//*[@id='week-plan'][@data-writing='false']");
    window.shot("website-week");
    by_id(&window, "plan-schedule-all").click();
    by_id(&window, "plan-outcome");

    let posts: Vec<Value> = planned.iter().map(|it| window.call("get_post", &json!({ "post": it["post"] }))).collect();
    assert_eq!((posts.len(), &window.call("count_posts", &json!({}))["scheduled"]), (7, &json!(7)));
    for post in &posts {
        assert!(post["post"]["draft"]["base"]["parts"][0]["images"][0].is_object(), "{post}");
    }
    assert!(planned.iter().any(|draft| draft["model"].is_string()), "the model wrote none of them");
    assert_eq!(window.call("list_accounts", &json!({}))[0]["waiting"], 7);
    let counted = actions(&window) - sign_in;
    println!("{counted} actions, and {sign_in} to sign in");
    assert!(counted <= 15, "{counted} actions");
}

#[test]
fn an_unreadable_website_offers_pasting_and_corrections_are_kept() {
    let (Some(desk), site, script_only) = (Desk::new(), Site::bakery(), Site::empty()) else { return };
    script_only.put("/", 200, "<html><body><div id='root'></div><script src='/app.js'></script></body></html>");
    let window = desk.open_past_welcome();
    window.resize(1280, 800);
    let allowed = [site.exception(), script_only.exception()];
    window.call("change_settings", &json!({ "settings": { "private_servers": allowed } }));
    let account = add_manual(&window, "linkedin", "Harbour Bakery");

    by_id(&window, "start-website").click();
    by_id(&window, "website-url").write(&format!("{}{}", script_only.url(), key::ENTER));
    window.see("only shows its text with JavaScript");
    by_id(&window, "website-text").write("We repair bicycles in Leith. A full service costs £60.");
    inspect(&window, "website-paste");
    by_id(&window, "website-use-text").click();
    window.find("//*[@id='website-facts'][contains(., '£60')]");

    by_id(&window, "website-back").click();
    assert!(by_id(&window, "website-text").read().ends_with("£60."));
    by_id(&window, "website-url").rewrite(&site.url());
    by_id(&window, "website-read").click();
    window.see_within("From 127.0.0.1", SCRIPTED_MODEL);
    let [left_out, kept] =
        [1, 2].map(|place| window.find(&format!("//*[@id='website-photos']//li[{place}]//img")).attribute("alt"));
    window.find("//*[@id='website-photos']//button").click();
    by_id(&window, "website-name").rewrite("Ada’s bakery");
    by_id(&window, "website-topic").write("Rye starters");
    inspect(&window, "website-corrected");

    go(&window, "Calendar");
    window.command("Set up from a website");
    assert_eq!(by_id(&window, "website-name").read(), "Ada’s bakery");
    by_id(&window, "website-accept").click();
    until("the plan opens", SCRIPTED_MODEL, || window.look_for("//*[@id='week-plan']").map(drop));
    let persona = window.call("list_personas", &json!({}))[0]["persona"].take();
    assert_eq!(json!([persona["text"]["name"], persona["text"]["accounts"]]), json!(["Ada’s bakery", [account]]));
    assert!(window.call("list_audiences", &json!({})).to_string().contains("Rye starters"));
    let library = window.call("list_media", &json!({})).to_string();
    assert!(library.contains(&kept) && !library.contains(&left_out), "{library}");
}
