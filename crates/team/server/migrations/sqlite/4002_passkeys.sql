-- Passkeys, what a browser was asked to prove with one, and when the person in a browser confirmed who they are. Times are
-- milliseconds since 1970 (UTC).
CREATE TABLE passkey (
    id BLOB PRIMARY KEY NOT NULL,
    person_id BLOB NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    credential_id BLOB NOT NULL UNIQUE,
    credential TEXT NOT NULL,
    counter INTEGER NOT NULL,
    name TEXT NOT NULL,
    added_at INTEGER NOT NULL
) STRICT;
CREATE INDEX passkey_person ON passkey (person_id);
CREATE TABLE passkey_challenge (
    page BLOB PRIMARY KEY NOT NULL,
    person_id BLOB NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    state TEXT NOT NULL,
    expires_at INTEGER NOT NULL
) STRICT;
ALTER TABLE account_visit ADD COLUMN confirmed_at INTEGER;
