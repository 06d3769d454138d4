-- Messages and their state, which members share outside the ledger. Times are milliseconds since 1970 (UTC).
CREATE TABLE inbox_head (
    organisation_id uuid PRIMARY KEY NOT NULL,
    seq bigint NOT NULL,
    bytes bigint NOT NULL
);
CREATE TABLE inbox_item (
    organisation_id uuid NOT NULL,
    -- the conversation, or the account for its status and settings
    subject_id uuid NOT NULL,
    key text NOT NULL,
    account_id uuid NOT NULL,
    -- who wrote a note
    person_id uuid,
    seq bigint NOT NULL,
    version bigint NOT NULL,
    -- of a message or an erasure, otherwise 0
    at bigint NOT NULL,
    bytes bigint NOT NULL,
    body text NOT NULL,
    PRIMARY KEY (organisation_id, subject_id, key)
);
CREATE INDEX inbox_item_seq ON inbox_item (organisation_id, seq);
DO $$
DECLARE
    name text;
BEGIN
    FOREACH name IN ARRAY ARRAY['inbox_head', 'inbox_item']
    LOOP
        EXECUTE format('ALTER TABLE %I ENABLE ROW LEVEL SECURITY', name);
        EXECUTE format('ALTER TABLE %I FORCE ROW LEVEL SECURITY', name);
        EXECUTE format(
            'CREATE POLICY of_tenant ON %I USING (current_setting(''sendoff.tenant'', true) IN (organisation_id::text, ''all''))',
            name);
    END LOOP;
END
$$;
