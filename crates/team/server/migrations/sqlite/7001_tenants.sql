-- SQLite has no row-level security: the step is here so that both databases count alike.
SELECT 1;
