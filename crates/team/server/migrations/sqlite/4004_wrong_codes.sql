-- Wrong codes since the last right one.
ALTER TABLE second_factor ADD COLUMN wrong INTEGER NOT NULL DEFAULT 0;
