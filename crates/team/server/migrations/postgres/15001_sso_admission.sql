-- What recognises a person when their subject changes. Older rows get these at the next sign-in.
ALTER TABLE sso_identity ADD COLUMN client_id text;
ALTER TABLE sso_identity ADD COLUMN directory_id text;
ALTER TABLE sso_identity ADD COLUMN login text;
ALTER TABLE sso_identity ADD COLUMN email_verified boolean NOT NULL DEFAULT false;
CREATE INDEX sso_identity_directory ON sso_identity (organisation_id, issuer, directory_id);
ALTER TABLE identity ADD COLUMN directory_id text;
CREATE INDEX identity_directory ON identity (issuer, directory_id);
-- Keyed hashes of what identified members who deleted their account, so that they need an invitation to come back.
CREATE TABLE sso_former (
    organisation_id uuid NOT NULL,
    hash bytea NOT NULL,
    erased_at bigint NOT NULL,
    PRIMARY KEY (organisation_id, hash)
);
-- The latest test of a provider, with the claims of the owner who ran it.
CREATE TABLE sso_test (
    provider_id uuid PRIMARY KEY NOT NULL REFERENCES identity_provider (id) ON DELETE CASCADE,
    organisation_id uuid NOT NULL,
    person_id uuid NOT NULL,
    report text NOT NULL
);
DO $$
DECLARE name text;
BEGIN
    FOREACH name IN ARRAY ARRAY['sso_former', 'sso_test'] LOOP
        EXECUTE format('ALTER TABLE %I ENABLE ROW LEVEL SECURITY', name);
        EXECUTE format('ALTER TABLE %I FORCE ROW LEVEL SECURITY', name);
        EXECUTE format(
            'CREATE POLICY of_tenant ON %I USING (current_setting(''sendoff.tenant'', true) IN (organisation_id::text, ''all''))', name);
    END LOOP;
END $$;
