-- The state of the personas when records were last assigned to them. It starts with "due" while that is unfinished.
ALTER TABLE founded ADD COLUMN owners_stamp text NOT NULL DEFAULT 'due';
