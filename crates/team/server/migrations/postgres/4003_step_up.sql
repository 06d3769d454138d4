-- When the person last proved their second factor for what a session does, besides the sign-in that began it. Milliseconds since
-- 1970 (UTC).
ALTER TABLE session ADD COLUMN factor_at bigint;
