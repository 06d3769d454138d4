//! Short and long forms of a test. This file uses only `std`, so that tests of other crates can include it by its path.

/// Whether the long forms run: `cargo xtask test --full`.
pub fn is_full() -> bool {
    std::env::var_os("SENDOFF_FULL_SUITE").is_some()
}

/// `short` in the default suite, `full` in the full one.
pub fn size<T>(short: T, full: T) -> T {
    if is_full() { full } else { short }
}
