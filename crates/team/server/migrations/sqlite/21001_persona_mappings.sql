-- The member's personas came from a group, so leaving the last mapped group takes them away.
ALTER TABLE sso_identity ADD COLUMN personas_mapped INTEGER NOT NULL DEFAULT 0;
ALTER TABLE scim_resource ADD COLUMN personas_mapped INTEGER NOT NULL DEFAULT 0;
