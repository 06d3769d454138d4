-- Sign-in policy and SCIM. Times are milliseconds since 1970 (UTC).
ALTER TABLE sso_policy ADD COLUMN factor_required_at bigint;
ALTER TABLE sso_policy ADD COLUMN max_session_hours bigint NOT NULL DEFAULT 0;
-- A role mapping matched at the last sign-in.
ALTER TABLE sso_identity ADD COLUMN role_mapped boolean NOT NULL DEFAULT false;
-- A visit to any identity provider that is under way. Only older replicas still write provider_login and sso_login.
CREATE TABLE provider_step (
    hash bytea PRIMARY KEY NOT NULL,
    sealed bytea NOT NULL,
    expires_at bigint NOT NULL
);
-- The row is also the lock for changes to an organisation's users and groups.
CREATE TABLE scim_directory (
    organisation_id uuid PRIMARY KEY NOT NULL,
    token_hash bytea UNIQUE,
    token_created_at bigint,
    roles text NOT NULL DEFAULT '{}'
);
-- A user or a group. The body is encrypted; the hashes find it by name, external ID or email address.
CREATE TABLE scim_resource (
    id uuid PRIMARY KEY NOT NULL,
    organisation_id uuid NOT NULL,
    kind text NOT NULL,
    name_hash bytea NOT NULL,
    external_hash bytea,
    email_hash bytea,
    body text NOT NULL,
    size bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    active_since bigint,
    person_id uuid,
    proven boolean NOT NULL,
    role_mapped boolean NOT NULL,
    UNIQUE (organisation_id, kind, name_hash)
);
CREATE INDEX scim_resource_external ON scim_resource (external_hash);
CREATE INDEX scim_resource_email ON scim_resource (email_hash);
CREATE INDEX scim_resource_person ON scim_resource (person_id);
ALTER TABLE scim_directory ENABLE ROW LEVEL SECURITY;
ALTER TABLE scim_directory FORCE ROW LEVEL SECURITY;
CREATE POLICY of_tenant ON scim_directory USING (current_setting('sendoff.tenant', true) IN (organisation_id::text, 'all'));
ALTER TABLE scim_resource ENABLE ROW LEVEL SECURITY;
ALTER TABLE scim_resource FORCE ROW LEVEL SECURITY;
CREATE POLICY of_tenant ON scim_resource USING (current_setting('sendoff.tenant', true) IN (organisation_id::text, 'all'));
