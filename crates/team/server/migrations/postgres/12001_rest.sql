-- The REST API and webhooks. Times are milliseconds since 1970 (UTC); hashes are SHA-256 of whole tokens.
CREATE TABLE api_token (
    id uuid PRIMARY KEY,
    organisation_id uuid NOT NULL,
    person_id uuid NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    name text NOT NULL,
    -- separated by spaces
    scopes text NOT NULL,
    hash bytea NOT NULL UNIQUE,
    created_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    last_used_at bigint
);
CREATE INDEX api_token_organisation ON api_token (organisation_id);
CREATE INDEX api_token_person ON api_token (person_id);
-- Requests with an Idempotency-Key. The reply is encrypted; it is absent until the request has succeeded.
CREATE TABLE idempotency (
    hash bytea PRIMARY KEY,
    person_id uuid NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    request bytea NOT NULL,
    new_id uuid NOT NULL,
    created_at bigint NOT NULL,
    locked_until bigint NOT NULL,
    reply bytea
);
CREATE INDEX idempotency_created ON idempotency (created_at);
-- Sign-in attempts of all replicas: when each allowance is whole again.
CREATE TABLE throttle (
    hash bytea PRIMARY KEY,
    full_at bigint NOT NULL
);
-- The device behind a publisher, or behind an account that it connected itself.
CREATE TABLE publisher_seen (
    organisation_id uuid NOT NULL,
    subject_id uuid NOT NULL,
    device_id uuid NOT NULL REFERENCES device (id) ON DELETE CASCADE,
    seen_at bigint NOT NULL,
    online_until bigint NOT NULL,
    PRIMARY KEY (organisation_id, subject_id)
);
CREATE INDEX publisher_seen_device ON publisher_seen (device_id);
-- What lists filter by and webhooks compare with. Derived from the ledger up to content_cursor.seq; it holds no text.
CREATE TABLE content_index (
    organisation_id uuid NOT NULL,
    post_id uuid NOT NULL,
    deleted bigint NOT NULL,
    created_at bigint NOT NULL,
    status text NOT NULL,
    scope text NOT NULL,
    creator_id uuid NOT NULL,
    scheduled_at bigint,
    accounts text NOT NULL,
    signed text NOT NULL,
    approved bigint NOT NULL,
    PRIMARY KEY (organisation_id, post_id)
);
CREATE INDEX content_index_created ON content_index (organisation_id, deleted, created_at, post_id);
CREATE INDEX content_index_status ON content_index (organisation_id, deleted, status, created_at, post_id);
CREATE INDEX content_index_creator ON content_index (organisation_id, deleted, creator_id, created_at, post_id);
CREATE INDEX content_index_scheduled ON content_index (organisation_id, deleted, scheduled_at);
CREATE TABLE content_cursor (
    organisation_id uuid PRIMARY KEY,
    epoch uuid NOT NULL,
    seq bigint NOT NULL
);
CREATE TABLE webhook (
    id uuid PRIMARY KEY,
    organisation_id uuid NOT NULL,
    url text NOT NULL,
    -- separated by spaces
    events text NOT NULL,
    sealed_secret bytea NOT NULL,
    enabled bigint NOT NULL,
    created_at bigint NOT NULL
);
CREATE INDEX webhook_organisation ON webhook (organisation_id);
CREATE TABLE webhook_delivery (
    id uuid PRIMARY KEY,
    organisation_id uuid NOT NULL,
    webhook_id uuid NOT NULL REFERENCES webhook (id) ON DELETE CASCADE,
    event text NOT NULL,
    payload text NOT NULL,
    created_at bigint NOT NULL,
    attempts bigint NOT NULL DEFAULT 0,
    -- absent once it was delivered or given up
    next_at bigint,
    attempted_at bigint,
    response_status bigint,
    error text
);
CREATE INDEX webhook_delivery_log ON webhook_delivery (webhook_id, id);
CREATE INDEX webhook_delivery_due ON webhook_delivery (next_at) WHERE next_at IS NOT NULL;
DO $$
DECLARE
    name text;
BEGIN
    FOREACH name IN ARRAY ARRAY['api_token', 'publisher_seen', 'content_index', 'content_cursor', 'webhook', 'webhook_delivery']
    LOOP
        EXECUTE format('ALTER TABLE %I ENABLE ROW LEVEL SECURITY', name);
        EXECUTE format('ALTER TABLE %I FORCE ROW LEVEL SECURITY', name);
        EXECUTE format(
            'CREATE POLICY of_tenant ON %I USING (current_setting(''sendoff.tenant'', true) IN (organisation_id::text, ''all''))',
            name);
    END LOOP;
END
$$;
