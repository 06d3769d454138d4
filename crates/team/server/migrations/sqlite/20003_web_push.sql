-- The server's VAPID key. At most one row.
CREATE TABLE push_key (
    id INTEGER PRIMARY KEY NOT NULL CHECK (id = 1),
    sealed BLOB NOT NULL
) STRICT;
CREATE TABLE push_subscription (
    session_id BLOB PRIMARY KEY NOT NULL REFERENCES session (id) ON DELETE CASCADE,
    -- One that was made on a custom domain hears only of that organisation.
    site BLOB,
    endpoint_hash BLOB NOT NULL,
    sealed BLOB NOT NULL
) STRICT;
CREATE INDEX push_subscription_endpoint ON push_subscription (endpoint_hash);
-- Times are milliseconds since 1970 (UTC).
CREATE TABLE push_message (
    id BLOB PRIMARY KEY NOT NULL,
    organisation_id BLOB NOT NULL,
    session_id BLOB NOT NULL REFERENCES push_subscription (session_id) ON DELETE CASCADE,
    payload TEXT NOT NULL,
    attempts INTEGER NOT NULL DEFAULT 0,
    next_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL
) STRICT;
CREATE INDEX push_message_next ON push_message (next_at);
CREATE INDEX push_message_session ON push_message (session_id);
