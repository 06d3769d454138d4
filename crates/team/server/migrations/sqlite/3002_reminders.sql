-- When a guest is asked once more; none once they were, or where there is no time for it. Milliseconds since 1970 (UTC).
ALTER TABLE guest_link ADD COLUMN remind_at INTEGER;
CREATE INDEX guest_link_remind ON guest_link (remind_at) WHERE remind_at IS NOT NULL;
