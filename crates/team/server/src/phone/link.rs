//! The link and QR code that the app shows.

use axum::extract::State;
use domain::id::OrganisationId;
use serde::Serialize;

use crate::app::App;
use crate::error::{Error, Problem};
use crate::extract::Path;
use crate::organisations::refused;
use crate::policy::Signed;

#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(super) struct PhoneLink {
    url: String,
    /// The URL's QR code, as an SVG document.
    qr_svg: String,
}

/// Returns the link to the organisation's phone pages, on its own domain if it has one.
#[utoipa::path(get, path = "/v1/orgs/{org}/phone-link", tag = "phone", params(("org" = Uuid, Path)),
    responses((status = 200, body = PhoneLink), (status = 404, body = Problem)))]
pub(super) async fn phone_link(
    State(app): State<App>,
    signed: Signed,
    Path(org): Path<OrganisationId>,
) -> Result<axum::Json<PhoneLink>, Error> {
    app.ledger.member(org, signed.person).await.map_err(|fault| refused(&fault))?;
    crate::machine::require_public_url(&app)?;
    let url = format!("{}/phone/{org}", crate::brand::origin_of(&app, org).await);
    Ok(axum::Json(PhoneLink { qr_svg: crate::qr::svg(&url, &url).into_string(), url }))
}
