-- Sign-ins of accounts on their way to a publisher: sealed to its key, read by nobody else, and gone once it has them.
CREATE TABLE entrusted (
    organisation_id BLOB NOT NULL,
    account_id BLOB NOT NULL,
    publisher_id BLOB NOT NULL,
    sealed TEXT NOT NULL,
    at INTEGER NOT NULL,
    PRIMARY KEY (organisation_id, account_id)
) STRICT;
CREATE INDEX entrusted_at ON entrusted (at);
