use crate::sql::Sql;

/// Finds a persona's facts, notes and cards without parsing every document of the type, and sums up reviews without parsing
/// their messages.
pub(super) const MIGRATION: Sql = Sql {
    name: "m0041_documents_by_persona",
    up: &[
        "CREATE INDEX document_by_persona ON document (type, deleted, data ->> '$.body.persona', created_at, id)
            WHERE data ->> '$.body.persona' IS NOT NULL",
        "CREATE INDEX bulk_inbox_message_review
            ON bulk_inbox_message (account, at, data ->> '$.first_written_at', data ->> '$.stars', id)
            WHERE kind = 'review' AND NOT own AND NOT deleted",
    ],
};
