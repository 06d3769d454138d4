//! Gives a member the figures that changed since their cursor.

use axum::extract::State;
use domain::id::{AccountId, OrganisationId, PostId};
use serde_json::Value;
use uuid::Uuid;
use wire::metrics::{ITEMS_MAX, MetricsPage, PAGE_BYTES, PullMetrics};

use super::access::Access;
use crate::app::App;
use crate::at_rest::columns::METRIC_BODY;
use crate::error::{Error, Problem};
use crate::extract::{Json, Path};
use crate::organisations::refused;
use crate::policy::Signed;

/// Lists the figures that changed and that the member may see, oldest change first.
#[utoipa::path(post, path = "/v1/orgs/{org}/metrics/pull", tag = "organisations", params(("org" = Uuid, Path)),
    request_body = PullMetrics, responses((status = 200, body = MetricsPage), (status = 404, body = Problem)))]
pub(crate) async fn pull_metrics(
    State(app): State<App>,
    signed: Signed,
    Path(org): Path<OrganisationId>,
    Json(pull): Json<PullMetrics>,
) -> Result<axum::Json<MetricsPage>, Error> {
    let access = Access::of(&app, org, signed.person).await?;
    let kept_since = crate::privacy::figures_kept_since(&app, org).await?;
    // a restore begins a new epoch of the ledger
    let restored = app.ledger.store().read(org).await.map_err(|error| refused(&error.into()))?.head().epoch;
    let mut tx = app.database.read_in(org).await?;
    let sql = "SELECT epoch, seq FROM metric_head WHERE organisation_id = $1";
    let head: Option<(Uuid, i64)> = tx.fetch_optional(sql, &[&org.uuid()]).await?;
    let (epoch, newest) = head.unwrap_or_default();
    let view = format!("{restored}.{epoch}.{}", access.fingerprint());
    let after = pull.cursor.as_deref().and_then(|cursor| cursor.strip_prefix(&view)?.strip_prefix('.'));
    let after = after.and_then(|seq| seq.parse::<i64>().ok()).filter(|seq| *seq <= newest);
    let restarted = pull.cursor.is_some() && after.is_none();
    let after = after.unwrap_or(0);

    // sizes first, so that no more bodies are read than fit the page
    let sql = "SELECT seq, bytes FROM metric_item WHERE organisation_id = $1 AND seq > $2 ORDER BY seq LIMIT $3";
    let sizes: Vec<(i64, i64)> = tx.fetch_all(sql, &[&org.uuid(), &after, &(ITEMS_MAX as i64)]).await?;
    let (mut last, mut bytes) = (after, 0);
    for (seq, size) in &sizes {
        (last, bytes) = (*seq, bytes + size);
        if bytes >= PAGE_BYTES as i64 {
            break;
        }
    }
    let sql = "SELECT account_id, post_id, seq, body FROM metric_item \
               WHERE organisation_id = $1 AND seq > $2 AND seq <= $3 ORDER BY seq";
    let rows: Vec<(Uuid, Option<Uuid>, i64, String)> = tx.fetch_all(sql, &[&org.uuid(), &after, &last]).await?;
    drop(tx);

    let keyring = app.store.keyring(org).await?;
    let posts = rows.iter().filter_map(|(_, post, ..)| post.map(PostId::new)).collect();
    let personas = access.personas_of(&app, org, posts).await?;
    let is_visible = |(account, post, ..): &&(Uuid, Option<Uuid>, i64, String)| {
        access.sees(AccountId::new(*account), post.and_then(|post| personas.get(&PostId::new(post)).copied()))
    };
    let bodies = rows.iter().filter(is_visible).map(|(.., seq, body)| METRIC_BODY.decrypt_or_skip(&keyring, seq, body));
    let items = bodies.filter_map(|body| serde_json::from_str::<Value>(&body?).ok());
    Ok(axum::Json(MetricsPage {
        items: items.collect(),
        cursor: format!("{view}.{last}"),
        more: !sizes.is_empty() && last < newest,
        hidden_accounts: access.hidden.iter().copied().collect(),
        personas: access.personas(),
        restarted,
        kept_since,
    }))
}
