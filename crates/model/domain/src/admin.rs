//! Changes to an organisation's settings that the team server stores itself. The audit log records them.

use serde::{Deserialize, Serialize};

/// See [`Witnessed::Administered`](crate::witness::Witnessed::Administered).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Action {
    ProviderAdded,
    ProviderChanged,
    ProviderRemoved,
    ProviderTested,
    ProviderLinked,
    DomainAdded,
    DomainVerified,
    DomainRemoved,
    SsoRequired,
    SsoOptional,
    SignInPolicyChanged,
    ScimTokenCreated,
    ScimTokenRevoked,
    ScimRolesChanged,
    OrganisationExported,
    DeletionScheduled,
    DeletionCancelled,
    RetentionChanged,
    OauthAppRegistered,
    OauthAppDeleted,
    AppConnected,
    AppRevoked,
    AppTokenReused,
    AppSaved,
    AppRemoved,
    AppKeysFetched,
    WhiteLabelChanged,
    ClientLinkCreated,
    ClientLinkRevoked,
}

impl Action {
    /// The stable name in the audit log.
    pub const fn name(self) -> &'static str {
        match self {
            Self::ProviderAdded => "provider_added",
            Self::ProviderChanged => "provider_changed",
            Self::ProviderRemoved => "provider_removed",
            Self::ProviderTested => "provider_tested",
            Self::ProviderLinked => "provider_linked",
            Self::DomainAdded => "domain_added",
            Self::DomainVerified => "domain_verified",
            Self::DomainRemoved => "domain_removed",
            Self::SsoRequired => "sso_required",
            Self::SsoOptional => "sso_optional",
            Self::SignInPolicyChanged => "sign_in_policy_changed",
            Self::ScimTokenCreated => "scim_token_created",
            Self::ScimTokenRevoked => "scim_token_revoked",
            Self::ScimRolesChanged => "scim_roles_changed",
            Self::OrganisationExported => "organisation_exported",
            Self::DeletionScheduled => "deletion_scheduled",
            Self::DeletionCancelled => "deletion_cancelled",
            Self::RetentionChanged => "retention_changed",
            Self::OauthAppRegistered => "oauth_app_registered",
            Self::OauthAppDeleted => "oauth_app_deleted",
            Self::AppConnected => "app_connected",
            Self::AppRevoked => "app_revoked",
            Self::AppTokenReused => "app_token_reused",
            Self::AppSaved => "app_saved",
            Self::AppRemoved => "app_removed",
            Self::AppKeysFetched => "app_keys_fetched",
            Self::WhiteLabelChanged => "white_label_changed",
            Self::ClientLinkCreated => "client_link_created",
            Self::ClientLinkRevoked => "client_link_revoked",
        }
    }
}
