//! Figures that members share. They are bulk data: stored beside the ledger, and filtered by the member's personas on every
//! pull (ADR 87).

pub(crate) mod access;
mod pull;
mod push;
pub(crate) mod read;
pub(crate) mod unmeasured;

use axum::extract::State;
use domain::Key;
use domain::id::{AccountId, OrganisationId, PostId};
use domain::metrics::MeasuredPost;
use http::StatusCode;
use jiff::Timestamp;
use wire::metrics::{ITEM_BYTES, Item, PAGE_BYTES};

use self::access::Access;
use crate::app::App;
use crate::at_rest::columns::METRIC_BODY;
use crate::database::{Migration, Tx, migration};
use crate::error::{Code, Error, Problem};
use crate::extract::Path2;
use crate::handler::routes;
use crate::organisations::{compressed, refused};
use crate::policy::{Policy, Signed};
use crate::router::Row;

pub const MIGRATIONS: &[Migration] = &[migration!(8_001, "metrics")];

/// Longer than a collection takes, and shorter than the time between two.
const LEASE_MS: i64 = 10 * 60 * 1000;

pub fn rows() -> Vec<Row> {
    vec![
        Row { body_max: 2 * PAGE_BYTES + ITEM_BYTES, ..Row::new(Policy::Signed, routes!(push::push_metrics)) },
        Row::new(Policy::Signed, compressed(routes!(pull::pull_metrics))),
        Row::new(Policy::Signed, routes!(claim_collection)),
    ]
}

/// Reserves the collection of an account's figures for this device, for ten minutes.
#[utoipa::path(put, path = "/v1/orgs/{org}/metrics/collectors/{account}", tag = "organisations",
    params(("org" = Uuid, Path), ("account" = Uuid, Path)), responses(
    (status = 204), (status = 403, body = Problem), (status = 404, body = Problem),
    (status = 409, description = "Another device is collecting", body = Problem),
))]
pub(crate) async fn claim_collection(
    State(app): State<App>,
    signed: Signed,
    Path2(org, account): Path2<OrganisationId, AccountId>,
) -> Result<StatusCode, Error> {
    let access = Access::of(&app, org, signed.person).await?;
    access.require_writer()?;
    let known = app.ledger.records(org, &[Key::Account(account)]).await.map_err(|fault| refused(&fault))?;
    if known.is_empty() || !access.may_write(account, None) {
        return Err(Code::NotFound.into());
    }
    let now = app.clock.millis();
    let sql = "INSERT INTO metric_collector (organisation_id, account_id, device_id, until) \
               VALUES ($1, $2, $3, $4) ON CONFLICT (organisation_id, account_id) \
               DO UPDATE SET device_id = excluded.device_id, until = excluded.until \
               WHERE metric_collector.device_id = excluded.device_id OR metric_collector.until <= $5";
    let claimed = app
        .database
        .execute_in(org, sql, &[&org.uuid(), &account.uuid(), &signed.device.uuid(), &(now + LEASE_MS), &now])
        .await?;
    if claimed == 0 { Err(Code::Conflict.into()) } else { Ok(StatusCode::NO_CONTENT) }
}

/// A post's latest figures on each of its accounts. The caller checks who may see the post.
///
/// # Errors
/// The database doesn't answer.
pub async fn of_post(app: &App, org: OrganisationId, post: PostId) -> Result<Vec<MeasuredPost>, Error> {
    let mut tx = app.database.read_in(org).await?;
    let sql = "SELECT seq, body FROM metric_item WHERE organisation_id = $1 AND post_id = $2 ORDER BY account_id";
    let rows: Vec<(i64, String)> = tx.fetch_all(sql, &[&org.uuid(), &post.uuid()]).await?;
    drop(tx);
    let keyring = app.store.keyring(org).await?;
    let measured = |body: String| match serde_json::from_str::<Item>(&body) {
        Ok(Item::Post { post: measured, removed: false, .. }) => Some(MeasuredPost { post: Some(post), ..*measured }),
        _ => None,
    };
    Ok(rows
        .iter()
        .filter_map(|(seq, body)| METRIC_BODY.decrypt_or_skip(&keyring, seq, body))
        .filter_map(measured)
        .collect())
}

/// Deletes the posts and days from before `before`, or everything of the organisation. Returns how many items that were.
/// `tx` must have entered the tenant.
///
/// # Errors
/// The database doesn't answer.
pub async fn forget(tx: &mut Tx, org: OrganisationId, before: Option<Timestamp>) -> Result<u64, sqlx::Error> {
    let items = "DELETE FROM metric_item WHERE organisation_id = $1 AND ($2 OR published_at < $3)";
    let (all, before_ms) = (before.is_none(), before.map_or(0, Timestamp::as_millisecond));
    let deleted = tx.execute(items, &[&org.uuid(), &all, &before_ms]).await?;
    let rest: &[&'static str] = match before {
        None => &[
            "DELETE FROM metric_head WHERE organisation_id = $1",
            "DELETE FROM metric_collector WHERE organisation_id = $1",
        ],
        Some(_) if deleted == 0 => &[],
        Some(_) => &["UPDATE metric_head SET bytes = \
            (SELECT coalesce(sum(item.bytes), 0) FROM metric_item item WHERE item.organisation_id = $1) \
            WHERE organisation_id = $1"],
    };
    for sql in rest {
        tx.execute(*sql, &[&org.uuid()]).await?;
    }
    Ok(deleted)
}
