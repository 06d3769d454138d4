-- The REST API and webhooks. Times are milliseconds since 1970 (UTC); hashes are SHA-256 of whole tokens.
CREATE TABLE api_token (
    id BLOB PRIMARY KEY NOT NULL,
    organisation_id BLOB NOT NULL,
    person_id BLOB NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    name TEXT NOT NULL,
    -- separated by spaces
    scopes TEXT NOT NULL,
    hash BLOB NOT NULL UNIQUE,
    created_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    last_used_at INTEGER
) STRICT;
CREATE INDEX api_token_organisation ON api_token (organisation_id);
CREATE INDEX api_token_person ON api_token (person_id);
-- Requests with an Idempotency-Key. The reply is encrypted; it is absent until the request has succeeded.
CREATE TABLE idempotency (
    hash BLOB PRIMARY KEY NOT NULL,
    person_id BLOB NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    request BLOB NOT NULL,
    new_id BLOB NOT NULL,
    created_at INTEGER NOT NULL,
    locked_until INTEGER NOT NULL,
    reply BLOB
) STRICT;
CREATE INDEX idempotency_created ON idempotency (created_at);
-- Sign-in attempts of all replicas: when each allowance is whole again.
CREATE TABLE throttle (
    hash BLOB PRIMARY KEY NOT NULL,
    full_at INTEGER NOT NULL
) STRICT;
-- The device behind a publisher, or behind an account that it connected itself.
CREATE TABLE publisher_seen (
    organisation_id BLOB NOT NULL,
    subject_id BLOB NOT NULL,
    device_id BLOB NOT NULL REFERENCES device (id) ON DELETE CASCADE,
    seen_at INTEGER NOT NULL,
    online_until INTEGER NOT NULL,
    PRIMARY KEY (organisation_id, subject_id)
) STRICT;
CREATE INDEX publisher_seen_device ON publisher_seen (device_id);
-- What lists filter by and webhooks compare with. Derived from the ledger up to content_cursor.seq; it holds no text.
CREATE TABLE content_index (
    organisation_id BLOB NOT NULL,
    post_id BLOB NOT NULL,
    deleted INTEGER NOT NULL,
    created_at INTEGER NOT NULL,
    status TEXT NOT NULL,
    scope TEXT NOT NULL,
    creator_id BLOB NOT NULL,
    scheduled_at INTEGER,
    accounts TEXT NOT NULL,
    signed TEXT NOT NULL,
    approved INTEGER NOT NULL,
    PRIMARY KEY (organisation_id, post_id)
) STRICT;
CREATE INDEX content_index_created ON content_index (organisation_id, deleted, created_at, post_id);
CREATE INDEX content_index_status ON content_index (organisation_id, deleted, status, created_at, post_id);
CREATE INDEX content_index_creator ON content_index (organisation_id, deleted, creator_id, created_at, post_id);
CREATE INDEX content_index_scheduled ON content_index (organisation_id, deleted, scheduled_at);
CREATE TABLE content_cursor (
    organisation_id BLOB PRIMARY KEY NOT NULL,
    epoch BLOB NOT NULL,
    seq INTEGER NOT NULL
) STRICT;
CREATE TABLE webhook (
    id BLOB PRIMARY KEY NOT NULL,
    organisation_id BLOB NOT NULL,
    url TEXT NOT NULL,
    -- separated by spaces
    events TEXT NOT NULL,
    sealed_secret BLOB NOT NULL,
    enabled INTEGER NOT NULL,
    created_at INTEGER NOT NULL
) STRICT;
CREATE INDEX webhook_organisation ON webhook (organisation_id);
CREATE TABLE webhook_delivery (
    id BLOB PRIMARY KEY NOT NULL,
    organisation_id BLOB NOT NULL,
    webhook_id BLOB NOT NULL REFERENCES webhook (id) ON DELETE CASCADE,
    event TEXT NOT NULL,
    payload TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    attempts INTEGER NOT NULL DEFAULT 0,
    -- absent once it was delivered or given up
    next_at INTEGER,
    attempted_at INTEGER,
    response_status INTEGER,
    error TEXT
) STRICT;
CREATE INDEX webhook_delivery_log ON webhook_delivery (webhook_id, id);
CREATE INDEX webhook_delivery_due ON webhook_delivery (next_at) WHERE next_at IS NOT NULL;
