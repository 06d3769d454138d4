//! Which events follow from a post's change, and what their messages say. A message holds ids and links, but no text or name.

use domain::api::WebhookEvent;
use domain::clearance::Obstacle;
use domain::id::{JobId, OrganisationId};
use domain::post::{Post, PostStatus};
use domain::{Key, Record};
use serde_json::{Value, json};
use uuid::Uuid;

use crate::access::plan;
use crate::base::at_rest::columns::WEBHOOK_PAYLOAD;
use crate::base::{App, Code, Result, Tx, id};
use crate::usecases::content::clearance;
use crate::usecases::content::index::{self, Marks};
use crate::usecases::content::view::Delivery;

/// One message for one webhook.
#[derive(Debug)]
pub(crate) struct Message {
    pub webhook: Uuid,
    pub event: &'static str,
    pub payload: String,
}

fn between(old: &Marks, new: &Marks) -> Vec<WebhookEvent> {
    let is = |marks: &Marks, status: PostStatus| marks.status == status.wire();
    let became = |status| is(new, status) && !is(old, status);
    let submitted = !new.signed.is_empty() && (old.signed != new.signed || !is(old, PostStatus::InReview));
    let happened = [
        (WebhookEvent::ApprovalNeeded, is(new, PostStatus::InReview) && submitted),
        (WebhookEvent::Approved, new.approved && !old.approved),
        (WebhookEvent::Published, became(PostStatus::Published)),
        (WebhookEvent::Failed, became(PostStatus::Failed) || became(PostStatus::Missed)),
    ];
    happened.into_iter().filter_map(|(event, happened)| happened.then_some(event)).collect()
}

pub(crate) fn payload(event: &str, at: jiff::Timestamp, data: &Value) -> String {
    json!({ "type": event, "timestamp": at, "data": data }).to_string()
}

/// Compares changed posts with the index, before it is updated.
pub(crate) async fn prepare(app: &App, org: OrganisationId, posts: &[Post]) -> Result<Vec<Message>> {
    let mut messages = Vec::new();
    if posts.is_empty() {
        return Ok(messages);
    }
    let mut tx = app.database.read_in(org).await?;
    let sql = "SELECT id, events FROM webhook WHERE organisation_id = $1 AND enabled = 1";
    let webhooks: Vec<(Uuid, String)> = tx.fetch_all(sql, &[&org]).await?;
    if webhooks.is_empty() {
        return Ok(messages);
    }
    let mut before = index::marks(&mut tx, org, posts).await?;
    drop(tx);
    match plan::require(app, org, domain::plan::Feature::Api).await {
        Err(error) if error.code == Code::PlanLimit => return Ok(messages),
        other => other?,
    }
    for post in posts {
        let events = between(&before.remove(&post.id.uuid()).unwrap_or_default(), &Marks::of(post));
        if events.is_empty() || post.deleted || !post.id.is_listed() {
            continue;
        }
        let data = data(app, org, post).await?;
        for event in events {
            for (webhook, wanted) in &webhooks {
                if WebhookEvent::split(wanted).contains(&event) {
                    let payload = payload(event.wire(), app.clock.now(), &data);
                    messages.push(Message { webhook: *webhook, event: event.wire(), payload });
                }
            }
        }
    }
    Ok(messages)
}

async fn data(app: &App, org: OrganisationId, post: &Post) -> Result<Value> {
    let keys: Vec<Key> = post.deliveries.iter().map(|account| Key::Job(JobId::of(post.id, *account))).collect();
    let jobs = app.ledger.records(org, &keys).await?;
    let obstacles = clearance::obstacles(app, org, &[post]).await?;
    let jobs = jobs.iter().filter_map(|record| if let Record::Job(job) = record { Some(job) } else { None });
    let deliveries: Vec<Delivery> = jobs.filter_map(|job| Delivery::with_obstacle(job, &obstacles)).collect();
    Ok(json!({
        "organization_id": org,
        "content_id": post.id,
        "status": post.status,
        "stopped_by": obstacles.of_post(post.id).and_then(Obstacle::wire),
        "version": post.version,
        "scheduled_at": post.schedule.as_ref().map(|due| due.at),
        "deliveries": deliveries,
    }))
}

/// Returns whether there was anything to queue. Wake the sender after the commit.
pub(crate) async fn queue(tx: &mut Tx, app: &App, org: OrganisationId, messages: &[Message]) -> Result<bool> {
    for message in messages {
        insert(tx, app, org, id::fresh(&*app.clock)?, message).await?;
    }
    Ok(!messages.is_empty())
}

/// Does nothing if the webhook was deleted in the meantime.
pub(crate) async fn insert(tx: &mut Tx, app: &App, org: OrganisationId, id: Uuid, message: &Message) -> Result<()> {
    let payload = WEBHOOK_PAYLOAD.encrypt(&app.store.keyring(org).await?, id, &message.payload)?;
    let sql = "INSERT INTO webhook_delivery (id, organisation_id, webhook_id, event, payload, created_at, next_at) \
               SELECT $1, organisation_id, id, $2, $3, $4, $4 FROM webhook WHERE id = $5 AND organisation_id = $6 \
               ON CONFLICT (id) DO NOTHING";
    tx.execute(sql, &[&id, &message.event, &payload, &app.clock.millis(), &message.webhook, &org]).await?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use domain::api::WebhookEvent::{ApprovalNeeded, Approved, Failed, Published};

    use super::*;

    fn marks(status: &str, signed: &str, approved: bool) -> Marks {
        Marks { status: status.into(), signed: signed.into(), approved }
    }

    #[test]
    fn each_change_is_announced_once() {
        let (draft, waiting) = (marks("draft", "", false), marks("in_review", "a", false));
        assert_eq!(between(&draft, &waiting), [ApprovalNeeded]);
        assert_eq!(between(&waiting, &waiting), []);
        assert_eq!(between(&waiting, &marks("in_review", "", false)), [], "edited, and not submitted again");
        assert_eq!(between(&waiting, &marks("in_review", "b", false)), [ApprovalNeeded], "a new text");
        assert_eq!(between(&waiting, &marks("published", "a", true)), [Approved, Published], "both between two looks");
        assert_eq!(between(&marks("scheduled", "a", true), &marks("missed", "a", true)), [Failed]);
        assert_eq!(between(&draft, &marks("scheduled", "a", false)), []);
    }
}
