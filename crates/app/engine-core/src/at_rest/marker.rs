//! The file that says that a workspace needs its key. Without it, an encrypted database would look damaged.

use std::path::Path;

use contract::at_rest::EncryptionState;
use contract::{ApiError, Code};
use encryption::Key;
use serde::{Deserialize, Serialize};

use crate::errors::{self, internal, storage_io};
use crate::vault::{self, Vault};

const MARKER: &str = "encryption.json";

#[derive(Serialize, Deserialize)]
struct Marker {
    state: EncryptionState,
    /// Tells another workspace's vault from a damaged database.
    key_id: String,
}

fn read(folder: &Path) -> Option<Marker> {
    serde_json::from_slice(&std::fs::read(folder.join(MARKER)).ok()?).ok()
}

fn key_id(key: &Key) -> String {
    encryption::hex(&key.derive("sendoff key id").as_bytes()[..8])
}

/// A lost or damaged marker counts as an interrupted encryption, which writes it again.
pub fn state(folder: &Path) -> EncryptionState {
    match read(folder) {
        Some(marker) => marker.state,
        None if [MARKER, vault::COPY].iter().any(|name| folder.join(name).exists()) => EncryptionState::Encrypting,
        None => EncryptionState::Plain,
    }
}

/// Fails if the workspace was encrypted with another key.
pub fn check_key(folder: &Path, key: Option<&Key>) -> Result<(), ApiError> {
    match read(folder).zip(key) {
        Some((marker, key)) if marker.key_id != key_id(key) => Err(ApiError::new(
            Code::WrongKey,
            "The vault.json in this folder belongs to another workspace. Put the original back; vault.copy.json is a copy of it. \
             Nothing was changed.",
        )),
        _ => Ok(()),
    }
}

/// Marks a folder whose content was written encrypted.
pub fn mark_encrypted(folder: &Path, vault: &Vault) -> Result<(), ApiError> {
    write(folder, vault, EncryptionState::Encrypted)
}

pub(super) fn write(folder: &Path, vault: &Vault, state: EncryptionState) -> Result<(), ApiError> {
    if state == EncryptionState::Plain {
        let paths = [vault::COPY, MARKER].map(|name| folder.join(name));
        return paths
            .iter()
            .filter(|path| path.exists())
            .try_for_each(std::fs::remove_file)
            .map_err(|error| storage_io(&error));
    }
    vault.keep_copy().map_err(errors::vault)?;
    let marker = Marker { state, key_id: key_id(&vault.workspace_key().map_err(errors::vault)?) };
    let bytes = serde_json::to_vec(&marker).map_err(|error| internal(&error))?;
    crate::files::replace(&folder.join(MARKER), &bytes).map_err(|error| storage_io(&error))
}
