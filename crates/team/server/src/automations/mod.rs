//! The server's part in automations. Rules run on desktops and publishers; the server keeps what their webhooks receive, and
//! emails their reports.

mod hooks;
mod reports;

use crate::database::{Migration, migration};
use crate::handler::routes;
use crate::policy::Policy::{Public, Signed};
use crate::router::Row;

pub const MIGRATIONS: &[Migration] = &[migration!(9_001, "automations")];

/// How long an event, or the key of an emailed report, is kept.
pub(crate) const KEPT_MS: i64 = 30 * crate::sessions::DAY_MS;

pub fn rows() -> Vec<Row> {
    vec![
        Row::new(Public, routes!(hooks::receive)),
        Row::new(Signed, routes!(hooks::create)),
        Row::new(Signed, routes!(hooks::events)),
        Row { body_max: reports::BODY_MAX, ..Row::new(Signed, routes!(reports::email)) },
    ]
}
