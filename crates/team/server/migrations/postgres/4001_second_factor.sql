-- Second factors of people who sign in by a password, and the browser in which somebody looks after their account. Times are
-- milliseconds since 1970 (UTC); hashes are SHA-256 of whole codes and tokens.
ALTER TABLE flow ADD COLUMN factor_of uuid;
CREATE TABLE second_factor (
    person_id uuid PRIMARY KEY REFERENCES person (id) ON DELETE CASCADE,
    sealed bytea NOT NULL,
    last_step bigint NOT NULL DEFAULT 0,
    confirmed_at bigint
);
CREATE TABLE recovery_code (
    hash bytea PRIMARY KEY,
    person_id uuid NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    used_at bigint
);
CREATE INDEX recovery_code_person ON recovery_code (person_id);
CREATE TABLE account_visit (
    hash bytea PRIMARY KEY,
    person_id uuid NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    session_id uuid NOT NULL REFERENCES session (id) ON DELETE CASCADE,
    expires_at bigint NOT NULL
);
