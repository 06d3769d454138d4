//! Hands queued notifications to the browsers' push services.

use std::time::Duration;

use domain::id::OrganisationId;
use uuid::Uuid;

use super::{Notification, Subscribers, Subscription, subscription_place, vapid};
use crate::access::Membership;
use crate::base::at_rest::columns::PUSH_PAYLOAD;
use crate::base::{App, Error, Result, Tenant, at_rest};

const TIMEOUT: Duration = Duration::from_secs(10);
/// Other replicas leave a message alone for this long. After a crash it is then sent again.
const CLAIM_MS: i64 = 60 * 1000;
const FIRST_RETRY_S: i64 = 10;
const LONGEST_RETRY_S: i64 = 60 * 60;
const AT_ONCE: i64 = 16;

struct Message {
    id: Uuid,
    organisation_id: Uuid,
    session_id: Uuid,
    payload: String,
    attempts: i64,
    expires_at: i64,
    endpoint_hash: Vec<u8>,
    sealed: Vec<u8>,
}
crate::columns!(Message: id, organisation_id, session_id, payload, attempts, expires_at, endpoint_hash, sealed);

enum Outcome {
    /// It was accepted, or never will be.
    Done,
    Unsubscribed,
    Retry {
        at_least_s: i64,
    },
}

/// Sends everything that is due. A batch has one message per browser, so that a slow endpoint can't fill it.
pub(crate) async fn deliver(app: &App) -> Result<()> {
    loop {
        let sql = "SELECT id, organisation_id, m.session_id, payload, attempts, expires_at, endpoint_hash, sealed FROM \
                   (SELECT *, row_number() OVER (PARTITION BY session_id ORDER BY id) AS place FROM push_message \
                   WHERE next_at <= $1) m JOIN push_subscription p ON p.session_id = m.session_id \
                   WHERE place = 1 ORDER BY attempts, next_at LIMIT $2";
        let due: Vec<Message> =
            app.database.read_in(Tenant::All).await?.fetch_all(sql, &[&app.clock.millis(), &AT_ONCE]).await?;
        if due.is_empty() {
            return Ok(());
        }
        for result in futures::future::join_all(due.into_iter().map(|message| attempt(app, message))).await {
            result?;
        }
    }
}

async fn attempt(app: &App, message: Message) -> Result<()> {
    let (id, org, now) = (message.id, OrganisationId::new(message.organisation_id), app.clock.millis());
    let sql = "UPDATE push_message SET next_at = $1, attempts = attempts + 1 WHERE id = $2 AND attempts = $3";
    if app.database.execute_in(org, sql, &[&now.saturating_add(CLAIM_MS), &id, &message.attempts]).await? == 0 {
        return Ok(());
    }

    let outcome = match wanted_payload(app, org, &message).await? {
        Some(payload) => post(app, &message, payload).await?,
        None => Outcome::Done,
    };
    let mut tx = app.database.write_in(org).await?;
    match outcome {
        Outcome::Done => tx.execute("DELETE FROM push_message WHERE id = $1", &[&id]).await,
        Outcome::Unsubscribed => {
            tx.execute("DELETE FROM push_subscription WHERE endpoint_hash = $1", &[&message.endpoint_hash]).await
        }
        Outcome::Retry { at_least_s } => {
            let wait_s = (FIRST_RETRY_S << message.attempts.clamp(0, 10)).max(at_least_s).min(LONGEST_RETRY_S);
            let next_at = app.clock.millis().saturating_add(wait_s * 1000);
            tx.execute("UPDATE push_message SET next_at = $1 WHERE id = $2", &[&next_at, &id]).await
        }
    }?;
    Ok(tx.commit().await?)
}

/// Since the message was queued, the session or the membership may have ended, or its post may have been stopped.
async fn wanted_payload(app: &App, org: OrganisationId, message: &Message) -> Result<Option<String>> {
    if message.expires_at <= app.clock.millis() {
        return Ok(None);
    }
    let Some(person) = Subscribers::of(app, org).await?.sessions.remove(&message.session_id) else { return Ok(None) };
    if Membership::of(app, org, person).await?.is_none() {
        return Ok(None);
    }
    let payload = PUSH_PAYLOAD.decrypt(&app.store.keyring(org).await?, message.id, &message.payload)?;
    if let Ok(Notification { reminder: Some(reminder), .. }) = serde_json::from_str(&payload)
        && !reminder.still_applies(app, org).await?
    {
        reminder.withdraw(app, org, person).await?;
        return Ok(None);
    }
    Ok(Some(payload))
}

async fn post(app: &App, message: &Message, payload: String) -> Result<Outcome> {
    let place = subscription_place(message.session_id);
    let subscription: Option<Subscription> = at_rest::open(app, &place, &message.sealed).await?;
    let parts = subscription.and_then(|found| url::Url::parse(&found.endpoint).ok().zip(found.keys.decode()));
    let Some((endpoint, (browser_key, auth))) = parts else { return Ok(Outcome::Unsubscribed) };
    let body = web_push_native::encrypt(payload.into_bytes(), &browser_key, &auth)
        .map_err(|error| Error::internal("push", &error))?;
    let key = vapid::key(app).await?;
    let request = egress::Request::post(&endpoint)
        .header("authorization", vapid::authorization(app, &key, &endpoint))
        .header("ttl", (message.expires_at.saturating_sub(app.clock.millis()) / 1000).max(1).to_string())
        // otherwise a sleeping phone may hold it back
        .header("urgency", "high")
        .header("content-encoding", "aes128gcm")
        .body("application/octet-stream", body)
        .redirects(0)
        .max_response_bytes(64 * 1024)
        .timeout(TIMEOUT);
    let response = app.clients.user_urls.send(request).await.ok();
    let status = response.as_ref().map(|response| response.status);
    let outcome = match status {
        Some(200..300) => return Ok(Outcome::Done),
        Some(404 | 410) => return Ok(Outcome::Unsubscribed),
        // Windows throttles with 406
        None | Some(406 | 408 | 429 | 500..) => {
            let asked = response.and_then(|response| response.header("retry-after")?.parse().ok());
            Outcome::Retry { at_least_s: asked.unwrap_or(0) }
        }
        Some(_) => Outcome::Done,
    };
    tracing::warn!(push.service = endpoint.host_str(), push.status = status, "a push service didn't accept a message");
    Ok(outcome)
}
