-- Second factors of people who sign in by a password, and the browser in which somebody looks after their account. Times are
-- milliseconds since 1970 (UTC); hashes are SHA-256 of whole codes and tokens.
ALTER TABLE flow ADD COLUMN factor_of BLOB;
CREATE TABLE second_factor (
    person_id BLOB PRIMARY KEY NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    sealed BLOB NOT NULL,
    last_step INTEGER NOT NULL DEFAULT 0,
    confirmed_at INTEGER
) STRICT;
CREATE TABLE recovery_code (
    hash BLOB PRIMARY KEY NOT NULL,
    person_id BLOB NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    used_at INTEGER
) STRICT;
CREATE INDEX recovery_code_person ON recovery_code (person_id);
CREATE TABLE account_visit (
    hash BLOB PRIMARY KEY NOT NULL,
    person_id BLOB NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    session_id BLOB NOT NULL REFERENCES session (id) ON DELETE CASCADE,
    expires_at INTEGER NOT NULL
) STRICT;
