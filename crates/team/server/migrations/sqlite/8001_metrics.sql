-- Figures that members share outside the ledger. Times are milliseconds since 1970 (UTC).
CREATE TABLE metric_head (
    organisation_id BLOB PRIMARY KEY NOT NULL,
    -- changes when the numbering starts over
    epoch BLOB NOT NULL,
    seq INTEGER NOT NULL,
    bytes INTEGER NOT NULL
) STRICT;
CREATE TABLE metric_item (
    organisation_id BLOB NOT NULL,
    account_id BLOB NOT NULL,
    kind TEXT NOT NULL,
    key TEXT NOT NULL,
    seq INTEGER NOT NULL,
    post_id BLOB,
    published_at INTEGER,
    changed_at INTEGER NOT NULL,
    bytes INTEGER NOT NULL,
    body TEXT NOT NULL,
    PRIMARY KEY (organisation_id, account_id, kind, key)
) STRICT;
CREATE INDEX metric_item_seq ON metric_item (organisation_id, seq);
CREATE INDEX metric_item_post ON metric_item (organisation_id, post_id) WHERE post_id IS NOT NULL;
CREATE TABLE metric_collector (
    organisation_id BLOB NOT NULL,
    account_id BLOB NOT NULL,
    device_id BLOB NOT NULL,
    until INTEGER NOT NULL,
    PRIMARY KEY (organisation_id, account_id)
) STRICT;
