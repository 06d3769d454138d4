use crate::sql::Sql;

/// Finds a persona's facts, notes and cards without parsing every document of the type, counts reviews and enquiries without
/// parsing them, and finds the newest files without sorting the library.
pub(super) const MIGRATION: Sql = Sql {
    name: "m0041_documents_by_persona",
    up: &[
        "CREATE INDEX document_by_persona ON document (type, deleted, data ->> '$.body.persona', created_at, id)
            WHERE data ->> '$.body.persona' IS NOT NULL",
        "CREATE INDEX bulk_inbox_message_review
            ON bulk_inbox_message (account, at, data ->> '$.first_written_at', data ->> '$.stars', id)
            WHERE kind = 'review' AND NOT own AND NOT deleted",
        "CREATE INDEX bulk_inbox_state_lead ON bulk_inbox_state
            (account, data ->> '$.mark.value.kind', data ->> '$.mark.value.at', data ->> '$.mark.value.post', owner)
            WHERE key GLOB 'lead/*'",
        "CREATE INDEX enquiry_by_day ON document
            (data ->> '$.body.day', data ->> '$.body.persona', data ->> '$.body.is_booking', data ->> '$.body.post')
            WHERE type = 'enquiry' AND deleted = 0",
        "CREATE INDEX unread_note ON document (data ->> '$.body.persona', created_at, id)
            WHERE type = 'owner_note' AND deleted = 0 AND data ->> '$.body.is_read' IS NOT 1",
        "CREATE INDEX media_newest ON media (created_at DESC, id) WHERE deleted = 0",
    ],
};
