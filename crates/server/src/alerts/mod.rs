//! Emails members about what needs them while Sendoff may be closed: approvals, and anything that stops posts from going out.

mod approvers;
mod expiry;

use domain::id::PersonId;
use domain::team::Organisation;
use locale::Language;
use serde::{Deserialize, Serialize};

use crate::app::App;
use crate::brand::inert;
use crate::database::statement::execute;
use crate::database::{Migration, migration};
use crate::error::Error;
use crate::mail::{Letter, outbox};
use crate::people::addresses;
use crate::sessions::DAY_MS;
use crate::texts::texts;

pub const MIGRATIONS: &[Migration] = &[migration!(14_001, "alerts")];

/// How long a sent alert is remembered. If its cause lasts longer, it is sent again.
pub(crate) const KEPT_MS: i64 = 30 * DAY_MS;
/// How often the server checks what changes through time alone.
const ROUND_MS: i64 = 10 * 60 * 1000;

/// What an email is about. `at` is in milliseconds since 1970.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(tag = "alert", rename_all = "snake_case")]
pub enum Alert {
    ApprovalNeeded { posts: usize },
    PublisherOffline { name: String },
    PublisherSignedOut { name: String },
    SessionEnds { name: String, at: i64 },
    LoginEnds { name: String, at: i64 },
    LoginEnded { name: String },
    TokenExpires { name: String, at: i64 },
    WebhookOff,
}

impl Alert {
    /// The subject, what happened and what to do.
    pub(crate) fn words(&self, organisation: &str, language: Language) -> (&'static str, String, &'static str) {
        let (t, org) = (texts(language).alerts, inert(organisation));
        let time = |at: &i64| {
            let at = jiff::Timestamp::from_millisecond(*at).unwrap_or_default().to_zoned(jiff::tz::TimeZone::UTC);
            format!("{} UTC", t.root().dates.moment(&at))
        };
        match self {
            Self::ApprovalNeeded { posts } => (t.approval_subject(), t.approval(posts, &org), t.approval_advice()),
            Self::PublisherOffline { name } => (t.offline_subject(), t.offline(&inert(name), &org), t.offline_advice()),
            Self::PublisherSignedOut { name } => {
                (t.signed_out_subject(), t.signed_out(&inert(name), &org), t.sign_in_advice())
            }
            Self::SessionEnds { name, at } => {
                (t.session_ends_subject(), t.session_ends(&inert(name), &org, &time(at)), t.sign_in_advice())
            }
            Self::LoginEnds { name, at } => {
                (t.login_ends_subject(), t.login_ends(&inert(name), &org, &time(at)), t.reconnect_advice())
            }
            Self::LoginEnded { name } => {
                (t.login_ended_subject(), t.login_ended(&inert(name), &org), t.reconnect_advice())
            }
            Self::TokenExpires { name, at } => {
                (t.token_subject(), t.token(&inert(name), &org, &time(at)), t.token_advice())
            }
            Self::WebhookOff => (t.webhook_subject(), t.webhook(&org), t.webhook_advice()),
        }
    }
}

/// Runs until it is dropped.
pub async fn run(app: App) {
    let mut times = tokio::time::interval(app.config.ask_guests_every);
    times.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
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
            logged(watched.check(&app, is_round).await);
        }
    }
}

fn logged(result: Result<(), Error>) {
    if let Err(error) = result {
        tracing::warn!(error.code = ?error.code, "alerts weren't sent and are tried again later");
    }
}

/// Emails a member, unless they have heard about all of these subjects. Without an email, trouble still reaches the log.
pub(crate) async fn send(
    app: &App,
    organisation: &Organisation,
    person: PersonId,
    subjects: &[String],
    alert: Alert,
) -> Result<(), Error> {
    let (org, now) = (organisation.id, app.clock.millis());
    let mut tx = app.database.write_in(org).await?;
    let sql = "INSERT INTO alert (organisation_id, person_id, subject, sent_at) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING";
    let mut is_new = false;
    for subject in subjects {
        is_new |= execute!(&mut tx, sql, org.uuid(), person.uuid(), subject.as_str(), now)? > 0;
    }
    if !is_new {
        return Ok(());
    }
    if !matches!(alert, Alert::ApprovalNeeded { .. }) {
        tracing::warn!(organisation = %org, %person, alert = alert.words("", Language::English).0, "a member needs to act");
    }
    if let Some(email) = addresses::of_member(&mut tx, org, person).await? {
        let language = crate::people::language::of(&mut tx, person).await?;
        let letter = Letter::Alert { organisation: organisation.name.clone(), alert };
        outbox::put_for(&mut tx, app, Some(org), language, None, email, letter).await?;
    }
    tx.commit().await?;
    app.mail_waits.notify_one();
    Ok(())
}
