-- The app said what the consent is for. Otherwise it becomes an agent's when it is first used at /mcp.
ALTER TABLE api_token ADD COLUMN names_resource INTEGER NOT NULL DEFAULT 0;
-- Until when the refresh tokens before the previous one may be repeated: milliseconds, newest first, separated by spaces.
ALTER TABLE api_token ADD COLUMN grace_ends TEXT NOT NULL DEFAULT '';
