//! Posts that Sendoff knows only from their figures: in search, in the calendar and in the export.

use std::path::Path;

use serde_json::{Value, json};

use super::{Computer, ask};

const TEXTS: [&str; 4] = ["ÜBER das Café: it’s open", "Свежий Хлеб 50% off [today]", "新鮮なパン 🥖", "Why rye?"];

/// One post a day from 1 March 2021.
fn with_posts() -> Computer {
    let computer = Computer::new();
    let account = json!({ "network": "x", "handle": "ada", "url": "", "premium": false, "account": null });
    ask(&computer.program, "add_by_hand", account);
    let mut table =
        "Post id,Date,Post text,Post Link,Impressions,Likes,Engagements,Bookmarks,Replies,Reposts\n".to_owned();
    table.extend(
        (1..).zip(TEXTS).map(|(day, text)| {
            format!("10{day},2021-03-0{day},{text},https://x.com/ada/status/10{day},90,7,9,0,1,1\n")
        }),
    );
    ask(&computer.program, "import_metrics", json!({ "table": table }));
    computer
}

fn column<'a>(rows: &'a Value, name: &str) -> Vec<&'a str> {
    rows.as_array().into_iter().flatten().map(|row| row[name].as_str().unwrap()).collect()
}

#[test]
fn old_posts_are_found_in_any_case_and_script() {
    let computer = with_posts();
    let matching =
        [("cafe über", 0), ("IT'S", 0), ("хлеб", 1), ("%", 1), ("[TODAY]", 1), ("パン", 2), ("🥖", 2), ("?", 3)];
    let others = ["*", "_", "[a-z]", "rye хлеб", "\" OR 1"].map(|text| (text, vec![]));
    for (text, expected) in matching.map(|(text, at)| (text, vec![TEXTS[at]])).into_iter().chain(others) {
        let found = ask(&computer.program, "find_external_posts", json!({ "text": text }));
        assert_eq!(column(&found, "title"), expected, "{text}");
        let insights = ask(&computer.program, "get_insights", json!({ "search": text }));
        assert_eq!(column(&insights["posts"], "text"), expected, "{text}");
        assert_eq!(json!([insights["found"], insights["totals"]["summary"]["posts"]]), json!([expected.len(), 0]));
    }
    for text in TEXTS {
        for piece in Vec::from_iter(text.chars()).windows(3).map(String::from_iter) {
            let found = ask(&computer.program, "find_external_posts", json!({ "text": piece.to_uppercase() }));
            assert!(column(&found, "title").contains(&text), "{piece}");
        }
    }
}

#[test]
fn the_calendar_shows_them_on_their_days_and_filters_them() {
    let computer = with_posts();
    let days = |filter: Value| -> Vec<String> {
        let request = json!({ "from": "2021-03-02", "to": "2021-03-04", "filter": filter });
        let calendar = ask(&computer.program, "get_calendar", request);
        calendar["days"].as_array().unwrap().iter().map(|day| column(&day["external"], "title").concat()).collect()
    };
    assert_eq!(days(json!({})), TEXTS[1..]);
    assert_eq!(days(json!({ "text": "rye", "statuses": ["published"] })), ["", "", "Why rye?"]);
    let other = ["00000000-0000-7000-8000-000000000001"];
    for filter in [
        json!({ "statuses": ["scheduled"] }),
        json!({ "labels": ["Bread"] }),
        json!({ "accounts": other }),
        json!({ "personas": other }),
    ] {
        assert_eq!(days(filter), [""; 3]);
    }
}

#[test]
#[ignore = "full suite"]
fn the_export_holds_all_figures_and_the_trash() {
    let computer = Computer::new();
    let call = |command, body| ask(&computer.program, command, body);
    call("open_sample", json!({}));
    let draft = call("get_today", json!({}))["drafts"][0]["post"].take();
    call("delete_post", json!({ "post": draft }));
    let exported = call("export_all", json!({}));
    let read = |name: &str| -> Vec<Value> {
        let text = std::fs::read_to_string(Path::new(exported["path"].as_str().unwrap()).with_file_name(name)).unwrap();
        serde_json::Deserializer::from_str(&text).into_iter().map(Result::unwrap).collect()
    };
    let insights = call("get_insights", json!({ "days": 3_660, "ascending": true }));
    let (posts, oldest) = (read("insights-post.jsonl"), &insights["posts"][0]);
    // the sample's two posts on Google count, but have no figures to export
    let google = insights["by_network"].as_array().unwrap().iter().find(|group| group["key"] == "google_business");
    assert_eq!(google.unwrap()["summary"]["posts"], 2);
    assert_eq!(insights["totals"]["summary"]["posts"], posts.len() + 2);
    let row = posts.iter().find(|row| row["id"] == oldest["id"]).unwrap();
    assert_eq!(
        json!([row["post"], row["text"], row["published_at"], row["likes"]]),
        json!([null, oldest["text"], oldest["published_at"], oldest["figures"]["likes"]])
    );
    let days = read("insights-day.jsonl");
    for account in insights["by_account"].as_array().unwrap() {
        assert_eq!(
            days.iter().rfind(|day| day["account"] == account["key"]).unwrap()["followers"],
            account["followers"]
        );
    }
    let samples = read("insights-sample.jsonl");
    // at both ends, and where the first page ends
    for id in [0, 999, 1_000, samples.len() - 1].map(|at| &samples[at]["id"]) {
        let results = call("get_post_metrics", json!({ "id": id }))["results"].take();
        let history = results.as_array().unwrap().iter().find(|history| history["result"]["id"] == *id).unwrap();
        // a curve ends with the post's latest reading
        let earlier = samples.iter().filter(|row| row["id"] == *id && row["at"] != history["result"]["read_at"]);
        assert_eq!(earlier.count() + 1, history["curve"].as_array().unwrap().len());
    }
    assert!(read("insights-replies.jsonl").iter().any(|row| row["data"][0]["text"].is_string()));
    assert!(read("delivery-log.jsonl")[0]["at"].as_str().unwrap().starts_with("20"));
    assert_eq!(read("trash.json")[0]["posts"][0]["id"], draft);
    let document = &read("export.json")[0];
    assert!(document["organisation"]["chains"][0].is_object() && document["left_out"][0].is_string());
}
