-- Retention, deletion and erasure. Times are milliseconds since 1970 (UTC).
CREATE TABLE organisation_privacy (
    organisation_id uuid PRIMARY KEY NOT NULL,
    retention text NOT NULL DEFAULT '{}',
    -- when retention is applied next; NULL without retention
    retention_at bigint,
    delete_at bigint
);
-- People and organisations that are being erased, or were. Only their ids stay, so that devices and restored backups can follow.
CREATE TABLE erasure (
    id uuid NOT NULL,
    kind text NOT NULL,
    requested_at bigint NOT NULL,
    -- when a server may take up the work; NULL once it is done
    due_at bigint,
    -- clients choose the ids of organisations, so one may equal a person's
    PRIMARY KEY (id, kind)
);
CREATE INDEX erasure_due ON erasure (due_at) WHERE due_at IS NOT NULL;
-- When the sweep last found that a record mentions the file.
ALTER TABLE media ADD COLUMN checked_at bigint;
CREATE INDEX media_unchecked ON media (verified_at) WHERE checked_at IS NULL;
DO $$
DECLARE name text;
BEGIN
    FOREACH name IN ARRAY ARRAY['organisation_privacy'] LOOP
        EXECUTE format('ALTER TABLE %I ENABLE ROW LEVEL SECURITY', name);
        EXECUTE format('ALTER TABLE %I FORCE ROW LEVEL SECURITY', name);
        EXECUTE format(
            'CREATE POLICY of_tenant ON %I USING (current_setting(''sendoff.tenant'', true) IN (organisation_id::text, ''all''))', name);
    END LOOP;
END $$;
