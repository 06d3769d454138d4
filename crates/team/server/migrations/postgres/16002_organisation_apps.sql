-- An organisation's developer app for a network. Its keys are encrypted with the server's key.
CREATE TABLE organisation_app (
    organisation_id uuid NOT NULL,
    network text NOT NULL,
    kind text NOT NULL,
    port bigint NOT NULL,
    callback_url text NOT NULL,
    sealed_keys bytea NOT NULL,
    saved_at bigint NOT NULL,
    PRIMARY KEY (organisation_id, network, kind)
);
ALTER TABLE organisation_app ENABLE ROW LEVEL SECURITY;
ALTER TABLE organisation_app FORCE ROW LEVEL SECURITY;
CREATE POLICY of_tenant ON organisation_app USING (current_setting('sendoff.tenant', true) IN (organisation_id::text, 'all'));
