//! Reads and checks the Fluent files in `locales/`, for the `texts!` macro and for `cargo xtask`. It isn't shipped.

mod file;
mod usage;

use std::path::Path;
use std::{fs, io};

pub use file::{Kind, Message, Variable, check_translation, read_english};

/// The language that declares every message and its variables.
pub const ENGLISH: &str = "en";
/// The languages that must have every message.
pub const COMPLETE: [&str; 2] = [ENGLISH, "de"];

/// The names in a folder, sorted and without hidden ones: the languages in `locales/`, or a language's files.
pub fn names_in(folder: &Path) -> io::Result<Vec<String>> {
    let names = fs::read_dir(folder)?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned()));
    let mut names = names.collect::<io::Result<Vec<_>>>()?;
    names.retain(|name| !name.starts_with('.'));
    names.sort();
    Ok(names)
}

/// The text of a Fluent file, or `None` if there is no such file.
pub fn read(path: &Path) -> Result<Option<String>, String> {
    match fs::read_to_string(path) {
        Ok(text) => Ok(Some(text)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) if error.kind() == io::ErrorKind::InvalidData => Err("save the file as UTF-8".to_owned()),
        Err(error) => Err(error.to_string()),
    }
}
