-- Organisations whose stored content is still to be brought under this generation of their key.
CREATE TABLE encryption_job (
    organisation_id uuid PRIMARY KEY NOT NULL,
    generation bigint NOT NULL,
    -- 1 if files that are already encrypted are rewritten too
    media bigint NOT NULL,
    -- when a server may take up the work, in milliseconds since 1970 (UTC)
    due_at bigint NOT NULL
);
INSERT INTO encryption_job SELECT organisation_id, 1, 0, 0 FROM founded;
-- Has a row until the plain text of an earlier version is gone from free space and from the copies made before migrations.
CREATE TABLE encryption_cleanup (id bigint PRIMARY KEY NOT NULL CHECK (id = 1));
INSERT INTO encryption_cleanup SELECT 1 WHERE EXISTS (SELECT 1 FROM person);
-- The names of server keys that `reset-key` gave up.
CREATE TABLE lost_key (name text PRIMARY KEY NOT NULL);
ALTER TABLE encryption_job ENABLE ROW LEVEL SECURITY;
ALTER TABLE encryption_job FORCE ROW LEVEL SECURITY;
CREATE POLICY of_tenant ON encryption_job USING (current_setting('sendoff.tenant', true) IN (organisation_id::text, 'all'));
