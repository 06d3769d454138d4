//! How the audit log words single sign-on and privacy.

use crate::i18n::Localized;

pub fn action(what: &str) -> Option<Localized<&'static str>> {
    let (en, de) = match what {
        "provider_added" => ("added an identity provider", "hat einen Identitätsanbieter hinzugefügt"),
        "provider_changed" => ("changed an identity provider", "hat einen Identitätsanbieter geändert"),
        "provider_removed" => ("removed an identity provider", "hat einen Identitätsanbieter entfernt"),
        "provider_tested" => ("tested an identity provider", "hat einen Identitätsanbieter getestet"),
        "provider_linked" => {
            ("linked their account to an identity provider", "hat das Konto mit einem Identitätsanbieter verknüpft")
        }
        "joined_with_sso" => ("joined through single sign-on", "ist über Single Sign-on beigetreten"),
        "name_member" => ("named a member", "hat einem Mitglied einen Namen gegeben"),
        "domain_added" => ("added an email domain", "hat eine E-Mail-Domain hinzugefügt"),
        "domain_verified" => ("verified an email domain", "hat eine E-Mail-Domain bestätigt"),
        "domain_removed" => ("removed an email domain", "hat eine E-Mail-Domain entfernt"),
        "sso_required" => ("made single sign-on required", "hat Single Sign-on vorgeschrieben"),
        "sso_optional" => ("made single sign-on optional", "hat Single Sign-on freigestellt"),
        "organisation_exported" => ("exported the organisation", "hat die Organisation exportiert"),
        "deletion_scheduled" => ("scheduled the organisation’s deletion", "hat die Löschung der Organisation geplant"),
        "deletion_cancelled" => {
            ("cancelled the organisation’s deletion", "hat die Löschung der Organisation abgebrochen")
        }
        "retention_changed" => ("changed the retention periods", "hat die Aufbewahrungsfristen geändert"),
        "retention_applied" => {
            ("deleted data whose retention period had ended", "hat Daten mit abgelaufener Aufbewahrungsfrist gelöscht")
        }
        "account_erased" => ("deleted their account", "hat das eigene Konto gelöscht"),
        _ => return None,
    };
    Some(Localized { en, de })
}
