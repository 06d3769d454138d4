//! The trip to a provider and back: one flow for the operator's providers and for organisations', for sign-ins and for links.

use axum::extract::State;
use axum::response::{IntoResponse, Redirect, Response};
use domain::id::{OrganisationId, PersonId};
use http::HeaderMap;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::claims::Identity;
use super::source::{RoleScope, Source};
use super::stored::{self, Provider};
use super::{link, sign_in};
use crate::app::App;
use crate::authorize::oidc::Kept;
use crate::authorize::provider::{ProviderAnswer, ServerProvider};
use crate::authorize::{cookie, flow};
use crate::database::statement::{execute, fetch_optional};
use crate::error::{Code, Error};
use crate::extract::{Path, Query};
use crate::id::{FlowId, SessionId};
use crate::random::{Kind, Token};

/// Long enough to type a password and a second factor at the provider.
pub(super) const LIFE_MS: i64 = 15 * 60 * 1000;

/// Why the browser went to the provider.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) enum Purpose {
    SignIn(FlowId),
    Link(PersonId, SessionId),
}

#[derive(Serialize, Deserialize)]
struct Trip {
    purpose: Purpose,
    /// The hash of the cookie of the browser that began it.
    browser: [u8; 32],
    revision: i64,
    kept: Kept,
}

fn over() -> Error {
    Code::SignInOver.into()
}

fn place(token: &Token) -> Vec<u8> {
    [b"sso/".as_slice(), token.hash().as_slice()].concat()
}

fn seal(app: &App, token: &Token, step: &impl Serialize) -> Result<Vec<u8>, Error> {
    let plain = serde_json::to_vec(step).map_err(|error| Error::internal("single sign-on", &error))?;
    Ok(app.keys.seal(&place(token), &zeroize::Zeroizing::new(plain))?)
}

/// Stores a step of a trip, encrypted, under a token that works once.
pub(super) async fn put(
    app: &App,
    token: &Token,
    provider: Uuid,
    step: &(impl Serialize + Sync),
    life_ms: i64,
) -> Result<(), Error> {
    let (hash, sealed, expires_at) =
        (token.hash(), seal(app, token, step)?, app.clock.millis().saturating_add(life_ms));
    let mut tx = app.database.write().await?;
    let sql = "INSERT INTO sso_login (hash, provider_id, sealed, expires_at) VALUES ($1, $2, $3, $4)";
    execute!(&mut tx, sql, hash.as_slice(), provider, sealed, expires_at)?;
    Ok(tx.commit().await?)
}

/// Uses up a token, whatever else is wrong with the request. Returns its provider's id or name, and the step.
async fn redeem<T: DeserializeOwned>(
    app: &App,
    sql: &'static str,
    kind: Kind,
    text: &str,
) -> Result<(Uuid, String, T), Error> {
    let token = Token::read(kind, text).ok_or_else(over)?;
    let hash = token.hash();
    let mut tx = app.database.write().await?;
    let row: Option<(Uuid, String, Vec<u8>, i64)> = fetch_optional!(&mut tx, sql, hash.as_slice())?;
    tx.commit().await?;
    let (id, name, sealed, _) = row.filter(|(.., expires_at)| *expires_at > app.clock.millis()).ok_or_else(over)?;
    let plain = app.keys.open_sealed(&place(&token), &sealed).ok_or_else(over)?;
    Ok((id, name, serde_json::from_slice(&plain).map_err(|_| over())?))
}

/// Uses up a token of [`put`].
pub(super) async fn take<T: DeserializeOwned>(app: &App, kind: Kind, text: &str) -> Result<(Provider, T), Error> {
    let sql = "DELETE FROM sso_login WHERE hash = $1 RETURNING provider_id, '', sealed, expires_at";
    let (id, _, step) = redeem(app, sql, kind, text).await?;
    Ok((stored::find(app, id).await?, step))
}

/// Sends this browser to the provider. `denied_scope` is one that the provider has just rejected.
pub(super) async fn begin(
    app: &App,
    source: Source<'_>,
    purpose: Purpose,
    browser: &Token,
    denied_scope: Option<String>,
) -> Result<Response, Error> {
    let state = Token::random(Kind::ProviderState)?;
    let roles = match purpose {
        _ if denied_scope.is_some() => RoleScope::Never,
        Purpose::SignIn(_) => RoleScope::IfMapped,
        Purpose::Link(..) => RoleScope::Always,
    };
    let (url, kept) =
        source.authorize_url(app, state.text(), roles).await.map_err(|problem| source.failed(&problem))?;
    let trip = Trip { purpose, browser: browser.hash().0, revision: 0, kept: Kept { denied_scope, ..kept } };
    match (source, purpose) {
        (Source::Organisation(provider), _) => {
            put(app, &state, provider.id, &Trip { revision: provider.revision, ..trip }, LIFE_MS).await?;
        }
        // the operator's providers have no row to refer to, so their trips belong to the flow
        (Source::Server(provider), Purpose::SignIn(flow)) => {
            let (hash, sealed, expires_at) =
                (state.hash(), seal(app, &state, &trip)?, app.clock.millis().saturating_add(LIFE_MS));
            let mut tx = app.database.write().await?;
            let sql =
                "INSERT INTO provider_login (hash, flow_id, provider, sealed, expires_at) VALUES ($1, $2, $3, $4, $5)";
            execute!(&mut tx, sql, hash.as_slice(), flow.uuid(), provider.config.name.as_str(), sealed, expires_at)?;
            tx.commit().await?;
        }
        (Source::Server(_), Purpose::Link(..)) => return Err(over()),
    }
    Ok(Redirect::to(url.as_str()).into_response())
}

pub(super) async fn begin_sign_in(
    app: &App,
    headers: &HeaderMap,
    source: Source<'_>,
    flow: FlowId,
) -> Result<Response, Error> {
    let browser = cookie::read(app, headers, Kind::Browser).ok_or_else(over)?;
    begin(app, source, Purpose::SignIn(flow), &browser, None).await
}

async fn come_back(
    app: &App,
    headers: &HeaderMap,
    source: Source<'_>,
    trip: Trip,
    answer: &ProviderAnswer,
) -> Result<Response, Error> {
    let browser = cookie::read(app, headers, Kind::Browser)
        .filter(|browser| browser.hash().0 == trip.browser)
        .ok_or_else(over)?;
    // Keycloak advertises every scope of the realm, and often sends groups without this one
    if answer.error.as_deref() == Some("invalid_scope") && trip.kept.role_scope.is_some() {
        return begin(app, source, trip.purpose, &browser, trip.kept.role_scope).await;
    }
    let failed = |problem| source.failed(&problem);
    match (trip.purpose, source) {
        (Purpose::SignIn(flow), _) => {
            let flow = flow::load(app, headers, &flow.to_string()).await?;
            let verified = source.verify(app, answer, &trip.kept, false).await.map_err(failed)?;
            let identity = Identity::read(&source.settings(), &verified).map_err(failed)?;
            sign_in::identified(app, source, &flow, &identity).await
        }
        (Purpose::Link(person, session), Source::Organisation(provider)) => {
            let verified = source.verify(app, answer, &trip.kept, true).await.map_err(failed);
            link::identified(app, provider, person, session, verified).await
        }
        (Purpose::Link(..), Source::Server(_)) => Err(over()),
    }
}

/// Begins a sign-in at one of the operator's providers.
pub(crate) async fn to_server_provider(
    app: &App,
    headers: &HeaderMap,
    provider: &ServerProvider,
    flow: FlowId,
) -> Result<Response, Error> {
    begin_sign_in(app, headers, Source::Server(provider), flow).await
}

/// Goes on with the answer of one of the operator's providers.
pub(crate) async fn from_server_provider(
    app: &App,
    headers: &HeaderMap,
    provider: &ServerProvider,
    answer: &ProviderAnswer,
) -> Result<Response, Error> {
    let sql = "DELETE FROM provider_login WHERE hash = $1 RETURNING flow_id, provider, sealed, expires_at";
    let (_, name, trip) = redeem(app, sql, Kind::ProviderState, &answer.state).await?;
    if name != provider.config.name {
        return Err(over());
    }
    Box::pin(come_back(app, headers, Source::Server(provider), trip, answer)).await
}

/// Where an organisation's identity provider sends the browser back to.
#[utoipa::path(get, path = "/sso/{org}/callback", tag = "sign-in", params(("org" = Uuid, Path), ProviderAnswer), responses(
    (status = 200, description = "A page that asks whether to go on", content_type = "text/html"),
    (status = 303, description = "To the provider again, without a scope that it rejected"),
    (status = 400, description = "The sign-in is over (a page)"),
    (status = 402, description = "The plan has no room for another member (a page)"),
    (status = 403, description = "This person may not sign in here (a page)"),
    (status = 502, description = "The provider did not confirm it (a page)"),
))]
pub(crate) async fn sso_callback(
    State(app): State<App>,
    headers: HeaderMap,
    Path(org): Path<OrganisationId>,
    Query(answer): Query<ProviderAnswer>,
) -> Result<Response, Error> {
    let (provider, trip): (Provider, Trip) = take(&app, Kind::ProviderState, &answer.state).await?;
    if provider.org != org || provider.revision != trip.revision {
        return Err(over());
    }
    Box::pin(come_back(&app, &headers, Source::Organisation(&provider), trip, &answer)).await
}
