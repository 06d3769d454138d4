//! `cargo xtask shots`: what a customer would see, as pictures.

use crate::process::{cargo_dev, cargo_target, root, run as execute, step, target};
use crate::session::Session;
use crate::suite::Engine;
use crate::{prerequisites, texts, ui};
use anyhow::Result;
use std::process::Command;

pub fn run(only_team: bool, language: Option<&str>, readme: &[String], engine: Option<Engine>) -> Result<()> {
    if language == Some("pseudo") {
        texts::write_pseudo()?;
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
    shots.args([built.join("sendoff-desktop"), built.join("sendoff"), folder]);
    shots.env("SENDOFF_PLUGINS", crate::plugins::build()?);
    shots.env("SENDOFF_INTERFACE", ui::dist()).envs(engine.map(Engine::variable));
    shots.args(only_team.then_some("team"));
    if !readme.is_empty() {
        shots.arg("readme").args(readme);
    }
    shots.envs(language.map(|language| ("SENDOFF_SHOTS_LANGUAGE", language)));
    execute(session.within(&mut shots))
}
