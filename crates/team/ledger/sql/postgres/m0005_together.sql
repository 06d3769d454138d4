-- One trip for many organisations. These functions have the rights of who calls them, and name each organisation in its turn: no
-- statement runs under more than one name, so row-level security keeps them apart as it does those of two transactions.
--
-- What belongs to the i-th organisation stands in each list behind place `*_at[i]`, up to and with `*_at[i + 1]`. It is taken by
-- subscripts: a slice would copy the whole array for each organisation.

-- `version` changes with everything that is written to an organisation, also with what takes no number.
CREATE FUNCTION ledger_heads(orgs uuid[])
RETURNS TABLE (seq bigint, epoch uuid, chain bytea, floor bigint, now bigint, version bigint, org uuid) LANGUAGE plpgsql AS $$
BEGIN
    FOREACH org IN ARRAY orgs LOOP
        PERFORM set_config('sendoff.org', org::text, true);
        RETURN QUERY SELECT o.seq, o.epoch, o.chain, o.floor, (date_part('epoch', clock_timestamp()) * 1000000)::bigint,
            o.xmin::text::bigint, o.org_id FROM ledger_org o WHERE o.org_id = org;
    END LOOP;
END
$$;

-- Clients come as kind -1, lines of the log as -2. A key is asked for as a range, which only its own index answers without sorting.
CREATE FUNCTION ledger_look_up(
    orgs uuid[],
    keys_at integer[], key_kind smallint[], key_id bytea[],
    clients_at integer[], clients uuid[],
    mids_at integer[], mids uuid[]
) RETURNS TABLE (kind smallint, id bytea, scope text, q bigint, hash bytea, post uuid, data text, org uuid) LANGUAGE plpgsql AS $$
BEGIN
    FOR i IN 1 .. cardinality(orgs) LOOP
        org := orgs[i];
        PERFORM set_config('sendoff.org', org::text, true);
        IF keys_at[i] < keys_at[i + 1] THEN
            RETURN QUERY SELECT f.kind, f.id, f.scope, f.q, f.hash, f.post, f.data, f.org_id
            FROM generate_series(keys_at[i] + 1, keys_at[i + 1]) k CROSS JOIN LATERAL (
                SELECT * FROM ledger_row r WHERE r.org_id = org AND r.kind = key_kind[k] AND r.id BETWEEN key_id[k] AND key_id[k]
                ORDER BY r.id LIMIT 1) f;
        END IF;
        IF clients_at[i] < clients_at[i + 1] THEN
            RETURN QUERY SELECT (-1)::smallint, uuid_send(f.client), NULL::text, f.last_n, NULL::bytea, f.person, NULL::text, f.org_id
            FROM generate_series(clients_at[i] + 1, clients_at[i + 1]) k CROSS JOIN LATERAL (
                SELECT * FROM ledger_client c WHERE c.org_id = org AND c.client = clients[k] LIMIT 1) f;
        END IF;
        IF mids_at[i] < mids_at[i + 1] THEN
            RETURN QUERY SELECT (-2)::smallint, uuid_send(f.mid), NULL::text, f.seq, f.h, NULL::uuid, NULL::text, f.org_id
            FROM generate_series(mids_at[i] + 1, mids_at[i + 1]) k CROSS JOIN LATERAL (
                SELECT l.org_id, l.mid, l.seq, l.h FROM ledger_log l WHERE l.org_id = org AND l.mid BETWEEN mids[k] AND mids[k]
                ORDER BY l.mid LIMIT 1) f;
        END IF;
    END LOOP;
END
$$;

-- Tells of which organisations it wrote. It leaves out one that has another version than the one named, and one whose lock somebody
-- else holds: it waits for none, so neither can one hold up the others, nor can two calls wait for each other. A version of NULL is
-- for a caller that holds the lock.
CREATE FUNCTION ledger_write(
    orgs uuid[], versions bigint[], seqs bigint[], chains bytea[],
    rows_at integer[], row_kind smallint[], row_id bytea[], row_scope text[], row_q bigint[], row_hash bytea[], row_post uuid[],
    row_data text[],
    sums_at integer[], sum_scope text[], sum_sum bytea[], sum_live bigint[],
    log_at integer[], log_seq bigint[], log_client uuid[], log_n bigint[], log_mid uuid[], log_h bytea[], log_v smallint[],
    log_kind text[], log_actor uuid[], log_claimed bigint[], log_time bigint[], log_body text[], log_result bytea[],
    log_chain bytea[], log_post text[],
    clients_at integer[], client_id uuid[], client_person uuid[], client_last bigint[],
    exits_at integer[], exit_scope text[], exit_kind smallint[], exit_id bytea[], exit_q bigint[],
    receipts_at integer[], receipt_client uuid[], receipt_n bigint[], receipt_h bytea[], receipt_answer text[], receipts_kept bigint
) RETURNS SETOF uuid LANGUAGE plpgsql AS $$
DECLARE
    org uuid;
BEGIN
    FOR i IN 1 .. cardinality(orgs) LOOP
        org := orgs[i];
        PERFORM set_config('sendoff.org', org::text, true);
        UPDATE ledger_org SET seq = seqs[i], chain = chains[i] WHERE org_id = (
            SELECT o.org_id FROM ledger_org o WHERE o.org_id = org AND (versions[i] IS NULL OR o.xmin::text::bigint = versions[i])
            FOR UPDATE SKIP LOCKED);
        CONTINUE WHEN NOT FOUND;

        INSERT INTO ledger_row (org_id, kind, id, scope, q, hash, post, data)
        SELECT org, row_kind[k], row_id[k], row_scope[k], row_q[k], row_hash[k], row_post[k], row_data[k]
        FROM generate_series(rows_at[i] + 1, rows_at[i + 1]) k
        ON CONFLICT (org_id, kind, id) DO UPDATE SET
            scope = excluded.scope, q = excluded.q, hash = excluded.hash, post = excluded.post, data = excluded.data;

        INSERT INTO ledger_scope (org_id, scope, sum, live)
        SELECT org, sum_scope[k], sum_sum[k], sum_live[k] FROM generate_series(sums_at[i] + 1, sums_at[i + 1]) k
        ON CONFLICT (org_id, scope) DO UPDATE SET sum = excluded.sum, live = excluded.live;

        INSERT INTO ledger_log (org_id, seq, client, n, mid, h, v, kind, actor, claimed_at, at, body, result, chain, post)
        SELECT org, log_seq[k], log_client[k], log_n[k], log_mid[k], log_h[k], log_v[k], log_kind[k], log_actor[k], log_claimed[k],
            log_time[k], log_body[k], log_result[k], log_chain[k], log_post[k]
        FROM generate_series(log_at[i] + 1, log_at[i + 1]) k;

        INSERT INTO ledger_client (org_id, client, person, last_n)
        SELECT org, client_id[k], client_person[k], client_last[k] FROM generate_series(clients_at[i] + 1, clients_at[i + 1]) k
        ON CONFLICT (org_id, client) DO UPDATE SET last_n = excluded.last_n;

        IF exits_at[i] < exits_at[i + 1] THEN
            INSERT INTO ledger_exit (org_id, scope, kind, id, q)
            SELECT org, exit_scope[k], exit_kind[k], exit_id[k], exit_q[k] FROM generate_series(exits_at[i] + 1, exits_at[i + 1]) k
            ON CONFLICT (org_id, scope, kind, id) DO UPDATE SET q = excluded.q;
        END IF;

        IF receipts_at[i] < receipts_at[i + 1] THEN
            INSERT INTO ledger_receipt (org_id, client, n, h, answer)
            SELECT org, receipt_client[k], receipt_n[k], receipt_h[k], receipt_answer[k]
            FROM generate_series(receipts_at[i] + 1, receipts_at[i + 1]) k;
            -- those that a client can no longer ask for
            FOR k IN clients_at[i] + 1 .. clients_at[i + 1] LOOP
                CONTINUE WHEN client_last[k] <= receipts_kept;
                DELETE FROM ledger_receipt WHERE org_id = org AND client = client_id[k] AND n <= client_last[k] - receipts_kept;
            END LOOP;
        END IF;
        RETURN NEXT org;
    END LOOP;
END
$$;
