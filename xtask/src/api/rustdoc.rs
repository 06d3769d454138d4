//! Gets rustdoc's JSON for each library of a workspace.
//!
//! `cargo doc` would check every dependency again. So this runs `cargo build`, which finds them compiled by the development
//! build, with this program as the compiler's wrapper for our own crates. The wrapper generates no code, and runs rustdoc with
//! the compiler's arguments. Cargo keeps each wrapper's output apart, and repeats only what has changed.

use crate::process::{cargo, cargo_dev, cargo_target, output, run};
use anyhow::{Context, Result, ensure};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

/// Under this file name, xtask is the wrapper.
const WRAPPER: &str = "api-wrapper";
/// The libraries that macros or build scripts run, and which therefore need their code.
const RUN_WHILE_BUILDING: [&str; 1] = ["locale_source"];
/// The simulator's injected faults aren't part of a release.
const TEST_FEATURE: &str = "feature=\"planted\"";
/// The compiler's options that rustdoc needs too. Each has a value.
const SHARED_OPTIONS: [&str; 5] = ["--crate-name", "--crate-type", "--cfg", "--extern", "-L"];

/// The parts of rustdoc's JSON that are compared. Ids count within one crate.
#[derive(Debug, Serialize, Deserialize)]
pub struct Crate {
    pub root: u64,
    pub index: BTreeMap<u64, Item>,
    pub paths: BTreeMap<u64, Definition>,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct Item {
    pub name: Option<String>,
    pub attrs: Vec<Value>,
    /// An object with one key, the item's kind.
    pub inner: Value,
}

/// Where an item is defined, private modules included. Every crate that mentions the item says the same.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Definition {
    pub path: Vec<String>,
    pub kind: String,
}

/// Every library of the workspace in `source`, except for test support. `folder` is where its wrapper is kept.
pub fn read(source: &Path, folder: &Path) -> Result<Vec<Crate>> {
    fs::create_dir_all(folder)?;
    let wrapper = folder.join(format!("{WRAPPER}{EXE_SUFFIX}"));
    fs::copy(std::env::current_exe()?, &wrapper).context("could not copy xtask; is another check running?")?;

    let (libraries, target, mut build) = (libraries(source)?, cargo_target()?, cargo_dev("build"));
    build.args(["--lib", "--manifest-path"]).arg(source.join("Cargo.toml"));
    build.args(libraries.iter().map(|library| format!("--package={}", library.name)));
    run(build.env("RUSTC_WORKSPACE_WRAPPER", wrapper).env("CARGO_TARGET_DIR", &target))?;
    let out = target.join("debug/deps");
    libraries.iter().map(|library| parse(&stored(&out, folder, &library.name))).collect()
}

/// A package's JSON is stored with the compiler's output, so that it lasts as long as cargo considers the package built.
fn stored(out: &Path, folder: &Path, package: &str) -> PathBuf {
    out.join(format!("api-{}-{package}.json", folder.file_name().unwrap_or_default().display()))
}

#[derive(Deserialize)]
struct Package {
    name: String,
    manifest_path: PathBuf,
    targets: Vec<Target>,
}

#[derive(Deserialize)]
struct Target {
    kind: Vec<String>,
}

fn libraries(source: &Path) -> Result<Vec<Package>> {
    #[derive(Deserialize)]
    struct Metadata {
        workspace_root: PathBuf,
        packages: Vec<Package>,
    }
    let mut metadata = cargo();
    metadata.args(["metadata", "--no-deps", "--format-version=1", "--manifest-path"]).arg(source.join("Cargo.toml"));
    let Metadata { workspace_root, mut packages } = serde_json::from_str(&output(&mut metadata)?)?;
    packages.retain(|package| {
        let mut kinds = package.targets.iter().flat_map(|target| &target.kind);
        kinds.any(|kind| kind == "lib" || kind == "proc-macro")
            && !package.manifest_path.starts_with(workspace_root.join("tests"))
    });
    Ok(packages)
}

fn parse(file: &Path) -> Result<Crate> {
    let bytes = fs::read(file).with_context(|| format!("could not read {}", file.display()))?;
    serde_json::from_slice(&bytes).with_context(|| format!("{} has an unknown format", file.display()))
}

/// Does the wrapper's work if cargo started this program as one.
pub fn as_compiler_wrapper() -> Option<Result<ExitCode>> {
    let program = std::env::current_exe().ok().filter(|path| path.file_stem().is_some_and(|name| name == WRAPPER))?;
    Some(compile(program.parent()?, std::env::args().skip(1).collect()))
}

/// `args` begins with the compiler's path.
fn compile(folder: &Path, mut args: Vec<String>) -> Result<ExitCode> {
    ensure!(!args.is_empty(), "cargo starts this program for `cargo xtask api`");
    let mut rustc = Command::new(args.remove(0));
    if let Some(at) = args.windows(2).position(|pair| pair == ["--cfg", TEST_FEATURE]) {
        args.drain(at..at + 2);
    }
    let value = |option: &str| args.iter().skip_while(|arg| *arg != option).nth(1).map(String::as_str);
    let suffix = args.iter().find_map(|arg| arg.strip_prefix("extra-filename="));
    let (Some(name), Some(kind @ ("lib" | "proc-macro")), Some(out), Some(suffix)) =
        (value("--crate-name"), value("--crate-type"), value("--out-dir"), suffix)
    else {
        return Ok(exit_code(rustc.args(&args).status()?.success()));
    };
    let needs_code = kind == "proc-macro" || RUN_WHILE_BUILDING.contains(&name);
    for arg in &args {
        rustc.arg(if arg.starts_with("--emit=") && !needs_code { "--emit=dep-info,metadata" } else { arg });
    }
    if !rustc.arg("--cap-lints=allow").status()?.success() {
        return Ok(ExitCode::FAILURE);
    }
    let json = tempfile::NamedTempFile::new_in(out)?;
    fs::write(&json, serde_json::to_vec(&document(name, &args)?)?)?;
    json.persist(stored(Path::new(out), folder, &std::env::var("CARGO_PKG_NAME")?))?;
    if !needs_code {
        // cargo needs this file to consider the crate built, and the compiler ignores an empty one
        fs::write(Path::new(out).join(format!("lib{name}{suffix}.rlib")), "")?;
    }
    Ok(ExitCode::SUCCESS)
}

fn exit_code(success: bool) -> ExitCode {
    if success { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Runs rustdoc on the crate that the compiler got these arguments for.
pub fn document(name: &str, compiler_args: &[String]) -> Result<Crate> {
    let (mut rustdoc, out) = (Command::new("rustdoc"), tempfile::tempdir()?);
    let mut args = compiler_args.iter();
    while let Some(arg) = args.next() {
        if SHARED_OPTIONS.contains(&arg.as_str()) {
            rustdoc.arg(arg).args(args.next());
        } else if arg.starts_with("--edition=") || arg.ends_with(".rs") {
            rustdoc.arg(arg);
        }
    }
    // JSON is an unstable output format. Cargo mustn't see the variable, or it would rebuild dependencies.
    rustdoc.env("RUSTC_BOOTSTRAP", "1").args(["-Zunstable-options", "--output-format=json"]);
    run(rustdoc.args(["--document-hidden-items", "--cap-lints=allow", "--out-dir"]).arg(out.path()))?;
    let mut documented = parse(&out.path().join(format!("{name}.json")))?;
    // most of the file, and they follow from the other items
    documented.index.retain(|_, item| item.inner.pointer("/impl/blanket_impl").is_none_or(Value::is_null));
    Ok(documented)
}
