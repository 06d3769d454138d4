-- Pairing codes of an always-on machine. Without a person, a code is for the machine's owner. `claim` names the computer that used it.
CREATE TABLE pairing_code (
    hash bytea PRIMARY KEY NOT NULL,
    person_id uuid,
    claim uuid,
    expires_at bigint NOT NULL
);
