//! `sendoff plugin index`: makes a folder of packages and recipes into a catalogue.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result};
use engine::ports::Clock as _;
use plugin_host::catalogue::{INDEX, Index};
use serde_json::{Value, json};

use crate::outcome::Outcome;

#[derive(Debug, clap::Args)]
pub struct Args {
    /// A folder with .sendoff-plugin files, and recipes as .json files
    #[arg(default_value = ".")]
    folder: PathBuf,
    /// The catalogue's name. Without it, the last one stays
    #[arg(long)]
    name: Option<String>,
}

pub fn write(Args { folder, name }: &Args) -> Result<Outcome> {
    let path = folder.join(INDEX);
    let last = fs::read(&path).ok().and_then(|bytes| serde_json::from_slice::<Index>(&bytes).ok());
    // the time keeps it growing even if the folder is built from nothing
    let now = adapters::SystemClock.now().as_second().unsigned_abs();
    let serial = last.as_ref().map_or(0, |last| last.serial.saturating_add(1)).max(now);
    let mut index = Index::new(name.as_deref().or(last.as_ref().map(|last| &*last.name)).unwrap_or("Plug-ins"), serial);
    let files = fs::read_dir(folder).with_context(|| folder.display().to_string())?;
    let mut files: Vec<PathBuf> = files.flatten().map(|file| file.path()).filter(|file| *file != path).collect();
    files.sort();
    for file in files {
        let read = || fs::read(&file).with_context(|| file.display().to_string());
        match file.extension().and_then(|extension| extension.to_str()) {
            Some(plugin_host::EXTENSION) => {
                let name = file.file_name().unwrap_or_default().to_string_lossy();
                index.add(&name, &read()?).with_context(|| file.display().to_string())?;
            }
            Some("json") => {
                let json: Value = serde_json::from_slice(&read()?).with_context(|| file.display().to_string())?;
                index.recipes.extend(Some(json).filter(|json| json.get("sendoff_recipe").is_some()));
            }
            _ => {}
        }
    }
    fs::write(&path, format!("{:#}\n", json!(index))).with_context(|| path.display().to_string())?;
    let (plugins, recipes, path) = (index.entries().len(), index.recipes.len(), path.display());
    Ok(Outcome::Reply(format!("Plug-ins: {plugins}, recipes: {recipes}. Now sign the index: minisign -Sm {path}")))
}
