//! The accounts' next best time.

use contract::ApiError;
use domain::id::AccountId;
use engine_core::engine::Engine;
use engine_insights::best_times::next_best_time;
use jiff::Timestamp;

/// `None` while the figures show no clear best time.
pub(crate) async fn next(
    engine: &Engine,
    accounts: &[AccountId],
    after: Timestamp,
) -> Result<Option<Timestamp>, ApiError> {
    Box::pin(next_best_time(engine, accounts, after)).await
}
