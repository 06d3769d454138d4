//! `sendoff://` links: the application bundle declares the scheme, so there is nothing to do at run time.

use std::io;
use std::path::Path;

use crate::links::Handler;

pub(crate) fn register(_handler: &Handler) -> io::Result<()> {
    Ok(())
}

/// One argument in the property list of a launch agent, which is XML.
pub(crate) fn quoted(path: &Path) -> String {
    path.display().to_string().replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}
