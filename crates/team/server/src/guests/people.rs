//! Who the guests of an organisation are. Their names stand in its ledger, their addresses here alone.

use axum::extract::State;
use domain::id::{OrganisationId, PersonId, PersonaId};
use domain::team::{Member, Organisation, Personas, Role};
use ledger::Admitted;
use locale::Language;
use serde::{Deserialize, Serialize};
use uuid::Uuid;
use wire::push::Answer;

use crate::app::App;
use crate::database::Tx;
use crate::error::{Code, Error, Problem};
use crate::extract::{Json, Path};
use crate::organisations::invitations::inviter;
use crate::organisations::refused;
use crate::policy::Signed;
use crate::{id, people, witness};

/// What somebody asked for who was denied one of the requests below.
const GUESTS: &str = "guests";

#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewGuest {
    pub email: String,
    /// 1 to 80 characters.
    pub name: String,
    /// Whose posts they may be asked about; absent for all.
    #[serde(default)]
    pub personas: Option<Vec<Uuid>>,
}

/// Where a guest reads what they are asked.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct Guest {
    pub person: Uuid,
    pub email: String,
}
crate::columns!(Guest: person, email);

#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct Guests {
    pub guests: Vec<Guest>,
}

pub(super) async fn email_of(tx: &mut Tx, org: OrganisationId, guest: PersonId) -> Result<Option<String>, sqlx::Error> {
    let sql = "SELECT email FROM guest WHERE organisation_id = $1 AND person_id = $2";
    tx.scalar_optional(sql, &[&org.uuid(), &guest.uuid()]).await
}

/// Lists the addresses of guests, also of those who are none any more.
#[utoipa::path(get, path = "/v1/orgs/{org}/guests", tag = "guests", params(("org" = Uuid, Path)), responses(
    (status = 200, body = Guests), (status = 403, body = Problem), (status = 404, body = Problem),
))]
pub(crate) async fn list(
    State(app): State<App>,
    signed: Signed,
    Path(org): Path<OrganisationId>,
) -> Result<axum::Json<Guests>, Error> {
    inviter(&app, org, signed.person, None, GUESTS).await?;
    let mut tx = app.database.read_in(org).await?;
    let sql = "SELECT person_id AS person, email FROM guest WHERE organisation_id = $1 ORDER BY email, person_id";
    let guests = tx.fetch_all(sql, &[&org.uuid()]).await?;
    Ok(axum::Json(Guests { guests }))
}

/// Adds a guest. Somebody with this address who was one before is one again.
#[utoipa::path(post, path = "/v1/orgs/{org}/guests", tag = "guests", params(("org" = Uuid, Path)),
    request_body = NewGuest, responses(
    (status = 200, body = Guest), (status = 403, body = Problem),
    (status = 404, body = Problem),
))]
pub(crate) async fn add(
    State(app): State<App>,
    signed: Signed,
    Path(org): Path<OrganisationId>,
    Json(asked): Json<NewGuest>,
) -> Result<axum::Json<Guest>, Error> {
    crate::machine::require_public_url(&app)?;
    inviter(&app, org, signed.person, Some(Role::Guest), GUESTS).await?;
    let email =
        people::email(&asked.email).ok_or_else(|| Error::with(Code::Malformed, "Enter a valid email address."))?;
    let name = asked.name.trim().to_owned();
    if name.is_empty() || name.chars().count() > Organisation::NAME_MAX {
        return Err(Error::with(Code::Malformed, "A name must be 1 to 80 characters."));
    }
    if asked.personas.as_ref().is_some_and(|personas| personas.len() > Member::PERSONAS_MAX) {
        return Err(Error::with(Code::Malformed, "Too many personas for one member."));
    }
    let personas = match asked.personas {
        None => Personas::All,
        Some(these) => Personas::Only(these.into_iter().map(PersonaId::new).collect()),
    };
    let person = known_as(&app, org, &email, signed.person).await?;
    let admitted = Admitted { person, name, role: Role::Guest, personas };
    let reply = app.ledger.admit(org, signed.person, id::fresh(&*app.clock)?, admitted, app.clock.now()).await;
    match reply.map_err(|fault| refused(&fault))?.results.first().map(|outcome| &outcome.answer) {
        Some(Answer::Applied { .. }) => Ok(axum::Json(Guest { person: person.uuid(), email })),
        Some(Answer::Rejected { code, .. }) if code == "exists" => {
            Err(Error::with(Code::Malformed, "A guest with this email address already exists."))
        }
        Some(Answer::Rejected { .. }) => Err(witness::denied(&app, org, signed.person, GUESTS).await),
        Some(Answer::RetryLater) | None => Err(Code::Busy.into()),
    }
}

/// The id of the guest with this address. First the address, then the ledger: if the second fails, asking again goes on here.
async fn known_as(app: &App, org: OrganisationId, email: &str, inviter: PersonId) -> Result<PersonId, Error> {
    let mut tx = app.database.write_in(org).await?;
    let sql = "INSERT INTO guest (organisation_id, person_id, email, language) \
               VALUES ($1, $2, $3, (SELECT language FROM person WHERE id = $4)) ON CONFLICT DO NOTHING";
    tx.execute(sql, &[&org.uuid(), &id::fresh(&*app.clock)?, &email, &inviter.uuid()]).await?;
    let sql = "SELECT person_id FROM guest WHERE organisation_id = $1 AND email = $2";
    let person: Uuid = tx.scalar(sql, &[&org.uuid(), &email]).await?;
    tx.commit().await?;
    Ok(PersonId::new(person))
}

/// A guest's emails are in the inviter's language until the guest's browser names one.
pub(super) async fn set_language(
    tx: &mut Tx,
    org: OrganisationId,
    guest: PersonId,
    language: Option<Language>,
) -> Result<(), sqlx::Error> {
    let sql = "UPDATE guest SET language = coalesce($1, language) WHERE organisation_id = $2 AND person_id = $3";
    tx.execute(sql, &[&language.map(Language::code), &org.uuid(), &guest.uuid()]).await.map(drop)
}
