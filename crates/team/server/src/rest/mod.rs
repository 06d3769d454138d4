//! The REST API for other programs: every route outside `/v1` that isn't a page.
//!
//! Reads come from the ledger, and writes are ordinary mutations in the caller's name. Roles, plans and approval chains
//! therefore need no second implementation here.

mod auth;
mod batch;
pub(crate) mod caller;
mod chains;
pub(crate) mod content;
mod describe;
pub(crate) mod idempotency;
mod identities;
pub(crate) mod inbox;
pub(crate) mod mcp;
mod media;
mod members;
pub(crate) mod oauth;
mod organizations;
pub(crate) mod parse;
mod personas;
mod platforms;
pub(crate) mod publishers;
mod scope;
pub(crate) mod shapes;
mod tokens;
mod video;
mod visibility;
pub(crate) mod write;

use egress::{Egress, EgressError};
use ledger::Ledger;
use tokio::sync::Notify;

pub(crate) use self::caller::Caller;
pub(crate) use self::describe::describe;
pub(crate) use self::media::{NewFile, add_upload, upload_owners};
pub use self::scope::required_scope;
pub(crate) use self::tokens::{admit_token, has_api_token, revoke_tokens};
use crate::client_links::manage as client_links;
use crate::config::Config;
use crate::database::{Database, Migration, migration};
use crate::handler::routes;
use crate::policy::Policy::{Public, Signed};
use crate::router::Row;

pub const MIGRATIONS: &[Migration] = &[migration!(12_001, "rest"), migration!(20_005, "oauth")];

/// Bytes of a content request. A post's texts may have 400,000 in all.
const CONTENT_MAX: usize = 512 * 1024;

/// Whether a path follows the REST API's conventions.
pub fn owns(path: &str) -> bool {
    !path.starts_with("/v1/")
}

/// What the REST API keeps between requests.
#[derive(Debug)]
pub(crate) struct Shared {
    /// For URLs that users supply.
    pub egress: Egress,
    /// Woken when a webhook was added, changed or removed.
    pub webhooks_changed: Notify,
    /// Woken when a webhook delivery was queued.
    pub deliveries_due: Notify,
    grants: tokens::Grants,
    posts: content::Reader,
    uploads: media::Uploads,
    heard: publishers::Heard,
}

impl Shared {
    pub(crate) fn start(config: &Config, database: &Database, ledger: &Ledger) -> Result<Self, EgressError> {
        Ok(Self {
            egress: Egress::new(config.outbound.policy())?,
            webhooks_changed: Notify::new(),
            deliveries_due: Notify::new(),
            grants: tokens::grants(database.clone()),
            posts: content::Reader::start(ledger.clone()),
            uploads: media::Uploads::default(),
            heard: publishers::Heard::default(),
        })
    }
}

/// The routes of the REST API.
pub fn rows() -> Vec<Row> {
    use content::{analytics, edit, list, publish, read, review};
    let large = |body_max, routes| Row { body_max, ..Row::new(Signed, routes) };
    let own = vec![
        Row::new(Public, routes!(auth::register::register)),
        Row::new(Public, routes!(auth::register::confirm_registration)),
        Row::new(Public, routes!(auth::login::login)),
        Row::new(Public, routes!(auth::oauth::sign_in_with_provider)),
        Row::new(Public, routes!(auth::refresh_session)),
        Row::new(Signed, routes!(auth::logout)),
        Row::new(Signed, routes!(organizations::list_organizations, organizations::create_organization)),
        Row::new(Signed, routes!(organizations::get_organization, organizations::update_organization)),
        Row::new(Signed, routes!(members::list_members, members::invite_member)),
        Row::new(Signed, routes!(members::update_member, members::remove_member)),
        Row::new(Signed, routes!(members::accept_invitation)),
        Row::new(Signed, routes!(chains::list_approval_chains, chains::create_approval_chain)),
        Row::new(Signed, routes!(chains::delete_approval_chain)),
        Row::new(Signed, routes!(publishers::list_publishers)),
        Row::new(Signed, routes!(tokens::list_api_tokens, tokens::create_api_token)),
        Row::new(Signed, routes!(tokens::revoke_api_token)),
        large(CONTENT_MAX, routes!(list::list_content, edit::create_content)),
        large(CONTENT_MAX, routes!(read::get_content, edit::update_content, edit::delete_content)),
        Row::new(Signed, routes!(publish::publish_content)),
        Row::new(Signed, routes!(analytics::get_content_analytics)),
        Row::new(Signed, routes!(review::approve_content)),
        Row::new(Signed, routes!(review::request_changes)),
        Row::new(Signed, routes!(review::reject_content)),
        Row {
            time_max: Some(media::UPLOAD_TIME),
            ..large(domain::video::Video::BYTES_MAX as usize, routes!(media::list_media, media::upload_media))
        },
        Row::new(Signed, routes!(media::get_media)),
        Row { time_max: None, ..Row::new(Signed, routes!(media::download_media)) },
        Row::new(Signed, routes!(inbox::list_conversations)),
        Row::new(Signed, routes!(inbox::get_conversation, inbox::update_conversation)),
        Row::new(Signed, routes!(inbox::reply_to_conversation)),
        Row::new(Signed, routes!(crate::brand::settings::get_white_label, crate::brand::settings::update_white_label)),
        Row::new(Signed, routes!(client_links::list_client_links, client_links::create_client_link)),
        Row::new(Signed, routes!(client_links::revoke_client_link)),
        Row::new(Public, routes!(platforms::list_platforms)),
        Row::new(Signed, routes!(personas::list_personas)),
        Row::new(Signed, routes!(identities::list_platform_identities, identities::create_platform_identity)),
        Row::new(
            Signed,
            routes!(
                identities::get_platform_identity,
                identities::update_platform_identity,
                identities::delete_platform_identity
            ),
        ),
    ];
    own.into_iter().chain(oauth::rows()).chain([mcp::row()]).chain(crate::webhooks::rows()).collect()
}
