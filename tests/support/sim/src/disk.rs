//! A disk that takes no more. The system refuses the writes, so SQLite fails where it would: in the middle of a commit.

use std::path::Path;

use anyhow::Result;

/// No file of this process grows beyond a size until this is dropped. A process tells one story at a time.
#[derive(Debug)]
pub struct Full {
    #[cfg(unix)]
    before: rustix::process::Rlimit,
}

#[cfg(unix)]
impl Full {
    /// The log of the profile in `dir`, which is what a commit writes, has room for `left` more bytes.
    pub fn behind(dir: &Path, left: u64) -> Result<Self> {
        use rustix::process::{Resource, Rlimit, Signal, getrlimit, setrlimit};
        use tokio::signal::unix::{SignalKind, signal};
        // unheard it would end the process; the listener stays when its stream goes
        drop(signal(SignalKind::from_raw(Signal::XFSZ.as_raw()))?);
        let written = std::fs::metadata(dir.join("sendoff.db-wal")).map_or(0, |log| log.len());
        let before = getrlimit(Resource::Fsize);
        setrlimit(Resource::Fsize, Rlimit { current: Some(written + left), ..before })?;
        Ok(Self { before })
    }
}

#[cfg(unix)]
impl Drop for Full {
    fn drop(&mut self) {
        // going back to a limit that was allowed cannot be refused
        let _ = rustix::process::setrlimit(rustix::process::Resource::Fsize, self.before);
    }
}

#[cfg(not(unix))]
impl Full {
    /// Only Unix has such a limit: elsewhere the disk has room.
    pub fn behind(_dir: &Path, _left: u64) -> Result<Self> {
        Ok(Self {})
    }
}
