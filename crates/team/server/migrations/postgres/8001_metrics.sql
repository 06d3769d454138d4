-- Figures that members share outside the ledger. Times are milliseconds since 1970 (UTC).
CREATE TABLE metric_head (
    organisation_id uuid PRIMARY KEY NOT NULL,
    -- changes when the numbering starts over
    epoch uuid NOT NULL,
    seq bigint NOT NULL,
    bytes bigint NOT NULL
);
CREATE TABLE metric_item (
    organisation_id uuid NOT NULL,
    account_id uuid NOT NULL,
    kind text NOT NULL,
    key text NOT NULL,
    seq bigint NOT NULL,
    post_id uuid,
    published_at bigint,
    changed_at bigint NOT NULL,
    bytes bigint NOT NULL,
    body text NOT NULL,
    PRIMARY KEY (organisation_id, account_id, kind, key)
);
CREATE INDEX metric_item_seq ON metric_item (organisation_id, seq);
CREATE INDEX metric_item_post ON metric_item (organisation_id, post_id) WHERE post_id IS NOT NULL;
CREATE TABLE metric_collector (
    organisation_id uuid NOT NULL,
    account_id uuid NOT NULL,
    device_id uuid NOT NULL,
    until bigint NOT NULL,
    PRIMARY KEY (organisation_id, account_id)
);
DO $$
DECLARE
    name text;
BEGIN
    FOREACH name IN ARRAY ARRAY['metric_head', 'metric_item', 'metric_collector']
    LOOP
        EXECUTE format('ALTER TABLE %I ENABLE ROW LEVEL SECURITY', name);
        EXECUTE format('ALTER TABLE %I FORCE ROW LEVEL SECURITY', name);
        EXECUTE format(
            'CREATE POLICY of_tenant ON %I USING (current_setting(''sendoff.tenant'', true) IN (organisation_id::text, ''all''))',
            name);
    END LOOP;
END
$$;
