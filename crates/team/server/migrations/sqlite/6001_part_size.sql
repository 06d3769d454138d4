-- Bytes of each part of an upload but the last.
ALTER TABLE media_upload ADD COLUMN part_size INTEGER NOT NULL DEFAULT 8388608;
