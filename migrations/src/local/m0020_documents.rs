use crate::sql::Sql;

/// Documents of every type, and the audience that a post is written for.
pub(super) const MIGRATION: Sql = Sql {
    name: "m0020_documents",
    up: &[
        "CREATE TABLE document (
            id TEXT PRIMARY KEY NOT NULL,
            type TEXT NOT NULL,
            deleted INTEGER NOT NULL,
            created_at INTEGER NOT NULL,
            data TEXT NOT NULL
        ) STRICT",
        "CREATE INDEX document_by_type ON document (type, deleted, created_at, id)",
        "ALTER TABLE post ADD COLUMN audience TEXT",
        "CREATE INDEX post_by_audience ON post (audience, id) WHERE audience IS NOT NULL",
    ],
};
