//! Whether the server lives, is ready, and what it is.

use http::StatusCode;
use serde::Serialize;

use crate::base::{App, Code, Result, error};
use crate::usecases::sessions::CLIENT_ID;

/// The process answers.
#[utoipa::path(get, path = "/healthz", tag = "server", responses((status = 204)))]
pub(crate) async fn healthz() -> StatusCode {
    StatusCode::NO_CONTENT
}

/// The database answers too.
#[utoipa::path(get, path = "/readyz", tag = "server", responses((status = 204)))]
pub(crate) async fn readyz(app: App) -> Result<StatusCode> {
    match app.database.answers().await {
        Ok(()) => Ok(StatusCode::NO_CONTENT),
        Err(error) => {
            tracing::warn!(reason = %error::one_line(&error.to_string()), "the database does not answer");
            Err(Code::Busy.into())
        }
    }
}

/// What a program has to know before it signs in.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct Meta {
    /// Always `sendoff`.
    pub server: &'static str,
    pub version: &'static str,
    /// What device proofs name, and tokens as their issuer.
    pub issuer: String,
    pub authorization_endpoint: String,
    pub token_endpoint: String,
    pub client_id: &'static str,
    /// The newest version of mutations that it reads.
    pub mutation_version: u16,
    /// Without email, invitations are links to pass on, the operator creates accounts, and guests are refused.
    pub sends_email: bool,
}

/// Says what this server is and where its sign-in begins.
#[utoipa::path(get, path = "/v1/meta", tag = "server", responses((status = 200, body = Meta)))]
pub(crate) async fn meta(app: App) -> axum::Json<Meta> {
    let origin = app.origin();
    axum::Json(Meta {
        server: "sendoff",
        version: env!("CARGO_PKG_VERSION"),
        issuer: origin.to_owned(),
        authorization_endpoint: format!("{origin}/authorize"),
        token_endpoint: format!("{origin}/v1/token"),
        client_id: CLIENT_ID,
        mutation_version: wire::MUTATION_VERSION,
        sends_email: app.config.mail.is_some(),
    })
}
