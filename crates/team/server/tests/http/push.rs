//! Web Push, decrypted by `http_ece`.

use std::sync::atomic::{AtomicU16, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use bytes::Bytes;
use http::{HeaderMap, StatusCode};
use serde_json::{Value, json};

use crate::both;
use crate::client_links::require_approver;
use crate::plans::operator;
use crate::rest::{Client, bakery, member};
use crate::stage::{Browser, PASSWORD, Stage, Store, installed, until};

const BROWSER_KEY: [u8; 32] = [7; 32];
const AUTH: [u8; 16] = [9; 16];
const MINUTE: Duration = Duration::from_secs(60);

/// A bakery with a manual account, and a push service that keeps what it gets.
pub struct Bakery {
    pub stage: Stage,
    pub ada: Client,
    pub org: String,
    pub account: String,
    service: String,
    pub status: Arc<AtomicU16>,
    received: Arc<Mutex<Vec<(HeaderMap, Bytes)>>>,
}

impl Bakery {
    pub async fn new(store: Store) -> Option<Self> {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let (status, received) = (Arc::new(AtomicU16::new(201)), Arc::new(Mutex::new(Vec::new())));
        let (answer, kept) = (status.clone(), received.clone());
        let router = axum::Router::new().fallback(move |headers: HeaderMap, body: Bytes| {
            let status = StatusCode::from_u16(answer.load(Ordering::SeqCst)).unwrap();
            kept.lock().unwrap().push((headers, body));
            std::future::ready((status, [("retry-after", "120")]))
        });
        tokio::spawn(async move { axum::serve(listener, router).await });
        let stage = Stage::with(store, |config| {
            config.outbound.allow = vec![address.to_string().parse().unwrap()];
            config.ask_guests_every = Duration::from_millis(50);
        })
        .await;
        let (ada, org) = bakery(&stage).await?;
        let account = ada.manual_identity("Our page").await;
        stage.clock.hold();
        Some(Self { stage, ada, org, account, service: format!("http://{address}"), status, received })
    }

    /// Signs in on a phone and turns notifications on.
    pub async fn phone_of(&self, who: &Client) -> Browser {
        let email = who.get("/v1/me").await.is(200)["email"].as_str().unwrap().to_owned();
        let mut phone = self.stage.browser();
        let flow = crate::white_label::follow(&mut phone, "/phone").await.field("flow");
        phone.sign_in(&flow, &email, PASSWORD).await;
        let cookies: Vec<String> = phone.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        let key = p256::ecdsa::SigningKey::from_slice(&BROWSER_KEY).unwrap().verifying_key().to_sec1_point(false);
        let (key, endpoint) = (BASE64.encode(key.as_bytes()), format!("{}/{flow}", self.service));
        for (endpoint, key, status) in
            [("not a URL", key.as_str(), 422), (&endpoint, "AAAA", 422), (&endpoint, &key, 204)]
        {
            let body = json!({ "endpoint": endpoint, "expirationTime": null, "keys": { "p256dh": key, "auth": BASE64.encode(AUTH) } });
            let route = format!("POST /phone/{}/push", self.org);
            Client::new(&self.stage, "").with(&route, &[("cookie", &cookies.join("; "))], body).await.is(status);
        }
        phone
    }

    /// Schedules a post that is due in two minutes.
    async fn schedule(&self) -> String {
        let at = jiff::Timestamp::from_second(self.stage.app.clock.now().as_second() + 120).unwrap();
        self.ada
            .send(
                "POST /content",
                json!({ "text": "Rye", "platform_identity_ids": [self.account], "scheduled_at": at }),
            )
            .await
            .id()
    }

    /// Waits until exactly `count` requests have arrived and nothing is queued.
    pub async fn settles_at(&self, count: usize) {
        until("a push message", async || (self.received.lock().unwrap().len() >= count).then_some(())).await;
        until("an empty queue", async || {
            (self.stage.count("SELECT count(*) FROM push_message").await == 0).then_some(())
        })
        .await;
        assert_eq!(self.received.lock().unwrap().len(), count);
    }

    /// Lets a post fall due while the service is throttling, and waits until the retry is planned.
    pub async fn throttled(&self) -> String {
        self.status.store(429, Ordering::SeqCst);
        let post = self.schedule().await;
        self.stage.clock.advance(2 * MINUTE);
        let retry_at = self.stage.app.clock.millis() + 120_000;
        let sql = "SELECT coalesce(max(next_at), 0) FROM push_message";
        until("a planned retry", async || (self.stage.count(sql).await == retry_at).then_some(())).await;
        post
    }

    /// The last message with its verified VAPID claims.
    fn decrypt(&self) -> Option<Value> {
        let python = installed("web-push-venv/bin/python")?;
        let (headers, body) = self.received.lock().unwrap().last().cloned().unwrap();
        assert!(headers["content-encoding"] == "aes128gcm" && headers["ttl"] == "43200", "{headers:?}");
        let output = std::process::Command::new(python)
            .args(["-c", include_str!("../../../../../tests/counterparts/web-push/receive.py")])
            .args([BASE64.encode(BROWSER_KEY), BASE64.encode(AUTH)])
            .args([headers["authorization"].to_str().unwrap(), &BASE64.encode(body)])
            .output()
            .unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        Some(serde_json::from_slice(&output.stdout).unwrap())
    }
}

both!(an_approval_request_and_a_due_manual_post_are_each_pushed_once, |store| {
    let Some(bakery) = Bakery::new(store).await else { return };
    let Bakery { stage, ada, org, .. } = &bakery;
    let _replica = if store == Store::Postgres { Some(stage.beside().await) } else { None };
    let (ben, _) = member(stage, ada, org, "approver").await;
    require_approver(ada, org).await;
    bakery.phone_of(ada).await;
    let settings = bakery.phone_of(&ben).await.get(&format!("/phone/{org}/settings")).await;

    let post = bakery.schedule().await;
    bakery.settles_at(1).await;
    let Some(request) = bakery.decrypt() else { return };
    assert_eq!(request["title"], "Your approval is needed");
    assert_eq!(request["url"], format!("/phone/{org}/posts/{post}"));
    assert_eq!((&request["aud"], &request["sub"]), (&json!(bakery.service), &json!("mailto:sendoff@example.com")));
    assert!((1..86_400).contains(&(request["exp"].as_i64().unwrap() - stage.app.clock.now().as_second())));
    assert!(settings.says(request["key"].as_str().unwrap()));

    ben.send(&format!("POST /content/{post}/approve"), Value::Null).await.is(200);
    // this one is never approved, so nobody is asked to post it
    bakery.schedule().await;
    bakery.settles_at(2).await;
    if store == Store::Sqlite {
        operator(stage, &["key", "rotate"]).unwrap();
        operator(stage, &["key", "retire"]).unwrap();
        until("the old key is forgotten", async || (stage.app.keys.names().len() == 1).then_some(())).await;
    }
    stage.clock.advance(2 * MINUTE);
    bakery.settles_at(3).await;
    let due = bakery.decrypt().unwrap();
    assert_eq!(due["title"], "Time to post on LinkedIn");
    assert_eq!((&due["url"], &due["key"]), (&request["url"], &request["key"]));
});

both!(a_message_is_retried_until_its_subscription_or_session_ends, |store| {
    let Some(bakery) = Bakery::new(store).await else { return };
    bakery.phone_of(&bakery.ada).await;
    bakery.throttled().await;
    bakery.status.store(410, Ordering::SeqCst);
    bakery.stage.clock.advance(2 * MINUTE);
    bakery.settles_at(2).await;
    assert_eq!(bakery.stage.count("SELECT count(*) FROM push_subscription").await, 0);

    bakery.phone_of(&bakery.ada).await;
    bakery.throttled().await;
    bakery.ada.send("POST /v1/sign-out-everywhere", Value::Null).await.is(204);
    bakery.stage.clock.advance(2 * MINUTE);
    bakery.settles_at(3).await;
});
