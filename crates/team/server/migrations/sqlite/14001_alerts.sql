-- The name of the key that the servers sign with, and their public URL. At most one row.
CREATE TABLE server_key (
    id INTEGER PRIMARY KEY NOT NULL CHECK (id = 1),
    name TEXT NOT NULL,
    origin TEXT NOT NULL
) STRICT;
-- What a person was emailed about, so that no replica sends it again. A subject holds only ids and times.
CREATE TABLE alert (
    organisation_id BLOB NOT NULL,
    person_id BLOB NOT NULL,
    subject TEXT NOT NULL,
    sent_at INTEGER NOT NULL,
    PRIMARY KEY (organisation_id, person_id, subject)
) STRICT;
-- NULL for webhooks from before this migration.
ALTER TABLE webhook ADD COLUMN created_by BLOB;
-- 1 while it is off because its creator may no longer manage webhooks.
ALTER TABLE webhook ADD COLUMN orphaned INTEGER NOT NULL DEFAULT 0;
