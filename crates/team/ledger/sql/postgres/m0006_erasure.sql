-- The serving role still can't update the log or delete records. These two functions do it for the organisation that the transaction
-- named, with their owner's rights. They can't change a hash, so `audit verify` finds every rewritten entry (ADR 97).
CREATE FUNCTION ledger_erase(row_kind smallint[], row_id bytea[], log_seq bigint[], log_body text[]) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER AS $$
DECLARE org uuid := current_setting('sendoff.org')::uuid;
BEGIN
    FOR i IN 1 .. cardinality(row_kind) LOOP
        DELETE FROM ledger_row WHERE org_id = org AND kind = row_kind[i] AND id = row_id[i];
    END LOOP;
    FOR i IN 1 .. cardinality(log_seq) LOOP
        UPDATE ledger_log SET body = log_body[i], post = CASE WHEN position(post IN log_body[i]) > 0 THEN post END
        WHERE org_id = org AND seq = log_seq[i];
    END LOOP;
END $$;

CREATE FUNCTION ledger_destroy() RETURNS void LANGUAGE plpgsql SECURITY DEFINER AS $$
DECLARE org uuid := current_setting('sendoff.org')::uuid;
BEGIN
    DELETE FROM ledger_org WHERE org_id = org;
    DELETE FROM ledger_row WHERE org_id = org;
    DELETE FROM ledger_exit WHERE org_id = org;
    DELETE FROM ledger_scope WHERE org_id = org;
    DELETE FROM ledger_log WHERE org_id = org;
    DELETE FROM ledger_client WHERE org_id = org;
    DELETE FROM ledger_receipt WHERE org_id = org;
    DELETE FROM ledger_quarantine WHERE org_id = org;
END $$;

REVOKE ALL ON FUNCTION ledger_erase, ledger_destroy FROM PUBLIC;
-- a caller's temporary table must not stand in for one of these
DO $$
BEGIN
    EXECUTE format('ALTER FUNCTION ledger_erase SET search_path = %I, pg_temp', current_schema());
    EXECUTE format('ALTER FUNCTION ledger_destroy SET search_path = %I, pg_temp', current_schema());
END $$;
