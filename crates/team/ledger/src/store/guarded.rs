//! Whether row-level security binds a role.

use sqlx::Row as _;
use sqlx::postgres::PgPool;

use super::{Stored, column};
use crate::error::StoreError;

/// Every table that holds organisations' data. Row-level security must bind them all.
pub const TABLES: [&str; 8] = [
    "ledger_org",
    "ledger_row",
    "ledger_exit",
    "ledger_scope",
    "ledger_log",
    "ledger_client",
    "ledger_receipt",
    "ledger_quarantine",
];

/// # Errors
/// [`StoreError::UnsafeRole`]: this role could read the ledgers of all organisations, or change who can.
pub(super) async fn check(pool: &PgPool) -> Stored<()> {
    let row = sqlx::query(
        "SELECT (SELECT rolsuper OR rolbypassrls FROM pg_roles WHERE rolname = current_user), \
         count(*) FILTER (WHERE pg_has_role(current_user, c.relowner, 'USAGE')), \
         count(*) FILTER (WHERE c.relrowsecurity AND c.relforcerowsecurity) \
         FROM pg_class c WHERE c.oid IN (SELECT to_regclass(name) FROM unnest($1::text[]) name)",
    )
    .bind(TABLES.map(str::to_owned).to_vec())
    .fetch_one(pool)
    .await?;
    let (above, owned, bound): (bool, i64, i64) = (row.try_get(0)?, row.try_get(1)?, row.try_get(2)?);
    if above || owned > 0 || column::number(bound)? != TABLES.len() as u64 {
        return Err(StoreError::UnsafeRole);
    }
    Ok(())
}
