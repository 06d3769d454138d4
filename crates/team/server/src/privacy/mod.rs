//! Export, erasure and retention (`docs/server/privacy.md`).

mod account;
mod export;
mod figures;
mod fold;
mod hidden;
mod inbox;
mod jobs;
mod mail;
pub mod map;
mod organisation;
mod replies;
mod retention;
mod rewrite;
mod scrub;
pub mod text;

use ledger::StoreError;

pub(crate) use account::is_on_hold;
pub(crate) use jobs::{is_erased, was_deleted};
pub(crate) use retention::{figures_kept_since, messages_kept_since};

use crate::app::App;
use crate::database::{Migration, migration};
use crate::error::Error;
use crate::handler::routes;
use crate::organisations::refused;
use crate::policy::Policy;
use crate::router::Row;

pub const MIGRATIONS: &[Migration] = &[migration!(13_001, "privacy")];

/// What the audit log calls a denied request for these routes.
const DENIED: &str = "privacy";
/// For a request that reads a whole ledger.
const SCAN_TIME: std::time::Duration = std::time::Duration::from_secs(55);

pub fn rows() -> Vec<Row> {
    use Policy::{Public, Signed};
    let patient = |routes| Row { time_max: Some(SCAN_TIME), ..Row::new(Signed, routes) };
    vec![
        patient(routes!(export::export_account)),
        patient(routes!(account::erase_account)),
        Row::new(Public, routes!(account::read_erasure)),
        Row::new(Signed, routes!(organisation::read_privacy)),
        Row::new(Signed, routes!(organisation::set_retention)),
        patient(routes!(organisation::preview_retention)),
        Row::new(Signed, routes!(organisation::schedule_deletion, organisation::cancel_deletion)),
        patient(routes!(export::export_organisation)),
    ]
}

fn of_ledger(error: StoreError) -> Error {
    refused(&error.into())
}

fn log_failure(what: &str, done: Result<(), Error>) {
    if let Err(error) = done {
        tracing::warn!(error.code = ?error.code, "{what} failed and is tried again later");
    }
}

/// The hourly work: deletions whose grace period is over, unfinished erasures, retention, and the sweep of files.
pub(crate) async fn run(app: &App) {
    log_failure("starting due deletions", organisation::start_due(app).await);
    log_failure("erasing", Box::pin(jobs::run_due(app, Vec::new())).await);
    log_failure("applying retention", Box::pin(retention::run_due(app)).await);
    log_failure("sweeping files", crate::media::sweep::unmentioned(app).await);
}

/// At startup: queues the erasures that a restored database doesn't know of.
pub(crate) async fn replay(app: &App) {
    log_failure("reading the erasure markers", jobs::replay(app).await);
}
