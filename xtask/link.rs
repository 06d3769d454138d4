//! Linker options for the optimised programs. The build scripts of the window, the command line and the server include this file.

use std::env;
use std::path::PathBuf;
use std::process::Command;

/// Shrinks the table of addresses that the loader reads at every start from megabytes to kilobytes.
const PACK_RELOCATIONS: &str = "-Wl,-z,pack-relative-relocs";

/// Passes on the options that work with this computer's linker and C library.
pub fn choose_options() {
    let is = |name: &str, value: &str| env::var(name).as_deref() == Ok(value);
    let is_for_this_computer = env::var("HOST") == env::var("TARGET");
    if is("PROFILE", "release")
        && is("CARGO_CFG_TARGET_OS", "linux")
        && is_for_this_computer
        && runs_with(PACK_RELOCATIONS) == Some(true)
    {
        println!("cargo::rustc-link-arg-bins={PACK_RELOCATIONS}");
    }
}

/// Links and runs an empty program. Running matters: some linkers accept an option that glibc before 2.36 can't load.
fn runs_with(option: &str) -> Option<bool> {
    let folder = PathBuf::from(env::var_os("OUT_DIR")?);
    let source = folder.join("probe.rs");
    let program = folder.join("probe");
    std::fs::write(&source, "fn main() {}").ok()?;
    let flags = env::var("CARGO_ENCODED_RUSTFLAGS").unwrap_or_default();
    let mut rustc = Command::new(env::var_os("RUSTC")?);
    rustc.arg(source).arg("-o").arg(&program).args(flags.split('\x1f').filter(|flag| !flag.is_empty()));
    rustc.args(env::var("RUSTC_LINKER").ok().map(|linker| format!("-Clinker={linker}")));
    rustc.arg(format!("-Clink-arg={option}"));
    Some(rustc.output().ok()?.status.success() && Command::new(program).output().ok()?.status.success())
}
