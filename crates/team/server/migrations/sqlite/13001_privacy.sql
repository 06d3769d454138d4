-- Retention, deletion and erasure. Times are milliseconds since 1970 (UTC).
CREATE TABLE organisation_privacy (
    organisation_id BLOB PRIMARY KEY NOT NULL,
    retention TEXT NOT NULL DEFAULT '{}',
    -- when retention is applied next; NULL without retention
    retention_at INTEGER,
    delete_at INTEGER
) STRICT;
-- People and organisations that are being erased, or were. Only their ids stay, so that devices and restored backups can follow.
CREATE TABLE erasure (
    id BLOB NOT NULL,
    kind TEXT NOT NULL,
    requested_at INTEGER NOT NULL,
    -- when a server may take up the work; NULL once it is done
    due_at INTEGER,
    -- clients choose the ids of organisations, so one may equal a person's
    PRIMARY KEY (id, kind)
) STRICT;
CREATE INDEX erasure_due ON erasure (due_at) WHERE due_at IS NOT NULL;
-- When the sweep last found that a record mentions the file.
ALTER TABLE media ADD COLUMN checked_at INTEGER;
CREATE INDEX media_unchecked ON media (verified_at) WHERE checked_at IS NULL;
