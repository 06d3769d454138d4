//! SCIM provisioning for the open organisation. All of these commands are for owners and need the team server.

use domain::id::PersonId;
use domain::sso::{PersonaMapping, RoleMapping};
use domain::team::Role;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::vault::Secret;

/// The SCIM settings, and the users and groups that the identity provider has sent.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetScim {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Scim {
    /// What to enter at the identity provider.
    pub base_url: String,
    /// `None` while there is no token.
    pub token_created_at: Option<Timestamp>,
    /// The role of users who aren't in a mapped group.
    pub default_role: Role,
    /// Each value is a group's name. The first match wins.
    pub role_mappings: Vec<RoleMapping>,
    /// Every match counts.
    #[serde(default)]
    pub persona_mappings: Vec<PersonaMapping>,
    pub users: Vec<ScimUser>,
    pub groups: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScimUser {
    pub user_name: String,
    pub active: bool,
    /// `None` until they join.
    pub person: Option<PersonId>,
}

/// Creates the organisation's SCIM token. An earlier one stops working. Asks for the second factor.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CreateScimToken {}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ScimToken {
    pub base_url: String,
    /// Shown only once.
    pub token: Secret,
}

/// Turns provisioning off. Members stay as they are. Asks for the second factor.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RevokeScimToken {}

/// Maps groups to roles and personas, and applies that to members at once. A field that is left out stays. Asks for the second factor.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SetScimRoles {
    #[serde(default)]
    pub default_role: Option<Role>,
    #[serde(default)]
    pub role_mappings: Option<Vec<RoleMapping>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub persona_mappings: Option<Vec<PersonaMapping>>,
}
