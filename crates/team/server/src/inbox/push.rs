//! Stores the messages that a member collected and the changes that they made.

use std::collections::BTreeSet;

use axum::extract::State;
use domain::id::{AccountId, OrganisationId};
use domain::inbox::{Mark, MarkValue};
use domain::{Key, Record};
use ledger::Keyring;
use uuid::Uuid;
use wire::inbox::{Body, ITEM_BYTES, ITEMS_MAX, InboxPushed, Item, PushInbox};

use crate::app::App;
use crate::at_rest::columns::INBOX_BODY;
use crate::database::Tx;
use crate::error::{Code, Error, Problem};
use crate::extract::{Json, Path};
use crate::organisations::refused;
use crate::policy::Signed;

/// Of one organisation.
const BYTES_MAX: i64 = 4 * 1024 * 1024 * 1024;

/// Stores messages and states, each in place of its earlier version.
#[utoipa::path(post, path = "/v1/orgs/{org}/inbox", tag = "organisations", params(("org" = Uuid, Path)),
    request_body = PushInbox, responses(
    (status = 200, body = InboxPushed), (status = 403, body = Problem), (status = 404, body = Problem),
    (status = 413, body = Problem),
))]
pub(crate) async fn push_inbox(
    State(app): State<App>,
    signed: Signed,
    Path(org): Path<OrganisationId>,
    Json(push): Json<PushInbox>,
) -> Result<axum::Json<InboxPushed>, Error> {
    let rights = super::rights(&app, org, signed.person).await.map_err(|fault| refused(&fault))?;
    if !rights.inbox {
        return Err(Code::Forbidden.into());
    }
    if push.items.len() > ITEMS_MAX {
        return Err(Code::TooLarge.into());
    }
    let may_erase = rights.erase && !crate::privacy::is_on_hold(&app, org).await?;
    let is_allowed = |item: &Item| {
        let fits = match &item.body {
            // an owner's computer also sends what others wrote, after a restore or a move
            Body::Mark(mark) => mark.by == signed.person || rights.erase,
            Body::Erased { .. } => may_erase,
            Body::Settings(_) => rights.manage_accounts,
            Body::Message(_) | Body::Status(_) => true,
        };
        fits && item.is_consistent() && rights.changes(item.account, item.conversation)
    };
    let (mut reply, mut items) = (InboxPushed::default(), Vec::new());
    for value in push.items {
        let body = value.to_string();
        match serde_json::from_str::<Item>(&body) {
            Ok(item) if body.len() <= ITEM_BYTES && is_allowed(&item) => items.push((item, body)),
            other => {
                reply.refused += 1;
                // the computer may not know yet that it lost access, and must keep these as unsent work
                let hidden = other.ok().filter(|item| !rights.sees(item.account, item.conversation));
                let account = hidden.map(|item| item.account).filter(|id| !reply.unknown_accounts.contains(id));
                reply.unknown_accounts.extend(account);
            }
        }
    }
    if items.is_empty() {
        return Ok(axum::Json(reply));
    }
    let mut unknown: BTreeSet<AccountId> = items.iter().map(|(item, _)| item.account).collect();
    let keys: Vec<Key> = unknown.iter().copied().map(Key::Account).collect();
    for record in app.ledger.records(org, &keys).await.map_err(|fault| refused(&fault))? {
        if let Record::Account(account) = record {
            unknown.remove(&account.id);
        }
    }
    items.retain(|(item, _)| !unknown.contains(&item.account));
    reply.unknown_accounts.extend(unknown);
    store_all(&app, org, &items).await?;
    Ok(axum::Json(reply))
}

/// Stores items with their JSON, and tells the members' computers. It checks no rights.
pub(crate) async fn store_all(app: &App, org: OrganisationId, items: &[(Item, String)]) -> Result<(), Error> {
    let keyring = app.store.keyring(org).await?;
    let mut tx = app.database.write_in(org).await?;
    // the head's row stays locked until the commit, so that numbers become visible in order
    let sql = "INSERT INTO inbox_head (organisation_id, seq, bytes) VALUES ($1, 0, 0) \
               ON CONFLICT (organisation_id) DO UPDATE SET seq = inbox_head.seq RETURNING seq, bytes";
    let head: Option<(i64, i64)> = tx.fetch_optional(sql, &[&org.uuid()]).await?;
    let (first, mut bytes) = head.unwrap_or_default();
    let mut seq = first;
    for (item, body) in items {
        if let Some(grown) = store(&mut tx, org, &keyring, item, body, seq + 1).await? {
            (seq, bytes) = (seq + 1, bytes + grown);
        }
    }
    if bytes > BYTES_MAX {
        return Err(Code::TooLarge.into());
    }
    let sql = "UPDATE inbox_head SET seq = $1, bytes = $2 WHERE organisation_id = $3";
    tx.execute(sql, &[&seq, &bytes, &org.uuid()]).await?;
    tx.commit().await?;
    if seq > first {
        app.live.inbox_changed(org);
    }
    Ok(())
}

/// Returns by how many bytes the inbox grew, or `None` if what is stored stays.
async fn store(
    tx: &mut Tx,
    org: OrganisationId,
    keyring: &Keyring,
    item: &Item,
    body: &str,
    seq: i64,
) -> Result<Option<i64>, Error> {
    let (subject, key, bytes) = (item.owner(), item.body.key(), i64::try_from(body.len()).unwrap_or(0));
    let body = INBOX_BODY.encrypt(keyring, seq, body)?;
    let key = super::labels::stored_key(tx, org, keyring, subject, key).await?;
    let (at, writer) = match &item.body {
        Body::Message(message) => (message.at.as_millisecond(), None),
        Body::Erased { at, .. } => (at.as_millisecond(), None),
        Body::Mark(Mark { by, value: MarkValue::Note { .. }, .. }) => (0, Some(by.uuid())),
        _ => (0, None),
    };
    let sql =
        "SELECT version, bytes, person_id FROM inbox_item WHERE organisation_id = $1 AND subject_id = $2 AND key = $3";
    let stored: Option<(i64, i64, Option<Uuid>)> =
        tx.fetch_optional(sql, &[&org.uuid(), &subject, &key.as_str()]).await?;
    let stays = stored.is_some_and(|(version, _, by)| version >= item.version || (writer.is_some() && by != writer));
    if stays || super::account_of(tx, org, subject).await?.is_some_and(|account| account != item.account) {
        return Ok(None);
    }
    let sql = "INSERT INTO inbox_item \
               (organisation_id, subject_id, key, account_id, person_id, seq, version, at, bytes, body) \
               VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10) \
               ON CONFLICT (organisation_id, subject_id, key) DO UPDATE SET person_id = excluded.person_id, \
               seq = excluded.seq, version = excluded.version, at = excluded.at, bytes = excluded.bytes, body = excluded.body";
    tx.execute(
        sql,
        &[&org.uuid(), &subject, &key.as_str(), &item.account.uuid(), &writer, &seq, &item.version, &at, &bytes, &body],
    )
    .await?;
    Ok(Some(bytes - stored.map_or(0, |(_, bytes, _)| bytes)))
}
