-- What the server saw and still has to write into the ledgers; guests, who have no account; and what they were sent. Times are
-- milliseconds since 1970 (UTC); hashes are SHA-256 of whole tokens.
CREATE TABLE witnessed (
    id BLOB PRIMARY KEY NOT NULL,
    organisation_id BLOB NOT NULL,
    person_id BLOB NOT NULL,
    what TEXT NOT NULL,
    at INTEGER NOT NULL
) STRICT;
CREATE TABLE guest (
    organisation_id BLOB NOT NULL,
    person_id BLOB NOT NULL,
    email TEXT NOT NULL,
    PRIMARY KEY (organisation_id, person_id)
) STRICT;
CREATE UNIQUE INDEX guest_email ON guest (organisation_id, email);
-- Up to which number of a ledger posts were looked at for guests who are asked, and when all of them were.
CREATE TABLE guest_look (
    organisation_id BLOB PRIMARY KEY NOT NULL,
    seq INTEGER NOT NULL,
    at INTEGER NOT NULL
) STRICT;
CREATE TABLE guest_link (
    id BLOB PRIMARY KEY NOT NULL,
    organisation_id BLOB NOT NULL,
    person_id BLOB NOT NULL,
    post_id BLOB NOT NULL,
    seen TEXT NOT NULL,
    hash BLOB NOT NULL UNIQUE,
    made_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    opened_at INTEGER,
    closed_at INTEGER
) STRICT;
CREATE UNIQUE INDEX guest_link_open ON guest_link (organisation_id, post_id, person_id) WHERE closed_at IS NULL;
CREATE INDEX guest_link_expires ON guest_link (expires_at);
CREATE TABLE guest_visit (
    browser BLOB NOT NULL,
    organisation_id BLOB NOT NULL,
    person_id BLOB NOT NULL,
    code BLOB NOT NULL,
    attempts INTEGER NOT NULL DEFAULT 0,
    proven_at INTEGER,
    expires_at INTEGER NOT NULL,
    PRIMARY KEY (browser, organisation_id, person_id)
) STRICT;
CREATE INDEX guest_visit_expires ON guest_visit (expires_at);
