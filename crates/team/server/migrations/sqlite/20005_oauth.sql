-- Apps that members connect with OAuth. Times are milliseconds since 1970 (UTC); hashes are SHA-256.
CREATE TABLE oauth_client (
    id BLOB PRIMARY KEY NOT NULL,
    -- absent for an app that registered itself
    organisation_id BLOB,
    name TEXT NOT NULL,
    -- both separated by spaces
    redirect_uris TEXT NOT NULL,
    scopes TEXT NOT NULL,
    secret_hash BLOB,
    created_at INTEGER NOT NULL,
    -- the latest consent
    used_at INTEGER
) STRICT;
CREATE INDEX oauth_client_organisation ON oauth_client (organisation_id, used_at, id);
-- A member's consent is an API token with a client. `hash` is its current access token, and `expires_at` the end of the consent.
ALTER TABLE api_token ADD COLUMN client_id BLOB REFERENCES oauth_client (id) ON DELETE CASCADE;
ALTER TABLE api_token ADD COLUMN mcp_only INTEGER NOT NULL DEFAULT 0;
ALTER TABLE api_token ADD COLUMN redirect_uri TEXT;
ALTER TABLE api_token ADD COLUMN code_hash BLOB;
ALTER TABLE api_token ADD COLUMN code_challenge TEXT;
-- of the half that all of its refresh tokens share; absent until the code is redeemed
ALTER TABLE api_token ADD COLUMN family_hash BLOB;
ALTER TABLE api_token ADD COLUMN refresh_hash BLOB;
ALTER TABLE api_token ADD COLUMN access_until INTEGER;
-- the access token before the last refresh, which requests in flight still carry
ALTER TABLE api_token ADD COLUMN previous_hash BLOB;
ALTER TABLE api_token ADD COLUMN previous_until INTEGER;
CREATE INDEX api_token_client ON api_token (client_id);
CREATE UNIQUE INDEX api_token_code ON api_token (code_hash);
CREATE UNIQUE INDEX api_token_family ON api_token (family_hash);
CREATE UNIQUE INDEX api_token_previous ON api_token (previous_hash);
