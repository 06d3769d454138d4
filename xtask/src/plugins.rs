//! `cargo xtask plugins`: builds `plugins/` into the built-in catalogue. The program reads that folder when it runs, so a changed
//! plug-in rebuilds nothing else.

use crate::process::{cargo, output, root, run, step, target};
use crate::{prerequisites, shipped};
use anyhow::{Context, Result};
use serde::Deserialize;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The catalogue's name beside the executable, or among its resources.
pub const FOLDER: &str = "sendoff-plugins";
const WASM: &str = "wasm32-unknown-unknown";

/// A line of cargo's output.
#[derive(Deserialize)]
struct Artifact {
    manifest_path: PathBuf,
    filenames: Vec<PathBuf>,
}

fn in_plugins(mut command: Command, arguments: &[&str]) -> Command {
    command.current_dir(root().join("plugins")).env("CARGO_TARGET_DIR", target().join("plugins")).args(arguments);
    command
}

/// Returns the catalogue's folder, which has `<id>.toml` and `<id>.wasm` for each plug-in.
pub fn build() -> Result<PathBuf> {
    prerequisites::rust_target(WASM)?;
    step("plug-ins");
    let mut build = in_plugins(shipped::cargo()?, &["build", "--locked", "--release", "--target", WASM]);
    let messages = output(build.arg("--message-format=json-render-diagnostics"))?;
    let catalogue = target().join("plugins/catalogue");
    crate::dist::recreate(&catalogue)?;
    for artifact in messages.lines().filter_map(|line| serde_json::from_str::<Artifact>(line).ok()) {
        let module = artifact.filenames.iter().find(|file| file.extension().is_some_and(|end| end == "wasm"));
        let (Some(module), Some(folder)) = (module, artifact.manifest_path.parent()) else { continue };
        let copy = catalogue.join(folder.file_name().unwrap_or_default());
        fs::copy(module, copy.with_extension("wasm"))?;
        fs::copy(folder.join("plugin.toml"), copy.with_extension("toml"))
            .with_context(|| format!("{} has no plugin.toml", folder.display()))?;
    }
    shipped::check(&catalogue)?;
    Ok(catalogue)
}

pub fn lint() -> Result<()> {
    prerequisites::rust_target(WASM)?;
    step("plug-ins: format and lints");
    run(&mut in_plugins(cargo(), &["fmt", "--check"]))?;
    run(&mut in_plugins(cargo(), &["clippy", "--locked", "--release", "--target", WASM, "--", "-D", "warnings"]))
}

/// Builds the catalogue and puts it beside the executables in `programs`.
pub fn build_into(programs: &Path) -> Result<()> {
    copy(&build()?, &programs.join(FOLDER))
}

/// Replaces the folder `to` with a copy of a catalogue.
pub fn copy(catalogue: &Path, to: &Path) -> Result<()> {
    crate::dist::recreate(to)?;
    for file in fs::read_dir(catalogue).with_context(|| format!("could not read {}", catalogue.display()))? {
        let file = file?;
        fs::copy(file.path(), to.join(file.file_name()))?;
    }
    Ok(())
}
