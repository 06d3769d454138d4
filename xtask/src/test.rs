//! `cargo xtask test`: from a fresh machine to a green suite.
//!
//! The stories in `tests/` drive the built programs, the real window and real servers; they find them by the variables set
//! here.

use crate::process::{beside, cargo, cargo_target, run as execute, step};
use crate::{counterparts, prerequisites, suite, ui};
use anyhow::Result;
use std::path::PathBuf;

/// xtask is tested by itself: it runs at this moment, and Windows does not replace a running program. Stories kill the program at
/// named steps: it can be told to stop there.
const SELECTION: &[&str] =
    &["--workspace", "--exclude", "xtask", "--features", "sendoff/custom-protocol,engine/failpoints"];

/// Not all of them: the interface is a program for the window, and takes minutes to build for this machine as well.
const TARGETS: &[&str] = &["--tests", "--examples", "--bin", "sendoff-desktop", "--bin", "sendoff"];

pub fn run(filter: Option<&str>, args: &[String]) -> Result<()> {
    let folder = prepare()?;
    step("developer commands");
    let mut own = cargo();
    own.args(["test", "--package", "xtask"]).args(filter);
    if !args.is_empty() {
        own.arg("--").args(args);
    }
    execute(&mut own)?;
    step("suite");
    let exe = |name: &str| folder.join(format!("{name}{}", std::env::consts::EXE_SUFFIX));
    // most stories wait for servers and for one another more than they compute
    let threads = std::thread::available_parallelism().map_or(2, usize::from) * 3 / 2;
    let variables: [(&str, PathBuf); 4] = [
        ("RUST_TEST_THREADS", threads.to_string().into()),
        ("SENDOFF_COUNTERPARTS", counterparts::folder()),
        ("SENDOFF_DESKTOP", exe("sendoff-desktop")),
        ("SENDOFF_CLI", exe("sendoff")),
    ];
    let programs = suite::programs(SELECTION)?;
    if cfg!(target_os = "linux") {
        // gigabytes of the compiler's are on their way to the disk, and a commit of the first stories would wait behind them
        execute(&mut std::process::Command::new("sync"))?;
    }
    suite::run(programs, |program| {
        program.args(filter).args(args).envs(variables.iter().map(|(name, value)| (name, value)));
    })
}

/// Installs and builds everything that the suite uses, and answers the folder of the programs.
pub fn prepare() -> Result<PathBuf> {
    prerequisites::for_testing()?;
    // the servers come over the network while the compiler works
    Ok(beside(counterparts::install, build)?.1)
}

fn build() -> Result<PathBuf> {
    // what is shipped: stories take twice as long through what is quick to build. It is work for one core alone, and the others go
    // on with what does not carry it
    beside(|| ui::build(ui::Profile::Release), build_without_interface)?;
    step("programs and tests");
    execute(cargo().arg("build").args(SELECTION).args(TARGETS))?;
    Ok(cargo_target()?.join("debug"))
}

fn build_without_interface() -> Result<()> {
    step("tests that drive programs");
    execute(cargo().arg("build").args(SELECTION).args(["--test", "*"]))
}
