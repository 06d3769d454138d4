//! What a guest does in a browser: follows a link, proves that they read its mail, reads the post, and says something about it.

use axum::response::{IntoResponse, Redirect, Response};
use domain::approval::Verdict;
use domain::comment::Comment;
use domain::id::{CommentId, MediaId, OrganisationId, PersonId, PostId};
use domain::post::Post;
use domain::witness::Witnessed;
use domain::{Key, Mutation, Record};
use http::{HeaderMap, header};
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use uuid::Uuid;
use wire::Fault;
use wire::push::{Answer, Envelope, Push};

use super::page::{self, Shown};
use crate::access::{Membership, throttle};
use crate::base::random::Kind;
use crate::base::texts::{self, current};
use crate::base::{AccountKey, App, ClientAddress, Code, Error, Result, Tenant, Token, Tx, id, refused, witness};
use crate::usecases::mail::{Letter, outbox};
use crate::usecases::{brand, guests, media};
use crate::web::authorize::challenge;
use crate::web::kit::{Form, Path, Path2, cookie};

/// Pages that are asked for within so long are one line of the log.
const ONE_READING_MS: i64 = 15 * 60 * 1000;

/// For so long a browser need not prove again that it is the guest's: half a day.
const VISIT_MS: i64 = 12 * 60 * 60 * 1000;

/// Comments of one guest on one post, with their answers.
const COMMENTS_MAX: usize = 50;

/// A link that is good now.
#[derive(Debug)]
struct Link {
    id: Uuid,
    organisation_id: Uuid,
    person_id: Uuid,
    post_id: Uuid,
    seen: String,
    opened_at: Option<i64>,
}
crate::columns!(Link: id, organisation_id, person_id, post_id, seen, opened_at);

impl Link {
    const fn organisation(&self) -> OrganisationId {
        OrganisationId::new(self.organisation_id)
    }

    const fn guest(&self) -> PersonId {
        PersonId::new(self.person_id)
    }

    const fn post(&self) -> PostId {
        PostId::new(self.post_id)
    }

    /// Unknown, expired and taken back all look the same, and so does that of somebody who is no guest any more.
    async fn find(app: &App, token: &str) -> Result<Self> {
        let over = || Error::with(Code::NotFound, current().guests.link_expired());
        let token = Token::read(Kind::GuestLink, token).ok_or_else(over)?;
        let mut tx = app.database.read_in(Tenant::All).await?;
        let sql = "SELECT id, organisation_id, person_id, post_id, seen, opened_at FROM guest_link \
                   WHERE hash = $1 AND (closed_at IS NULL OR closed_at > $2) AND expires_at > $2";
        let link: Option<Self> = tx.fetch_optional(sql, &[&token.hash().as_slice(), &app.clock.millis()]).await?;
        drop(tx);
        let link = link.filter(|link| brand::serves(link.organisation())).ok_or_else(over)?;
        brand::activate(app, link.organisation()).await;
        match app.ledger.member(link.organisation(), link.guest()).await {
            Ok(_) => Ok(link),
            Err(Fault::AccessRevoked) => Err(over()),
            Err(fault) => Err(refused(&fault)),
        }
    }

    /// Whether this browser is the guest's.
    async fn is_proven(&self, app: &App, headers: &HeaderMap) -> Result<bool> {
        let Some(browser) = cookie::read(app, headers, Kind::GuestBrowser) else { return Ok(false) };
        let mut tx = app.database.read_in(self.organisation()).await?;
        let sql = "SELECT 1 FROM guest_visit WHERE browser = $1 AND organisation_id = $2 AND person_id = $3 \
                   AND proven_at IS NOT NULL AND expires_at > $4";
        let proven: Option<i32> = tx
            .scalar_optional(
                sql,
                &[&browser.hash().as_slice(), &self.organisation_id, &self.person_id, &app.clock.millis()],
            )
            .await?;
        Ok(proven.is_some())
    }

    fn is_about(&self, post: &Post) -> bool {
        let hash = post.current_hash().map(|hash| hash.to_string());
        hash.as_deref() == self.seen.split(' ').next()
    }

    /// The post, as long as it says what the guest was sent and is of a persona whose posts they may see.
    async fn text(&self, app: &App) -> Result<Option<Post>> {
        let guest = app.ledger.member(self.organisation(), self.guest()).await?;
        let found = app.ledger.records(self.organisation(), &[Key::Post(self.post())]).await;
        Ok(found?.into_iter().find_map(|record| match record {
            Record::Post(post) if !post.deleted && guest.holds(post.scope()) && self.is_about(&post) => Some(post),
            _ => None,
        }))
    }

    /// Notes that the guest reads it.
    async fn opened(&self, tx: &mut Tx, app: &App) -> Result<()> {
        tx.execute("UPDATE guest_link SET opened_at = $1 WHERE id = $2", &[&app.clock.millis(), &self.id]).await?;
        let what = Witnessed::Opened { post: self.post() };
        witness::put(tx, app, self.organisation(), self.guest(), &what).await
    }

    async fn comments(&self, app: &App) -> Result<Vec<Comment>> {
        app.ledger.comments_for(self.organisation(), self.post(), self.guest()).await.map_err(Error::from)
    }

    async fn email(&self, app: &App) -> Result<String> {
        let mut tx = app.database.read_in(self.organisation()).await?;
        Ok(guests::email_of(&mut tx, self.organisation(), self.guest()).await?.unwrap_or_default())
    }
}

/// What a link of a mail leads to: the post, or first the way to prove whose link it is.
#[utoipa::path(get, path = "/review/{link}", tag = "guests", params(("link" = String, Path)), responses(
    (status = 200, content_type = "text/html"), (status = 404, description = "The link is not good any more (a page)"),
))]
pub(crate) async fn page(app: App, headers: HeaderMap, Path(token): Path<String>) -> Result<Response> {
    let link = Link::find(&app, &token).await?;
    if !link.is_proven(&app, &headers).await? {
        return Ok(page::prove(&token, &link.email(&app).await?).into_response());
    }
    show(&app, &link, &token, None, "").await
}

async fn show(app: &App, link: &Link, token: &str, wrong: Option<&str>, note: &str) -> Result<Response> {
    let Some(post) = link.text(app).await? else { return Ok(page::changed().into_response()) };
    if link.opened_at.is_none_or(|at| app.clock.millis().saturating_sub(at) > ONE_READING_MS) {
        // a browser that has proved whose it is needs no code for the next link
        let mut tx = app.database.write_in(link.organisation()).await?;
        link.opened(&mut tx, app).await?;
        tx.commit().await?;
        app.witnessed.notify_one();
    }
    let org = link.organisation();
    let accounts = post.draft.targets.iter().map(|target| Key::Account(target.account));
    let media = post.draft.images().into_iter().map(Key::Media);
    let comments = link.comments(app).await?;
    let authors = comments.iter().map(|comment| Key::Member(comment.author));
    let keys: Vec<Key> = accounts.chain(media).chain(authors).chain([Key::Organisation(org)]).collect();
    let known = Membership::required(app, org, link.guest()).await?.records(app, &keys).await?;
    let asking = app.ledger.asking(org, post.id, app.clock.now()).await?;
    let asking = asking.filter(|asking| asking.guests.iter().any(|guest| guest.person == link.guest()));
    let (asked, deadline) = (asking.is_some(), asking.and_then(|asking| asking.deadline));
    let shown = Shown {
        post: &post,
        known: &known,
        comments: &comments,
        guest: link.guest(),
        asked,
        deadline,
        token,
        wrong,
        note,
    };
    Ok(page::post(&shown).into_response())
}

/// Mails the guest a code.
#[utoipa::path(post, path = "/review/{link}/code", tag = "guests", params(("link" = String, Path)), responses(
    (status = 200, description = "The page that asks for the code", content_type = "text/html"),
    (status = 404, description = "The link is not good any more (a page)"),
    (status = 429, description = "Too many mails (a page)"),
))]
pub(crate) async fn send_code(
    app: App,
    headers: HeaderMap,
    from: ClientAddress,
    Path(token): Path<String>,
) -> Result<Response> {
    let link = Link::find(&app, &token).await?;
    if app.config.mail.is_none() {
        return Err(Error::with(Code::Conflict, current().pages.code_without_email()));
    }
    let email = link.email(&app).await?;
    // counted apart from what anybody can ask for who knows the address
    throttle::mail(&app, from, AccountKey::of(&format!("guest {}", link.guest()))).await?;
    let browser = match cookie::read(&app, &headers, Kind::GuestBrowser) {
        Some(browser) => browser,
        None => Token::random(Kind::GuestBrowser)?,
    };
    let brand = brand::active();
    let code = challenge::draw()?;
    let mac = challenge::mac(&app, link.person_id, &code);
    let mut tx = app.database.write_in(link.organisation()).await?;
    let sql = "INSERT INTO guest_visit (browser, organisation_id, person_id, code, expires_at) \
               VALUES ($1, $2, $3, $4, $5) ON CONFLICT (browser, organisation_id, person_id) \
               DO UPDATE SET code = excluded.code, attempts = 0, proven_at = NULL, expires_at = excluded.expires_at";
    tx.execute(
        sql,
        &[
            &browser.hash().as_slice(),
            &link.organisation_id,
            &link.person_id,
            &mac.as_slice(),
            &app.clock.millis().saturating_add(challenge::LIFE_MS),
        ],
    )
    .await?;
    let language = texts::active();
    guests::set_language(&mut tx, link.organisation(), link.guest(), language).await?;
    outbox::put_for(&mut tx, &app, Some(link.organisation()), language, brand, email, Letter::GuestCode { code })
        .await?;
    witness::put(&mut tx, &app, link.organisation(), link.guest(), &Witnessed::CodeSent { post: link.post() }).await?;
    tx.commit().await?;
    app.witnessed.notify_one();
    app.mail_waits.notify_one();
    let mut response = page::code(&token, None).into_response();
    if let Some(cookie) = cookie::set(&app, Kind::GuestBrowser, &browser) {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    Ok(response)
}

#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = GuestProveForm)]
pub struct ProveForm {
    #[schema(value_type = String)]
    code: SecretString,
}

/// Takes the mailed code.
#[utoipa::path(post, path = "/review/{link}/prove", tag = "guests", params(("link" = String, Path)),
    request_body(content = ProveForm, content_type = "application/x-www-form-urlencoded"), responses(
    (status = 303, description = "To the post"),
    (status = 200, description = "The form again", content_type = "text/html"),
    (status = 404, description = "The link is not good any more (a page)"),
    (status = 429, description = "Too many tries (a page)"),
))]
pub(crate) async fn prove(
    app: App,
    headers: HeaderMap,
    from: ClientAddress,
    Path(token): Path<String>,
    Form(asked): Form<ProveForm>,
) -> Result<Response> {
    let link = Link::find(&app, &token).await?;
    throttle::guess(&app, from).await?;
    let Some(browser) = cookie::read(&app, &headers, Kind::GuestBrowser) else {
        return Ok(page::prove(&token, &link.email(&app).await?).into_response());
    };
    let now = app.clock.millis();
    let mut tx = app.database.write_in(link.organisation()).await?;
    let sql = "UPDATE guest_visit SET attempts = attempts + 1 WHERE browser = $1 AND organisation_id = $2 \
               AND person_id = $3 AND proven_at IS NULL AND attempts < $4 AND expires_at > $5 RETURNING code";
    let code: Option<Vec<u8>> = tx
        .scalar_optional(
            sql,
            &[&browser.hash().as_slice(), &link.organisation_id, &link.person_id, &challenge::TRIES, &now],
        )
        .await?;
    let right = challenge::mac(&app, link.person_id, asked.code.expose_secret());
    let (org, guest, post) = (link.organisation(), link.guest(), link.post());
    if code.is_none_or(|code| code != right) {
        witness::put(&mut tx, &app, org, guest, &Witnessed::CodeRefused { post }).await?;
        tx.commit().await?;
        app.witnessed.notify_one();
        return Ok(page::code(&token, Some(current().pages.wrong_code())).into_response());
    }
    let sql = "UPDATE guest_visit SET proven_at = $1, expires_at = $2 \
               WHERE browser = $3 AND organisation_id = $4 AND person_id = $5";
    tx.execute(
        sql,
        &[&now, &now.saturating_add(VISIT_MS), &browser.hash().as_slice(), &link.organisation_id, &link.person_id],
    )
    .await?;
    link.opened(&mut tx, &app).await?;
    tx.commit().await?;
    app.witnessed.notify_one();
    Ok(Redirect::to(&format!("/review/{token}")).into_response())
}

/// What a guest can say: there is nothing that they could override.
#[derive(Debug, Clone, Copy, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Word {
    Approve,
    RequestChanges,
    Reject,
    Hold,
    /// The note alone: it decides nothing.
    Comment,
}

#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WordForm {
    verdict: Word,
    #[serde(default)]
    note: String,
}

/// Takes the guest's word about exactly what they were sent, under the rules of the organisation.
#[utoipa::path(post, path = "/review/{link}/decide", tag = "guests", params(("link" = String, Path)),
    request_body(content = WordForm, content_type = "application/x-www-form-urlencoded"), responses(
    (status = 303, description = "To the post, with what was said"),
    (status = 200, description = "The page again, with what is wrong", content_type = "text/html"),
    (status = 404, description = "The link is not good any more (a page)"),
))]
pub(crate) async fn decide(
    app: App,
    headers: HeaderMap,
    Path(token): Path<String>,
    Form(asked): Form<WordForm>,
) -> Result<Response> {
    let link = Link::find(&app, &token).await?;
    if !link.is_proven(&app, &headers).await? {
        return Ok(page::prove(&token, &link.email(&app).await?).into_response());
    }
    let Some(post) = link.text(&app).await? else { return Ok(page::changed().into_response()) };
    // browsers end lines of a form with two characters
    let note = asked.note.replace("\r\n", "\n");
    // each word is a client of one mutation
    let client = id::fresh(&*app.clock)?;
    let review = |verdict| Mutation::Review {
        post: post.id,
        read: post.version,
        seen: Some(post.seen()),
        verdict,
        note: note.clone(),
    };
    let said = match asked.verdict {
        Word::Approve => review(Verdict::Approve),
        Word::RequestChanges => review(Verdict::RequestChanges),
        Word::Reject => review(Verdict::Reject),
        Word::Hold => review(Verdict::Hold),
        Word::Comment if link.comments(&app).await?.len() >= COMMENTS_MAX => {
            return show(&app, &link, &token, Some(current().guests.too_many_comments()), &note).await;
        }
        Word::Comment => {
            let (comment, text) = (CommentId::new(client), note.clone());
            Mutation::AddComment { comment, post: post.id, text, anchor: None, reply_to: None }
        }
    };
    let sealed = Envelope::seal(1, client, app.clock.now(), &said).map_err(|error| Error::internal("guest", &error))?;
    let push = Push { client, epoch: None, base: None, mutations: vec![sealed] };
    let reply = app.ledger.push(link.organisation(), link.guest(), push).await?;
    let wrong = match reply.results.first().map(|outcome| &outcome.answer) {
        Some(Answer::Applied { .. }) => return Ok(Redirect::to(&format!("/review/{token}")).into_response()),
        Some(Answer::Rejected { code, .. }) => match code.as_str() {
            "empty" if matches!(asked.verdict, Word::Comment) => current().guests.comment_empty(),
            "empty" => current().guests.note_empty(),
            "too_long" => current().guests.note_too_long(),
            "already_sent" => current().guests.already_published(),
            "not_asked" | "not_signed_off" => current().guests.not_needed(),
            _ => current().guests.just_changed(),
        },
        Some(Answer::RetryLater) | None => return Err(Code::Busy.into()),
    };
    show(&app, &link, &token, Some(wrong), &note).await
}

/// An image or a film of the post.
#[utoipa::path(get, path = "/review/{link}/media/{media}", tag = "guests",
    params(("link" = String, Path), ("media" = String, Path), ("range" = Option<String>, Header)), responses(
    (status = 200, content_type = "application/octet-stream", body = String),
    (status = 206, content_type = "application/octet-stream", body = String),
    (status = 404, description = "The link is not good any more, or its post has no such file (a page)"),
    (status = 416, description = "It has no such range"),
))]
pub(crate) async fn media(
    app: App,
    headers: HeaderMap,
    Path2(token, media): Path2<String, MediaId>,
) -> Result<Response> {
    let link = Link::find(&app, &token).await?;
    let proven = link.is_proven(&app, &headers).await?;
    let post = link.text(&app).await?.filter(|post| proven && post.draft.images().contains(&media));
    let digest = media.to_string().parse().ok().filter(|_| post.is_some());
    media::give(&app, link.organisation(), digest.ok_or(Error::from(Code::NotFound))?, &headers).await
}
