//! Guests: people outside an organisation who have no account and whose word its approval chains ask for.
//!
//! In the ledger a guest is a member whose role is `guest`. What they are sent is a link to exactly what a post says now. The link
//! alone shows nothing: whoever follows it proves first that they read the guest's mail. What they say there goes into the ledger in
//! their name, under the same rules as the word of everybody else.

mod remind;

use std::collections::BTreeMap;

use domain::approval::Verdict;
use domain::id::{OrganisationId, PersonId, PostId};
use domain::witness::Witnessed;
use jiff::Timestamp;
use ledger::Asking;
use locale::Language;
use uuid::Uuid;

use crate::base::error::one_line;
use crate::base::random::Kind;
use crate::base::texts::current;
use crate::base::{App, Code, Error, Result, Tenant, Token, Tx, id, witness};
use crate::usecases::mail::{Letter, outbox};
use crate::usecases::{brand, people};

/// Two weeks.
const LINK_MS: i64 = 14 * 24 * 60 * 60 * 1000;
/// A step that was not decided in time asks others, without a change that would tell: so often is looked for that.
const DEADLINES_MS: i64 = 10 * 60 * 1000;
/// And where there are no deadlines, for links that were too old.
const LINKS_MS: i64 = 24 * 60 * 60 * 1000;
/// Links in one mail; more are in the next.
const LINKS_IN_MAIL: usize = 20;

/// An emailed code is a guest's only proof of who they are.
pub(crate) fn require_email(app: &App) -> Result<()> {
    match app.config.mail {
        Some(_) => Ok(()),
        None => Err(Error::with(Code::Conflict, current().pages.guests_without_email())),
    }
}

/// Mails guests what waits for them, until it is dropped.
pub async fn ask(app: App) {
    if require_email(&app).is_err() {
        // nothing is recorded as sent, so guests are asked once the server has email
        return std::future::pending().await;
    }
    let mut times = tokio::time::interval(app.config.ask_guests_every);
    times.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    loop {
        times.tick().await;
        for done in [look(&app).await, remind::look(&app).await] {
            if let Err(error) = done {
                tracing::warn!(reason = %one_line(&error.to_string()), "guests could not be asked");
            }
        }
    }
}

struct Looked {
    organisation_id: Uuid,
    seq: Option<i64>,
    at: Option<i64>,
}
crate::columns!(Looked: organisation_id, seq, at);

/// Looks at every organisation that has guests, and that changed since the last time or in which time changes something.
async fn look(app: &App) -> Result<()> {
    let sql = "SELECT DISTINCT guest.organisation_id, guest_look.seq, guest_look.at FROM guest \
               LEFT JOIN guest_look ON guest_look.organisation_id = guest.organisation_id";
    let all: Vec<Looked> = app.database.read_in(Tenant::All).await?.fetch_all(sql, &[]).await?;
    let ids: Vec<OrganisationId> = all.iter().map(|one| OrganisationId::new(one.organisation_id)).collect();
    let heads = app.ledger.store().heads(&ids).await.map_err(|error| Error::internal("ledger", &error))?;
    let heads: BTreeMap<OrganisationId, u64> = heads.into_iter().collect();
    for Looked { organisation_id, seq, at } in all {
        let organisation = OrganisationId::new(organisation_id);
        let looked = seq.and_then(|seq| u64::try_from(seq).ok()).unwrap_or_default();
        let moved = heads.get(&organisation).is_some_and(|head| *head > looked);
        let (now, at) = (app.clock.millis(), at.unwrap_or_default());
        let since = now.saturating_sub(at);
        let all = since >= LINKS_MS || (since >= DEADLINES_MS && has_deadlines(app, organisation).await);
        let done = match (all, moved) {
            (true, _) => look_at(app, organisation, 0, now).await,
            (false, true) => look_at(app, organisation, looked, at).await,
            (false, false) => Ok(()),
        };
        // the guests of the others are asked all the same
        if let Err(error) = done {
            tracing::warn!(%organisation, reason = %one_line(&error.to_string()), "guests could not be asked");
        }
    }
    Ok(())
}

async fn has_deadlines(app: &App, organisation: OrganisationId) -> bool {
    let known = app.ledger.organisation(organisation).await;
    let chains = known.map(|organisation| organisation.chains).unwrap_or_default();
    chains.iter().flat_map(|chain| &chain.text.steps).any(|step| step.within_h.is_some())
}

/// Looks at what changed behind a number; `at`: when everything was looked at last.
async fn look_at(app: &App, organisation: OrganisationId, looked: u64, at: i64) -> Result<()> {
    let waiting = app.ledger.in_review(organisation, looked).await?;
    let mut asked: BTreeMap<PersonId, Vec<Wanted>> = BTreeMap::new();
    for post in waiting.posts {
        let asking = app.ledger.asking(organisation, post, app.clock.now()).await?;
        let Some(asking) = asking else { continue };
        for guest in &asking.guests {
            asked.entry(guest.person).or_default().extend(Wanted::of(&asking, guest.person));
        }
    }
    for (guest, posts) in asked {
        for some in posts.chunks(LINKS_IN_MAIL) {
            send(app, organisation, guest, some, Why::Asked).await?;
        }
    }
    // what was sent is known by its link: if this fails, nobody is asked twice
    let mut tx = app.database.write_in(organisation).await?;
    let seq = i64::try_from(waiting.seq).unwrap_or(i64::MAX);
    let sql = "INSERT INTO guest_look (organisation_id, seq, at) VALUES ($1, $2, $3) \
               ON CONFLICT (organisation_id) DO UPDATE SET seq = excluded.seq, at = excluded.at";
    tx.execute(sql, &[&organisation, &seq, &at]).await?;
    tx.commit().await?;
    Ok(())
}

/// A word that is needed about what a post says.
#[derive(Debug)]
pub(crate) struct Wanted {
    post: PostId,
    /// The hash of what would be sent and when, whatever the post is called inside the organisation. Behind it, when the guest said
    /// something about the same: another step asks them once more, by another link.
    seen: String,
    /// When it is too late: the deadline, or the post's time.
    by: Option<Timestamp>,
}

impl Wanted {
    pub(crate) fn of(asking: &Asking, guest: PersonId) -> Option<Self> {
        let post = &asking.post;
        let hash = post.current_hash()?;
        // who holds it lets it go by the link that they have
        let mut decided = post.votes().iter().filter(|vote| vote.verdict != Verdict::Hold);
        let said = decided.find(|vote| vote.by == guest && vote.hash == hash);
        let seen = said.map_or_else(|| hash.to_string(), |vote| format!("{hash} {}", vote.at));
        let by = asking.deadline.into_iter().chain(post.schedule.as_ref().map(|schedule| schedule.at)).min();
        Some(Self { post: post.id, seen, by })
    }
}

/// Why a guest gets a mail.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Why {
    /// What they were asked before is left out.
    Asked,
    /// A member wants it.
    Again,
    /// Their word is still missing, and its time comes.
    Reminded,
}

/// Makes links to these posts and mails them together. Tells how many went out.
pub(crate) async fn send(
    app: &App,
    organisation: OrganisationId,
    guest: PersonId,
    wanted: &[Wanted],
    why: Why,
) -> Result<usize> {
    let brand = brand::Branding::of(app, organisation).await;
    let mut tx = app.database.write_in(organisation).await?;
    let Some(email) = email_of(&mut tx, organisation, guest).await? else { return Ok(0) };
    let mut links = Vec::new();
    for one in wanted {
        if let Some(link) = link_to(&mut tx, app, (organisation, guest), one, why).await? {
            witness::put(&mut tx, app, organisation, guest, &Witnessed::Asked { post: one.post }).await?;
            links.push(link.text().to_owned());
        }
    }
    let sent = links.len();
    if sent > 0 {
        let language = people::language::of_member(&mut tx, organisation, guest).await?;
        outbox::put_for(
            &mut tx,
            app,
            Some(organisation),
            language,
            brand,
            email,
            Letter::Asked { links, still: why == Why::Reminded },
        )
        .await?;
        tx.commit().await?;
        app.mail_waits.notify_one();
        app.witnessed.notify_one();
    }
    Ok(sent)
}

struct Last {
    closed_at: Option<i64>,
    expires_at: i64,
}
crate::columns!(Last: closed_at, expires_at);

/// A new link in place of earlier ones to the same post; `None` if there was one to exactly this text that did not just grow too old.
async fn link_to(
    tx: &mut Tx,
    app: &App,
    (organisation, guest): (OrganisationId, PersonId),
    Wanted { post, seen, by }: &Wanted,
    why: Why,
) -> Result<Option<Token>> {
    let now = app.clock.millis();
    // at most one is open, and then it is the last
    let sql = "SELECT closed_at, expires_at FROM guest_link WHERE organisation_id = $1 \
               AND post_id = $2 AND person_id = $3 AND seen = $4 ORDER BY closed_at IS NULL DESC LIMIT 1";
    let last: Option<Last> = tx.fetch_optional(sql, &[&organisation, post, &guest, &seen]).await?;
    // one that was taken back was so on purpose
    if why == Why::Asked && last.is_some_and(|last| last.closed_at.is_some() || last.expires_at > now) {
        return Ok(None);
    }
    // not closed but deleted: a text that comes back is asked about again
    let replace = match why {
        // a reminder that does not arrive must not cost the link that did: it closes with its time
        Why::Reminded => {
            "UPDATE guest_link SET closed_at = expires_at WHERE organisation_id = $1 AND post_id = $2 AND person_id = $3 \
             AND closed_at IS NULL AND remind_at <= $4"
        }
        _ => {
            "DELETE FROM guest_link WHERE organisation_id = $1 AND post_id = $2 AND person_id = $3 \
             AND (closed_at IS NULL OR closed_at > $4)"
        }
    };
    let replaced = tx.execute(replace, &[&organisation, post, &guest, &now]).await?;
    if why == Why::Reminded && replaced == 0 {
        // another server was faster, or somebody took the link back
        return Ok(None);
    }
    let token = Token::random(Kind::GuestLink)?;
    // another server on the same database may have been faster
    let sql = "INSERT INTO guest_link (id, organisation_id, person_id, post_id, seen, hash, \
               made_at, expires_at, remind_at) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9) ON CONFLICT DO NOTHING";
    let made = tx
        .execute(
            sql,
            &[
                &id::fresh(&*app.clock)?,
                &organisation,
                &guest,
                post,
                &seen,
                &token.hash().as_slice(),
                &now,
                &now.saturating_add(LINK_MS),
                &by.filter(|_| why != Why::Reminded).and_then(|by| remind::at(now, by.as_millisecond())),
            ],
        )
        .await?;
    Ok((made > 0).then_some(token))
}

pub(crate) async fn email_of(tx: &mut Tx, org: OrganisationId, guest: PersonId) -> Result<Option<String>, sqlx::Error> {
    let sql = "SELECT email FROM guest WHERE organisation_id = $1 AND person_id = $2";
    tx.scalar_optional(sql, &[&org, &guest]).await
}

/// A guest's emails are in the inviter's language until the guest's browser names one.
pub(crate) async fn set_language(
    tx: &mut Tx,
    org: OrganisationId,
    guest: PersonId,
    language: Option<Language>,
) -> Result<(), sqlx::Error> {
    let sql = "UPDATE guest SET language = coalesce($1, language) WHERE organisation_id = $2 AND person_id = $3";
    tx.execute(sql, &[&language.map(Language::code), &org, &guest]).await.map(drop)
}
