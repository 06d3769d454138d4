-- The operator's plans: one row of JSON.
CREATE TABLE plan_catalogue (
    id INTEGER PRIMARY KEY NOT NULL CHECK (id = 1),
    body TEXT NOT NULL
) STRICT;

-- An organisation's plan. Its ledger is up to date when `published` equals `revision`. `customer` is its id at Stripe.
CREATE TABLE subscription (
    organisation_id BLOB PRIMARY KEY NOT NULL,
    state TEXT NOT NULL,
    customer TEXT UNIQUE,
    changed_by BLOB,
    revision INTEGER NOT NULL DEFAULT 0,
    published INTEGER NOT NULL DEFAULT 0
) STRICT;
