-- The secret URL of a rule, as a hash, and the member who created it.
CREATE TABLE automation_hook (
    organisation_id uuid NOT NULL,
    rule_id uuid NOT NULL,
    hash bytea NOT NULL UNIQUE,
    person_id uuid NOT NULL,
    PRIMARY KEY (organisation_id, rule_id)
);

-- What those URLs received.
CREATE TABLE automation_event (
    organisation_id uuid NOT NULL,
    rule_id uuid NOT NULL,
    key text NOT NULL,
    title text NOT NULL,
    text text NOT NULL,
    link text NOT NULL,
    at bigint NOT NULL,
    PRIMARY KEY (organisation_id, rule_id, key)
);
CREATE INDEX automation_event_at ON automation_event (at);

-- The keys of reports that were emailed, so that a repeated request sends nothing.
CREATE TABLE automation_report (
    organisation_id uuid NOT NULL,
    key uuid NOT NULL,
    at bigint NOT NULL,
    PRIMARY KEY (organisation_id, key)
);

DO $$
DECLARE
    name text;
BEGIN
    FOREACH name IN ARRAY ARRAY['automation_hook', 'automation_event', 'automation_report']
    LOOP
        EXECUTE format('ALTER TABLE %I ENABLE ROW LEVEL SECURITY', name);
        EXECUTE format('ALTER TABLE %I FORCE ROW LEVEL SECURITY', name);
        EXECUTE format(
            'CREATE POLICY of_tenant ON %I USING (current_setting(''sendoff.tenant'', true) IN (organisation_id::text, ''all''))',
            name);
    END LOOP;
END
$$;
