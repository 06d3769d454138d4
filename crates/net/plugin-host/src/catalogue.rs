//! A catalogue: `index.json`, its minisign signature, and the packages beside them. No I/O.

use minisign_verify::{PublicKey, Signature};
use semver::Version;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

use crate::{Manifest, PackageError, Plugin};

pub const INDEX: &str = "index.json";
pub const INDEX_BYTES: usize = 4 * 1024 * 1024;
const FORMAT: u32 = 1;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Index {
    sendoff_catalogue: u32,
    pub name: String,
    /// Grows with every edition, so that an older one can be refused.
    pub serial: u64,
    /// Read one by one, so that a plug-in for a newer Sendoff doesn't hide the others.
    #[serde(default)]
    plugins: Vec<Value>,
    /// Recipe files, each with an optional `description`.
    #[serde(default)]
    pub recipes: Vec<Value>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// A file name in the index's folder.
    pub file: String,
    pub sha256: String,
    pub manifest: Manifest,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IndexError {
    WrongSignature,
    Unreadable,
}

impl Index {
    pub fn new(name: &str, serial: u64) -> Self {
        Self { sendoff_catalogue: FORMAT, name: name.to_owned(), serial, plugins: Vec::new(), recipes: Vec::new() }
    }

    /// Nothing is parsed before the signature has been checked.
    ///
    /// # Errors
    /// The key didn't sign these bytes, or they aren't an index.
    pub fn verify(index: &[u8], signature: &[u8], key: &str) -> Result<Self, IndexError> {
        Signature::decode(&String::from_utf8_lossy(signature))
            .and_then(|signature| PublicKey::from_base64(key)?.verify(index, &signature, false))
            .map_err(|_| IndexError::WrongSignature)?;
        let read = serde_json::from_slice::<Self>(index).ok();
        read.filter(|index| index.sendoff_catalogue == FORMAT).ok_or(IndexError::Unreadable)
    }

    /// # Errors
    /// The package couldn't be installed.
    pub fn add(&mut self, file: &str, package: &[u8]) -> Result<(), PackageError> {
        let manifest = Plugin::from_package(package)?.manifest().clone();
        self.plugins.push(json!(Entry { file: file.to_owned(), sha256: sha256(package), manifest }));
        Ok(())
    }

    /// The newest version of each plug-in that this build can run.
    pub fn entries(&self) -> Vec<Entry> {
        let read = self.plugins.iter().filter_map(|entry| Entry::deserialize(entry).ok());
        let mut entries: Vec<Entry> = read.filter(|entry| crate::validate(&entry.manifest).is_ok()).collect();
        entries.sort_by_cached_key(|entry| (entry.manifest.id.clone(), std::cmp::Reverse(version(&entry.manifest))));
        entries.dedup_by(|one, other| one.manifest.id == other.manifest.id);
        entries
    }
}

/// The key in a pasted text: the key alone, or the whole of `minisign.pub`.
pub fn public_key(text: &str) -> Option<&str> {
    text.split_whitespace().next_back().filter(|key| PublicKey::from_base64(key).is_ok())
}

/// For comparing. `None` only for a manifest that wasn't validated.
pub fn version(manifest: &Manifest) -> Option<Version> {
    manifest.version.parse().ok()
}

/// In lower-case hex.
pub fn sha256(package: &[u8]) -> String {
    hex::encode(Sha256::digest(package))
}
