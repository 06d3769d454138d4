-- The name of the key that the servers sign with, and their public URL. At most one row.
CREATE TABLE server_key (
    id bigint PRIMARY KEY NOT NULL CHECK (id = 1),
    name text NOT NULL,
    origin text NOT NULL
);
-- What a person was emailed about, so that no replica sends it again. A subject holds only ids and times.
CREATE TABLE alert (
    organisation_id uuid NOT NULL,
    person_id uuid NOT NULL,
    subject text NOT NULL,
    sent_at bigint NOT NULL,
    PRIMARY KEY (organisation_id, person_id, subject)
);
-- NULL for webhooks from before this migration.
ALTER TABLE webhook ADD COLUMN created_by uuid;
-- 1 while it is off because its creator may no longer manage webhooks.
ALTER TABLE webhook ADD COLUMN orphaned bigint NOT NULL DEFAULT 0;
ALTER TABLE alert ENABLE ROW LEVEL SECURITY;
ALTER TABLE alert FORCE ROW LEVEL SECURITY;
CREATE POLICY of_tenant ON alert USING (current_setting('sendoff.tenant', true) IN (organisation_id::text, 'all'));
