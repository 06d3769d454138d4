-- The server names the post of a line. The pattern took 22 µs for each while the organisation was locked, and the first "post" at any
-- depth: whoever put another one before it filed their words under that.
ALTER TABLE ledger_log ALTER COLUMN post DROP EXPRESSION;
