//! Another user favourites, boosts and answers a post on the Mastodon-compatible server.

use serde_json::{Value, json};
use testkit::Fault;
use testkit::http::{client, json as answer};

use super::{Computer, ask, collect, counts, history, notes, publish, texts};
use crate::{ada, servers_or_skip};

#[test]
fn counts_are_exact_and_a_failure_keeps_them() {
    let (pds, mastodon) = servers_or_skip!();
    let (computer, proxy) = (Computer::new(), mastodon.behind_a_proxy());
    let program = &computer.program;
    ada::allow(program, pds, &proxy.url());
    let account = ada::connect_in_browser(program, ada::mastodon_request(&proxy.url(), None), "ada", "").unwrap();
    ask(program, "set_collection", json!({ "account": account, "automatic": false }));
    let text = format!("Spelt & rye, batch {}", std::process::id());
    let (post, remote) = publish(program, &account, &text);
    assert_eq!(ask(program, "get_post_metrics", json!({ "post": post }))["waiting"], json!([account]));

    let ben = |path: &str, body: Value| {
        answer(client().post(format!("{}/api/v1/statuses{path}", mastodon.url)).bearer_auth("ben_token").json(&body))
    };
    let id = remote["id"].as_str().unwrap();
    ben(&format!("/{id}/favourite"), json!({}));
    ben(&format!("/{id}/reblog"), json!({}));
    let reply = ben("", json!({ "status": "1 < 2 & <script>", "in_reply_to_id": id }));
    let state = collect(program);
    assert!(
        state["collected_at"].is_string() && state["next_at"].is_null() && state["spent_mills"].is_null(),
        "{state}"
    );
    let read = history(program, &post);
    assert_eq!(counts(&read), [Some(1); 3], "{read} {state}");
    assert_eq!(read["result"]["text"], text.as_str());
    assert_eq!(texts(&read["replies"]), ["1 < 2 & <script>"]);
    assert_eq!((&read["replies"][0]["handle"], &read["replies"][0]["url"]), (&json!("ben"), &reply["url"]));

    ben(&format!("/{id}/unfavourite"), json!({}));
    for (status, body) in [(502, "<h1>Bad gateway</h1>"), (200, r#"{"not":"a list"}"#)] {
        let fault = Fault::Instead { status, kind: "application/json", body: body.to_owned() };
        proxy.fault(fault, 1, |asked| asked.line.contains("exclude_replies"));
        assert!(notes(&collect(program)).contains(&"failed"), "{status}");
        assert_eq!(history(program, &post)["result"], read["result"]);
    }
    assert!(!notes(&collect(program)).contains(&"failed"));
    assert_eq!(counts(&history(program, &post)), [Some(0), Some(1), Some(1)]);

    // a take-down shows at once, without another collection
    assert!(history(program, &post)["result"]["deleted_at"].is_null());
    ask(program, "take_down_post", json!({ "post": post }));
    assert!(history(program, &post)["result"]["deleted_at"].is_string());
    assert!(ask(program, "get_insights", json!({ "search": text }))["posts"][0]["deleted_at"].is_string());
}
