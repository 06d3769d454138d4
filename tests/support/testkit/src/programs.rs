//! Where the programs under test are. They are built when nobody said where they lie.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

/// `sendoff`, which also stops at a named step where it is asked to (`SENDOFF_STOP_AT`), so that it can be killed there.
///
/// # Panics
/// It does not build.
pub fn sendoff() -> &'static Path {
    static PROGRAM: OnceLock<PathBuf> = OnceLock::new();
    let package = ["--package", "sendoff-cli", "--features", "engine/failpoints"];
    PROGRAM.get_or_init(|| given("SENDOFF_CLI").unwrap_or_else(|| build("sendoff", &package)))
}

/// `sendoff-server`.
///
/// # Panics
/// It does not build.
pub fn server() -> &'static Path {
    static PROGRAM: OnceLock<PathBuf> = OnceLock::new();
    PROGRAM.get_or_init(|| {
        given("SENDOFF_TEST_SERVER").unwrap_or_else(|| build("sendoff-server", &["--package", "server"]))
    })
}

fn given(variable: &str) -> Option<PathBuf> {
    std::env::var_os(variable).map(PathBuf::from)
}

fn build(name: &str, package: &[&str]) -> PathBuf {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let target = std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| root.join("target"), PathBuf::from);
    let mut command = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    command.args(["build", "--quiet"]).args(package);
    let built = command.arg("--target-dir").arg(&target).current_dir(&root).status().expect("cargo runs");
    assert!(built.success(), "{name} does not build");
    target.join("debug").join(name).canonicalize().expect("the program that was built")
}
