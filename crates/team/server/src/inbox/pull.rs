//! Gives a member the inbox items that changed since their cursor.

use axum::extract::State;
use domain::id::{AccountId, ConversationId, OrganisationId};
use serde_json::Value;
use sha2::{Digest as _, Sha256};
use uuid::Uuid;
use wire::inbox::{ITEMS_MAX, InboxPage, PAGE_BYTES, PullInbox};

use crate::app::App;
use crate::at_rest::columns::INBOX_BODY;
use crate::error::{Error, Problem};
use crate::extract::{Json, Path};
use crate::organisations::refused;
use crate::policy::Signed;
use crate::random::base64url;

/// Lists the messages and states that changed and that the member may see, oldest change first.
#[utoipa::path(post, path = "/v1/orgs/{org}/inbox/pull", tag = "organisations", params(("org" = Uuid, Path)),
    request_body = PullInbox, responses((status = 200, body = InboxPage), (status = 404, body = Problem)))]
pub(crate) async fn pull_inbox(
    State(app): State<App>,
    signed: Signed,
    Path(org): Path<OrganisationId>,
    Json(pull): Json<PullInbox>,
) -> Result<axum::Json<InboxPage>, Error> {
    let rights = super::rights(&app, org, signed.person).await.map_err(|fault| refused(&fault))?;
    let kept_since = crate::privacy::messages_kept_since(&app, org).await?;
    // a restore begins a new epoch of the ledger
    let epoch = app.ledger.store().read(org).await.map_err(|error| refused(&error.into()))?.head().epoch.to_string();
    let view = base64url(&Sha256::digest(format!("{:?}", (rights.inbox, rights.direct, &rights.hidden))));
    let mut tx = app.database.read_in(org).await?;
    let sql = "SELECT seq FROM inbox_head WHERE organisation_id = $1";
    let head: Option<(i64,)> = tx.fetch_optional(sql, &[&org.uuid()]).await?;
    let (newest,) = head.unwrap_or_default();

    let cursor = pull.cursor.as_deref().and_then(|cursor| {
        let (view, seq) = cursor.strip_prefix(&epoch)?.strip_prefix('.')?.split_once('.')?;
        Some((view, seq.parse::<i64>().ok().filter(|seq| *seq <= newest)?))
    });
    let after = cursor.filter(|(known, _)| *known == view).map(|(_, seq)| seq);
    let from = if rights.inbox { after.unwrap_or(0) } else { newest };
    // the running sum keeps the bodies that don't fit the page in the database
    let sql = "SELECT seq, account_id, subject_id, body FROM ( \
                 SELECT listed.*, sum(bytes) OVER (ORDER BY seq) - bytes AS earlier FROM ( \
                   SELECT * FROM inbox_item WHERE organisation_id = $1 AND seq > $2 ORDER BY seq LIMIT $3 \
                 ) listed \
               ) summed WHERE earlier < $4 ORDER BY seq";
    let rows: Vec<(i64, Uuid, Uuid, String)> =
        tx.fetch_all(sql, &[&org.uuid(), &from, &(ITEMS_MAX as i64), &(PAGE_BYTES as i64)]).await?;
    drop(tx);

    let keyring = app.store.keyring(org).await?;
    let last = rows.last().map_or(newest, |(seq, ..)| *seq);
    let visible = rows.iter().filter(|(_, account, subject, _)| {
        rights.sees(AccountId::new(*account), (subject != account).then_some(ConversationId::new(*subject)))
    });
    let bodies = visible.map(|(seq, .., body)| INBOX_BODY.decrypt_or_skip(&keyring, seq, body));
    Ok(axum::Json(InboxPage {
        items: bodies.filter_map(|body| serde_json::from_str::<Value>(&body?).ok()).collect(),
        cursor: format!("{epoch}.{view}.{last}"),
        more: last < newest,
        rights: after.is_none().then_some(rights),
        restored: pull.cursor.is_some() && cursor.is_none(),
        kept_since,
    }))
}
