//! Time limits that hold on a busy machine.

use std::time::Duration;

const TICK: Duration = Duration::from_millis(10);

/// Races `work` against a chain of short timers that add up to `seconds`. They run on the server's runtime, so whatever stalls
/// the server stalls them as much. `None` if the timers finish first.
pub async fn within<T>(seconds: u64, work: impl Future<Output = T>) -> Option<T> {
    let mut baseline = tokio::spawn(async move {
        for _ in 0..Duration::from_secs(seconds).as_millis() / TICK.as_millis() {
            tokio::time::sleep(TICK).await;
        }
    });
    let result = tokio::select! {
        biased;
        result = work => Some(result),
        _ = &mut baseline => None,
    };
    baseline.abort();
    result
}
