//! The first `cargo xtask run` keeps no incremental state, which is slow to write and of use only after an edit. A crate gets
//! that state when it is next compiled.
//!
//! With `CARGO_INCREMENTAL=0`, the next command would compile all our crates again. So this program wraps the compiler and drops
//! the option, which cargo doesn't count as a change.

use crate::process::{note, run, step};
use anyhow::{Context, Result};
use std::ffi::OsString;
use std::path::PathBuf;
use std::process::{Command, ExitCode};
use std::sync::OnceLock;

const WRAPPER: &str = "RUSTC_WRAPPER";
/// Tells this program that it is the wrapper. It holds the user's own wrapper, or the word [`NONE`].
const INNER: &str = "SENDOFF_INNER_WRAPPER";
const NONE: &str = "none";

static THIS_PROGRAM: OnceLock<PathBuf> = OnceLock::new();

/// Makes every later cargo command of this process a part of the first build.
pub fn begin() -> Result<()> {
    step("the first build takes a while: see Install in README.md");
    note("later ones compile only what changed");
    let program = std::env::current_exe()?;
    THIS_PROGRAM.get_or_init(|| program);
    Ok(())
}

pub fn configure(cargo: &mut Command) {
    if let Some(program) = THIS_PROGRAM.get() {
        let inner = std::env::var_os(WRAPPER).filter(|wrapper| !wrapper.is_empty());
        cargo.env(WRAPPER, program).env(INNER, inner.unwrap_or_else(|| NONE.into()));
    }
}

/// Runs a `cargo build` of one part of the program. During the first build, it says how far that part is.
pub fn compile(part: &str, cargo: &mut Command) -> Result<()> {
    if THIS_PROGRAM.get().is_some() { crate::progress::run(part, cargo) } else { run(cargo) }
}

/// `None` unless cargo started this program in the compiler's place.
pub fn as_compiler_wrapper() -> Option<Result<ExitCode>> {
    let inner = Some(std::env::var_os(INNER)?).filter(|wrapper| wrapper != NONE);
    let words = without_incremental(inner.into_iter().chain(std::env::args_os().skip(1)).collect());
    let (compiler, args) = words.split_first()?;
    let status = Command::new(compiler).args(args).status().context("could not start the compiler");
    Some(status.and_then(|status| {
        let code = status.code().with_context(|| format!("the compiler was stopped ({status})"))?;
        Ok(u8::try_from(code).map_or(ExitCode::FAILURE, ExitCode::from))
    }))
}

fn without_incremental(mut words: Vec<OsString>) -> Vec<OsString> {
    let is_option = |pair: &[OsString]| matches!(pair, [flag, value] if flag == "-C" && value.as_encoded_bytes().starts_with(b"incremental="));
    if let Some(at) = words.windows(2).position(is_option) {
        words.drain(at..at + 2);
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_incremental_option_is_dropped() {
        let words = |line: &str| line.split(' ').map(OsString::from).collect::<Vec<_>>();
        let plain = words("rustc -C lto=off --cfg incremental=x");
        assert_eq!(without_incremental(words("rustc -C lto=off -C incremental=target --cfg incremental=x")), plain);
        assert_eq!(without_incremental(plain.clone()), plain);
    }
}
