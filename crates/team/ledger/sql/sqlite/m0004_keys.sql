-- The organisation's keys, wrapped by the server's key. NULL until its first encrypted write.
ALTER TABLE ledger_org ADD COLUMN keys BLOB;
