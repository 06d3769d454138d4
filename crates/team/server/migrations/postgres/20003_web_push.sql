-- The server's VAPID key. At most one row.
CREATE TABLE push_key (
    id bigint PRIMARY KEY NOT NULL CHECK (id = 1),
    sealed bytea NOT NULL
);
CREATE TABLE push_subscription (
    session_id uuid PRIMARY KEY NOT NULL REFERENCES session (id) ON DELETE CASCADE,
    -- One that was made on a custom domain hears only of that organisation.
    site uuid,
    endpoint_hash bytea NOT NULL,
    sealed bytea NOT NULL
);
CREATE INDEX push_subscription_endpoint ON push_subscription (endpoint_hash);
-- Times are milliseconds since 1970 (UTC).
CREATE TABLE push_message (
    id uuid PRIMARY KEY NOT NULL,
    organisation_id uuid NOT NULL,
    session_id uuid NOT NULL REFERENCES push_subscription (session_id) ON DELETE CASCADE,
    payload text NOT NULL,
    attempts bigint NOT NULL DEFAULT 0,
    next_at bigint NOT NULL,
    expires_at bigint NOT NULL
);
CREATE INDEX push_message_next ON push_message (next_at);
CREATE INDEX push_message_session ON push_message (session_id);
ALTER TABLE push_message ENABLE ROW LEVEL SECURITY;
ALTER TABLE push_message FORCE ROW LEVEL SECURITY;
CREATE POLICY of_tenant ON push_message USING (current_setting('sendoff.tenant', true) IN (organisation_id::text, 'all'));
