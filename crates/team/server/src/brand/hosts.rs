//! Requests to organisations' custom domains.
//!
//! The customer controls such a domain's DNS and can point it anywhere. So it serves only that organisation's pages, and never
//! asks for a password or a second factor, which open other organisations too (ADR 137).

use std::time::Duration;

use axum::extract::{Request, State};
use axum::response::{IntoResponse, Redirect, Response};
use domain::id::OrganisationId;
use http::uri::{Authority, PathAndQuery};
use http::{Method, StatusCode, Uri, header};
use serde::Deserialize;
use uuid::Uuid;

use super::Branding;
use super::context::{self, Site};
use crate::app::App;
use crate::cache::{self, Cache};
use crate::database::Tenant;
use crate::error::{Code, Error, Problem};
use crate::extract::Query;
use crate::sso::domains::normalised;

/// How long another replica may take to notice a new domain.
const CACHED: Duration = Duration::from_secs(3);

/// Which organisation has which host.
#[derive(Debug)]
pub(crate) struct Hosts(Cache<String, Option<OrganisationId>>);

impl Default for Hosts {
    fn default() -> Self {
        Self(Cache::new(cache::capacity(10_000).time_to_live(CACHED)))
    }
}

impl Hosts {
    pub(super) fn forget(&self, host: &str) {
        self.0.invalidate(&host.to_owned());
    }
}

async fn organisation_at(app: &App, host: &str) -> Result<Option<OrganisationId>, Error> {
    if let Some(known) = app.hosts.0.get(&host.to_owned()) {
        return Ok(known);
    }
    let mut tx = app.database.read_in(Tenant::All).await?;
    let sql = "SELECT organisation_id FROM white_label WHERE domain = $1 AND domain_proof IS NOT NULL";
    let found: Option<(Uuid,)> = tx.fetch_optional(sql, &[&host]).await?;
    let found = found.map(|(org,)| OrganisationId::new(org));
    app.hosts.0.insert(host.to_owned(), found);
    Ok(found)
}

/// A custom domain has the scheme and the port of the server's public URL.
pub(super) fn origin_at(app: &App, host: &str) -> String {
    let url = &app.config.public_url;
    format!("{}://{host}{}", url.scheme(), url.port().map(|port| format!(":{port}")).unwrap_or_default())
}

/// Where links to the organisation's pages lead.
pub(crate) async fn origin_of(app: &App, org: OrganisationId) -> String {
    Branding::of(app, org).await.and_then(|brand| brand.origin).unwrap_or_else(|| app.origin().to_owned())
}

fn first_segment(path: &str) -> &str {
    path.split('/').nth(1).unwrap_or_default()
}

/// The request's host, if an organisation may have it. API calls to the server's own host cost no look-up.
pub(crate) fn host_of(app: &App, request: &Request) -> Option<String> {
    let named = || request.headers().get(header::HOST)?.to_str().ok()?.parse::<Authority>().ok();
    let authority = request.uri().authority().cloned().or_else(named)?;
    let may_be_branded = match first_segment(request.uri().path()) {
        "healthz" | "readyz" => false,
        "" | "authorize" | "account" | "join" | "sso" | "phone" | "review" | "client" | "source" => true,
        _ => app.config.public_url.host_str() != Some(authority.host()),
    };
    may_be_branded.then(|| normalised(authority.host()))?
}

/// Activates the host's brand. Returns a redirect if the request belongs elsewhere.
pub(crate) async fn enter_host(app: &App, host: &str, method: Method, uri: Uri) -> Result<Option<Response>, Error> {
    let Some(org) = organisation_at(app, host).await? else { return Ok(None) };
    let (origin, server) = (origin_at(app, host), app.origin());
    let is_custom = origin != server;
    let redirect = |to: String| match method {
        Method::GET | Method::HEAD => Ok(Some(Redirect::to(&to).into_response())),
        _ => Err(Error::from(Code::NotFound)),
    };
    let on_server = format!("{server}{}", uri.path_and_query().map_or("/", PathAndQuery::as_str));
    let Some(brand) = Branding::of(app, org).await.filter(|brand| brand.origin.as_ref() == Some(&origin)) else {
        // links that were sent while the plan included branding keep working
        return if is_custom { redirect(on_server) } else { Ok(None) };
    };
    context::set(brand, is_custom.then(|| Site { organisation: org, origin, server: server.to_owned() }));
    match (first_segment(uri.path()), uri.path()) {
        (_, "/") => redirect(format!("/phone/{org}")),
        _ if !is_custom => Ok(None),
        ("phone" | "review" | "client" | "source", _) | (_, "/authorize/style.css" | "/v1/meta") => Ok(None),
        (_, path) if path == format!("/organizations/{org}/logo") => Ok(None),
        (_, "/authorize") => redirect(format!("{server}/authorize?brand={org}&{}", uri.query().unwrap_or_default())),
        ("authorize" | "account" | "sso", _) => redirect(on_server),
        _ => Err(Code::NotFound.into()),
    }
}

#[derive(Debug, Deserialize, utoipa::IntoParams)]
pub(crate) struct DomainQuery {
    domain: String,
}

/// Tells a proxy whether to get a TLS certificate for a domain. It is the `ask` endpoint of Caddy's on-demand TLS.
#[utoipa::path(get, path = "/v1/custom-domain", tag = "server", params(DomainQuery), responses(
    (status = 200, description = "An organisation has verified this domain and uses it"),
    (status = 404, body = Problem),
))]
pub(crate) async fn check_custom_domain(
    State(app): State<App>,
    Query(query): Query<DomainQuery>,
) -> Result<StatusCode, Error> {
    let host = normalised(&query.domain).ok_or(Code::NotFound)?;
    organisation_at(&app, &host).await?.map(|_| StatusCode::OK).ok_or(Code::NotFound.into())
}
