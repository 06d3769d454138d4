-- Who wrote what into a post is asked for while somebody waits. Not by a cast to JSON: that refuses texts with a character 0. Inside of
-- a text the quotation marks would have a backslash before them.
ALTER TABLE ledger_log ADD COLUMN post text GENERATED ALWAYS AS (
    CASE WHEN kind IN ('create_post', 'edit_draft', 'restore_version', 'schedule_post', 'sign_off')
    THEN substring(body from '"post": ?"([0-9a-f-]{36})"') END
) STORED;
CREATE INDEX ledger_log_by_post ON ledger_log (org_id, post, seq) WHERE post IS NOT NULL;
