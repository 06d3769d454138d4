//! Layer 5: all routes and pages, and the middleware around them.

mod admit;
pub(crate) mod authorize;
pub(crate) mod automations;
mod brand;
mod client_links;
mod description;
pub(crate) mod entrusted;
pub(crate) mod factor;
pub(crate) mod guests;
mod home;
mod inbox;
pub(crate) mod kit;
pub(crate) mod machine;
pub(crate) mod media;
pub(crate) mod metrics;
pub(crate) mod observe;
pub(crate) mod organisation_apps;
pub(crate) mod organisations;
pub mod people;
mod phone;
pub(crate) mod plans;
pub(crate) mod privacy;
mod relay;
pub(crate) mod rest;
pub(crate) mod router;
pub mod scim;
pub(crate) mod sessions;
pub(crate) mod sso;
mod status;

use self::kit::Row;

/// Every route of the server.
pub fn rows() -> Vec<Row> {
    let parts = [
        router::rows(),
        organisations::rows(),
        media::rows(),
        automations::rows(),
        plans::rows(),
        rest::rows(),
        guests::rows(),
        brand::rows(),
        client_links::rows(),
        phone::rows(),
        factor::rows(),
        entrusted::rows(),
        organisation_apps::rows(),
        scim::rows(),
    ];
    parts.into_iter().chain([metrics::rows(), inbox::rows(), sso::rows(), privacy::rows()]).flatten().collect()
}
