//! `cargo xtask sim`: builds and runs the simulator (`tests/support/sim`).

use std::process::Command;

use crate::SimArgs;
use crate::dist::executable;
use crate::process::{cargo_dev, cargo_target, run as execute};
use anyhow::Result;

const SELECTION: [&str; 4] = ["--package", "sim", "--bin", "sim"];

pub fn run(args: &SimArgs) -> Result<()> {
    crate::texts::prepare()?;
    match args.release {
        true => execute(crate::shipped::cargo()?.args(["build", "--release"]).args(SELECTION))?,
        false => execute(cargo_dev("build").args(SELECTION))?,
    }
    let folder = cargo_target()?.join(if args.release { "release" } else { "debug" });
    execute(Command::new(folder.join(executable("sim"))).args(&args.args))
}
