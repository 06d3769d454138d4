//! Erasure in what the server keeps beside the ledger: the names of tokens, providers' settings and stored API replies.

use domain::id::{OrganisationId, PersonId};
use domain::privacy::ERASED_NAME;
use serde_json::{Value, json};
use sqlx::AssertSqlSafe;
use uuid::Uuid;

use super::scrub::{Phrases, REMOVED};
use crate::app::App;
use crate::error::Error;
use crate::rest::idempotency::stored;

pub(super) async fn scrub(app: &App, org: OrganisationId, person: PersonId, phrases: &Phrases) -> Result<(), Error> {
    let bare = phrases.with_bare_name();
    let mut tx = app.database.write_in(org).await?;
    for (table, column, phrases) in
        [("api_token", "name", &bare), ("oauth_client", "name", &bare), ("identity_provider", "settings", phrases)]
    {
        let read = AssertSqlSafe(format!("SELECT id, {column} FROM {table} WHERE organisation_id = $1"));
        let rows: Vec<(Uuid, String)> = tx.fetch_all(read, &[&org.uuid()]).await?;
        for (id, text) in rows {
            // settings are JSON, whose syntax a name must not be able to match
            let parsed = serde_json::from_str(&text).ok().filter(|_| column == "settings");
            let mut value = parsed.unwrap_or(Value::String(text));
            if phrases.scrub(&mut value) {
                let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
                tx.execute(AssertSqlSafe(format!("UPDATE {table} SET {column} = $1 WHERE id = $2")), &[&text, &id])
                    .await?;
            }
        }
    }
    tx.commit().await?;
    let id = json!(person);
    let change = |body: &mut Value| {
        let before = body.clone();
        phrases.scrub(body);
        if let (Some(_), Some(token_name)) = (before.get("scopes"), body.get_mut("name")) {
            bare.scrub(token_name);
        }
        replace_own(body, &id, ("id", "name"), ERASED_NAME);
        replace_own(body, &id, ("creator_id", "creator_name"), ERASED_NAME);
        for review in body.get_mut("reviews").and_then(Value::as_array_mut).into_iter().flatten() {
            replace_own(review, &id, ("member_id", "note"), REMOVED);
        }
        *body != before
    };
    stored::rewrite(app, org, &change).await
}

/// Replaces `field` if `key` holds the person's id.
fn replace_own(object: &mut Value, id: &Value, (key, field): (&str, &str), text: &str) {
    if object.get(key) == Some(id)
        && let Some(field) = object.get_mut(field)
    {
        *field = json!(text);
    }
}
