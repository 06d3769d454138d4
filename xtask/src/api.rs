//! `cargo xtask api`: fails if a public Rust item of the last release is gone or has changed.
//!
//! `rustdoc` gets both versions' JSON, `surface` lists and compares their items, and `signature` writes a type as text.
//! cargo-semver-checks isn't used, because it doesn't compare types or follow re-exports between crates.

mod rustdoc;
mod signature;
mod surface;
#[cfg(test)]
mod tests;

pub use rustdoc::as_compiler_wrapper;

use crate::process::{cargo_target, note, root, run, step};
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::Path;
use std::process::Command;
use surface::Surface;

/// The commit of the last release, 0.4.0.
const RELEASE: &str = "c01f0edf";

pub fn check() -> Result<()> {
    let folder = cargo_target()?.join("api");
    let source = folder.join(RELEASE).join("source");
    if !source.exists() {
        export(&source).with_context(|| format!("could not read commit {RELEASE}; a shallow clone may lack it"))?;
    }
    step(&format!("public items of the release {RELEASE}"));
    let released = Surface::of(&rustdoc::read(&source, &folder.join(RELEASE))?, None);
    step("public items of the work tree");
    crate::texts::prepare()?;
    let current = Surface::of(&rustdoc::read(&root(), &folder.join("current"))?, Some(&released));

    let breaks = released.breaks(&current);
    for line in &breaks {
        println!("{line}");
    }
    ensure!(breaks.is_empty(), "changes that break code written against {RELEASE}: {}", breaks.len());
    note(&format!("all {} released items are unchanged", released.count()));
    Ok(())
}

/// Whether programs may rely on a library's items. The engine's inner crates count only where `engine` re-exports them.
fn is_promised(crate_name: &str) -> bool {
    !crate_name.starts_with("engine_")
}

/// Writes the release's files to `source`. It uses an index of its own, so the repository doesn't change.
fn export(source: &Path) -> Result<()> {
    let parent = source.parent().context("the target folder has no path")?;
    fs::create_dir_all(parent)?;
    let scratch = tempfile::tempdir_in(parent)?;
    let git = |args: &[&str]| {
        run(Command::new("git").current_dir(root()).env("GIT_INDEX_FILE", scratch.path().join("index")).args(args))
    };
    let files = scratch.path().join("files");
    git(&["read-tree", RELEASE])?;
    git(&["checkout-index", "--all", &format!("--prefix={}/", files.display())])?;
    Ok(fs::rename(files, source)?)
}
