use crate::sql::Sql;

/// The calendar reads these instead of the rows. A row takes a page or more, and each page of an encrypted workspace is decrypted.
pub(super) const MIGRATION: Sql = Sql {
    name: "m0035_calendar_index",
    up: &[
        "CREATE INDEX post_calendar ON post (deleted, due_at, id, status, persona, owners, zone, created_at, updated_at, \
         version, series, title, first_line) WHERE due_at IS NOT NULL",
        "CREATE INDEX metric_post_external ON bulk_metric_post (published_at) WHERE post IS NULL",
    ],
};
