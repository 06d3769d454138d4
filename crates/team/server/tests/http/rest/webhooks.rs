//! Outgoing webhooks, verified by the official Standard Webhooks library.

use std::process::Command;
use std::sync::atomic::{AtomicU16, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::routing::post;
use http::{HeaderMap, StatusCode};
use serde_json::{Value, json};

use super::{bakery, member, stopped, tomorrow};
use crate::both;
use crate::stage::{Stage, Store, installed, until};

/// A receiver on this machine that keeps what it gets.
#[derive(Clone)]
struct Receiver {
    port: u16,
    status: Arc<AtomicU16>,
    got: Arc<Mutex<Vec<(HeaderMap, String)>>>,
}

impl Receiver {
    async fn start() -> Self {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let receiver = Self { port, status: Arc::new(AtomicU16::new(204)), got: Arc::default() };
        let own = receiver.clone();
        let take = move |headers: HeaderMap, body: String| {
            let status = StatusCode::from_u16(own.status.load(Ordering::SeqCst)).unwrap();
            own.got.lock().unwrap().push((headers, body));
            std::future::ready(status)
        };
        let router = axum::Router::new().route("/hook", post(take));
        tokio::spawn(async move { axum::serve(listener, router).await });
        receiver
    }

    async fn stage(&self, store: Store) -> Stage {
        Stage::with(store, |config| config.outbound.allow = vec![format!("127.0.0.1:{}", self.port).parse().unwrap()])
            .await
    }

    fn url(&self) -> String {
        format!("http://127.0.0.1:{}/hook", self.port)
    }

    async fn nth(&self, n: usize) -> (HeaderMap, String) {
        until("a webhook message", async || self.got.lock().unwrap().get(n).cloned()).await
    }
}

/// Whether the official library accepts a message; `None` if it isn't installed.
fn verifies(secret: &str, headers: &HeaderMap, body: &str) -> Option<bool> {
    let python = installed("standardwebhooks-venv/bin/python")?;
    let headers: Value = headers.iter().map(|(name, value)| (name.as_str(), value.to_str().unwrap())).collect();
    let verify = "import json, sys; from standardwebhooks import Webhook; \
                  Webhook(sys.argv[1]).verify(sys.argv[2], json.loads(sys.argv[3]))";
    let output = Command::new(python).args(["-c", verify, secret, body, &headers.to_string()]).output().unwrap();
    let complaint = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() || complaint.contains("WebhookVerificationError"), "{complaint}");
    Some(output.status.success())
}

both!(each_event_is_sent_once_and_its_signature_verifies, |store| {
    let receiver = Receiver::start().await;
    let stage = receiver.stage(store).await;
    let Some((ada, org)) = bakery(&stage).await else { return };
    let (ben, _) = member(&stage, &ada, &org, "approver").await;
    ada.send(&format!("POST /organizations/{org}/approval-chains"), json!({ "name": "Review" })).await.is(201);
    let page = ada.manual_identity("Bakery").await;
    let planned = json!({ "text": "A secret recipe", "platform_identity_ids": [page], "scheduled_at": tomorrow() });
    // nothing is sent about what happened before the webhook
    ada.send("POST /content", planned.clone()).await.is(201);
    let webhooks = format!("/organizations/{org}/webhooks");
    ada.send(&format!("POST {webhooks}"), json!({ "url": "ftp://127.0.0.1/" })).await.blames(422, "url");
    let webhook = ada.send(&format!("POST {webhooks}"), json!({ "url": receiver.url() })).await.is(201);
    let secret = webhook["secret"].as_str().unwrap();
    assert!(!ada.get(&webhooks).await.is(200).to_string().contains(secret));
    // both replicas follow the organisation from here on
    let replica = if store == Store::Postgres { Some(stage.beside().await) } else { None };
    let ben = ben.at(replica.as_ref().unwrap_or(&stage));

    let post = ada.send("POST /content", planned).await.id();
    receiver.nth(0).await;
    ben.send(&format!("POST /content/{post}/approve"), Value::Null).await.is(200);
    for (n, event) in ["content.approval_needed", "content.approved"].into_iter().enumerate() {
        let (headers, body) = receiver.nth(n).await;
        let message: Value = serde_json::from_str(&body).unwrap();
        assert_eq!((&message["type"], &message["data"]["content_id"]), (&json!(event), &json!(post)));
        assert!(!body.contains("recipe"));
        assert_ne!(verifies(secret, &headers, &body), Some(false));
        assert_ne!(verifies(secret, &headers, &body.replace("content.", "contend.")), Some(true));
    }
    let log = format!("{webhooks}/{}/deliveries", webhook["id"].as_str().unwrap());
    until("both are logged as delivered", async || {
        let log = ada.get(&log).await.is(200)["data"].take();
        let statuses: Vec<&Value> = log.as_array().unwrap().iter().map(|one| &one["status"]).collect();
        (statuses == ["delivered", "delivered"]).then_some(())
    })
    .await;
    assert_eq!(receiver.got.lock().unwrap().len(), 2);
    let encrypted = "SELECT count(*) FROM webhook, webhook_delivery WHERE url LIKE 'enc1.%' AND payload LIKE 'enc1.%'";
    assert_eq!(stage.count(encrypted).await, 2);
});

both!(a_delivery_is_retried_across_a_restart_until_the_receiver_is_gone, |store| {
    let receiver = Receiver::start().await;
    let stage = receiver.stage(store).await;
    let Some((ada, org)) = bakery(&stage).await else { return };
    let webhooks = format!("/organizations/{org}/webhooks");
    let path =
        format!("{webhooks}/{}", ada.send(&format!("POST {webhooks}"), json!({ "url": receiver.url() })).await.id());
    let logged = async |client: &crate::rest::Client, attempts: u64| {
        until("the attempt is logged", async || {
            let newest = client.get(&format!("{path}/deliveries")).await.is(200)["data"][0].take();
            (newest["attempts"].as_u64() >= Some(attempts)).then_some(newest)
        })
        .await
    };
    receiver.status.store(500, Ordering::SeqCst);
    stage.clock.hold();
    ada.send(&format!("POST {path}/test"), Value::Null).await.is(202);
    let first = logged(&ada, 1).await;
    assert_eq!((&first["status"], &first["response_status"]), (&json!("pending"), &json!(500)));

    receiver.status.store(200, Ordering::SeqCst);
    let mut stage = stage;
    stage.stop().await;
    stage.clock.advance(Duration::from_secs(6));
    let stage = stage.restart(|_| {}).await;
    let ada = ada.at(&stage);
    assert_eq!(logged(&ada, 2).await["status"], "delivered");
    assert_eq!(receiver.nth(0).await.0["webhook-id"], receiver.nth(1).await.0["webhook-id"]);

    receiver.status.store(410, Ordering::SeqCst);
    ada.send(&format!("POST {path}/deliveries/{}/retry", first["id"].as_str().unwrap()), Value::Null).await.is(202);
    assert_eq!(logged(&ada, 3).await["status"], "failed");
    assert_eq!(ada.get(&webhooks).await.is(200)["data"][0]["enabled"], false);
    assert_eq!(ada.send(&format!("PATCH {path}"), json!({ "enabled": true })).await.is(200)["enabled"], true);
});

both!(a_webhook_is_turned_off_when_its_creator_loses_access, |store| {
    let receiver = Receiver::start().await;
    let stage = receiver.stage(store).await;
    let Some((ada, org)) = bakery(&stage).await else { return };
    ada.send(&format!("POST /organizations/{org}/approval-chains"), json!({ "name": "Review" })).await.is(201);
    let page = ada.manual_identity("Bakery").await;
    let planned = json!({ "text": "Rye", "platform_identity_ids": [page], "scheduled_at": tomorrow() });
    let (webhooks, mut webhook) = (format!("/organizations/{org}/webhooks"), Value::Null);
    for (method, body, status) in [("DELETE", Value::Null, 204), ("PATCH", json!({ "role": "creator" }), 200)] {
        let (ben, id) = member(&stage, &ada, &org, "administrator").await;
        webhook = ben.send(&format!("POST {webhooks}"), json!({ "url": receiver.url() })).await.is(201);
        assert_eq!(webhook["creator_id"], id);
        ada.send(&format!("{method} /organizations/{org}/members/{id}"), body).await.is(status);
        ada.send("POST /content", planned.clone()).await.is(201);
        let enabled = "SELECT count(*) FROM webhook WHERE enabled = 1";
        until("it is off", async || (stage.count(enabled).await == 0).then_some(())).await;
    }
    let listed = ada.get(&webhooks).await.is(200)["data"].take();
    assert!(listed[0]["creator_lost_access"] == true && listed[1]["creator_lost_access"] == true, "{listed}");
    let owner = ada.get(&format!("/organizations/{org}/members")).await.is(200)["data"][0].take();
    crate::rest::alerts::mail(&stage, owner["email"].as_str().unwrap(), "A webhook of Bakery was turned off").await;

    let route = format!("PATCH {webhooks}/{}", webhook["id"].as_str().unwrap());
    let taken_over = ada.send(&route, json!({ "enabled": true })).await.is(200);
    assert_eq!((&taken_over["enabled"], &taken_over["creator_id"]), (&json!(true), &owner["id"]));
    let post = ada.send("POST /content", planned).await.id();
    assert!(receiver.nth(0).await.1.contains(&post), "nothing was sent about the earlier posts");
});

both!(an_approval_says_that_the_client_still_stops_the_post, |store| {
    let receiver = Receiver::start().await;
    let stage = receiver.stage(store).await;
    let Some((ada, org)) = bakery(&stage).await else { return };
    let (ben, _) = member(&stage, &ada, &org, "approver").await;
    ada.send(&format!("POST /organizations/{org}/approval-chains"), json!({ "name": "Review" })).await.is(201);
    let page = ada.manual_identity("Bakery").await;
    stopped::add_client(&stage, &org, &page).await;
    let planned = json!({ "text": "Rye", "platform_identity_ids": [page], "scheduled_at": tomorrow() });
    let post = ada.send("POST /content", planned).await.id();
    stopped::reject(&stage, &org, &post).await;
    ada.send(&format!("POST /organizations/{org}/webhooks"), json!({ "url": receiver.url() })).await.is(201);
    ben.send(&format!("POST /content/{post}/approve"), Value::Null).await.is(200);
    let message: Value = serde_json::from_str(&receiver.nth(0).await.1).unwrap();
    assert_eq!(message["type"], "content.approved");
    assert_eq!(message["data"]["stopped_by"], "client_rejected");
    assert_eq!(message["data"]["deliveries"][0]["stopped_by"], "client_rejected");
});
