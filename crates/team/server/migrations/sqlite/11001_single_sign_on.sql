-- Organisations' own identity providers. Times are milliseconds since 1970 (UTC); hashes are SHA-256 of whole tokens.
CREATE TABLE identity_provider (
    id BLOB PRIMARY KEY NOT NULL,
    organisation_id BLOB NOT NULL,
    settings TEXT NOT NULL,
    sealed_secret BLOB NOT NULL,
    revision INTEGER NOT NULL,
    created_at INTEGER NOT NULL,
    tested_at INTEGER
) STRICT;
CREATE INDEX identity_provider_organisation ON identity_provider (organisation_id);
-- The row is also the lock for changes to an organisation's providers.
CREATE TABLE sso_policy (
    organisation_id BLOB PRIMARY KEY NOT NULL,
    required_at INTEGER
) STRICT;
CREATE TABLE sso_domain (
    id BLOB PRIMARY KEY NOT NULL,
    organisation_id BLOB NOT NULL,
    domain TEXT NOT NULL,
    token TEXT NOT NULL,
    verified_at INTEGER,
    UNIQUE (organisation_id, domain)
) STRICT;
CREATE UNIQUE INDEX sso_domain_verified ON sso_domain (domain) WHERE verified_at IS NOT NULL;
-- An identity counts within one organisation, whatever issuer its provider names.
CREATE TABLE sso_identity (
    organisation_id BLOB NOT NULL,
    issuer TEXT NOT NULL,
    subject TEXT NOT NULL,
    person_id BLOB NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    email TEXT,
    created_at INTEGER NOT NULL,
    PRIMARY KEY (organisation_id, issuer, subject)
) STRICT;
CREATE INDEX sso_identity_person ON sso_identity (person_id);
-- A visit to a provider that is under way.
CREATE TABLE sso_login (
    hash BLOB PRIMARY KEY NOT NULL,
    provider_id BLOB NOT NULL REFERENCES identity_provider (id) ON DELETE CASCADE,
    sealed BLOB NOT NULL,
    expires_at INTEGER NOT NULL
) STRICT;
-- Sessions that were started with a password and then confirmed with a provider.
CREATE TABLE sso_proof (
    session_id BLOB NOT NULL REFERENCES session (id) ON DELETE CASCADE,
    provider_id BLOB NOT NULL REFERENCES identity_provider (id) ON DELETE CASCADE,
    PRIMARY KEY (session_id, provider_id)
) STRICT;
-- A session that a provider starts is confined to its organisation. The mark travels from the flow to the code to the session.
-- No foreign key to the provider: removing it must never lift the mark.
CREATE TABLE sso_flow (
    flow_id BLOB NOT NULL REFERENCES flow (id) ON DELETE CASCADE,
    person_id BLOB NOT NULL,
    sso_organisation BLOB NOT NULL,
    sso_provider BLOB NOT NULL,
    PRIMARY KEY (flow_id, person_id)
) STRICT;
ALTER TABLE authorization_code ADD COLUMN sso_organisation BLOB;
ALTER TABLE authorization_code ADD COLUMN sso_provider BLOB;
ALTER TABLE session ADD COLUMN sso_organisation BLOB;
ALTER TABLE session ADD COLUMN sso_provider BLOB;
CREATE INDEX session_sso_provider ON session (sso_provider) WHERE sso_provider IS NOT NULL;
