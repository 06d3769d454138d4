//! What guests were sent, for those who wait for their word.

use domain::id::{OrganisationId, PersonId, PostId};
use domain::post::Post;
use domain::team::Right;
use domain::witness::Witnessed;
use domain::{Key, Record};
use http::StatusCode;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::access::throttle;
use crate::base::{AccountKey, App, Code, Error, Problem, Result, Signed, witness};
use crate::usecases::guests::{Wanted, Why, require_email, send};
use crate::web::kit::{Json, Path2};

/// Of one post.
const LISTED_MAX: i64 = 100;

/// A link that a guest was sent. Times are milliseconds since 1970.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct Link {
    pub id: Uuid,
    pub person: Uuid,
    pub made_at: i64,
    pub expires_at: i64,
    /// The first time that the guest proved who they are and read it.
    pub opened_at: Option<i64>,
}
crate::columns!(Link: id, person, made_at, expires_at, opened_at);

#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct Links {
    pub links: Vec<Link>,
    /// Guests whose word is needed and whose link was taken back: they get no other unless somebody asks them again. On a
    /// server without email, also those who never got one.
    pub taken_back: Vec<Uuid>,
}

/// Whom to ask again.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AskAgain {
    pub person: Uuid,
}

/// The post, for a member who writes as its persona; to others it is like none.
async fn writer(app: &App, org: OrganisationId, person: PersonId, post: PostId) -> Result<Post> {
    let member = app.ledger.member(org, person).await?;
    let records = app.ledger.records(org, &[Key::Post(post)]).await?;
    let found = records.into_iter().find_map(|record| match record {
        Record::Post(post) if !post.deleted && member.holds(post.scope()) => Some(post),
        _ => None,
    });
    let found = found.ok_or(Error::from(Code::NotFound))?;
    let organisation = app.ledger.organisation(org).await?;
    let may = member.may(Right::Content, &organisation.roles) && !member.only_sees(found.scope());
    if may { Ok(found) } else { Err(witness::denied(app, org, person, "guest_links").await) }
}

/// Lists the links to a post that are good now, newest first.
#[utoipa::path(get, path = "/v1/orgs/{org}/posts/{post}/links", tag = "guests",
    params(("org" = Uuid, Path), ("post" = Uuid, Path)), responses(
    (status = 200, body = Links), (status = 403, body = Problem), (status = 404, body = Problem),
))]
pub(crate) async fn list(
    app: App,
    signed: Signed,
    Path2(org, post): Path2<OrganisationId, PostId>,
) -> Result<axum::Json<Links>> {
    writer(&app, org, signed.person, post).await?;
    let mut tx = app.database.read_in(org).await?;
    let sql = "SELECT id, person_id AS person, made_at, expires_at, opened_at FROM guest_link \
               WHERE organisation_id = $1 AND post_id = $2 AND closed_at IS NULL AND expires_at > $3 \
               ORDER BY made_at DESC, id LIMIT $4";
    let mut links: Vec<Link> = tx.fetch_all(sql, &[&org, &post, &app.clock.millis(), &LISTED_MAX]).await?;
    // one that a reminder took the place of closes with its time
    let sql = "SELECT DISTINCT post_id, person_id FROM guest_link \
               WHERE organisation_id = $1 AND post_id = $2 AND closed_at < expires_at ORDER BY person_id LIMIT $3";
    let closed: Vec<Sent> = tx.fetch_all(sql, &[&org, &post, &LISTED_MAX]).await?;
    drop(tx);
    let sends_email = app.config.mail.is_some();
    // opening a link takes an emailed code
    links.retain(|link| sends_email || link.opened_at.is_some());
    let mut taken_back = Vec::new();
    if !closed.is_empty() || !sends_email {
        let asking = app.ledger.asking(org, post, app.clock.now()).await?;
        taken_back.extend(asking.iter().flat_map(|asking| &asking.guests).map(|guest| guest.person.uuid()));
        taken_back.retain(|person| links.iter().all(|link| link.person != *person));
        taken_back.retain(|person| !sends_email || closed.iter().any(|sent| sent.person_id == *person));
        taken_back.sort();
    }
    Ok(axum::Json(Links { links, taken_back }))
}

/// Mails a guest a new link, if their word is needed now. Earlier ones to the same post are good no more.
#[utoipa::path(post, path = "/v1/orgs/{org}/posts/{post}/links", tag = "guests",
    params(("org" = Uuid, Path), ("post" = Uuid, Path)), request_body = AskAgain, responses(
    (status = 204), (status = 403, body = Problem), (status = 404, body = Problem), (status = 429, body = Problem),
    (status = 409, description = "This server doesn't send email", body = Problem),
))]
pub(crate) async fn again(
    app: App,
    signed: Signed,
    Path2(org, post): Path2<OrganisationId, PostId>,
    Json(asked): Json<AskAgain>,
) -> Result<StatusCode> {
    writer(&app, org, signed.person, post).await?;
    require_email(&app)?;
    let not_asked = || Error::with(Code::NotFound, "This guest's approval isn't needed right now.");
    let asking = app.ledger.asking(org, post, app.clock.now()).await?;
    let asking = asking.ok_or_else(not_asked)?;
    let guest = asking.guests.iter().find(|guest| guest.person.uuid() == asked.person).ok_or_else(not_asked)?;
    // counted apart from the codes that the guest asks for
    throttle::mail_of_member(&app, org, signed.person, AccountKey::of(&format!("asked {}", guest.person))).await?;
    let wanted = Wanted::of(&asking, guest.person).ok_or_else(not_asked)?;
    match send(&app, org, guest.person, &[wanted], Why::Again).await? {
        0 => Err(not_asked()),
        _ => Ok(StatusCode::NO_CONTENT),
    }
}

struct Sent {
    post_id: Uuid,
    person_id: Uuid,
}
crate::columns!(Sent: post_id, person_id);

/// Takes a link back: it shows nothing any more.
#[utoipa::path(delete, path = "/v1/orgs/{org}/links/{link}", tag = "guests",
    params(("org" = Uuid, Path), ("link" = Uuid, Path)), responses(
    (status = 204), (status = 403, body = Problem), (status = 404, body = Problem),
))]
pub(crate) async fn revoke(
    app: App,
    signed: Signed,
    Path2(org, link): Path2<OrganisationId, Uuid>,
) -> Result<StatusCode> {
    let sql = "SELECT post_id, person_id FROM guest_link WHERE id = $1 AND organisation_id = $2 AND closed_at IS NULL";
    let sent: Option<Sent> = app.database.read_in(org).await?.fetch_optional(sql, &[&link, &org]).await?;
    let Sent { post_id, person_id } = sent.ok_or(Error::from(Code::NotFound))?;
    let post = PostId::new(post_id);
    writer(&app, org, signed.person, post).await?;
    let mut tx = app.database.write_in(org).await?;
    // with the one that a reminder took the place of
    let sql = "UPDATE guest_link SET closed_at = $1 WHERE organisation_id = $2 AND post_id = $3 AND person_id = $4 \
               AND (closed_at IS NULL OR closed_at > $1)";
    tx.execute(sql, &[&app.clock.millis(), &org, &post_id, &person_id]).await?;
    let what = Witnessed::LinkRevoked { post, guest: PersonId::new(person_id) };
    witness::put(&mut tx, &app, org, signed.person, &what).await?;
    tx.commit().await?;
    app.witnessed.notify_one();
    Ok(StatusCode::NO_CONTENT)
}
