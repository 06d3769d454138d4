//! `cargo xtask shots`: what a customer would see, as pictures.

use crate::process::{cargo_dev, cargo_target, root, run as execute, step, target};
use crate::session::Session;
use crate::suite::Engine;
use crate::{debian, prerequisites, texts, ui};
use anyhow::Result;
use std::fs;
use std::path::Path;
use std::process::Command;

const COMPRESSOR: &str = "pngquant";

pub fn run(only_team: bool, language: Option<&str>, manual: bool, engine: Option<Engine>) -> Result<()> {
    if language == Some("pseudo") {
        texts::write_pseudo()?;
    }
    if manual {
        debian::ensure(&[COMPRESSOR])?;
    }
    prerequisites::for_testing()?;
    ui::build(ui::Profile::Quick)?;
    step("program");
    let mut build = cargo_dev("build");
    build.args(["--package", "sendoff", "--package", "sendoff-cli", "--package", "testkit"]);
    execute(build.args(["--bin", "sendoff-desktop", "--bin", "sendoff", "--example", "shots"]))?;
    step("pictures");
    let session = Session::open("shots")?;
    let folder = target().join("shots");
    let built = cargo_target()?.join("debug");
    let mut shots = Command::new(built.join("examples/shots"));
    shots.current_dir(root());
    shots.args([built.join("sendoff-desktop"), built.join("sendoff"), folder.clone()]);
    shots.env("SENDOFF_PLUGINS", crate::plugins::build()?);
    shots.env("SENDOFF_INTERFACE", ui::dist()).envs(engine.map(Engine::variable));
    shots.args(only_team.then_some("team"));
    shots.args(manual.then_some("manual"));
    shots.envs(language.map(|language| ("SENDOFF_SHOTS_LANGUAGE", language)));
    execute(session.within(&mut shots))?;
    if manual { compress(&folder, &root().join("docs/pictures")) } else { Ok(()) }
}

/// Help carries these pictures, and a palette makes each about a third of the size.
fn compress(from: &Path, into: &Path) -> Result<()> {
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let mut command = Command::new(COMPRESSOR);
        command.args(["--force", "--strip", "--speed", "1", "--output"]).arg(into.join(entry.file_name()));
        execute(command.arg(entry.path()))?;
    }
    Ok(())
}
