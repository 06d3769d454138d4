//! Runs a decoder: without a shell, in a private folder, and with a time limit.

use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use tempfile::TempDir;

use crate::{Error, Problem};

const TIME_MAX: Duration = Duration::from_secs(60);
const POLL: Duration = Duration::from_millis(10);
const LOG: &str = "log.txt";
const LOG_MAX: u64 = 1_000;

/// A folder that only this user can read: the photo still has its location in it.
pub(super) fn folder() -> Result<TempDir, Error> {
    let mut builder = tempfile::Builder::new();
    builder.prefix("sendoff-image-");
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    // A Linux session's runtime folder is in memory, so the photo doesn't reach the disk unencrypted.
    let in_memory = std::env::var_os("XDG_RUNTIME_DIR").filter(|folder| Path::new(folder).is_absolute());
    in_memory.and_then(|folder| builder.tempdir_in(folder).ok()).map_or_else(|| builder.tempdir().map_err(system), Ok)
}

/// A failure of this computer, not of the file.
pub(super) fn system(error: std::io::Error) -> Error {
    Error::caused(Problem::System, &error)
}

/// Runs the command in `folder`. Returns false if the program's messages contain one of `unable`, in lower case.
pub(super) fn run(command: &mut Command, folder: &Path, unable: &[&str]) -> Result<bool, Error> {
    let log = File::create(folder.join(LOG)).map_err(system)?;
    command.current_dir(folder).stdin(Stdio::null()).stdout(Stdio::null()).stderr(log);
    // CREATE_NO_WINDOW
    #[cfg(windows)]
    std::os::windows::process::CommandExt::creation_flags(command, 0x0800_0000);
    let mut child = command.spawn().map_err(system)?;
    subprocess::end_with_parent(child.id());
    let deadline = Instant::now() + TIME_MAX;
    let status = loop {
        match child.try_wait() {
            Ok(Some(status)) => break status,
            Ok(None) if Instant::now() < deadline => std::thread::sleep(POLL),
            unfinished => {
                let _ = child.kill();
                let _ = child.wait();
                return Err(unfinished.map_or_else(system, |_| Problem::TooLarge.into()));
            }
        }
    };
    if status.success() {
        return Ok(true);
    }
    let mut said = Vec::new();
    File::open(folder.join(LOG)).and_then(|log| log.take(LOG_MAX).read_to_end(&mut said)).map_err(system)?;
    let said = String::from_utf8_lossy(&said);
    if unable.iter().any(|words| said.to_lowercase().contains(words)) {
        return Ok(false);
    }
    Err(Error { problem: Problem::Damaged, detail: Some(said.trim().to_owned()) })
}
