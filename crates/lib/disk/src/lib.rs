//! Flushes and renames files in the way that works on every system.

use std::fs::{File, OpenOptions};
use std::io;
use std::path::Path;
use std::time::Duration;

/// The pauses between the attempts of a blocked rename, about two and a half seconds in all.
const PAUSES_MS: [u64; 8] = [10, 20, 40, 80, 160, 320, 640, 1_280];
/// `ERROR_ACCESS_DENIED`, `ERROR_SHARING_VIOLATION` and `ERROR_LOCK_VIOLATION`. Other systems rename open files.
const IN_USE: &[i32] = if cfg!(windows) { &[5, 32, 33] } else { &[] };

/// Use this instead of [`std::fs::rename`]. On Windows, a virus scanner or the search indexer opens each new file for a moment, and
/// the file can't be renamed or replaced meanwhile. This blocks the thread and tries again for a few seconds.
///
/// # Errors
/// Those of the last attempt.
pub fn rename(from: impl AsRef<Path>, to: impl AsRef<Path>) -> io::Result<()> {
    retry_while_in_use(|| std::fs::rename(&from, &to))
}

/// As [`rename`], for a library that renames by itself.
///
/// # Errors
/// Those of the last attempt.
pub fn retry_while_in_use(attempt: impl FnMut() -> io::Result<()>) -> io::Result<()> {
    retry(attempt, IN_USE, std::thread::sleep)
}

fn retry(mut attempt: impl FnMut() -> io::Result<()>, codes: &[i32], mut wait: impl FnMut(Duration)) -> io::Result<()> {
    for pause in PAUSES_MS {
        match attempt() {
            Err(error) if error.raw_os_error().is_some_and(|code| codes.contains(&code)) => {
                wait(Duration::from_millis(pause));
            }
            done => return done,
        }
    }
    attempt()
}

/// Flushes a file that something else wrote. Windows flushes only through a handle that may write.
///
/// # Errors
/// The file is missing or read-only, or the disk fails.
pub fn sync_file(path: impl AsRef<Path>) -> io::Result<()> {
    OpenOptions::new().write(true).open(path)?.sync_all()
}

/// Flushes the names in a folder, after a file was created or renamed there. Windows can't open a folder as a file, and journals
/// its names by itself.
///
/// # Errors
/// The folder is missing, or the disk fails.
pub fn sync_folder(path: impl AsRef<Path>) -> io::Result<()> {
    if cfg!(unix) { File::open(path)?.sync_all() } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The result, the number of attempts and the time waited, if the first attempts fail with these codes.
    fn attempts(failures: impl IntoIterator<Item = i32>) -> (Option<i32>, usize, Duration) {
        let (mut failures, mut count, mut waited) = (failures.into_iter(), 0, Duration::ZERO);
        let attempt = || {
            count += 1;
            failures.next().map_or(Ok(()), |code| Err(io::Error::from_raw_os_error(code)))
        };
        let result = retry(attempt, &[5, 32], |pause| waited += pause);
        (result.err().and_then(|error| error.raw_os_error()), count, waited)
    }

    #[test]
    fn a_file_in_use_is_tried_again_until_it_is_free() {
        assert_eq!(attempts([32, 5]), (None, 3, Duration::from_millis(30)));
    }

    #[test]
    fn a_file_that_stays_in_use_fails_within_three_seconds() {
        assert_eq!(attempts(std::iter::repeat(32)), (Some(32), 9, Duration::from_millis(2_550)));
    }

    #[test]
    fn other_errors_fail_at_once() {
        assert_eq!(attempts([2]), (Some(2), 1, Duration::ZERO));
    }

    #[test]
    fn flushing_neither_changes_nor_creates_a_file() {
        let folder = tempfile::tempdir().unwrap();
        let (draft, done) = (folder.path().join("draft"), folder.path().join("done"));
        std::fs::write(&draft, "rye").unwrap();
        sync_file(&draft).unwrap();
        rename(&draft, &done).unwrap();
        sync_folder(folder.path()).unwrap();
        assert_eq!(std::fs::read_to_string(done).unwrap(), "rye");
        assert_eq!(sync_file(draft).unwrap_err().kind(), io::ErrorKind::NotFound);
    }

    #[cfg(windows)]
    #[test]
    fn a_rename_waits_for_a_scanner() {
        use std::os::windows::fs::OpenOptionsExt as _;

        let folder = tempfile::tempdir().unwrap();
        let (draft, done) = (folder.path().join("draft"), folder.path().join("done"));
        std::fs::write(&draft, "rye").unwrap();
        let mut scanner = Some(OpenOptions::new().read(true).share_mode(1).open(&draft).unwrap());
        retry(|| std::fs::rename(&draft, &done), IN_USE, |_| drop(scanner.take())).unwrap();
        assert!(scanner.is_none(), "the first attempt was blocked");
        assert!(done.is_file());
    }
}
