-- The member's personas came from a group, so leaving the last mapped group takes them away.
ALTER TABLE sso_identity ADD COLUMN personas_mapped boolean NOT NULL DEFAULT false;
ALTER TABLE scim_resource ADD COLUMN personas_mapped boolean NOT NULL DEFAULT false;
