use crate::sql::Sql;

/// What is needed to list and undo imports of figures, and the column mappings that users chose.
pub(super) const MIGRATION: Sql = Sql {
    name: "m0025_metric_imports",
    up: &[
        "CREATE TABLE bulk_metric_import (
            n INTEGER PRIMARY KEY AUTOINCREMENT,
            id TEXT NOT NULL UNIQUE,
            account TEXT NOT NULL,
            data TEXT NOT NULL
        ) STRICT",
        // what an import did to one post, day or audience; `at` is that item's own time, for the retention period
        "CREATE TABLE bulk_metric_edit (
            import TEXT NOT NULL,
            kind TEXT NOT NULL,
            key TEXT NOT NULL,
            at INTEGER NOT NULL,
            data TEXT NOT NULL,
            PRIMARY KEY (import, kind, key)
        ) STRICT",
        // edits that are undone here, but not yet on the organisation's server
        "CREATE TABLE bulk_metric_undone (
            n INTEGER PRIMARY KEY AUTOINCREMENT,
            account TEXT NOT NULL,
            kind TEXT NOT NULL,
            key TEXT NOT NULL,
            data TEXT NOT NULL
        ) STRICT",
        "CREATE INDEX metric_undone_by_key ON bulk_metric_undone (key)",
        "CREATE TABLE bulk_metric_mapping (header TEXT PRIMARY KEY NOT NULL, data TEXT NOT NULL) STRICT",
    ],
};
