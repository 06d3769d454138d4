//! `cargo xtask bench`: how fast and how large the program is.

use crate::process::{cargo, cargo_target, run as execute, step};
use crate::session::Session;
use crate::{counterparts, prerequisites, ui};
use anyhow::Result;
use std::process::Command;

/// Measures what is shipped, or with `dev` what is quicker to build; all of it, or one of the parts that `bench` knows by name.
pub fn run(dev: bool, part: Option<&str>) -> Result<()> {
    prerequisites::for_testing()?;
    counterparts::install()?;
    ui::build(if dev { ui::Profile::Quick } else { ui::Profile::Release })?;
    step("programs");
    let profile: &[&str] = if dev { &[] } else { &["--release"] };
    // in one build: apart, half of all libraries would have other features and be built again
    let mut build = cargo();
    build.args(["build", "--package", "sendoff", "--package", "sendoff-cli", "--package", "testkit"]).args(profile);
    if dev {
        build.args(["--package", "features"]);
    }
    build.args(["--features", "sendoff/custom-protocol", "--bins"]);
    execute(build.args(["--example", "empty_window", "--example", "bench-window", "--example", "bench-due"]))?;
    step("measuring");
    let session = Session::open("bench")?;
    let built = cargo_target()?.join(if dev { "debug" } else { "release" });
    let exe = |name: &str| built.join(format!("{name}{}", std::env::consts::EXE_SUFFIX));
    let mut window = Command::new(exe("examples/bench-window"));
    session.within(&mut window);
    window.args([exe("sendoff-desktop"), exe("sendoff"), exe("examples/empty_window"), ui::dist()]);
    if let Some(part) = part {
        return execute(window.env("SENDOFF_BENCH", part));
    }
    execute(&mut window)?;
    let mut due = Command::new(exe("examples/bench-due"));
    session.within(&mut due);
    due.env("SENDOFF_CLI", exe("sendoff")).env("SENDOFF_COUNTERPARTS", counterparts::folder());
    execute(&mut due)
}

/// The server for teams, beside what the disk, the database and empty requests allow, and beside express-pouchdb.
pub fn server() -> Result<()> {
    counterparts::install_pouchdb()?;
    step("programs");
    // the program itself too, whose memory is measured
    let programs =
        ["--package", "server", "--bin", "sendoff-server", "--package", "testkit", "--example", "bench-server"];
    execute(cargo().args(["build", "--release"]).args(programs))?;
    step("measuring");
    execute(cargo().args(["run", "--quiet", "--release", "--package", "domain", "--example", "approvals"]))?;
    let bench = format!("release/examples/bench-server{}", std::env::consts::EXE_SUFFIX);
    let mut bench = Command::new(cargo_target()?.join(bench));
    execute(bench.env("SENDOFF_COUNTERPARTS", counterparts::folder()))
}
