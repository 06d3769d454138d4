//! What time it is at a server: a second opinion on the clock of this computer.

use std::time::Duration;

use egress::{Egress, Request};
use jiff::Timestamp;

use crate::wire::server_ahead_s;

/// Whatever is due waits for the answer.
const TIMEOUT: Duration = Duration::from_secs(2);

/// By how many seconds the clock of `server` (an origin) is ahead of `now`, from the `Date` of any answer, an error included
/// (RFC 9110, 6.6.1). `None` if there is none, or if it lay in a cache, which may or may not have dated it anew (RFC 9111, 5.1).
#[boxed::boxed]
pub async fn ahead_s(egress: &Egress, server: &str, now: Timestamp) -> Option<i64> {
    // an address that no cache has seen
    let request = Request::head(format!("{server}/robots.txt")).query("at", &now.as_millisecond().to_string());
    let response = egress.send(request.timeout(TIMEOUT)).await.ok()?;
    server_ahead_s(&response, now).filter(|_| response.header("age").is_none_or(|age| age == "0"))
}
