-- Wrong codes since the last right one.
ALTER TABLE second_factor ADD COLUMN wrong bigint NOT NULL DEFAULT 0;
