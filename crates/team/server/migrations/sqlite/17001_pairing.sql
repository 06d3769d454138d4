-- Pairing codes of an always-on machine. Without a person, a code is for the machine's owner. `claim` names the computer that used it.
CREATE TABLE pairing_code (
    hash BLOB PRIMARY KEY NOT NULL,
    person_id BLOB,
    claim BLOB,
    expires_at INTEGER NOT NULL
) STRICT;
