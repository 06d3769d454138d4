//! Tells members about what needs them while Sendoff may be closed: approvals, and anything that stops posts from going out.

mod approvers;
mod expiry;
mod manual;

use std::time::Duration;

use domain::id::{OrganisationId, PersonId};
use domain::team::Organisation;
use locale::Language;

use self::approvers::Channel;
use crate::base::texts::{AlertsTexts, texts};
use crate::base::{App, DAY_MS, Result, Tx};
use crate::usecases::brand::Branding;
use crate::usecases::mail::{Alert, Letter, outbox};
use crate::usecases::people;
use crate::usecases::push::{self, Notification, Subscribers};

/// How long a sent alert is remembered. If its cause lasts longer, it is sent again.
pub(crate) const KEPT_MS: i64 = 30 * DAY_MS;
/// How often the server checks what changes through time alone.
const ROUND_MS: i64 = 10 * 60 * 1000;
/// How often it looks for what to push. Emails wait longer, so that one covers several posts.
const PUSH_EVERY: Duration = Duration::from_secs(5);

/// Runs until it is dropped.
pub async fn run(app: App) {
    let every = app.config.ask_guests_every.min(PUSH_EVERY);
    let triggers = async {
        let (mut times, mut due, mut waiting) =
            (interval(every), manual::Watched::default(), approvers::Watched::default());
        loop {
            times.tick().await;
            logged(due.check(&app).await);
            logged(waiting.check(&app, Channel::Push).await);
        }
    };
    let deliveries = async {
        let mut times = interval(every);
        loop {
            times.tick().await;
            logged(push::deliver(&app).await);
        }
    };
    futures::future::join3(Box::pin(watch(app.clone())), Box::pin(triggers), Box::pin(deliveries)).await;
}

fn interval(every: Duration) -> tokio::time::Interval {
    let mut times = tokio::time::interval(every);
    times.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    times
}

async fn watch(app: App) {
    let mut times = interval(app.config.ask_guests_every);
    let (mut watched, mut last_round) = (approvers::Watched::default(), 0_i64);
    loop {
        times.tick().await;
        let now = app.clock.millis();
        let gap = now.saturating_sub(last_round);
        let is_round = !(0..ROUND_MS).contains(&gap);
        if is_round {
            last_round = now;
            logged(expiry::publishers(&app, gap).await);
            logged(expiry::tokens(&app).await);
        }
        if app.config.mail.is_some() {
            logged(watched.check(&app, Channel::Email).await);
        }
    }
}

fn logged(result: Result<()>) {
    if let Err(error) = result {
        tracing::warn!(error.code = ?error.code, "alerts weren't sent and are tried again later");
    }
}

/// Records that a person has heard about these subjects. Returns whether any is new, which only one replica finds.
async fn remember(tx: &mut Tx, app: &App, org: OrganisationId, person: PersonId, subjects: &[String]) -> Result<bool> {
    let sql = "INSERT INTO alert (organisation_id, person_id, subject, sent_at) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING";
    let mut is_new = false;
    for subject in subjects {
        is_new |= tx.execute(sql, &[&org, &person, &subject.as_str(), &app.clock.millis()]).await? > 0;
    }
    Ok(is_new)
}

/// Notifies a member's phones, unless they have heard about all of these subjects.
async fn send_push(
    app: &App,
    subscribers: &Subscribers,
    person: PersonId,
    subjects: &[String],
    write: impl FnOnce(AlertsTexts) -> Notification,
) -> Result<()> {
    let subjects: Vec<String> = subjects.iter().map(|subject| push::alert_subject(subject)).collect();
    let keyring = app.store.keyring(subscribers.org).await?;
    let mut tx = app.database.write_in(subscribers.org).await?;
    if remember(&mut tx, app, subscribers.org, person, &subjects).await? {
        let language = people::language::of(&mut tx, person).await?.unwrap_or_default();
        subscribers.queue(&mut tx, app, &keyring, person, &write(texts(language).alerts)).await?;
        tx.commit().await?;
    }
    Ok(())
}

/// Emails a member, unless they have heard about all of these subjects. Without an email, trouble still reaches the log.
pub(crate) async fn send(
    app: &App,
    organisation: &Organisation,
    person: PersonId,
    subjects: &[String],
    alert: Alert,
) -> Result<()> {
    let org = organisation.id;
    let brand = Branding::of(app, org).await;
    let mut tx = app.database.write_in(org).await?;
    if !remember(&mut tx, app, org, person, subjects).await? {
        return Ok(());
    }
    if !matches!(alert, Alert::ApprovalNeeded { .. }) {
        tracing::warn!(organisation = %org, %person, alert = alert.words("", Language::English).0, "a member needs to act");
    }
    if let Some(email) = people::of_member(&mut tx, org, person).await? {
        let language = people::language::of(&mut tx, person).await?;
        let letter = Letter::Alert { organisation: organisation.name.clone(), alert };
        outbox::put_for(&mut tx, app, Some(org), language, brand, email, letter).await?;
    }
    tx.commit().await?;
    app.mail_waits.notify_one();
    Ok(())
}
