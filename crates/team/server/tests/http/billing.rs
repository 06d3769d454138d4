//! Paying for a plan through localstripe. These tests deliver the webhooks themselves, in whatever order they like.

use std::time::Duration;

use fakes::stripe::{FAILING_CARD, GOOD_CARD, KEY, PLANS, Stripe, WEBHOOK_SECRET};
use reqwest::Method;
use serde_json::{Value, json};

use crate::both;
use crate::organisations::{ORG, accept, code, found, invite, logged};
use crate::plans::{choose, define, enforced, get, operator};
use crate::stage::{Desktop, Device, PASSWORD, Stage, Store, address};

struct Shop {
    stage: Stage,
    /// On PostgreSQL, which gets every other webhook.
    replica: Option<Stage>,
    stripe: Stripe,
    email: String,
    ada: Desktop,
}

impl Shop {
    async fn open(store: Store, plans: &str) -> Option<Self> {
        let stripe = Stripe::start()?;
        let settings =
            server::config::Stripe::new(Some(&stripe.url.parse().unwrap()), KEY.into(), WEBHOOK_SECRET.into()).unwrap();
        let stage = Stage::with(store, |config| config.stripe = Some(settings)).await;
        define(&stage, plans).unwrap();
        let replica = if store == Store::Postgres { Some(stage.beside().await) } else { None };
        let email = address("ada");
        let ada = stage.register(&email, PASSWORD).await?;
        found(&stage, &ada).await;
        Some(Self { stage, replica, stripe, email, ada })
    }

    async fn checkout(&self) -> String {
        let (status, mut reply) = choose(&self.stage, &self.ada, json!({ "plan_id": "paid" })).await;
        assert_eq!((status, reply["plan"]["id"].as_str()), (200, Some("free")), "{reply}");
        reply["checkout_url"].take().as_str().unwrap().to_owned()
    }

    async fn pay(&self, page: &str, card: &str) -> bool {
        self.stripe.submits(&self.stage.http, page, json!({ "card": card })).await
    }

    async fn in_portal(&self, form: Value) {
        let place = format!("/organizations/{ORG}/billing-portal");
        let (status, portal) = self.stage.call(Method::POST, &place, Some(&self.ada.access), None).await;
        assert_eq!(status, 200, "{portal}");
        assert!(self.stripe.submits(&self.stage.http, portal["url"].as_str().unwrap(), form).await);
    }

    /// Every event so far, oldest first, signed so many seconds ago.
    async fn events(&self, secret: &str, age: i64) -> Vec<Value> {
        let at = self.stage.app.clock.now().as_second() - age;
        let request = self.stage.http.get(format!("{}/_config/events?secret={secret}&t={at}", self.stripe.url));
        request.send().await.unwrap().json().await.unwrap()
    }

    /// All at once. Asserts the status of each.
    async fn deliver(&self, events: &[Value], status: u16) {
        let sent = events.iter().enumerate().map(async |(nth, event)| {
            let to = self.replica.as_ref().filter(|_| nth % 2 == 1).unwrap_or(&self.stage);
            let request = to.http.post(format!("{}/billing/stripe", to.origin));
            let request = request.header("stripe-signature", event["signature"].as_str().unwrap());
            let answer = request.body(event["body"].as_str().unwrap().to_owned()).send().await.unwrap();
            assert_eq!(answer.status().as_u16(), status, "{}", answer.text().await.unwrap());
        });
        futures::future::join_all(sent).await;
    }

    async fn deliver_all(&self) {
        self.deliver(&self.events(WEBHOOK_SECRET, 0).await, 204).await;
    }

    /// The plan and its status, which the ledger must agree with.
    async fn plan(&self) -> String {
        let plan = get(&self.stage, &self.ada, "plan").await;
        assert_eq!(plan["plan"]["id"], enforced(&self.stage).await);
        format!("{} {}", plan["plan"]["id"].as_str().unwrap(), plan["status"].as_str().unwrap())
    }

    async fn subscriptions(&self) -> Vec<Value> {
        let request = self.stage.http.get(format!("{}/v1/subscriptions?limit=100", self.stripe.url));
        let list: Value = request.bearer_auth("sk_test_reader").send().await.unwrap().json().await.unwrap();
        list["data"].as_array().unwrap().clone()
    }
}

both!(webhooks_that_are_replayed_reordered_or_wrongly_signed_leave_the_right_plan, |store| {
    let Some(shop) = Shop::open(store, PLANS).await else { return };
    assert!(shop.pay(&shop.checkout().await, GOOD_CARD).await);

    let paid = shop.events(WEBHOOK_SECRET, 0).await;
    let changed = |event: &Value| json!({ "body": format!("{} ", event["body"].as_str().unwrap()), "signature": event["signature"] });
    let unsigned = |event: &Value| json!({ "body": event["body"], "signature": "" });
    shop.deliver(&shop.events("whsec_another", 0).await, 400).await;
    shop.deliver(&shop.events(WEBHOOK_SECRET, 301).await, 400).await;
    shop.deliver(&paid.iter().map(changed).chain(paid.iter().map(unsigned)).collect::<Vec<_>>(), 400).await;
    assert_eq!(shop.plan().await, "free active");

    shop.deliver(&paid.iter().rev().chain(&paid).cloned().collect::<Vec<_>>(), 204).await;
    assert_eq!(shop.plan().await, "paid active");
    assert_eq!(logged(&shop.stage, &shop.ada, "set_plan").await, 2, "the first plan, and one change");

    // the end arrives first, and the events of the payment again afterwards
    shop.in_portal(json!({ "action": "end" })).await;
    let all = shop.events(WEBHOOK_SECRET, 0).await;
    shop.deliver(&all[paid.len()..], 204).await;
    assert_eq!(shop.plan().await, "free active");
    shop.deliver(&paid, 204).await;
    assert_eq!(shop.plan().await, "free active");

    // and the other way round: the old end doesn't undo a new subscription
    assert!(shop.pay(&shop.checkout().await, GOOD_CARD).await);
    shop.deliver_all().await;
    shop.deliver(&all[paid.len()..], 204).await;
    assert_eq!(shop.plan().await, "paid active");
    operator(&shop.stage, &["audit", "verify", "--judge"]).unwrap();
});

both!(a_failed_payment_keeps_the_plan_for_two_weeks, |store| {
    let Some(mut shop) = Shop::open(store, PLANS).await else { return };
    assert!(shop.pay(&shop.checkout().await, GOOD_CARD).await);
    shop.deliver_all().await;
    shop.in_portal(json!({ "action": "renew", "card": FAILING_CARD })).await;
    shop.deliver_all().await;
    assert_eq!(shop.plan().await, "paid past_due");
    assert_eq!(logged(&shop.stage, &shop.ada, "payment_failed").await, 1);

    shop.stage.clock.advance(Duration::from_secs(15 * 24 * 60 * 60));
    shop.ada = Device::new("Laptop").sign_in(&shop.stage, &shop.email, PASSWORD).await;
    shop.deliver_all().await;
    assert_eq!(shop.plan().await, "free past_due", "another event doesn't restart the grace period");
    shop.in_portal(json!({ "action": "renew", "card": GOOD_CARD })).await;
    shop.deliver_all().await;
    assert_eq!(shop.plan().await, "paid active");
});

#[tokio::test(flavor = "multi_thread")]
async fn an_owner_pays_once_for_the_right_seats_switches_to_yearly_and_cancels() {
    let Some(shop) = Shop::open(Store::Sqlite, PLANS).await else { return };
    let (stage, ada) = (&shop.stage, &shop.ada);
    let (first, second) = (shop.checkout().await, shop.checkout().await);
    assert!(!shop.pay(&first, GOOD_CARD).await, "the earlier page has expired");
    assert!(shop.pay(&second, GOOD_CARD).await);

    // no webhook has arrived, and choosing again still doesn't buy a second subscription
    let (_, plan) = choose(stage, ada, json!({ "plan_id": "paid", "interval": "year" })).await;
    assert_eq!((plan["interval"].as_str(), plan.get("checkout_url")), (Some("year"), None), "{plan}");
    assert!(operator(stage, &["plan", "assign", ORG, "free"]).unwrap_err().contains("pays through Stripe"));

    let email = address("ben");
    let ben = stage.register(&email, PASSWORD).await.unwrap();
    invite(stage, ada, &email, "creator").await;
    assert_eq!(accept(stage, &ben, &code(stage, &email).await).await.0, 200);
    server::plans::reconcile(&stage.app).await.unwrap();
    let [one] = &shop.subscriptions().await[..] else { panic!("not one subscription") };
    assert_eq!((one["quantity"].as_u64(), one["plan"]["id"].as_str()), (Some(2), Some("price_paid_year")));

    for action in ["cancel", "cancel_classic"] {
        shop.in_portal(json!({ "action": action })).await;
        shop.deliver_all().await;
        assert_eq!(shop.plan().await, "paid cancelled");
        choose(stage, ada, json!({ "plan_id": "paid", "interval": "year" })).await;
        assert_eq!(shop.plan().await, "paid active");
    }

    assert_eq!(choose(stage, ada, json!({ "plan_id": "free" })).await.0, 200);
    assert_eq!((shop.plan().await.as_str(), shop.subscriptions().await.len()), ("free active", 0));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_declined_card_grants_nothing_and_a_lost_webhook_is_made_up_for() {
    let Some(shop) = Shop::open(Store::Sqlite, PLANS).await else { return };
    shop.pay(&shop.checkout().await, FAILING_CARD).await;
    shop.deliver_all().await;
    assert_eq!(shop.plan().await, "free active");

    define(&shop.stage, &PLANS.replace("name = \"Paid\"", "name = \"Paid\"\ntrial_days = 14")).unwrap();
    assert!(shop.pay(&shop.checkout().await, GOOD_CARD).await);
    server::plans::reconcile(&shop.stage.app).await.unwrap();
    assert_eq!(shop.plan().await, "paid trial");

    let Shop { stage, stripe, ada, .. } = shop;
    drop(stripe);
    assert_eq!(choose(&stage, &ada, json!({ "plan_id": "free" })).await.0, 503);
    assert_eq!(enforced(&stage).await, "paid", "nothing changes while Stripe can't be reached");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_change_that_needs_3d_secure_applies_once_its_invoice_is_confirmed() {
    let Some(shop) = Shop::open(Store::Sqlite, PLANS).await else { return };
    assert!(shop.pay(&shop.checkout().await, GOOD_CARD).await);
    shop.in_portal(json!({ "action": "require_3ds" })).await;
    shop.in_portal(json!({ "action": "cancel" })).await;
    let (status, reply) = choose(&shop.stage, &shop.ada, json!({ "plan_id": "paid", "interval": "year" })).await;
    assert_eq!((status, reply["interval"].as_str()), (200, Some("month")), "{reply}");
    shop.deliver_all().await;
    assert_eq!(shop.plan().await, "paid cancelled", "nothing changes before the payment");

    assert!(shop.pay(reply["checkout_url"].as_str().unwrap(), GOOD_CARD).await);
    server::plans::reconcile(&shop.stage.app).await.unwrap();
    assert_eq!(shop.plan().await, "paid active");
    assert_eq!(get(&shop.stage, &shop.ada, "plan").await["interval"], "year");

    shop.in_portal(json!({ "action": "cancel" })).await;
    shop.deliver_all().await;
    assert_eq!(shop.plan().await, "paid cancelled", "a later cancellation stays");
}
