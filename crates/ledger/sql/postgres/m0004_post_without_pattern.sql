-- The same as before, in 1 µs for a line instead of the 22 that the pattern took while the organisation was locked.
ALTER TABLE ledger_log DROP COLUMN post;
ALTER TABLE ledger_log ADD COLUMN post text GENERATED ALWAYS AS (
    CASE WHEN kind IN ('create_post', 'edit_draft', 'restore_version', 'schedule_post', 'sign_off')
    THEN nullif(left(split_part(split_part(body, '"post":', 2), '"', 2), 36), '') END
) STORED;
CREATE INDEX ledger_log_by_post ON ledger_log (org_id, post, seq) WHERE post IS NOT NULL;
