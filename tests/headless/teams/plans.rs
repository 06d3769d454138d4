//! Plans on members' computers: the same refusals as on the server, offline too, and a downgrade that stops nothing.

use serde_json::{Value, json};
use testkit::model::ScriptedModel;
use testkit::stripe::{GOOD_CARD, Stripe};
use testkit::{TeamServer, block_on, http, until};

use crate::ada::{self, Program};
use crate::servers_or_skip;
use crate::teams::{Laptop, PATIENCE, bakery, connects, passes};

const REFUSAL: &str = "The Free plan allows 2 scheduled posts a month. Upgrade to Paid for more.";

fn post(laptop: &Laptop, account: &str, text: &str) -> String {
    ada::write(laptop, &ada::content(&[text]), &[account])
}

/// All in one month, whenever the test runs.
fn schedule(laptop: &Laptop, post: &str) -> Result<Value, testkit::Failure> {
    let read = laptop.ask("get_post", json!({ "post": post }))["post"]["version"].take();
    let when = json!({ "local": "2036-05-16T09:00:00", "zone": "UTC", "fold": "first" });
    laptop.call("schedule_post", json!({ "post": post, "read": read, "when": when }))
}

fn status(laptop: &Laptop, post: &str) -> Value {
    laptop.ask("get_post", json!({ "post": post }))["post"]["status"].take()
}

/// The others learn of it from Stripe's webhook and the server's event; nobody asks for a sync.
fn upgrades(ada: &Laptop, stripe: &Stripe, others: &[&Laptop]) {
    let page = ada.ask("change_plan", json!({ "plan": "paid" }))["checkout_url"].take();
    assert!(block_on(stripe.submits(http::client(), page.as_str().unwrap(), json!({ "card": GOOD_CARD }))));
    for laptop in others.iter().chain([&ada]) {
        let plan = || laptop.ask("get_subscription", json!({}))["grant"]["plan"]["id"].take();
        until("the plan is Paid", PATIENCE, || (plan() == "paid").then_some(()));
    }
}

#[test]
#[ignore = "full suite"]
fn work_done_offline_beyond_a_limit_is_kept_and_goes_through_after_an_upgrade() {
    let (Some(mut server), Some(stripe)) = (TeamServer::start(), Stripe::start()) else { return };
    server.sells_plans(&stripe);
    let (ada, ben) = bakery(&server);
    let manual = |name| json!({ "network": "linkedin", "handle": name, "url": "", "premium": false, "account": null });
    let account = ada.ask("add_by_hand", manual("Bakery"))["account"].take();
    let account = account.as_str().unwrap();
    assert_eq!(
        ada.call("add_by_hand", manual("Jobs")).unwrap_err().answer["reject"]["refusal"]["lack"]["limit"],
        "accounts"
    );
    let brand = json!({ "brand": { "name": "Bakery", "colour": "#B84A31" } });
    assert_eq!(ada.call("save_brand", brand.clone()).unwrap_err().answer["reject"]["refusal"]["lifted_by"], "Paid");
    schedule(&ada, &post(&ada, account, "One.")).unwrap();
    ada.settles();
    ben.settles();

    // each takes the last place
    server.stop();
    let posts = [post(&ada, account, "Ada’s."), post(&ben, account, "Ben’s.")];
    schedule(&ada, &posts[0]).unwrap();
    schedule(&ben, &posts[1]).unwrap();
    assert_eq!(schedule(&ben, &post(&ben, account, "One more.")).unwrap_err().answer["message"], REFUSAL);
    let offline = ben.ask("get_plan", json!({}));
    assert_eq!((&offline["offline"], &offline["plan"]["name"]), (&json!(true), &json!("Free")), "{offline}");
    server.begin();
    [&ada, &ben, &ada].iter().for_each(|laptop| laptop.settles());

    let (late, post) = if status(&ada, &posts[0]) == "draft" { (&ada, &posts[0]) } else { (&ben, &posts[1]) };
    assert_eq!(status(late, post), "draft", "its text is kept");
    let refused = late.team()["attention"][0].take();
    assert_eq!(refused["reject"]["reject"], "plan", "{refused}");

    assert_eq!(ben.call("change_plan", json!({ "plan": "paid" })).unwrap_err().code, "forbidden");
    upgrades(&ada, &stripe, &[&ben]);
    late.ask("settle_refused", json!({ "id": refused["id"], "how": "again" }));
    ada.ask("save_brand", brand);
    [&ada, &ben, &ada].iter().for_each(|laptop| laptop.settles());
    assert!(posts.iter().all(|post| status(&ada, post) == "scheduled"));
    assert_eq!(ben.ask("get_brand", json!({}))["colour"], "#b84a31");
}

#[test]
#[ignore = "full suite"]
fn after_a_downgrade_every_scheduled_post_goes_out() {
    let (pds, mastodon) = servers_or_skip!();
    let (Some(mut server), Some(stripe)) = (TeamServer::start(), Stripe::start()) else { return };
    server.sells_plans(&stripe);
    let ada = Laptop::new("Ada", &server);
    ada.registers(&server);
    ada.ask("found_team", json!({ "server": server.origin, "name": "Bakery" }));
    let (person, account) = connects(&ada, &server, pds, &mastodon.url);
    upgrades(&ada, &stripe, &[]);
    let posts = ["One.", "Two.", "Three."].map(|text| post(&ada, &account, text));
    for post in &posts {
        ada::schedule(&ada, post, 120).unwrap();
    }
    ada.settles();

    let preview = ada.ask("preview_plan_change", json!({ "plan": "free" }));
    assert!(
        preview["payment"] == "cancel" && preview["lost"].as_array().unwrap().contains(&json!("branding")),
        "{preview}"
    );
    assert_eq!(ada.ask("change_plan", json!({ "plan": "free" }))["checkout_url"], Value::Null);
    assert_eq!(ada.ask("get_subscription", json!({}))["grant"]["plan"]["id"], "free");

    passes(std::time::Duration::from_secs(120), &server, &[&ada]);
    for post in &posts {
        ada::until_status(&ada, post, "published");
    }
    assert_eq!(person.posts().len(), 3);
}

#[test]
#[ignore = "full suite"]
fn features_follow_the_plan_but_not_in_the_personal_workspace() {
    let (Some(mut server), Some(stripe)) = (TeamServer::start(), Stripe::start()) else { return };
    server.sells_plans(&stripe);
    let (ada, model) = (Laptop::new("Ada", &server), ScriptedModel::start());
    ada.ask("choose_model", json!({ "url": model.url(), "model": "tiny" }));
    ada.registers(&server);
    ada.ask("found_team", json!({ "server": server.origin, "name": "Bakery" }));
    let lack = |command, body: &Value| {
        let failure = ada.call(command, body.clone()).unwrap_err();
        assert_eq!(failure.answer["reject"]["refusal"]["lifted_by"], "Paid", "{failure:?}");
        failure.answer["reject"]["refusal"]["lack"].clone()
    };
    let source = json!({ "text": { "kind": "hashtag", "url": "a.example", "query": "rye", "paused": true } });
    let rule = json!({ "text": { "name": "Rule", "enabled": true, "when": { "on": "post_published" }, "steps": [{ "do": "save_idea" }] } });
    let shorten = json!({ "task": "shorten", "text": "Our rye bread is finally back in the shop again.", "networks": ["bluesky"] });
    assert_eq!(lack("save_trend_source", &source), json!({ "feature": "trends" }));
    assert_eq!(lack("save_automation", &rule), json!({ "feature": "automations" }));
    assert_eq!(lack("export_report", &json!({})), json!({ "feature": "reports" }));
    model.will_say(&["Rye bread is back."; 12]);
    (0..2).for_each(|_| drop(ada.ask("suggest_text", shorten.clone())));
    model.take_requests();
    assert_eq!(lack("suggest_text", &shorten), json!({ "limit": "ai_requests", "allowed": 2 }));
    assert!(model.take_requests().is_empty());

    upgrades(&ada, &stripe, &[]);
    ada.ask("suggest_text", shorten.clone());
    ada.ask("save_trend_source", source);
    let saved = ada.ask("save_automation", rule)["automation"]["id"].take();
    ada.settles();
    let usage = ada.ask("get_plan", json!({}))["usage"].take();
    assert_eq!(json!([usage[4]["used"], usage[5]["used"]]), json!([1, 3]), "the server counted them: {usage}");

    ada.ask("change_plan", json!({ "plan": "free" }));
    assert_eq!(lack("check_trends", &json!({})), json!({ "feature": "trends" }));
    assert_eq!(lack("check_automation", &json!({ "automation": saved })), json!({ "feature": "automations" }));
    assert_eq!(ada.ask("list_automations", json!({}))["automations"][0]["id"], saved, "it is kept");

    ada.ask("open_team", json!({ "organisation": null }));
    ada.ask("suggest_text", shorten);
    assert_eq!(ada.ask("get_plan", json!({}))["plan"], Value::Null);
}
