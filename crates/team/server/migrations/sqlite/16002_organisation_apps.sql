-- An organisation's developer app for a network. Its keys are encrypted with the server's key.
CREATE TABLE organisation_app (
    organisation_id BLOB NOT NULL,
    network TEXT NOT NULL,
    kind TEXT NOT NULL,
    port INTEGER NOT NULL,
    callback_url TEXT NOT NULL,
    sealed_keys BLOB NOT NULL,
    saved_at INTEGER NOT NULL,
    PRIMARY KEY (organisation_id, network, kind)
) STRICT;
