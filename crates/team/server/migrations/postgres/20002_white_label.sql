-- The domain and the sender count only while the verified domain that covers them exists.
CREATE TABLE white_label (
    organisation_id uuid PRIMARY KEY NOT NULL,
    domain text,
    domain_proof uuid REFERENCES sso_domain (id) ON DELETE SET NULL,
    sender_name text,
    sender_address text,
    sender_proof uuid REFERENCES sso_domain (id) ON DELETE SET NULL
);
CREATE UNIQUE INDEX white_label_domain ON white_label (domain) WHERE domain_proof IS NOT NULL;
-- The organisation whose brand a sign-in shows.
ALTER TABLE flow ADD COLUMN brand uuid;
-- Times are milliseconds since 1970 (UTC).
CREATE TABLE client_link (
    id uuid PRIMARY KEY NOT NULL,
    organisation_id uuid NOT NULL,
    person_id uuid NOT NULL,
    hash bytea NOT NULL UNIQUE,
    settings text NOT NULL,
    created_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    opened_at bigint,
    revoked_at bigint
);
CREATE INDEX client_link_organisation ON client_link (organisation_id);
CREATE INDEX metric_item_published ON metric_item (organisation_id, account_id, published_at, seq);
ALTER TABLE white_label ENABLE ROW LEVEL SECURITY;
ALTER TABLE white_label FORCE ROW LEVEL SECURITY;
CREATE POLICY of_tenant ON white_label USING (current_setting('sendoff.tenant', true) IN (organisation_id::text, 'all'));
ALTER TABLE client_link ENABLE ROW LEVEL SECURITY;
ALTER TABLE client_link FORCE ROW LEVEL SECURITY;
CREATE POLICY of_tenant ON client_link USING (current_setting('sendoff.tenant', true) IN (organisation_id::text, 'all'));
