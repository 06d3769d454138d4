-- The operator's plans: one row of JSON.
CREATE TABLE plan_catalogue (
    id integer PRIMARY KEY NOT NULL CHECK (id = 1),
    body text NOT NULL
);

-- An organisation's plan. Its ledger is up to date when `published` equals `revision`. `customer` is its id at Stripe.
CREATE TABLE subscription (
    organisation_id uuid PRIMARY KEY NOT NULL,
    state text NOT NULL,
    customer text UNIQUE,
    changed_by uuid,
    revision bigint NOT NULL DEFAULT 0,
    published bigint NOT NULL DEFAULT 0
);
ALTER TABLE subscription ENABLE ROW LEVEL SECURITY;
ALTER TABLE subscription FORCE ROW LEVEL SECURITY;
CREATE POLICY of_tenant ON subscription USING (current_setting('sendoff.tenant', true) IN (organisation_id::text, 'all'));
