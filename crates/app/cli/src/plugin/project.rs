//! Reads and builds an author's project.

use std::path::PathBuf;
use std::process::Stdio;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

const TARGET: &str = "wasm32-unknown-unknown";

#[derive(Debug, clap::Args)]
pub struct Project {
    /// The folder with plugin.toml
    #[arg(default_value = ".")]
    pub folder: PathBuf,
    /// Use this WebAssembly module instead of running cargo
    #[arg(long, value_name = "FILE")]
    module: Option<PathBuf>,
}

impl Project {
    pub fn read(&self, name: &str) -> Result<String> {
        let path = self.folder.join(name);
        std::fs::read_to_string(&path).with_context(|| format!("Couldn't read {}", path.display()))
    }

    /// Checked here, so that a mistake shows before the build.
    pub fn manifest(&self) -> Result<String> {
        let text = self.read("plugin.toml")?;
        plugin_host::parse_manifest(&text)?;
        Ok(text)
    }

    pub fn module(&self) -> Result<Vec<u8>> {
        let path = self.module.clone().map_or_else(|| self.build(), Ok)?;
        std::fs::read(&path).with_context(|| format!("Couldn't read {}", path.display()))
    }

    fn build(&self) -> Result<PathBuf> {
        let built = subprocess::command("cargo")
            .args(["build", "--release", "--target", TARGET, "--message-format", "json-render-diagnostics"])
            .args(["--manifest-path", "Cargo.toml"])
            .current_dir(&self.folder)
            .env_remove("SENDOFF_PASSPHRASE")
            .stderr(Stdio::inherit())
            .output()
            .context("Couldn't start cargo. Install Rust from https://rustup.rs")?;
        ensure!(
            built.status.success(),
            "The build failed. If the target is missing, run `rustup target add {TARGET}`."
        );
        let module = |message: &str| {
            let message: Value = serde_json::from_str(message).ok()?;
            let mut files = message.get("filenames")?.as_array()?.iter().filter_map(Value::as_str);
            files.find(|file| file.ends_with(".wasm")).map(PathBuf::from)
        };
        let module = String::from_utf8_lossy(&built.stdout).lines().rev().find_map(module);
        module.context("The build made no module. Cargo.toml needs `crate-type = [\"cdylib\"]` under [lib].")
    }
}
