//! Work that must not hold up the async runtime.

use contract::ApiError;

use crate::errors::internal;

/// Runs `work` on a thread that may block. A panic becomes an internal error.
pub(crate) async fn blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Result<T, ApiError> {
    tokio::task::spawn_blocking(work).await.map_err(|error| internal(&error))
}
