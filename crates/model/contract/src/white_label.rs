//! An organisation's custom domain, email sender and client links. The team server stores them.

use domain::id::{AccountId, PersonId};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::sso::EmailDomain;
use crate::vault::Secret;

/// The open organisation's custom domain and email sender. For owners and administrators.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetWhiteLabel {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhiteLabel {
    pub domain: Option<String>,
    pub sender_name: Option<String>,
    pub sender_address: Option<String>,
    /// Where the organisation's pages are now.
    pub url: String,
    /// The host that the custom domain's CNAME record must name.
    pub cname_target: String,
    pub domains: Vec<EmailDomain>,
}

/// For owners, after `add_email_domain` and `verify_email_domain`. A missing field stays as it is, and an empty one is cleared.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SaveWhiteLabel {
    /// A verified domain or one of its subdomains.
    pub domain: Option<String>,
    pub sender_name: Option<String>,
    /// At a verified domain or one of its subdomains.
    pub sender_address: Option<String>,
}

/// For owners and administrators.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListClientLinks {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClientLink {
    pub id: Uuid,
    pub name: String,
    pub accounts: Vec<AccountId>,
    pub calendar: bool,
    pub report: bool,
    pub time_zone: String,
    pub creator_id: PersonId,
    pub expires_at: Timestamp,
    pub last_opened_at: Option<Timestamp>,
    /// False once it has expired, or its creator is no longer an owner or administrator.
    pub active: bool,
}

/// A read-only link to a calendar and a live report.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CreateClientLink {
    /// The heading that the client sees.
    pub name: String,
    /// Default: all that exist now.
    pub accounts: Option<Vec<AccountId>>,
    /// Default: true.
    pub calendar: Option<bool>,
    /// Default: true if the plan includes reports.
    pub report: Option<bool>,
    /// Default: this computer's.
    pub time_zone: Option<String>,
    /// 1 to 366. Default: 30.
    pub expires_in_days: Option<u32>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ClientLinkCreated {
    pub id: Uuid,
    /// Shown only this once.
    pub url: Secret,
    pub expires_at: Timestamp,
}

/// Revokes a client link.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RevokeClientLink {
    pub id: Uuid,
}
