-- Organisations' own identity providers. Times are milliseconds since 1970 (UTC); hashes are SHA-256 of whole tokens.
CREATE TABLE identity_provider (
    id uuid PRIMARY KEY NOT NULL,
    organisation_id uuid NOT NULL,
    settings text NOT NULL,
    sealed_secret bytea NOT NULL,
    revision bigint NOT NULL,
    created_at bigint NOT NULL,
    tested_at bigint
);
CREATE INDEX identity_provider_organisation ON identity_provider (organisation_id);
-- The row is also the lock for changes to an organisation's providers.
CREATE TABLE sso_policy (
    organisation_id uuid PRIMARY KEY NOT NULL,
    required_at bigint
);
CREATE TABLE sso_domain (
    id uuid PRIMARY KEY NOT NULL,
    organisation_id uuid NOT NULL,
    domain text NOT NULL,
    token text NOT NULL,
    verified_at bigint,
    UNIQUE (organisation_id, domain)
);
CREATE UNIQUE INDEX sso_domain_verified ON sso_domain (domain) WHERE verified_at IS NOT NULL;
-- An identity counts within one organisation, whatever issuer its provider names.
CREATE TABLE sso_identity (
    organisation_id uuid NOT NULL,
    issuer text NOT NULL,
    subject text NOT NULL,
    person_id uuid NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    email text,
    created_at bigint NOT NULL,
    PRIMARY KEY (organisation_id, issuer, subject)
);
CREATE INDEX sso_identity_person ON sso_identity (person_id);
-- A visit to a provider that is under way.
CREATE TABLE sso_login (
    hash bytea PRIMARY KEY NOT NULL,
    provider_id uuid NOT NULL REFERENCES identity_provider (id) ON DELETE CASCADE,
    sealed bytea NOT NULL,
    expires_at bigint NOT NULL
);
-- Sessions that were started with a password and then confirmed with a provider.
CREATE TABLE sso_proof (
    session_id uuid NOT NULL REFERENCES session (id) ON DELETE CASCADE,
    provider_id uuid NOT NULL REFERENCES identity_provider (id) ON DELETE CASCADE,
    PRIMARY KEY (session_id, provider_id)
);
-- A session that a provider starts is confined to its organisation. The mark travels from the flow to the code to the session.
-- No foreign key to the provider: removing it must never lift the mark.
CREATE TABLE sso_flow (
    flow_id uuid NOT NULL REFERENCES flow (id) ON DELETE CASCADE,
    person_id uuid NOT NULL,
    sso_organisation uuid NOT NULL,
    sso_provider uuid NOT NULL,
    PRIMARY KEY (flow_id, person_id)
);
ALTER TABLE authorization_code ADD COLUMN sso_organisation uuid;
ALTER TABLE authorization_code ADD COLUMN sso_provider uuid;
ALTER TABLE session ADD COLUMN sso_organisation uuid;
ALTER TABLE session ADD COLUMN sso_provider uuid;
CREATE INDEX session_sso_provider ON session (sso_provider) WHERE sso_provider IS NOT NULL;
DO $$
DECLARE name text;
BEGIN
    FOREACH name IN ARRAY ARRAY['identity_provider', 'sso_policy', 'sso_domain', 'sso_identity'] LOOP
        EXECUTE format('ALTER TABLE %I ENABLE ROW LEVEL SECURITY', name);
        EXECUTE format('ALTER TABLE %I FORCE ROW LEVEL SECURITY', name);
        EXECUTE format(
            'CREATE POLICY of_tenant ON %I USING (current_setting(''sendoff.tenant'', true) IN (organisation_id::text, ''all''))', name);
    END LOOP;
END $$;
