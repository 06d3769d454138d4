-- What recognises a person when their subject changes. Older rows get these at the next sign-in.
ALTER TABLE sso_identity ADD COLUMN client_id TEXT;
ALTER TABLE sso_identity ADD COLUMN directory_id TEXT;
ALTER TABLE sso_identity ADD COLUMN login TEXT;
ALTER TABLE sso_identity ADD COLUMN email_verified INTEGER NOT NULL DEFAULT 0;
CREATE INDEX sso_identity_directory ON sso_identity (organisation_id, issuer, directory_id);
ALTER TABLE identity ADD COLUMN directory_id TEXT;
CREATE INDEX identity_directory ON identity (issuer, directory_id);
-- Keyed hashes of what identified members who deleted their account, so that they need an invitation to come back.
CREATE TABLE sso_former (
    organisation_id BLOB NOT NULL,
    hash BLOB NOT NULL,
    erased_at INTEGER NOT NULL,
    PRIMARY KEY (organisation_id, hash)
) STRICT;
-- The latest test of a provider, with the claims of the owner who ran it.
CREATE TABLE sso_test (
    provider_id BLOB PRIMARY KEY NOT NULL REFERENCES identity_provider (id) ON DELETE CASCADE,
    organisation_id BLOB NOT NULL,
    person_id BLOB NOT NULL,
    report TEXT NOT NULL
) STRICT;
