//! API tokens. A token acts as the member who created it, in one organisation, within its scopes, until it expires.

use std::collections::{BTreeMap, BTreeSet};

use axum::extract::{MatchedPath, Request, State};
use domain::api::ApiScope;
use domain::id::{OrganisationId, PersonId};
use domain::plan::Feature;
use http::{HeaderMap, StatusCode, header};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::batch::Batcher;
use super::caller::{Caller, Membership};
use super::idempotency::NewId;
use super::required_scope;
use super::shapes::{Time, TokenScope, one_line, page};
use crate::app::App;
use crate::database::{Database, Tenant, Tx};
use crate::error::{Code, Error, Problem};
use crate::extract::{Json, Path, Path2};
use crate::factor;
use crate::id::{DeviceId, SessionId};
use crate::organisations::refused;
use crate::policy::Signed;
use crate::random::{Kind, Token};
use crate::sessions::DAY_MS;
use crate::sessions::token::Shown;

/// A member's own token, or an app's.
const KINDS: [Kind; 2] = [Kind::Api, Kind::AppAccess];
const DAYS_DEFAULT: u32 = 90;
const DAYS_MAX: u32 = 366;
/// Unexpired tokens of one member.
const TOKENS_MAX: i64 = 50;
/// How exact `last_used_at` is.
const USED_MS: i64 = 60 * 1000;

/// What a token allows.
#[derive(Debug, Clone)]
pub(super) struct Grant {
    pub id: Uuid,
    pub organisation: OrganisationId,
    pub scopes: Vec<ApiScope>,
    person: PersonId,
    mcp_only: bool,
    /// An app's token that may still turn out to be an agent's.
    undecided: bool,
}

/// Looks tokens up by their hash and the current time. Every request asks, so a revocation counts at once on all replicas.
pub(super) type Grants = Batcher<([u8; 32], i64), Option<Grant>>;

pub(super) fn grants(database: Database) -> Grants {
    Batcher::start(move |asked: Vec<([u8; 32], i64)>| {
        let database = database.clone();
        async move {
            let mut found = BTreeMap::new();
            for (hash, now) in &asked {
                if !found.contains_key(hash) {
                    found.insert(*hash, look_up(&database, hash, *now).await?);
                }
            }
            Ok::<_, Error>(asked.iter().map(|(hash, _)| found.get(hash).cloned().flatten()).collect::<Vec<_>>())
        }
    })
}

async fn look_up(database: &Database, hash: &[u8; 32], now: i64) -> Result<Option<Grant>, Error> {
    type Found = (Uuid, Uuid, Uuid, String, Option<i64>, i64, bool);
    // only an app's access tokens have an end of their own
    const SQL: &str = "SELECT t.id, t.organisation_id, t.person_id, t.scopes, t.last_used_at, t.mcp_only, \
        t.client_id IS NOT NULL AND t.mcp_only = 0 AND NOT t.names_resource FROM api_token t \
        JOIN person ON person.id = t.person_id WHERE t.expires_at > $2 AND person.disabled_at IS NULL \
        AND (t.hash = $1 AND coalesce(t.access_until, t.expires_at) > $2 OR t.previous_hash = $1 AND t.previous_until > $2)";
    let row: Option<Found> = match database {
        // without row-level security there is no need for a transaction
        Database::Sqlite { readers, .. } => {
            sqlx::query_as(SQL).bind(hash.as_slice()).bind(now).fetch_optional(readers).await?
        }
        Database::Postgres(_) => {
            let mut tx = database.read_in(Tenant::All).await?;
            tx.fetch_optional(SQL, &[&hash.as_slice(), &now]).await?
        }
    };
    let Some((id, organisation, person, scopes, used, mcp_only, undecided)) = row else { return Ok(None) };
    let organisation = OrganisationId::new(organisation);
    if used.is_none_or(|used| used.saturating_add(USED_MS) <= now) {
        let mut tx = database.write_in(organisation).await?;
        let sql = "UPDATE api_token SET last_used_at = $1 WHERE id = $2";
        tx.execute(sql, &[&now, &id]).await?;
        tx.commit().await?;
    }
    Ok(Some(Grant {
        id,
        organisation,
        scopes: ApiScope::split(&scopes),
        person: PersonId::new(person),
        mcp_only: mcp_only != 0,
        undecided,
    }))
}

/// Gives a consent an agent's limits for good, unless its app asked for the whole server by name (ADR 166).
pub(super) async fn limit_to_mcp(app: &App, org: OrganisationId, consent: Uuid) -> Result<(), Error> {
    let sql = "UPDATE api_token SET mcp_only = 1 WHERE id = $1 AND NOT names_resource";
    app.database.execute_in(org, sql, &[&consent]).await?;
    Ok(())
}

fn bearer(headers: &HeaderMap) -> Option<&str> {
    let mut lines = headers.get_all(header::AUTHORIZATION).iter();
    let (Some(line), None) = (lines.next(), lines.next()) else { return None };
    let (scheme, token) = line.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then_some(token)
}

pub(crate) fn has_api_token(headers: &HeaderMap) -> bool {
    bearer(headers).is_some_and(|token| KINDS.iter().any(|kind| token.starts_with(kind.prefix())))
}

/// Checks a request's API token against its route. The result stands in for a session: it has the token's id and no device.
pub(crate) async fn admit_token(app: &App, request: &mut Request) -> Result<Signed, Error> {
    let token = bearer(request.headers()).and_then(|text| KINDS.into_iter().find_map(|kind| Token::read(kind, text)));
    let hash = token.ok_or(Code::Unauthenticated)?.hash().0;
    let grant = app.rest.grants.ask((hash, app.clock.millis())).await?.ok_or(Code::Unauthenticated)?;
    let route = request.extensions().get::<MatchedPath>().map_or("", MatchedPath::as_str);
    if grant.undecided && route == super::mcp::PATH {
        limit_to_mcp(app, grant.organisation, grant.id).await?;
    }
    if grant.mcp_only && route != super::mcp::PATH {
        let sentence =
            "This token is only for /mcp. For the REST API, name scopes, and the server's URL as the resource.";
        return Err(Error::with(Code::Unauthenticated, sentence));
    }
    let Some(scope) = required_scope(request.method(), route) else {
        return Err(Error::with(Code::Forbidden, "API tokens aren't accepted here. Sign in instead."));
    };
    if !grant.scopes.contains(&scope) {
        return Err(missing_scope(scope));
    }
    // an export holds the text of every post
    if route.ends_with("/export") && !grant.scopes.contains(&ApiScope::ContentRead) {
        return Err(missing_scope(ApiScope::ContentRead));
    }
    let named = request.uri().path().strip_prefix("/organizations/").and_then(|rest| rest.split('/').next());
    if named.is_some_and(|named| named.parse::<OrganisationId>() != Ok(grant.organisation)) {
        return Err(Code::NotFound.into());
    }
    // the other routes check the plan once they have found their organisation; a token can always see and change the plan
    let needs_plan = named.is_some() && !route.ends_with("/plan") && !route.ends_with("/usage");
    if needs_plan {
        Box::pin(crate::plans::require(app, grant.organisation, Feature::Api)).await?;
    }
    let signed = Signed { person: grant.person, device: DeviceId::new(Uuid::nil()), session: SessionId::new(grant.id) };
    request.extensions_mut().insert(grant);
    Ok(signed)
}

pub(super) fn missing_scope(scope: ApiScope) -> Error {
    Error::with(Code::Forbidden, format!("This token doesn't have the scope {}.", scope.wire()))
}

/// Revokes a person's tokens in one organisation, or in all. For one, which they are joining again, also their rules' secret URLs.
pub(crate) async fn revoke_tokens(
    tx: &mut Tx,
    person: PersonId,
    org: Option<OrganisationId>,
) -> Result<(), sqlx::Error> {
    let sql = "DELETE FROM api_token WHERE person_id = $1 AND organisation_id = coalesce($2, organisation_id)";
    let (person, org) = (person.uuid(), org.map(OrganisationId::uuid));
    tx.across(async move |tx| {
        tx.execute("DELETE FROM automation_hook WHERE person_id = $1 AND organisation_id = $2", &[&person, &org])
            .await?;
        tx.execute("DELETE FROM client_link WHERE person_id = $1 AND organisation_id = $2", &[&person, &org]).await?;
        tx.execute(sql, &[&person, &org]).await.map(drop)
    })
    .await
}

#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(crate) struct ApiToken {
    id: Uuid,
    name: String,
    #[schema(value_type = Vec<TokenScope>)]
    scopes: Vec<ApiScope>,
    /// The member that the token acts as.
    creator_id: Uuid,
    created_at: Time,
    expires_at: Time,
    last_used_at: Option<Time>,
    /// The secret. It is shown only once, when the token is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<Shown>,
}
page!(ApiTokenList of ApiToken);

#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewApiToken {
    /// What it is for. Up to 80 characters.
    name: String,
    #[schema(value_type = Vec<TokenScope>)]
    scopes: BTreeSet<ApiScope>,
    /// 1 to 366. Default: 90.
    expires_in_days: Option<u32>,
}

struct Row {
    id: Uuid,
    person_id: Uuid,
    name: String,
    scopes: String,
    created_at: i64,
    expires_at: i64,
    last_used_at: Option<i64>,
}
crate::columns!(Row: id, person_id, name, scopes, created_at, expires_at, last_used_at);

/// Whose tokens a member may see and revoke; `None` for everyone's.
pub(super) fn own_only(membership: &Membership) -> Option<Uuid> {
    (!membership.member.role.may_manage_members()).then(|| membership.member.person.uuid())
}

/// List API tokens
///
/// Owners and administrators see everyone's tokens; other members see their own.
#[utoipa::path(get, path = "/organizations/{id}/api-tokens", tag = "API tokens", params(("id" = Uuid, Path)),
    responses((status = 200, body = ApiTokenList)))]
pub(crate) async fn list_api_tokens(
    State(app): State<App>,
    caller: Caller,
    Path(id): Path<OrganisationId>,
) -> Result<axum::Json<ApiTokenList>, Error> {
    let only = own_only(&caller.member_of(&app, id).await?);
    let mut tx = app.database.read_in(id).await?;
    let sql = "SELECT id, person_id, name, scopes, created_at, expires_at, last_used_at \
               FROM api_token WHERE organisation_id = $1 AND person_id = coalesce($2, person_id) AND client_id IS NULL \
               ORDER BY id DESC";
    let rows: Vec<Row> = tx.fetch_all(sql, &[&id.uuid(), &only]).await?;
    drop(tx);
    // a former member's tokens no longer work
    let creators = rows.iter().map(|row| PersonId::new(row.person_id)).collect();
    let members = app.ledger.members_of(id, &creators).await.map_err(|fault| refused(&fault))?;
    let data = rows.into_iter().filter(|row| members.contains(&PersonId::new(row.person_id))).map(|row| ApiToken {
        id: row.id,
        name: row.name,
        scopes: ApiScope::split(&row.scopes),
        creator_id: row.person_id,
        created_at: Time::from_millis(row.created_at),
        expires_at: Time::from_millis(row.expires_at),
        last_used_at: row.last_used_at.map(Time::from_millis),
        token: None,
    });
    Ok(axum::Json(ApiTokenList { data: data.collect(), next_cursor: None }))
}

/// Create an API token
///
/// The token acts as you, so it can never do more than your role allows. If you have a second factor, you must have used it in
/// the last five minutes.
#[utoipa::path(post, path = "/organizations/{id}/api-tokens", tag = "API tokens", params(("id" = Uuid, Path)),
    request_body = NewApiToken, responses((status = 201, body = ApiToken), (status = 403, body = Problem)))]
pub(crate) async fn create_api_token(
    State(app): State<App>,
    caller: Caller,
    new_id: NewId,
    Path(id): Path<OrganisationId>,
    Json(new): Json<NewApiToken>,
) -> Result<(StatusCode, axum::Json<ApiToken>), Error> {
    caller.member_of(&app, id).await?.require_api(&app)?;
    let name = one_line("name", &new.name, 80)?;
    let scopes: Vec<ApiScope> = new.scopes.into_iter().collect();
    if scopes.is_empty() {
        return Err(Error::field("scopes", "Choose at least one scope."));
    }
    let days = new.expires_in_days.unwrap_or(DAYS_DEFAULT);
    if !(1..=DAYS_MAX).contains(&days) {
        return Err(Error::field("expires_in_days", "A token can last from 1 to 366 days."));
    }
    factor::fresh(&app, &caller.signed).await?;
    let (token, now, person) = (Token::random(Kind::Api)?, app.clock.millis(), caller.person().uuid());
    let expires_at = now.saturating_add(i64::from(days) * DAY_MS);
    let mut tx = app.database.write_in(id).await?;
    let sql = "SELECT count(*) FROM api_token WHERE organisation_id = $1 AND person_id = $2 AND expires_at > $3 \
               AND client_id IS NULL";
    let count: i64 = tx.scalar(sql, &[&id.uuid(), &person, &now]).await?;
    if count >= TOKENS_MAX {
        return Err(Error::with(Code::Conflict, "You already have 50 API tokens here. Revoke one first."));
    }
    let sql = "INSERT INTO api_token (id, organisation_id, person_id, name, scopes, hash, created_at, expires_at) \
               VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT (id) DO UPDATE SET hash = excluded.hash";
    tx.execute(
        sql,
        &[&new_id.0, &id.uuid(), &person, &name, &ApiScope::join(&scopes), &token.hash().as_slice(), &now, &expires_at],
    )
    .await?;
    tx.commit().await?;
    let token = ApiToken {
        id: new_id.0,
        name,
        scopes,
        creator_id: person,
        created_at: Time::from_millis(now),
        expires_at: Time::from_millis(expires_at),
        last_used_at: None,
        token: Some(Shown(token.text().to_owned().into())),
    };
    Ok((StatusCode::CREATED, axum::Json(token)))
}

/// Revoke an API token
#[utoipa::path(delete, path = "/organizations/{id}/api-tokens/{token_id}", tag = "API tokens",
    params(("id" = Uuid, Path), ("token_id" = Uuid, Path)), responses((status = 204, description = "It no longer works")))]
pub(crate) async fn revoke_api_token(
    State(app): State<App>,
    caller: Caller,
    Path2(id, token): Path2<OrganisationId, Uuid>,
) -> Result<StatusCode, Error> {
    let only = own_only(&caller.member_of(&app, id).await?);
    let sql = "DELETE FROM api_token WHERE id = $1 AND organisation_id = $2 AND person_id = coalesce($3, person_id) \
               AND client_id IS NULL";
    let gone = app.database.execute_in(id, sql, &[&token, &id.uuid(), &only]).await?;
    if gone > 0 { Ok(StatusCode::NO_CONTENT) } else { Err(Code::NotFound.into()) }
}
