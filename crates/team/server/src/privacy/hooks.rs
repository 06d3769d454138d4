//! Erasure in what automations' webhook URLs have received.

use domain::id::OrganisationId;
use serde_json::json;
use uuid::Uuid;

use super::scrub::Phrases;
use crate::app::App;
use crate::at_rest::columns::{EVENT_LINK, EVENT_TEXT, EVENT_TITLE};
use crate::at_rest::keyring_if_any;
use crate::error::Error;

const PAGE: i64 = 500;

pub(super) async fn scrub(app: &App, org: OrganisationId, phrases: &Phrases) -> Result<(), Error> {
    let read = "SELECT rule_id, key, title, text, link, at FROM automation_event \
                WHERE organisation_id = $1 AND (rule_id, key) > ($2, $3) ORDER BY rule_id, key LIMIT $4";
    let write = "UPDATE automation_event SET title = $1, text = $2, link = $3 \
                 WHERE organisation_id = $4 AND rule_id = $5 AND key = $6";
    let mut after = (Uuid::nil(), String::new());
    loop {
        let mut tx = app.database.write_in(org).await?;
        let events: Vec<(Uuid, String, String, String, String, i64)> =
            tx.fetch_all(read, &[&org.uuid(), &after.0, &after.1.as_str(), &PAGE]).await?;
        if events.is_empty() {
            return Ok(());
        }
        let Some(keyring) = keyring_if_any(app, org).await? else { return Ok(()) };
        for (rule, key, title, text, link, at) in events {
            let stored = [(EVENT_TITLE, title), (EVENT_TEXT, text), (EVENT_LINK, link)];
            let mut texts = json!(stored.map(|(column, value)| column.decrypt_or_skip(&keyring, at, &value)));
            if phrases.scrub(&mut texts) {
                let plain = |index: usize| texts.get(index).and_then(|text| text.as_str()).unwrap_or_default();
                let title = EVENT_TITLE.encrypt(&keyring, at, plain(0))?;
                let text = EVENT_TEXT.encrypt(&keyring, at, plain(1))?;
                let link = EVENT_LINK.encrypt(&keyring, at, plain(2))?;
                tx.execute(write, &[&title, &text, &link, &org.uuid(), &rule, &key.as_str()]).await?;
            }
            after = (rule, key);
        }
        tx.commit().await?;
    }
}
