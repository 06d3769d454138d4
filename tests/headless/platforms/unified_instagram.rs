//! Instagram with a new Meta app.

use std::time::Duration;

use domain::network::Network;
use serde_json::{Value, json};
use testkit::platforms::instagram::{DEFAULT_SCOPES, TOKEN, login};
use testkit::platforms::{Platform, judges};
use testkit::{Fault, until};

use super::{Studio, VIDEO, add_video, set_up};
use crate::ada;

#[test]
fn videos_need_no_bucket_and_photos_do() {
    let (studio, meta) = (Studio::new(), Platform::unified_instagram());
    let (account, video) = (studio.connect(&meta), [add_video(&studio.app, &VIDEO)]);
    let refusal = |files: &[Value], options: Value| {
        let post = studio.write(&account, "Refused", files, options, "");
        studio.send(&post);
        studio.settled(&post)["reason"].to_string()
    };
    studio.publish(&account, "Reel", &video, json!({}), "Recipe below");
    assert_eq!(meta.posts_with("Reel")[0].fields["uploaded"], VIDEO.len());
    let photos: Vec<Value> = (1..=20).map(|seed| studio.image(seed)).collect();
    assert!(refusal(&photos[..1], json!({})).contains("S3 bucket"));
    assert!(refusal(&video, json!({ "instagram": { "cover": photos[0]["media"] } })).contains("S3 bucket"));

    studio.ask("save_bucket", meta.bucket());
    studio.publish(&account, "Album", &photos, json!({}), "");
    assert_eq!(meta.posts_with("Album")[0].fields["children"].as_str().unwrap().split(',').count(), 20);
    studio.ask("collect_metrics", json!({}));
    let totals = studio.ask("get_insights", json!({ "filter": { "accounts": [account] } }))["totals"].take();
    assert_eq!(json!([totals["followers"], totals["summary"]["figures"]["views"]]), json!([120, 600]));
    assert_eq!(judges::objections(&meta).unwrap_or_default().0, [""; 0]);
}

#[test]
fn an_older_login_changes_over_and_keeps_its_schedule() {
    let (studio, meta) = (Studio::new(), Platform::start(Network::Instagram));
    let account = studio.connect(&meta);
    studio.ask("save_bucket", meta.bucket());
    let post = studio.write(&account, "Rye", &[studio.image(1)], json!({}), "");
    ada::schedule(&studio.app, &post, 3_000).unwrap();
    meta.state().unified.accounts.push(("6", "mill"));
    let reconnect = |handle: &str| {
        let mut request = login(handle);
        request["reconnect"] = json!(account);
        studio.app.call("connect_with_password", request)
    };
    assert_eq!(reconnect("mill").unwrap_err().code, "rejected");
    assert_eq!(reconnect("").unwrap()["account"], account);
    assert_eq!(studio.ask("list_accounts", json!({}))[0]["account"]["ends_at"], Value::Null);
    studio.clock.sleep_through(Duration::from_secs(3_001));
    assert_eq!((&studio.settled(&post)["state"], meta.posts_with("Rye").len()), (&json!("published"), 1));
    assert!(meta.proxy.asked(|asked| asked.line.contains("media_publish"))[0].text.contains(TOKEN));
}

#[test]
fn removing_one_account_leaves_the_tokens_others_working() {
    let (studio, meta) = (Studio::new(), Platform::unified_instagram());
    meta.state().unified.accounts.push(("6", "mill"));
    set_up(&studio.app, &meta);
    for handle in ["", "cafe"] {
        assert!(studio.app.call("connect_with_password", login(handle)).unwrap_err().message.contains("@ada, @mill"));
    }
    let [ada, mill] = ["https://www.instagram.com/ada/?hl=en", "@Mill"]
        .map(|handle| studio.ask("connect_with_password", login(handle)));
    assert_eq!(studio.ask("preview_account_removal", ada.clone())["revocation"], "shared");
    studio.ask("remove_account", ada);
    studio.publish(mill["account"].as_str().unwrap(), "Flour", &[add_video(&studio.app, &VIDEO)], json!({}), "");
    assert_eq!(meta.proxy.asked(|asked| asked.line.contains("/6/media_publish")).len(), 1);
    assert_eq!(studio.ask("preview_account_removal", mill)["revocation"], "manual");
}

#[test]
fn each_missing_step_is_named() {
    let (studio, meta) = (Studio::new(), Platform::unified_instagram());
    set_up(&studio.app, &meta);
    let refusal = |request: Value| studio.app.call("connect_with_password", request).unwrap_err().message;
    for (token, step) in [("IGAAolder", "API setup with Unified login"), ("EAAcut", "Copy it again")] {
        let mut request = login("");
        request["password"] = json!(token);
        assert!(refusal(request).contains(step), "{token}");
    }
    let body =
        meta.error("Tried accessing nonexisting field (assigned_instagram_accounts) on node type (User)").to_string();
    meta.proxy.fault(Fault::Instead { status: 400, kind: "application/json", body }, 1, |asked| {
        asked.line.contains("assigned_")
    });
    assert!(refusal(login("")).contains("generate a new token"));
    meta.state().granted = Some("instagram_basic".to_owned());
    assert!(refusal(login("")).contains("Add instagram_content_publish"));
    meta.state().granted = Some(DEFAULT_SCOPES.to_owned());
    meta.state().unified.hides_accounts = true;
    assert!(["", "ada", "7"].iter().all(|handle| refusal(login(handle)).contains("tester invitation")));

    meta.state().unified.inspects_itself = true;
    meta.state().unified.expires_at = 4_000_000_000;
    meta.state().unified.allows_messages = false;
    let account = studio.ask("connect_with_password", login("5"));
    let named = || {
        let found = studio.ask("check_connection", account.clone());
        let topics = Vec::from_iter(found["findings"].as_array().unwrap().iter().map(|one| &one["topic"]));
        assert!(topics.iter().enumerate().all(|(index, topic)| !topics[..index].contains(topic)), "{found:#}");
        let check = found.to_string();
        let steps = ["expires in", "manage_insights", "Allow access to messages", "Add an S3 bucket", "Generate token"];
        steps.map(|step| check.contains(step))
    };
    assert_eq!(named(), [true, true, true, true, false]);
    meta.state().granted = Some(format!("{DEFAULT_SCOPES} instagram_manage_insights"));
    meta.state().unified.allows_messages = true;
    studio.ask("save_bucket", meta.bucket());
    assert_eq!(named(), [true, false, false, false, false]);
    meta.state().unified.accounts.clear();
    assert_eq!(named(), [false, false, false, false, true]);
}

#[test]
fn a_post_waits_while_its_account_is_not_shared() {
    let (studio, meta) = (Studio::new(), Platform::unified_instagram());
    let account = studio.connect(&meta);
    let post = studio.write(&account, "Rye", &[add_video(&studio.app, &VIDEO)], json!({}), "");
    meta.state().unified.accounts.clear();
    studio.send(&post);
    until("the account needs a new token", ada::LONG, || {
        (studio.ask("list_accounts", json!({}))[0]["account"]["health"]["state"] == "reconnect_needed").then_some(())
    });
    assert_eq!(studio.ask("check_connection", json!({ "account": account }))["needs_reconnect"], true);
    meta.state().unified.accounts.push(("5", "ada"));
    studio.ask("connect_with_password", login(""));
    studio.clock.sleep_through(Duration::from_secs(300));
    assert_eq!((&studio.settled(&post)["state"], meta.posts_with("Rye").len()), (&json!("published"), 1));
}
