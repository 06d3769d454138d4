-- Organisations whose stored content is still to be brought under this generation of their key.
CREATE TABLE encryption_job (
    organisation_id BLOB PRIMARY KEY NOT NULL,
    generation INTEGER NOT NULL,
    -- 1 if files that are already encrypted are rewritten too
    media INTEGER NOT NULL,
    -- when a server may take up the work, in milliseconds since 1970 (UTC)
    due_at INTEGER NOT NULL
) STRICT;
INSERT INTO encryption_job SELECT organisation_id, 1, 0, 0 FROM founded;
-- Has a row until the plain text of an earlier version is gone from free space and from the copies made before migrations.
CREATE TABLE encryption_cleanup (id INTEGER PRIMARY KEY NOT NULL CHECK (id = 1)) STRICT;
INSERT INTO encryption_cleanup SELECT 1 WHERE EXISTS (SELECT 1 FROM person);
-- The names of server keys that `reset-key` gave up.
CREATE TABLE lost_key (name TEXT PRIMARY KEY NOT NULL) STRICT;
