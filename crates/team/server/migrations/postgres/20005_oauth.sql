-- Apps that members connect with OAuth. Times are milliseconds since 1970 (UTC); hashes are SHA-256.
CREATE TABLE oauth_client (
    id uuid PRIMARY KEY NOT NULL,
    -- absent for an app that registered itself
    organisation_id uuid,
    name text NOT NULL,
    -- both separated by spaces
    redirect_uris text NOT NULL,
    scopes text NOT NULL,
    secret_hash bytea,
    created_at bigint NOT NULL,
    -- the latest consent
    used_at bigint
);
CREATE INDEX oauth_client_organisation ON oauth_client (organisation_id, used_at, id);
-- A member's consent is an API token with a client. `hash` is its current access token, and `expires_at` the end of the consent.
ALTER TABLE api_token ADD COLUMN client_id uuid REFERENCES oauth_client (id) ON DELETE CASCADE;
ALTER TABLE api_token ADD COLUMN mcp_only bigint NOT NULL DEFAULT 0;
ALTER TABLE api_token ADD COLUMN redirect_uri text;
ALTER TABLE api_token ADD COLUMN code_hash bytea;
ALTER TABLE api_token ADD COLUMN code_challenge text;
-- of the half that all of its refresh tokens share; absent until the code is redeemed
ALTER TABLE api_token ADD COLUMN family_hash bytea;
ALTER TABLE api_token ADD COLUMN refresh_hash bytea;
ALTER TABLE api_token ADD COLUMN access_until bigint;
-- the access token before the last refresh, which requests in flight still carry
ALTER TABLE api_token ADD COLUMN previous_hash bytea;
ALTER TABLE api_token ADD COLUMN previous_until bigint;
CREATE INDEX api_token_client ON api_token (client_id);
CREATE UNIQUE INDEX api_token_code ON api_token (code_hash);
CREATE UNIQUE INDEX api_token_family ON api_token (family_hash);
CREATE UNIQUE INDEX api_token_previous ON api_token (previous_hash);
ALTER TABLE oauth_client ENABLE ROW LEVEL SECURITY;
ALTER TABLE oauth_client FORCE ROW LEVEL SECURITY;
CREATE POLICY of_tenant ON oauth_client USING (current_setting('sendoff.tenant', true) IN (organisation_id::text, 'all'));
