-- The domain and the sender count only while the verified domain that covers them exists.
CREATE TABLE white_label (
    organisation_id BLOB PRIMARY KEY NOT NULL,
    domain TEXT,
    domain_proof BLOB REFERENCES sso_domain (id) ON DELETE SET NULL,
    sender_name TEXT,
    sender_address TEXT,
    sender_proof BLOB REFERENCES sso_domain (id) ON DELETE SET NULL
) STRICT;
CREATE UNIQUE INDEX white_label_domain ON white_label (domain) WHERE domain_proof IS NOT NULL;
-- The organisation whose brand a sign-in shows.
ALTER TABLE flow ADD COLUMN brand BLOB;
-- Times are milliseconds since 1970 (UTC).
CREATE TABLE client_link (
    id BLOB PRIMARY KEY NOT NULL,
    organisation_id BLOB NOT NULL,
    person_id BLOB NOT NULL,
    hash BLOB NOT NULL UNIQUE,
    settings TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    opened_at INTEGER,
    revoked_at INTEGER
) STRICT;
CREATE INDEX client_link_organisation ON client_link (organisation_id);
CREATE INDEX metric_item_published ON metric_item (organisation_id, account_id, published_at, seq);
