-- What the server saw and still has to write into the ledgers; guests, who have no account; and what they were sent. Times are
-- milliseconds since 1970 (UTC); hashes are SHA-256 of whole tokens.
CREATE TABLE witnessed (
    id uuid PRIMARY KEY,
    organisation_id uuid NOT NULL,
    person_id uuid NOT NULL,
    what text NOT NULL,
    at bigint NOT NULL
);
CREATE TABLE guest (
    organisation_id uuid NOT NULL,
    person_id uuid NOT NULL,
    email text NOT NULL,
    PRIMARY KEY (organisation_id, person_id)
);
CREATE UNIQUE INDEX guest_email ON guest (organisation_id, email);
-- Up to which number of a ledger posts were looked at for guests who are asked, and when all of them were.
CREATE TABLE guest_look (
    organisation_id uuid PRIMARY KEY,
    seq bigint NOT NULL,
    at bigint NOT NULL
);
CREATE TABLE guest_link (
    id uuid PRIMARY KEY,
    organisation_id uuid NOT NULL,
    person_id uuid NOT NULL,
    post_id uuid NOT NULL,
    seen text NOT NULL,
    hash bytea NOT NULL UNIQUE,
    made_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    opened_at bigint,
    closed_at bigint
);
CREATE UNIQUE INDEX guest_link_open ON guest_link (organisation_id, post_id, person_id) WHERE closed_at IS NULL;
CREATE INDEX guest_link_expires ON guest_link (expires_at);
CREATE TABLE guest_visit (
    browser bytea NOT NULL,
    organisation_id uuid NOT NULL,
    person_id uuid NOT NULL,
    code bytea NOT NULL,
    attempts bigint NOT NULL DEFAULT 0,
    proven_at bigint,
    expires_at bigint NOT NULL,
    PRIMARY KEY (browser, organisation_id, person_id)
);
CREATE INDEX guest_visit_expires ON guest_visit (expires_at);
