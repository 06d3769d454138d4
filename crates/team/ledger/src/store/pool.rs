//! Connections to PostgreSQL: their timeouts, how their statements are planned, and when they are asked whether they still live.

use std::time::Duration;

use sqlx::Connection as _;
use sqlx::postgres::{PgConnectOptions, PgPool, PgPoolOptions};

/// A connection that nobody used for so long may have been cut meanwhile.
const RESTED: Duration = Duration::from_secs(1);

/// How long a transaction waits for a connection.
const ACQUIRE: Duration = Duration::from_secs(5);

/// Connections as a ledger needs them.
///
/// # Errors
/// The database cannot be reached.
#[boxed::boxed]
pub async fn postgres_pool(options: PgConnectOptions, connections: u32) -> Result<PgPool, sqlx::Error> {
    // as defaults of the session: a `SET` in each transaction would be one more trip
    let options = options.options([
        ("lock_timeout", "2s"),
        ("statement_timeout", "5s"),
        ("idle_in_transaction_session_timeout", "10s"),
        // every statement is written for one index. A plan is kept: one that reads through a table while that is small stays when it is not
        ("plan_cache_mode", "force_generic_plan"),
        ("enable_seqscan", "off"),
        ("enable_bitmapscan", "off"),
        // what has no other way then seems dear enough to be compiled
        ("jit", "off"),
    ]);
    let pool = PgPoolOptions::new().max_connections(connections).acquire_timeout(ACQUIRE);
    asked_when_rested(pool).connect_with(options).await
}

/// A connection is asked whether it still lives after it has rested, and not each time: that is one trip in every transaction. One
/// that broke a moment ago costs whoever gets it an error, after which it is gone.
pub fn asked_when_rested(options: PgPoolOptions) -> PgPoolOptions {
    options.test_before_acquire(false).before_acquire(|connection, had| {
        Box::pin(async move {
            if had.idle_for >= RESTED {
                connection.ping().await?;
            }
            Ok(true)
        })
    })
}
