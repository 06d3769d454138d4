//! What a plug-in may use. `docs/reference/plugins.md` states the same numbers.

use std::time::Duration;

const MB: usize = 1024 * 1024;

/// The package, and also its module once unpacked.
pub const PACKAGE_BYTES: usize = 8 * MB;
pub const MANIFEST_BYTES: usize = 64 * 1024;

/// For one call. A unit is about one instruction. It must be enough to parse the largest response.
pub const FUEL: u64 = 2_000_000_000;
pub const MEMORY_BYTES: usize = 64 * MB;
/// For a result or a request.
pub const OUTPUT_BYTES: usize = MB;
pub const RESPONSE_BYTES: usize = 2 * MB;
pub const REQUESTS: usize = 64;

/// The publishing request must end while its ticket is valid. Reading its response gets as long again.
pub const REQUEST_TIME: Duration = Duration::from_secs(25);
/// For one call, including its requests.
pub const CALL_TIME: Duration = Duration::from_secs(120);
/// Added to a call that uploads files.
pub const UPLOAD_TIME: Duration = egress::MAX_TIMEOUT;
