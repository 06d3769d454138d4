-- Sign-in policy and SCIM. Times are milliseconds since 1970 (UTC).
ALTER TABLE sso_policy ADD COLUMN factor_required_at INTEGER;
ALTER TABLE sso_policy ADD COLUMN max_session_hours INTEGER NOT NULL DEFAULT 0;
-- A role mapping matched at the last sign-in.
ALTER TABLE sso_identity ADD COLUMN role_mapped INTEGER NOT NULL DEFAULT 0;
-- A visit to any identity provider that is under way. Only older replicas still write provider_login and sso_login.
CREATE TABLE provider_step (
    hash BLOB PRIMARY KEY NOT NULL,
    sealed BLOB NOT NULL,
    expires_at INTEGER NOT NULL
) STRICT;
-- The row is also the lock for changes to an organisation's users and groups.
CREATE TABLE scim_directory (
    organisation_id BLOB PRIMARY KEY NOT NULL,
    token_hash BLOB UNIQUE,
    token_created_at INTEGER,
    roles TEXT NOT NULL DEFAULT '{}'
) STRICT;
-- A user or a group. The body is encrypted; the hashes find it by name, external ID or email address.
CREATE TABLE scim_resource (
    id BLOB PRIMARY KEY NOT NULL,
    organisation_id BLOB NOT NULL,
    kind TEXT NOT NULL,
    name_hash BLOB NOT NULL,
    external_hash BLOB,
    email_hash BLOB,
    body TEXT NOT NULL,
    size INTEGER NOT NULL,
    created_at INTEGER NOT NULL,
    updated_at INTEGER NOT NULL,
    active_since INTEGER,
    person_id BLOB,
    proven INTEGER NOT NULL,
    role_mapped INTEGER NOT NULL,
    UNIQUE (organisation_id, kind, name_hash)
) STRICT;
CREATE INDEX scim_resource_external ON scim_resource (external_hash);
CREATE INDEX scim_resource_email ON scim_resource (email_hash);
CREATE INDEX scim_resource_person ON scim_resource (person_id);
