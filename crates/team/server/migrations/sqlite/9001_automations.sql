-- The secret URL of a rule, as a hash, and the member who created it.
CREATE TABLE automation_hook (
    organisation_id BLOB NOT NULL,
    rule_id BLOB NOT NULL,
    hash BLOB NOT NULL UNIQUE,
    person_id BLOB NOT NULL,
    PRIMARY KEY (organisation_id, rule_id)
) STRICT;

-- What those URLs received.
CREATE TABLE automation_event (
    organisation_id BLOB NOT NULL,
    rule_id BLOB NOT NULL,
    key TEXT NOT NULL,
    title TEXT NOT NULL,
    text TEXT NOT NULL,
    link TEXT NOT NULL,
    at INTEGER NOT NULL,
    PRIMARY KEY (organisation_id, rule_id, key)
) STRICT;
CREATE INDEX automation_event_at ON automation_event (at);

-- The keys of reports that were emailed, so that a repeated request sends nothing.
CREATE TABLE automation_report (
    organisation_id BLOB NOT NULL,
    key BLOB NOT NULL,
    at INTEGER NOT NULL,
    PRIMARY KEY (organisation_id, key)
) STRICT;
