//! Emails members about what needs them while Sendoff may be closed: approvals, and anything that stops posts from going out.

mod approvers;
mod expiry;

use domain::id::PersonId;
use domain::team::Organisation;
use serde::{Deserialize, Serialize};

use crate::app::App;
use crate::brand::inert;
use crate::database::statement::execute;
use crate::database::{Migration, migration};
use crate::error::Error;
use crate::mail::{Letter, outbox};
use crate::people::addresses;
use crate::sessions::DAY_MS;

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
    pub(crate) fn words(&self, organisation: &str) -> (&'static str, String, &'static str) {
        const SIGN_IN: &str = "Sign in again on that computer, in the app or with \"sendoff call start_team_sign_in\".";
        const RECONNECT: &str = "Reconnect the account in Sendoff, then assign it to the publisher again.";
        let org = inert(organisation);
        let time = |at: &i64| {
            jiff::Timestamp::from_millisecond(*at).unwrap_or_default().strftime("%-d %B %Y at %H:%M UTC").to_string()
        };
        match self {
            Self::ApprovalNeeded { posts } => (
                "Your approval is needed",
                match posts {
                    1 => format!("A post in {org} is waiting for your approval."),
                    _ => format!("{posts} posts in {org} are waiting for your approval."),
                },
                "Open the organisation in Sendoff and go to Approvals. A post that isn't approved in time isn't published.",
            ),
            Self::PublisherOffline { name } => (
                "Your team publisher is offline",
                format!("{} hasn't synced with {org} for over an hour, so its posts aren't going out.", inert(name)),
                "Check that Sendoff is running on that computer, that its vault is unlocked and that it can reach this server.",
            ),
            Self::PublisherSignedOut { name } => (
                "Your team publisher was signed out",
                format!("{} was signed out and no longer publishes for {org}.", inert(name)),
                SIGN_IN,
            ),
            Self::SessionEnds { name, at } => (
                "Sign in again to keep publishing",
                format!(
                    "{} publishes for {org}. It will be signed out on {}, and its posts will stop.",
                    inert(name),
                    time(at)
                ),
                SIGN_IN,
            ),
            Self::LoginEnds { name, at } => (
                "An account's login expires soon",
                format!("The login of {} in {org} expires on {}.", inert(name), time(at)),
                RECONNECT,
            ),
            Self::LoginEnded { name } => (
                "An account must be reconnected",
                format!("The login of {} in {org} no longer works, so its posts aren't going out.", inert(name)),
                RECONNECT,
            ),
            Self::TokenExpires { name, at } => (
                "Your API token expires soon",
                format!("Your API token \"{}\" for {org} expires on {}.", inert(name), time(at)),
                "If you still need it, create a new one under Team, then API and webhooks.",
            ),
            Self::WebhookOff => (
                "A webhook was turned off",
                format!("A webhook of {org} was turned off because its creator may no longer manage webhooks."),
                "Check its URL under Team, then API and webhooks. Turn it on again only if the receiver is yours.",
            ),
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
        tracing::warn!(organisation = %org, %person, alert = alert.words("").0, "a member needs to act");
    }
    if let Some(email) = addresses::of_member(&mut tx, org, person).await? {
        outbox::put(&mut tx, app, email, Letter::Alert { organisation: organisation.name.clone(), alert }).await?;
    }
    tx.commit().await?;
    app.mail_waits.notify_one();
    Ok(())
}
