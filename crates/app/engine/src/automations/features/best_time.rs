//! The accounts' next best time.

use contract::ApiError;
use domain::id::AccountId;
use jiff::Timestamp;

use crate::engine::Engine;

/// `None` while the figures show no clear best time.
pub(in crate::automations) async fn next(
    engine: &Engine,
    accounts: &[AccountId],
    after: Timestamp,
) -> Result<Option<Timestamp>, ApiError> {
    Box::pin(engine.next_best_time(accounts, after)).await
}
