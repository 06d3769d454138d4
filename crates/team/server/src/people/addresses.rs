//! Members' email addresses.

use domain::id::{OrganisationId, PersonId};

use crate::database::Tx;

/// An account's own address, or else its provider's if the organisation has verified that domain. A provider could name any other
/// address. The transaction must see the organisation.
pub(crate) async fn of_member(
    tx: &mut Tx,
    org: OrganisationId,
    person: PersonId,
) -> Result<Option<String>, sqlx::Error> {
    let sql = "SELECT coalesce(person.email, (SELECT min(i.email) FROM sso_identity i \
               JOIN sso_domain d ON d.organisation_id = i.organisation_id AND d.verified_at IS NOT NULL \
               WHERE i.organisation_id = $1 AND i.person_id = person.id AND i.email LIKE ('%@' || d.domain))) \
               FROM person WHERE id = $2 AND disabled_at IS NULL";
    let found: Option<(Option<String>,)> = tx.fetch_optional(sql, &[&org.uuid(), &person.uuid()]).await?;
    Ok(found.and_then(|(email,)| email))
}
