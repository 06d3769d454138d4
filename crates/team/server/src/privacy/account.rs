//! A person deletes their account.

mod rules;

use std::collections::BTreeSet;
use std::time::Duration;

use axum::extract::State;
use domain::id::{OrganisationId, PersonId};
use domain::privacy::{Cause, ERASED_NAME};
use domain::{Key, Mutation, Record};
use http::StatusCode;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use uuid::Uuid;
use wire::Fault;
use wire::push::{Envelope, Push};

use self::rules::Erased;
use super::jobs::{self, Kind};
use super::scrub::Phrases;
use super::{fold, mail, map, organisation, rewrite, text};
use crate::address::ClientAddress;
use crate::app::App;
use crate::database::Tenant;
use crate::error::{Code, Error, Problem};
use crate::extract::{Json, Path};
use crate::limits::AccountKey;
use crate::media::sweep;
use crate::organisations::refused;
use crate::people::hashing::Compared;
use crate::policy::Signed;
use crate::sessions::end::{self, Why};
use crate::{factor, id};

/// How long the request waits for the erasure to finish.
const WAIT: Duration = Duration::from_secs(20);

#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ErasureRequest {
    /// Required if the account has a password.
    #[schema(value_type = Option<String>)]
    password: Option<SecretString>,
    /// Leaves drafts, comments and unused files to the organisations, without the person's name.
    #[serde(default)]
    keep_content: bool,
}

/// Every organisation that the person belongs to or once did, in the order of their ids.
pub(super) async fn organisations(app: &App, person: PersonId) -> Result<Vec<OrganisationId>, Error> {
    let mut tx = app.database.read().await?;
    let sql = "SELECT organisation_id FROM belongs WHERE person_id = $1 ORDER BY organisation_id";
    let rows: Vec<(Uuid,)> = tx.fetch_all(sql, &[&person.uuid()]).await?;
    Ok(rows.into_iter().map(|(org,)| OrganisationId::new(org)).collect())
}

async fn members(app: &App, org: OrganisationId) -> Result<Vec<domain::team::Member>, Error> {
    let mut tx = app.database.read().await?;
    let sql = "SELECT person_id FROM belongs WHERE organisation_id = $1";
    let rows: Vec<(Uuid,)> = tx.fetch_all(sql, &[&org.uuid()]).await?;
    drop(tx);
    let keys: Vec<Key> = rows.into_iter().map(|(person,)| Key::Member(PersonId::new(person))).collect();
    let records = app.ledger.records(org, &keys).await.map_err(|fault| refused(&fault))?;
    let member = |record| if let Record::Member(member) = record { Some(member) } else { None };
    Ok(records.into_iter().filter_map(member).collect())
}

pub(crate) async fn is_on_hold(app: &App, org: OrganisationId) -> Result<bool, Error> {
    Ok(organisation::stored(&mut app.database.read_in(org).await?, org).await?.0.hold)
}

/// The organisations that go with the account, because it is their only member. One that would be left without an owner is an error.
async fn going_along(app: &App, person: PersonId) -> Result<Vec<OrganisationId>, Error> {
    let mut going = Vec::new();
    for org in organisations(app, person).await? {
        let organisation = match app.ledger.organisation(org).await {
            Err(Fault::AccessRevoked) => continue,
            found => found.map_err(|fault| refused(&fault))?,
        };
        if organisation.owners != BTreeSet::from([person]) {
            crate::sso::may_erase_owner(app, &organisation, person).await?;
            continue;
        }
        let name = &organisation.name;
        if members(app, org).await?.iter().any(|member| member.is_active() && member.person != person) {
            let sentence =
                format!("You're the only owner of {name}. Make another member an owner, or delete it first.");
            return Err(Error::with(Code::Conflict, sentence));
        }
        if is_on_hold(app, org).await? {
            return Err(Error::with(Code::Conflict, format!("{name} is under a legal hold. Lift the hold first.")));
        }
        going.push(org);
    }
    Ok(going)
}

async fn check_password(
    app: &App,
    signed: &Signed,
    from: ClientAddress,
    given: Option<SecretString>,
) -> Result<(), Error> {
    let mut tx = app.database.read().await?;
    let sql = "SELECT password_hash FROM person WHERE id = $1 AND password_hash IS NOT NULL";
    let kept: Option<(String,)> = tx.fetch_optional(sql, &[&signed.person.uuid()]).await?;
    drop(tx);
    let Some((kept,)) = kept else { return Ok(()) };
    let given = given.ok_or_else(|| Error::field("password", "Enter your password to confirm."))?;
    crate::throttle::password(app, from, AccountKey::of(&signed.session.to_string()), None).await?;
    if crate::people::password::fits(&given).is_err()
        || app.hashing.compare(given, Some(kept)).await? == Compared::Wrong
    {
        crate::people::events::wrong_password(app.clone(), signed.person);
        return Err(Code::WrongPassword.into());
    }
    Ok(())
}

/// Deletes the caller's account for good, with the organisations that have no other member. Asks for the second factor.
#[utoipa::path(post, path = "/me/erasure", tag = "privacy", request_body = ErasureRequest, responses(
    (status = 204, description = "The account is erased"),
    (status = 202, description = "The account is closed, and the erasure goes on in the background"),
    (status = 403, description = "The password is wrong, or the second factor is needed", body = Problem),
    (status = 409, description = "An organisation would be left without an owner", body = Problem),
))]
pub(crate) async fn erase_account(
    State(app): State<App>,
    signed: Signed,
    from: ClientAddress,
    Json(request): Json<ErasureRequest>,
) -> Result<StatusCode, Error> {
    let person = signed.person;
    factor::fresh(&app, &signed).await?;
    check_password(&app, &signed, from, request.password).await?;
    let going = going_along(&app, person).await?;

    let mut erasures: Vec<_> = going.iter().map(|org| (Kind::Organisation, org.uuid())).collect();
    erasures.push((if request.keep_content { Kind::PersonKeepingContent } else { Kind::Person }, person.uuid()));
    let mut tx = app.database.write().await?;
    let claimed = jobs::queue_and_claim(&mut tx, &app, &erasures).await?;
    end::of_person(&mut tx, person, None, Why::Disabled, app.clock.millis()).await?;
    tx.commit().await?;

    // a task of its own, so that it goes on if the client hangs up
    let worker = app.clone();
    let erasing =
        tokio::spawn(async move { super::log_failure("erasing", Box::pin(jobs::run_due(&worker, claimed)).await) });
    let _ = tokio::time::timeout(WAIT, erasing).await;
    let sql = "SELECT count(*) FROM erasure WHERE id = $1 AND due_at IS NOT NULL";
    let mut tx = app.database.read().await?;
    Ok(if tx.count(sql, &[&person.uuid()]).await? == 0 { StatusCode::NO_CONTENT } else { StatusCode::ACCEPTED })
}

#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct ErasureNotice {
    erased: Uuid,
}

/// Tells a device whose session has ended that its account was deleted, so that it removes its copy.
#[utoipa::path(get, path = "/erasures/{id}", tag = "privacy", params(("id" = Uuid, Path)), responses(
    (status = 200, body = ErasureNotice),
))]
pub(crate) async fn read_erasure(
    State(app): State<App>,
    Path(id): Path<Uuid>,
) -> Result<axum::Json<ErasureNotice>, Error> {
    let mut tx = app.database.read().await?;
    let sql = "SELECT id FROM erasure WHERE id = $1 AND kind LIKE 'person%'";
    let found: Option<(Uuid,)> = tx.fetch_optional(sql, &[&id]).await?;
    found.map(|(erased,)| axum::Json(ErasureNotice { erased })).ok_or(Code::NotFound.into())
}

/// Leaves by the usual rules, which also end the person's team publishers.
async fn leave(app: &App, org: OrganisationId, person: PersonId) -> Result<(), Error> {
    let id = id::fresh(&*app.clock)?;
    let leave = Envelope::seal(1, id, app.clock.now(), &Mutation::Leave);
    let leave = leave.map_err(|error| Error::internal("erasure", &error))?;
    match app.ledger.push(org, person, Push { client: id, epoch: None, base: None, mutations: vec![leave] }).await {
        Ok(_) | Err(Fault::AccessRevoked) => Ok(()),
        Err(fault) => Err(refused(&fault)),
    }
}

/// Erases a member or a guest from one ledger.
async fn erase_member(
    app: &App,
    org: OrganisationId,
    person: PersonId,
    mut emails: Vec<String>,
    keep_content: bool,
) -> Result<(), Error> {
    let member = match app.ledger.records(org, &[Key::Member(person)]).await {
        Err(Fault::AccessRevoked) => return Ok(()),
        found => found.map_err(|fault| refused(&fault))?.pop(),
    };
    let Some(Record::Member(member)) = member else { return Ok(()) };
    if member.is_active() && !member.role.is_outside() {
        leave(app, org, person).await?;
    }
    let mut tx = app.database.read_in(org).await?;
    let sql = "SELECT email, login FROM sso_identity WHERE organisation_id = $1 AND person_id = $2";
    let told: Vec<(Option<String>, Option<String>)> = tx.fetch_all(sql, &[&org.uuid(), &person.uuid()]).await?;
    drop(tx);
    emails.extend(told.into_iter().flat_map(|(email, login)| email.into_iter().chain(login)));

    // only the name that everybody saw: one that a person can change at will would let them strike any phrase from all posts
    let folded = fold::fold(&member.name);
    let namesake =
        members(app, org).await?.iter().any(|other| other.person != person && fold::fold(&other.name) == folded);
    let name = Some(member.name.as_str()).filter(|_| !namesake && !member.is_erased());
    let rules = Erased {
        person,
        phrases: Phrases::new(name, &emails),
        removes_content: !keep_content && !is_on_hold(app, org).await?,
        uploads: sweep::uploaded_by(app, org, person).await?,
        now: app.clock.now(),
    };
    // before the ledger, which has the name, and whose change makes devices fetch the figures
    Box::pin(text::scrub(app, org, person, &rules.phrases, rules.removes_content)).await?;
    rewrite::erase(app, org, &rules, (Cause::Account, person)).await?;
    // uploads that never got a record
    for file in rules.uploads.iter().filter(|_| rules.removes_content) {
        if app.ledger.records(org, &[Key::Media(*file)]).await.map_err(|fault| refused(&fault))?.is_empty() {
            sweep::delete(app, org, *file).await?;
        }
    }
    Ok(())
}

/// The ledgers go first, because the account's rows say what to look for there.
pub(super) async fn erase(app: &App, person: PersonId, keep_content: bool) -> Result<(), Error> {
    let mut tx = app.database.read_in(Tenant::All).await?;
    let sql = "SELECT email FROM person WHERE id = $1 AND email IS NOT NULL";
    let email: Option<(String,)> = tx.fetch_optional(sql, &[&person.uuid()]).await?;
    let email = email.map(|(email,)| email);
    let sql = "SELECT organisation_id, person_id FROM guest WHERE email = $1";
    let guests: Vec<(Uuid, Uuid)> = tx.fetch_all(sql, &[&email.as_deref()]).await?;
    let sql = "SELECT DISTINCT organisation_id FROM invitation WHERE email = $1";
    let invited_to: Vec<(Uuid,)> = tx.fetch_all(sql, &[&email.as_deref()]).await?;
    drop(tx);
    let address = Phrases::new(None, email.as_slice());
    mail::scrub(app, None, &address).await?;
    // these have the address even if the person never joined
    for (org,) in invited_to {
        Box::pin(text::scrub(app, OrganisationId::new(org), person, &address, false)).await?;
    }

    let mut memberships: Vec<_> = organisations(app, person).await?.into_iter().map(|org| (org, person)).collect();
    memberships.extend(guests.iter().map(|(org, guest)| (OrganisationId::new(*org), PersonId::new(*guest))));
    for (org, member) in memberships {
        erase_member(app, org, member, email.iter().cloned().collect(), keep_content).await?;
    }
    sweep::abandon_uploads(app, person).await?;

    let mut tx = app.database.write_in(Tenant::All).await?;
    for (_, guest) in guests {
        map::delete_person(&mut tx, PersonId::new(guest), None).await?;
    }
    crate::sso::remember_erased(&mut tx, app, person, email.as_deref()).await?;
    map::delete_person(&mut tx, person, email.as_deref()).await?;
    let sql = "UPDATE person SET email = NULL, password_hash = NULL, language = NULL, display_name = $1 WHERE id = $2";
    tx.execute(sql, &[&ERASED_NAME, &person.uuid()]).await?;
    Ok(tx.commit().await?)
}
