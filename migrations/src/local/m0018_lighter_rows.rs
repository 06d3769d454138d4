use crate::sql::Sql;

/// Less work for each row that is written. To keep `post_merged`, SQLite parsed the whole record; and all of a scope is asked for
/// so rarely, when a member loses it, that reading through is cheaper than an index.
pub(super) const MIGRATION: Sql = Sql {
    name: "m0018_lighter_rows",
    up: &[
        "ALTER TABLE post ADD COLUMN merged INTEGER NOT NULL DEFAULT 0",
        "UPDATE post SET merged = 1 WHERE json_extract(data, '$.merge') IS NOT NULL",
        "DROP INDEX post_merged",
        "CREATE INDEX post_merged ON post (id) WHERE deleted = 0 AND merged = 1",
        "DROP INDEX confirmed_by_scope",
    ],
};
