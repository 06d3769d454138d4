//! Lists of posts. A page is found in the index and read from the ledger, so its cost doesn't grow with the organisation.

use std::collections::BTreeSet;

use axum::extract::State;
use domain::id::{PersonId, PostId};
use domain::post::PostStatus;
use serde::Deserialize;
use sqlx::AssertSqlSafe;
use uuid::Uuid;

use super::view::ContentView;
use super::{index, read};
use crate::app::App;
use crate::error::Error;
use crate::extract::Query;
use crate::random::{base64url, from_base64url};
use crate::rest::caller::{Caller, Membership, stored};
use crate::rest::shapes::{ContentStatus, Paging, Time, bad_cursor, page};

page!(ContentList of ContentView);

#[derive(Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct ContentFilter {
    /// Needed only if you're in several organisations.
    organization_id: Option<Uuid>,
    #[param(value_type = Option<ContentStatus>)]
    status: Option<PostStatus>,
    platform_identity_id: Option<Uuid>,
    /// Content that names this persona, or names none and goes to one of its identities.
    persona_id: Option<Uuid>,
    creator_id: Option<Uuid>,
    /// Scheduled for this time or later.
    scheduled_after: Option<Time>,
    /// Scheduled before this time.
    scheduled_before: Option<Time>,
    /// 1 to 100. Default: 50.
    limit: Option<u32>,
    /// The previous page's `next_cursor`.
    cursor: Option<String>,
}

impl ContentFilter {
    pub(in crate::rest) fn scheduled_in(range: &std::ops::Range<jiff::Timestamp>) -> Self {
        Self { scheduled_after: Some(Time(range.start)), scheduled_before: Some(Time(range.end)), ..Self::default() }
    }
}

/// A post's place in the list: when it was created, and its id.
pub(crate) type Place = (i64, Uuid);

pub(crate) fn write_cursor((created, id): Place) -> String {
    base64url(&[created.to_be_bytes().as_slice(), id.as_bytes()].concat())
}

pub(crate) fn read_cursor(text: &str) -> Option<Place> {
    let bytes = from_base64url(text)?;
    let (created, id) = bytes.split_first_chunk()?;
    Some((i64::from_be_bytes(*created), Uuid::from_slice(id).ok()?))
}

/// List content
///
/// Newest first.
#[utoipa::path(get, path = "/content", tag = "Content", params(ContentFilter), responses((status = 200, body = ContentList)))]
pub(crate) async fn list_content(
    State(app): State<App>,
    caller: Caller,
    Query(filter): Query<ContentFilter>,
) -> Result<axum::Json<ContentList>, Error> {
    let limit = Paging { limit: filter.limit, cursor: None }.limit()?;
    let after = filter.cursor.as_deref().map(|cursor| read_cursor(cursor).ok_or_else(bad_cursor)).transpose()?;
    let membership = caller.choose(&app, filter.organization_id).await?;
    let (posts, next) = load_page(&app, &membership, &filter, after, limit).await?;
    Ok(axum::Json(ContentList {
        data: posts.into_iter().map(read::Loaded::view).collect(),
        next_cursor: next.map(write_cursor),
    }))
}

/// A page of posts, and where the next one starts.
pub(in crate::rest) async fn load_page(
    app: &App,
    membership: &Membership,
    filter: &ContentFilter,
    after: Option<Place>,
    limit: usize,
) -> Result<(Vec<read::Loaded>, Option<Place>), Error> {
    let (org, person) = (membership.id(), membership.member.person);
    index::catch_up(app, org).await?;
    let mut places = places(app, membership, filter, after, limit + 1).await?;
    let more = places.len() > limit;
    places.truncate(limit);
    let wanted: BTreeSet<(PersonId, PostId)> = places.iter().map(|(_, id)| (person, PostId::new(*id))).collect();
    // the ledger has the last word on what exists and who sees it
    let found = read::visible(&app.ledger, org, &wanted).await.map_err(stored)?;
    let mut data = Vec::new();
    for (_, id) in &places {
        if let Some(rows) = found.get(&(person, PostId::new(*id))) {
            data.extend(read::parse(org, &rows.rows)?);
        }
    }
    Ok((data, places.last().copied().filter(|_| more)))
}

/// The scopes to list, each between spaces. `None` for all.
async fn listed_scopes(app: &App, membership: &Membership, persona: Option<Uuid>) -> Result<Option<String>, Error> {
    let persona = membership.persona(app, persona).await?.map(|persona| persona.id);
    if persona.is_none() && membership.member.holds_all() {
        return Ok(None);
    }
    let sums = app.ledger.store().read(membership.id()).await.map_err(stored)?.sums().await.map_err(stored)?;
    let scopes = sums.into_iter().map(|(scope, _)| scope).filter(|scope| membership.sees(*scope));
    let wanted = scopes.filter(|scope| persona.is_none_or(|id| scope.personas().contains(&id)));
    Ok(Some(format!(" {} ", wanted.map(|scope| scope.to_string()).collect::<Vec<_>>().join(" "))))
}

async fn places(
    app: &App,
    membership: &Membership,
    filter: &ContentFilter,
    after: Option<Place>,
    limit: usize,
) -> Result<Vec<Place>, Error> {
    let scopes = listed_scopes(app, membership, filter.persona_id).await?;
    // only the conditions in use, so that the database can choose the index that fits them
    let conditions = [
        (after.is_some(), " AND (created_at, post_id) < ($2, $3)"),
        (filter.status.is_some(), " AND status = $4"),
        (filter.creator_id.is_some(), " AND creator_id = $5"),
        (filter.platform_identity_id.is_some(), " AND accounts LIKE $6"),
        (filter.scheduled_after.is_some(), " AND scheduled_at >= $7"),
        (filter.scheduled_before.is_some(), " AND scheduled_at < $8"),
        (scopes.is_some(), " AND $9 LIKE '% ' || scope || ' %'"),
    ];
    let conditions: String = conditions.into_iter().filter(|(used, _)| *used).map(|(_, sql)| sql).collect();
    let sql = format!(
        "SELECT created_at, post_id FROM content_index WHERE organisation_id = $1 AND deleted = 0{conditions} \
         ORDER BY created_at DESC, post_id DESC LIMIT $10"
    );
    let mut tx = app.database.read_in(membership.id()).await?;
    // a range of times is found sooner by its own index
    if filter.scheduled_after.is_none() && filter.scheduled_before.is_none() {
        tx.avoid_sorting().await?;
    }
    Ok(tx
        .fetch_all(
            AssertSqlSafe(sql),
            &[
                &membership.id().uuid(),
                &after.map(|(created, _)| created),
                &after.map(|(_, id)| id),
                &filter.status.map(PostStatus::wire),
                &filter.creator_id,
                &filter.platform_identity_id.map(|id| format!("%{id}%")),
                &filter.scheduled_after.map(|time| time.0.as_millisecond()),
                &filter.scheduled_before.map(|time| time.0.as_millisecond()),
                &scopes,
                &i64::try_from(limit).unwrap_or(i64::MAX),
            ],
        )
        .await?)
}
