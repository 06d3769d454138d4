-- A browser's session: the hash of its cookie, and the organisation on whose own domain it works.
ALTER TABLE session ADD COLUMN cookie bytea;
ALTER TABLE session ADD COLUMN site uuid;
CREATE UNIQUE INDEX session_cookie ON session (cookie) WHERE cookie IS NOT NULL;
ALTER TABLE device ADD COLUMN is_browser bigint NOT NULL DEFAULT 0;
CREATE INDEX content_index_due ON content_index (organisation_id, status, scheduled_at, post_id) WHERE deleted <> 1;
-- One row per conversation, derived from the inbox items up to `indexed_seq`. Times are milliseconds since 1970 (UTC).
ALTER TABLE inbox_head ADD COLUMN indexed_seq bigint NOT NULL DEFAULT 0;
CREATE TABLE inbox_index (
    organisation_id uuid NOT NULL,
    subject_id uuid NOT NULL,
    account_id uuid NOT NULL,
    state text NOT NULL,
    at bigint NOT NULL,
    wakes_at bigint,
    PRIMARY KEY (organisation_id, subject_id)
);
CREATE INDEX inbox_index_at ON inbox_index (organisation_id, at, subject_id);
CREATE INDEX inbox_index_state ON inbox_index (organisation_id, state, at, subject_id);
CREATE INDEX inbox_index_wakes ON inbox_index (organisation_id, wakes_at) WHERE wakes_at IS NOT NULL;
ALTER TABLE inbox_index ENABLE ROW LEVEL SECURITY;
ALTER TABLE inbox_index FORCE ROW LEVEL SECURITY;
CREATE POLICY of_tenant ON inbox_index USING (current_setting('sendoff.tenant', true) IN (organisation_id::text, 'all'));
