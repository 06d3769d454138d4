//! The vault's file is stored more than once, with a checksum that says which copy to trust.

use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use super::{COPY, File, Vault, VaultError, opens};

/// Every workspace has this one. [`COPY`] can't take its place, because it also marks a workspace as encrypted.
const SPARE: &str = "vault.spare.json";

#[derive(Serialize, Deserialize)]
struct Stored {
    #[serde(flatten)]
    file: File,
    /// Version 0.3.0 and earlier wrote none.
    checksum: Option<String>,
}

impl Stored {
    fn is_intact(&self) -> bool {
        self.checksum.as_ref().is_none_or(|stored| *stored == checksum(&self.file))
    }
}

/// Covers the fields that this version knows, so a new field needs a new `version`.
fn checksum(file: &File) -> String {
    encryption::hex(&Sha256::digest(serde_json::to_vec(file).unwrap_or_default()))
}

fn paths(main: &Path) -> [PathBuf; 3] {
    [main.to_owned(), main.with_file_name(COPY), main.with_file_name(SPARE)]
}

pub(super) fn write_file(path: &Path, file: &File) -> Result<(), VaultError> {
    let stored = Stored { file: file.clone(), checksum: Some(checksum(file)) };
    Ok(crate::files::replace(path, &serde_json::to_vec_pretty(&stored).map_err(|_| VaultError::Damaged)?)?)
}

fn parse(path: &Path) -> Result<Option<Stored>, VaultError> {
    match std::fs::read(path) {
        Ok(bytes) => {
            let stored: Stored = serde_json::from_slice(&bytes).map_err(|_| VaultError::Damaged)?;
            if stored.file.version == 1 { Ok(Some(stored)) } else { Err(VaultError::Damaged) }
        }
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(error.into()),
    }
}

/// The first intact copy. If there is none, an altered one may still open with one of its keys.
pub(super) fn read_file(main: &Path) -> Result<Option<File>, VaultError> {
    let (mut altered, mut failure) = (None, None);
    for path in paths(main) {
        match parse(&path) {
            Ok(Some(stored)) if stored.is_intact() => return Ok(Some(stored.file)),
            Ok(stored) => altered = altered.or(stored),
            Err(error) => failure = failure.or(Some(error)),
        }
    }
    match (altered, failure) {
        (None, Some(error)) => Err(error),
        (altered, _) => Ok(altered.map(|stored| stored.file)),
    }
}

impl Vault {
    /// The change has already taken effect, so this can't fail it. The next unlock tries again.
    pub(super) fn write_spare(&self, file: &File) {
        let spare = self.path.with_file_name(SPARE);
        if let Err(error) = write_file(&spare, file) {
            tracing::warn!(%error, "the vault's spare file was not written");
            // it must not keep an old passphrase
            std::fs::remove_file(spare).ok();
        }
    }

    fn copies_to_repair(&self, file: &File) -> Vec<PathBuf> {
        let wanted = checksum(file);
        let needs_repair = |path: &PathBuf| match parse(path) {
            Ok(Some(stored)) if checksum(&stored.file) == wanted => stored.checksum.as_ref() != Some(&wanted),
            // if another workspace's vault.json was put here, an intact copy is the only way back
            Ok(Some(stored)) => !stored.is_intact() || path.ends_with(SPARE),
            Ok(None) => !path.ends_with(COPY),
            Err(error) => matches!(error, VaultError::Damaged),
        };
        paths(&self.path).into_iter().filter(needs_repair).collect()
    }

    /// Rewrites missing and damaged copies from the one that opened the vault.
    pub(super) fn repair_copies(&self) -> Result<(), VaultError> {
        if self.copies_to_repair(&self.file()?).is_empty() {
            return Ok(());
        }
        let _one = self.change()?;
        let file = self.file()?;
        if !opens(&*self.key()?, &file) {
            return Err(VaultError::WrongKey);
        }
        self.copies_to_repair(&file).iter().try_for_each(|path| write_file(path, &file))
    }
}
