//! `get_insights` on the sample workspace, recounted from its table of posts.

use serde_json::{Value, json};

use super::{Computer, ask};

pub fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

pub fn sum<'a>(all: impl IntoIterator<Item = &'a Value>, pointer: &str) -> u64 {
    all.into_iter().filter_map(|one| one.pointer(pointer)?.as_u64()).sum()
}

#[test]
#[ignore = "full suite"]
fn totals_series_and_breakdowns_agree_with_the_posts() {
    let computer = Computer::new();
    let program = &computer.program;
    let empty = ask(program, "get_insights", json!({}));
    assert!(empty["totals"]["summary"]["engagements"].is_null() && empty["totals"]["followers"].is_null());
    assert_eq!(list(&empty["series"]).len(), 30);
    for bad in
        [json!({ "days": 0 }), json!({ "days": 9_999 }), json!({ "from": "9999-01-01" }), json!({ "limit": 1_001 })]
    {
        assert_eq!(program.call("get_insights", bad.clone()).unwrap_err().code, "bad_request", "{bad}");
    }

    ask(program, "open_sample", json!({ "kind": "stress" }));
    let insights = |mut request: Value| {
        (request["days"], request["limit"]) = (json!(90), request.get("limit").cloned().unwrap_or(json!(1_000)));
        ask(program, "get_insights", request)
    };
    let formats = ask(program, "compare_plan_formats", json!({}));
    assert_eq!(Vec::from_iter(list(&formats).iter().map(|format| &format["key"])), ["Offer", "Tip"], "no other label");
    let all = insights(json!({}));
    let (posts, summary) = (list(&all["posts"]), &all["totals"]["summary"]);
    println!("{}\n{}", all["totals"], all["previous_totals"]);
    assert_eq!(all["sources"], json!(["sample"]));
    assert!(posts.len() > 150 && summary["posts"] == posts.len());
    let engagements = sum(posts, "/engagements");
    assert_eq!(summary["engagements"], engagements);
    for part in ["series", "by_account", "by_network", "by_persona", "by_audience", "by_label", "by_format"] {
        assert!(list(&all[part]).len() > 1, "{part}");
        assert_eq!(sum(list(&all[part]), "/summary/engagements"), engagements, "{part}");
    }
    let viewed = || posts.iter().filter(|post| post["figures"]["views"].as_u64() > Some(0));
    let rate = &summary["rate_by_views"];
    assert_eq!(
        [&rate["engagements"], &rate["base"]],
        [&json!(sum(viewed(), "/engagements")), &json!(sum(viewed(), "/figures/views"))]
    );
    assert!(rate["engagements"].as_u64().unwrap() < engagements);
    let followers = |totals: &str| all[totals]["followers"].as_i64().unwrap();
    assert_eq!(all["totals"]["follower_change"], followers("totals") - followers("previous_totals"));
    assert_eq!(all["series"][89]["followers"], all["totals"]["followers"]);
    let before = ask(program, "get_insights", all["previous_period"].clone());
    assert_eq!(before["totals"], all["previous_totals"]);

    for (part, field) in
        [("by_persona", "persona"), ("by_audience", "audience"), ("by_label", "label"), ("by_format", "format")]
    {
        let group = list(&all[part]).iter().find(|group| !group["key"].is_null()).unwrap();
        let filtered = insights(json!({ "filter": { field: group["key"] } }));
        assert_eq!(filtered["totals"]["summary"], group["summary"], "{field}");
        assert_eq!(filtered["totals"]["followers"].is_null(), field != "persona");
    }

    let by_views = insights(json!({ "sort": "views", "ascending": true }));
    let views: Vec<Option<u64>> =
        list(&by_views["posts"]).iter().map(|post| post["figures"]["views"].as_u64()).collect();
    assert!(views.is_sorted_by_key(|views| views.unwrap_or(u64::MAX)) && views.last() == Some(&None));
    let page = insights(json!({ "sort": "views", "ascending": true, "offset": 7, "limit": 3 }));
    assert_eq!(list(&page["posts"]), &list(&by_views["posts"])[7..10]);
    assert_eq!(
        all["best"][0]["engagements"].as_u64(),
        posts.iter().filter_map(|post| post["engagements"].as_u64()).max()
    );
    assert!(all["worst"][4]["engagements"].as_u64().unwrap() < all["best"][4]["engagements"].as_u64().unwrap());

    let answered =
        posts.iter().skip(10).find(|post| post["network"] == "x" && post["figures"]["replies"].as_u64() > Some(0));
    let history = ask(program, "get_post_metrics", json!({ "id": answered.unwrap()["id"] }))["results"][0].take();
    assert!(
        list(&history["curve"]).len() > 5 && list(&history["usual"]).len() > 5 && !list(&history["replies"]).is_empty()
    );
    assert_eq!(ask(program, "collect_metrics", json!({}))["posts"], 0, "the sample reads no network");
}

#[test]
fn youtube_is_never_added_to_other_networks() {
    let computer = Computer::new();
    for network in ["youtube", "linkedin"] {
        ask(
            &computer.program,
            "add_by_hand",
            json!({ "network": network, "handle": "Shop", "url": "", "premium": false }),
        );
    }
    let computer = computer.restart(|_, folder| super::large::fill(&folder.join("profile"), 10));
    let totals = |request: Value| {
        let all = ask(&computer.program, "get_insights", request);
        let posts =
            ["series", "by_format", "by_network", "by_account"].map(|part| sum(list(&all[part]), "/summary/posts"));
        (
            all["totals"]["followers"].as_u64(),
            sum(list(&all["by_account"]), "/followers"),
            posts,
            list(&all["posts"]).len(),
        )
    };
    // the days of the test data are UTC's, so the period ends well after them
    let to = (testkit::scripted::now() + jiff::SignedDuration::from_hours(48)).strftime("%F").to_string();
    assert_eq!(totals(json!({ "to": to })), (Some(9_000), 18_000, [5, 5, 10, 10], 10));
    assert_eq!(totals(json!({ "to": to, "filter": { "networks": ["youtube"] } })), (Some(9_000), 9_000, [5; 4], 5));
}
