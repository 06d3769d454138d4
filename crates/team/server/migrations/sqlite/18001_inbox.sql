-- Messages and their state, which members share outside the ledger. Times are milliseconds since 1970 (UTC).
CREATE TABLE inbox_head (
    organisation_id BLOB PRIMARY KEY NOT NULL,
    seq INTEGER NOT NULL,
    bytes INTEGER NOT NULL
) STRICT;
CREATE TABLE inbox_item (
    organisation_id BLOB NOT NULL,
    -- the conversation, or the account for its status and settings
    subject_id BLOB NOT NULL,
    key TEXT NOT NULL,
    account_id BLOB NOT NULL,
    -- who wrote a note
    person_id BLOB,
    seq INTEGER NOT NULL,
    version INTEGER NOT NULL,
    -- of a message or an erasure, otherwise 0
    at INTEGER NOT NULL,
    bytes INTEGER NOT NULL,
    body TEXT NOT NULL,
    PRIMARY KEY (organisation_id, subject_id, key)
) STRICT;
CREATE INDEX inbox_item_seq ON inbox_item (organisation_id, seq);
