-- A browser's session: the hash of its cookie, and the organisation on whose own domain it works.
ALTER TABLE session ADD COLUMN cookie BLOB;
ALTER TABLE session ADD COLUMN site BLOB;
CREATE UNIQUE INDEX session_cookie ON session (cookie) WHERE cookie IS NOT NULL;
ALTER TABLE device ADD COLUMN is_browser INTEGER NOT NULL DEFAULT 0;
CREATE INDEX content_index_due ON content_index (organisation_id, status, scheduled_at, post_id) WHERE deleted <> 1;
-- One row per conversation, derived from the inbox items up to `indexed_seq`. Times are milliseconds since 1970 (UTC).
ALTER TABLE inbox_head ADD COLUMN indexed_seq INTEGER NOT NULL DEFAULT 0;
CREATE TABLE inbox_index (
    organisation_id BLOB NOT NULL,
    subject_id BLOB NOT NULL,
    account_id BLOB NOT NULL,
    state TEXT NOT NULL,
    at INTEGER NOT NULL,
    wakes_at INTEGER,
    PRIMARY KEY (organisation_id, subject_id)
) STRICT;
CREATE INDEX inbox_index_at ON inbox_index (organisation_id, at, subject_id);
CREATE INDEX inbox_index_state ON inbox_index (organisation_id, state, at, subject_id);
CREATE INDEX inbox_index_wakes ON inbox_index (organisation_id, wakes_at) WHERE wakes_at IS NOT NULL;
