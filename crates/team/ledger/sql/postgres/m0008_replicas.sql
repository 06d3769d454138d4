-- As in m0005, each statement runs under one organisation's name. Replicas of 0.3.0 go on using the earlier functions.

-- `ledger_look_up`, and what a batch would otherwise need a transaction of its own for: the scopes' sums as kind -3, and the chain
-- at the numbers in `seqs` as kind -4.
CREATE FUNCTION ledger_look_up_batch(
    orgs uuid[],
    keys_at integer[], key_kind smallint[], key_id bytea[],
    clients_at integer[], clients uuid[],
    mids_at integer[], mids uuid[],
    seqs_at integer[], seqs bigint[],
    with_sums boolean[]
) RETURNS TABLE (kind smallint, id bytea, scope text, q bigint, hash bytea, post uuid, data text, org uuid) LANGUAGE plpgsql AS $$
BEGIN
    FOR i IN 1 .. cardinality(orgs) LOOP
        -- an assignment is evaluated without starting the executor
        org := set_config('sendoff.org', orgs[i]::text, true);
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
        IF with_sums[i] THEN
            RETURN QUERY SELECT (-3)::smallint, NULL::bytea, s.scope, s.live, s.sum, NULL::uuid, NULL::text, s.org_id
            FROM ledger_scope s WHERE s.org_id = org ORDER BY s.scope;
        END IF;
        IF seqs_at[i] < seqs_at[i + 1] THEN
            RETURN QUERY SELECT (-4)::smallint, NULL::bytea, NULL::text, f.seq, f.chain, NULL::uuid, NULL::text, f.org_id
            FROM generate_series(seqs_at[i] + 1, seqs_at[i + 1]) k CROSS JOIN LATERAL (
                SELECT l.org_id, l.seq, l.chain FROM ledger_log l WHERE l.org_id = org AND l.seq BETWEEN seqs[k] AND seqs[k]
                ORDER BY l.seq LIMIT 1) f;
        END IF;
    END LOOP;
END
$$;
