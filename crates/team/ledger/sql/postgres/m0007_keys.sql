-- The organisation's keys, wrapped by the server's key. NULL until its first encrypted write.
ALTER TABLE ledger_org ADD COLUMN keys bytea;

-- Every push starts with this function. It has a new name, so that an older server that still runs can't add plain text.
DROP FUNCTION ledger_heads;
CREATE FUNCTION ledger_heads_with_keys(orgs uuid[])
RETURNS TABLE (seq bigint, epoch uuid, chain bytea, floor bigint, now bigint, version bigint, org uuid, keys bytea)
LANGUAGE plpgsql AS $$
BEGIN
    FOREACH org IN ARRAY orgs LOOP
        PERFORM set_config('sendoff.org', org::text, true);
        RETURN QUERY SELECT o.seq, o.epoch, o.chain, o.floor, (date_part('epoch', clock_timestamp()) * 1000000)::bigint,
            o.xmin::text::bigint, o.org_id, o.keys FROM ledger_org o WHERE o.org_id = org;
    END LOOP;
END
$$;
