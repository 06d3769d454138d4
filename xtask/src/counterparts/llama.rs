//! A real `llama-server` from conda-forge, and a real language model small enough for tests.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};

use super::{folder, from_conda, gguf, once};
use crate::process::{note, on_path, run};

const FILES: [&str; 4] = ["config.json", "tokenizer.json", "tokenizer_config.json", "model.safetensors"];

pub(super) fn install(source: &Path) -> Result<()> {
    let (server, model) = (folder().join("llama"), folder().join("llama-model"));
    if !on_path("micromamba") && !server.join("bin/llama-server").exists() {
        note(
            "micromamba is missing, so the tests with a real AI model are skipped. To run them, install it: https://mamba.readthedocs.io",
        );
        return Ok(());
    }
    let packages = fs::read_to_string(source.join("packages.txt"))?;
    from_conda(&server, &packages, "llama-server")?;
    let pinned = fs::read_to_string(source.join("model.txt"))?;
    let (name, revision) = pinned.trim().split_once(' ').context("model.txt has a name and a revision")?;
    once(&model, &pinned, name, || {
        for file in FILES {
            let mut curl = Command::new("curl");
            curl.args(["--fail", "--silent", "--show-error", "--location", "--retry", "3", "--output"])
                .arg(model.join(file));
            run(curl.arg(format!("https://huggingface.co/{name}/resolve/{revision}/{file}")))?;
        }
        gguf::convert(&model, &model.join("SmolLM2-135M-Instruct.gguf"))?;
        Ok(fs::remove_file(model.join("model.safetensors"))?)
    })
}
