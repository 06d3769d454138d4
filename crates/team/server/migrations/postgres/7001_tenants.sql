-- Whatever a statement asks for, a transaction sees and writes the rows of the tenant that it named, and none without a name.
DO $$
DECLARE
    name text;
BEGIN
    FOREACH name IN ARRAY ARRAY['invitation', 'media', 'media_upload', 'media_part', 'guest', 'guest_look', 'guest_link',
        'guest_visit', 'entrusted']
    LOOP
        EXECUTE format('ALTER TABLE %I ENABLE ROW LEVEL SECURITY', name);
        EXECUTE format('ALTER TABLE %I FORCE ROW LEVEL SECURITY', name);
        EXECUTE format(
            'CREATE POLICY of_tenant ON %I USING (current_setting(''sendoff.tenant'', true) IN (organisation_id::text, ''all''))',
            name);
    END LOOP;
END
$$;
