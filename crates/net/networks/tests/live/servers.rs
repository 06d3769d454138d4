//! The real servers, started once for all tests of this program. `None` if they aren't installed.

use std::sync::OnceLock;

pub use fakes::servers::Pds;
use fakes::servers::{Mastodon, counterparts, servers};

pub fn pds() -> Option<&'static Pds> {
    Some(servers()?.0)
}

/// Another PDS, with its rate limits on.
pub fn limited_pds() -> Option<&'static Pds> {
    static PDS: OnceLock<Pds> = OnceLock::new();
    let root = counterparts()?;
    Some(PDS.get_or_init(|| Pds::start_with(&root, "limited-pds", &[("RATE_LIMITS", "1")])))
}

pub fn mastodon() -> Option<&'static Mastodon> {
    Some(servers()?.1)
}
