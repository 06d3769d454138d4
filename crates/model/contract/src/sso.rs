//! Single sign-on for the open organisation. All of these commands except `name_member` need the team server.

use domain::id::PersonId;
use domain::sso::{ProviderSettings, TestReport};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::vault::Secret;

/// How members sign in to the open organisation, and where you stand. Any member can ask.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetSingleSignOn {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SingleSignOn {
    /// Members other than owners must sign in with a provider.
    pub required: bool,
    /// The organisation's sign-in link.
    pub link: String,
    /// What to register at each provider.
    pub redirect_uri: String,
    pub providers: Vec<ProviderName>,
    /// Your account is linked to an identity at one of the providers.
    pub linked: bool,
    /// This computer's session was started or confirmed with one of the providers.
    pub confirmed: bool,
    /// Empty unless you're an owner.
    pub domains: Vec<EmailDomain>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProviderName {
    pub id: Uuid,
    pub name: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EmailDomain {
    pub id: Uuid,
    pub domain: String,
    /// The DNS TXT record that proves control of the domain.
    pub record_name: String,
    pub record_value: String,
    pub verified_at: Option<Timestamp>,
}

/// The identity providers of the open organisation, without their secrets. For owners.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListIdentityProviders {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct IdentityProvider {
    pub id: Uuid,
    #[serde(flatten)]
    pub settings: ProviderSettings,
    /// When an owner last signed in with it successfully.
    pub tested_at: Option<Timestamp>,
    /// The latest test of these settings, passed or failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_test: Option<TestReport>,
}

/// Adds or changes an identity provider. For owners; asks for the second factor.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveIdentityProvider {
    /// `None` adds one.
    #[serde(default)]
    pub provider: Option<Uuid>,
    pub settings: ProviderSettings,
    /// `None` keeps the stored secret.
    #[serde(default)]
    pub client_secret: Option<Secret>,
}

/// Removes an identity provider and ends the sessions that it started. For owners; asks for the second factor.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RemoveIdentityProvider {
    pub provider: Uuid,
}

/// Opens a provider's sign-in in the browser, to link your account and confirm this computer's session.
/// When an owner completes it, the provider counts as tested.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UseIdentityProvider {
    pub provider: Uuid,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProviderOpened {
    /// Works once, for two minutes.
    pub url: String,
}

/// Makes single sign-on required or optional. Requiring it takes a tested provider. For owners; asks for the second factor.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RequireSingleSignOn {
    pub required: bool,
}

/// What the open organisation requires of a session. Any member can ask.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetSignInPolicy {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignInPolicy {
    /// Members who sign in with a password need a second factor.
    pub require_second_factor: bool,
    /// Members sign in again after this many hours. 0: no limit of the organisation's own.
    pub max_session_hours: u16,
    /// Members who have a password and no second factor. Empty unless you're an owner.
    pub without_second_factor: Vec<PersonId>,
}

/// Changes the sign-in policy. A field that is left out stays. For owners; asks for the second factor.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SetSignInPolicy {
    pub require_second_factor: Option<bool>,
    /// 1 to 720, or 0 for no limit.
    pub max_session_hours: Option<u16>,
}

/// Adds an email domain, which then has to be verified. For owners; asks for the second factor.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AddEmailDomain {
    pub domain: String,
}

/// Looks for the domain's TXT record. For owners.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VerifyEmailDomain {
    pub id: Uuid,
}

/// For owners; asks for the second factor.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RemoveEmailDomain {
    pub id: Uuid,
}

/// Names a member who is shown as "New member" because their provider sent no name. For that member and those who manage them.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NameMember {
    pub person: PersonId,
    pub name: String,
}
