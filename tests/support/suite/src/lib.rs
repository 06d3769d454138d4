//! What the tests of every crate share: short and long forms, conformance data, skipping and timing.

use std::fmt::Display;
use std::io::Write as _;
use std::path::PathBuf;
use std::sync::LazyLock;
use std::time::{Duration, Instant};

/// Whether the long forms run: `cargo xtask test --full`. To leave a whole test to them, mark it `#[ignore = "full suite"]`.
pub fn is_full() -> bool {
    std::env::var_os("SENDOFF_FULL_SUITE").is_some()
}

/// `short` in the default suite, `full` in the full one.
pub fn size<T>(short: T, full: T) -> T {
    if is_full() { full } else { short }
}

/// Makes `cargo xtask test` count the current test as skipped. Call it on the test's own thread, which has the test's name,
/// and outside any initialiser that runs only once.
///
/// # Panics
/// The skip can't be recorded.
pub fn skip(reason: impl Display) {
    eprintln!("skipped: {reason}");
    let Some(log) = std::env::var_os("SENDOFF_SKIP_LOG") else { return };
    let line = format!("{}\t{reason}\n", std::thread::current().name().unwrap_or_default());
    let written = std::fs::File::options().append(true).open(log).and_then(|mut log| log.write_all(line.as_bytes()));
    assert!(written.is_ok(), "could not record a skipped test: {written:?}");
}

/// Skips the current test, because this machine lacks something that it needs.
///
/// # Panics
/// `CI` is `true`, where everything must run.
pub fn missing(reason: impl Display) {
    assert!(std::env::var("CI").as_deref() != Ok("true"), "{reason}");
    skip(reason);
}

/// Prints past the test's captured output. `cargo xtask test` takes a test program that stays silent for a hung one.
pub fn progress(message: impl Display) {
    let _ = writeln!(std::io::stdout(), "{message}");
}

/// A file or folder of third-party conformance data, which isn't in the repository. `None` if it is [`missing`].
///
/// It is in the folder that `SENDOFF_CONFORMANCE_DATA` names, else where `cargo xtask data` puts it. Only without that
/// download, as on a machine that can't reach GitHub, is a copy beside the checkout read.
pub fn data(path: &str) -> Option<PathBuf> {
    let root = PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/../../.."));
    let pinned =
        Some(root.join("target/conformance-data")).filter(|folder| folder.with_extension("installed").exists());
    let given = std::env::var_os("SENDOFF_CONFORMANCE_DATA").map(PathBuf::from);
    let found = given.or(pinned).unwrap_or_else(|| root.join("../shared/data")).join(path);
    if !found.exists() {
        eprintln!("the conformance data has no {path}");
        missing("tests on third-party conformance data, which `cargo xtask data` downloads");
        return None;
    }
    Some(found)
}

/// How long this thread has computed, which other load doesn't inflate. Elapsed time on systems that don't report it.
pub fn processor_time() -> Duration {
    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    // the kernel updates the figure when it schedules
    std::thread::yield_now();
    let stat = std::fs::read_to_string("/proc/thread-self/schedstat").unwrap_or_default();
    let nanoseconds = stat.split_whitespace().next().and_then(|field| field.parse().ok()).filter(|time| *time > 0);
    nanoseconds.map_or_else(|| START.elapsed(), Duration::from_nanos)
}

/// The middle value. NaN if there is none.
pub fn median(values: impl IntoIterator<Item = f64>) -> f64 {
    let mut all: Vec<f64> = values.into_iter().collect();
    all.sort_by(f64::total_cmp);
    all.get(all.len() / 2).copied().unwrap_or(f64::NAN)
}

/// How many times as long the second side takes, from times that were measured in turns.
///
/// Each time is compared with its neighbour, which met the same load. The fastest time of each side would not do: on a busy
/// machine, one call that happens to find a free core decides it.
pub fn paired_ratio([first, second]: &[Vec<f64>; 2]) -> f64 {
    median(first.iter().zip(second).map(|(first, second)| second / first))
}
