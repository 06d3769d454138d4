//! `cargo xtask windows`: the Windows executables, built on Linux.

use crate::process::{cargo, cargo_dev, cargo_target, note, output, run, step, target};
use crate::{counterparts, debian, prerequisites, suite, ui};
use anyhow::{Result, bail};
use std::fs;
use std::path::Path;
use std::process::Command;

const TARGET: &str = "x86_64-pc-windows-gnu";

/// Rust's standard library needs `bcryptprimitives.dll` for this one function, and Debian 12's Wine 8.0 doesn't have it.
const PROCESS_PRNG: &str = "char SystemFunction036(void *, unsigned);
int ProcessPrng(void *bytes, unsigned count) { return SystemFunction036(bytes, count); }
";

/// Starts the executable that has this script's name. Wine reads file names in the locale's encoding.
const LAUNCHER: &str = "#!/bin/sh\nLC_ALL=C.UTF-8 exec wine \"$0.exe\" \"$@\"\n";

fn prepare() -> Result<()> {
    if !cfg!(target_os = "linux") {
        bail!("this cross-builds on Linux; on Windows itself, `cargo xtask run` builds the program");
    }
    debian::ensure(debian::WINDOWS)?;
    prerequisites::rust_target(TARGET)
}

pub fn build(release: bool) -> Result<()> {
    prepare()?;
    ui::build(if release { ui::Profile::Release } else { ui::Profile::Quick })?;
    step("Windows executables");
    let mut build = if release { crate::shipped::cargo()? } else { cargo() };
    build.args(["build", "--target", TARGET, "--package", "sendoff", "--package", "sendoff-cli", "--bins"]);
    build.args(["--features", "sendoff/custom-protocol"]);
    if release {
        build.args(["--profile", "dist"]);
    }
    run(&mut build)?;
    let folder = cargo_target()?.join(TARGET).join(if release { "dist" } else { "debug" });
    crate::plugins::build_into(&folder)?;
    for name in ["sendoff-desktop.exe", "sendoff.exe"] {
        let size = std::fs::metadata(folder.join(name))?.len();
        note(&format!("{} ({} MB)", folder.join(name).display(), size / 1_000_000));
    }
    Ok(())
}

/// Runs `tests/headless/on_windows.rs` against the Windows command line and server, under Wine.
pub fn test() -> Result<()> {
    prepare()?;
    prerequisites::for_testing()?;
    debian::ensure(&["wine", "wine64"])?;
    counterparts::install()?;
    step("Windows command line and server");
    run(cargo().args(["build", "--target", TARGET, "--package", "sendoff-cli", "--package", "server", "--bins"]))?;
    let built = cargo_target()?.join(TARGET).join("debug");
    let (cli, server) = (built.join("sendoff"), built.join("sendoff-server"));
    for launcher in [&cli, &server] {
        fs::write(launcher, LAUNCHER)?;
        run(Command::new("chmod").arg("+x").arg(launcher))?;
    }
    let prefix = target().join("wine");
    set_up_wine(&prefix)?;

    step("tests under Wine");
    crate::texts::prepare()?;
    let programs = suite::programs(&mut cargo_dev("test"), &["--package", "testkit", "--test", "headless"])?;
    suite::run(programs, false, |program| {
        program.arg("on_windows::").env("SENDOFF_COUNTERPARTS", counterparts::folder());
        program.env("SENDOFF_CLI", &cli).env("SENDOFF_TEST_SERVER", &server).env("SENDOFF_TEST_WINE", "1");
        use_wine(program, &prefix);
    })
}

/// Without the overrides, Wine would offer to download Mono and Gecko, and write into the user's menus.
fn use_wine<'a>(command: &'a mut Command, prefix: &Path) -> &'a mut Command {
    command.env("WINEPREFIX", prefix).env("WINEDEBUG", "-all").env_remove("DISPLAY");
    command.env("WINEDLLOVERRIDES", "mscoree,mshtml,winemenubuilder.exe=")
}

/// Creates a Wine prefix for the tests, so that the user's own stays untouched.
fn set_up_wine(prefix: &Path) -> Result<()> {
    let library = prefix.join("drive_c/windows/system32/bcryptprimitives.dll");
    if library.is_file() {
        return Ok(());
    }
    step("Wine prefix");
    fs::create_dir_all(prefix)?;
    output(use_wine(&mut Command::new("wineboot"), prefix).arg("--init"))?;
    // Wine's server opens all sockets, so the tests must start a new one inside their network namespace
    run(use_wine(&mut Command::new("wineserver"), prefix).arg("--wait"))?;
    if library.is_file() {
        return Ok(());
    }
    let source = prefix.join("bcryptprimitives.c");
    fs::write(&source, PROCESS_PRNG)?;
    run(Command::new("x86_64-w64-mingw32-gcc").arg("-shared").arg(source).arg("-o").arg(library))
}
