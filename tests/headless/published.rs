//! What the sample business says about posts that went out.

use serde_json::json;

use crate::ada;

#[test]
fn a_published_post_takes_no_decisions_and_a_partly_published_one_counts() {
    let (_folder, _, _, app) = ada::start();
    let call = |command, body| app.call(command, body).unwrap();
    call("open_sample", json!({}));
    let post = json!({ "post": call("find_posts", json!({ "text": "On pricing", "limit": 1 }))[0]["line"]["post"] });
    let view = call("get_approval", post.clone());
    assert_eq!(json!([view["is_closed"], view["may_decide"], view["decided"]]), json!([true, false, "approve"]));
    for command in ["withdraw_review", "unschedule_post"] {
        let refusal = app.call(command, post.clone()).unwrap_err().message;
        assert!(refusal.starts_with("The post has already been published"), "{command}: {refusal}");
    }
    let waiting = call("get_to_approve", json!({}))["first"][0]["post"].take();
    assert_eq!(call("get_approval", json!({ "post": waiting }))["is_closed"], false);

    // the one failed post of this week failed only on X
    let week = call("get_today", json!({}))["published"].take();
    let filter = json!({ "statuses": ["published", "failed"] });
    let days = call("get_calendar", json!({ "from": week[0]["day"], "to": week[6]["day"], "filter": filter }));
    for (index, day) in days["days"].as_array().unwrap().iter().enumerate() {
        assert_eq!(week[index]["posts"], day["posts"].as_array().unwrap().len(), "{day}");
    }
}
