-- Sign-ins of accounts on their way to a publisher: sealed to its key, read by nobody else, and gone once it has them.
CREATE TABLE entrusted (
    organisation_id uuid NOT NULL,
    account_id uuid NOT NULL,
    publisher_id uuid NOT NULL,
    sealed text NOT NULL,
    at bigint NOT NULL,
    PRIMARY KEY (organisation_id, account_id)
);
CREATE INDEX entrusted_at ON entrusted (at);
