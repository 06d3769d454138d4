-- Who wrote what into a post is asked for while somebody waits.
ALTER TABLE ledger_log ADD COLUMN post TEXT GENERATED ALWAYS AS (
    CASE WHEN kind IN ('create_post', 'edit_draft', 'restore_version', 'schedule_post', 'sign_off') THEN body ->> '$.post' END
) VIRTUAL;
CREATE INDEX ledger_log_by_post ON ledger_log (org_id, post, seq) WHERE post IS NOT NULL;
