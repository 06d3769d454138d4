-- Passkeys, what a browser was asked to prove with one, and when the person in a browser confirmed who they are. Times are
-- milliseconds since 1970 (UTC).
CREATE TABLE passkey (
    id uuid PRIMARY KEY,
    person_id uuid NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    credential_id bytea NOT NULL UNIQUE,
    credential text NOT NULL,
    counter bigint NOT NULL,
    name text NOT NULL,
    added_at bigint NOT NULL
);
CREATE INDEX passkey_person ON passkey (person_id);
CREATE TABLE passkey_challenge (
    page bytea PRIMARY KEY,
    person_id uuid NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    state text NOT NULL,
    expires_at bigint NOT NULL
);
ALTER TABLE account_visit ADD COLUMN confirmed_at bigint;
