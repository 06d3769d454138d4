//! One computer's backups of one workspace: a key file, snapshots and chunks.

use std::collections::BTreeMap;
use std::path::{Component, Path};

use contract::ApiError;
use contract::backup::{BackupProblem, BackupSnapshot};
use encryption::Key;
use engine_core::errors::{internal, vault};
use engine_core::vault::{BackupKeyFile, VaultError};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use super::location::Location;
use super::problem::if_intact;
use super::{blocking, hex};

const FORMAT: u32 = 1;
/// The nonce and the tag of an encrypted object.
const OVERHEAD: u64 = 40;

/// The keyed hash of its content, and its length.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Chunk(pub String, pub u64);

impl Chunk {
    pub(super) fn name(&self) -> String {
        format!("data/{}/{}", self.0.get(..2).unwrap_or_default(), self.0)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct FileEntry {
    /// The size and modification time on disk. While they stay the same, the file isn't read again.
    pub stamp: (u64, Option<Timestamp>),
    pub chunks: Vec<Chunk>,
}

/// Paths are relative to the workspace's folder, with forward slashes.
#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Snapshot {
    pub encrypted: bool,
    /// By folder. The personal workspace's is the empty path.
    pub databases: BTreeMap<String, Vec<Chunk>>,
    pub files: BTreeMap<String, FileEntry>,
}

impl Snapshot {
    pub(super) fn chunks(&self) -> impl Iterator<Item = &Chunk> {
        self.databases.values().flatten().chain(self.files.values().flat_map(|file| &file.chunks))
    }

    pub(super) fn bytes(&self) -> u64 {
        self.chunks().map(|chunk| chunk.1).sum()
    }

    fn is_valid(&self) -> bool {
        let stays_inside =
            |path: &String| Path::new(path).components().all(|part| matches!(part, Component::Normal(_)));
        self.databases.contains_key("") && self.databases.keys().chain(self.files.keys()).all(stays_inside)
    }
}

/// Numbered, so that their order doesn't depend on the clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct SnapshotId {
    pub number: u32,
    pub at: Timestamp,
}

impl SnapshotId {
    pub(super) fn name(self) -> String {
        format!("snapshots/{:08}-{}", self.number, self.at.as_second())
    }

    fn parse(name: &str) -> Option<Self> {
        let (number, second) = name.strip_prefix("snapshots/")?.split_once('-')?;
        Some(Self { number: number.parse().ok()?, at: Timestamp::from_second(second.parse().ok()?).ok()? })
    }
}

/// The checksum tells damage from a wrong key.
fn write_key_file(json: &str) -> String {
    let body = format!("{FORMAT}\n{json}");
    format!("{}\n{body}", hex(&Sha256::digest(&body)))
}

fn read_key_file(bytes: &[u8]) -> Result<&str, BackupProblem> {
    let parts = std::str::from_utf8(bytes).ok().and_then(|text| text.split_once('\n'));
    let intact = parts.filter(|(checksum, body)| *checksum == hex(&Sha256::digest(body)));
    let (format, json) = intact.and_then(|(_, body)| body.split_once('\n')).ok_or(BackupProblem::Damaged)?;
    if format.parse() == Ok(FORMAT) { Ok(json) } else { Err(BackupProblem::Newer) }
}

async fn key_file(location: &Location, id: &str) -> Result<BackupKeyFile, ApiError> {
    let bytes = location.get(&format!("{id}/key")).await?;
    let json = read_key_file(&bytes).map_err(|problem| location.fail(problem))?;
    serde_json::from_str(json).map_err(|_| location.fail(BackupProblem::Damaged))
}

pub(super) struct Repository {
    pub location: Location,
    id: String,
    pub key: Key,
    /// What the location really has, with sizes. There is no index that could disagree with it.
    pub objects: BTreeMap<String, u64>,
    pub bytes_written: u64,
}

impl Repository {
    /// This installation's repository. No other computer writes to it, so pruning needs no lock at the location.
    pub(super) async fn open(location: Location, installation: &str) -> Result<Self, ApiError> {
        let own = &location.own;
        let key = own.vault.backup_key().map_err(vault)?;
        // a copied workspace folder gets its own
        let name = format!("{installation} {}", own.folder.canonicalize().unwrap_or_default().display());
        let mut id = hex(&key.derive("sendoff backup repository").keyed_hash(name.as_bytes()));
        id.truncate(16);
        let mut repository = Self { location, id, key, objects: BTreeMap::new(), bytes_written: 0 };
        repository.reload().await?;
        Ok(repository)
    }

    /// The repositories with snapshots that a recovery key opens.
    pub(super) async fn find(location: &Location, recovery_key: &str) -> Result<Vec<Self>, ApiError> {
        let (mut found, mut reason) = (Vec::new(), location.fail(BackupProblem::NoBackup));
        if location.is_unused_folder() {
            return Err(reason);
        }
        let mut all = BTreeMap::<String, BTreeMap<String, u64>>::new();
        for (name, size) in location.list("").await? {
            if let Some((id, rest)) = name.split_once('/') {
                all.entry(id.to_owned()).or_default().insert(rest.to_owned(), size);
            }
        }
        all.retain(|_, objects| objects.keys().any(|name| SnapshotId::parse(name).is_some()));
        let mut closed = Vec::new();
        for (id, objects) in all {
            match key_file(location, &id).await.map(|file| file.open(recovery_key)) {
                Ok(Ok(key)) => {
                    found.push(Self { location: location.clone(), id, key, objects, bytes_written: 0 });
                    continue;
                }
                Ok(Err(VaultError::WrongKey)) => reason = location.fail(BackupProblem::WrongKey),
                Ok(Err(error)) => return Err(vault(error)),
                Err(error) => reason = error,
            }
            closed.push((id, objects));
        }
        let Some(key) = found.first().map(|first| first.key.clone()) else { return Err(reason) };
        // Another computer may have later backups of this workspace under a newer recovery key, or with a damaged key file. They
        // are listed too, so that an old backup is never restored as if it were the latest.
        for (id, objects) in closed {
            let other = Self { location: location.clone(), id, key: key.clone(), objects, bytes_written: 0 };
            if let Some(latest) = other.snapshots().pop()
                && if_intact(other.get(latest.name()).await)?.is_some()
            {
                found.push(other);
            }
        }
        Ok(found)
    }

    pub(super) async fn reload(&mut self) -> Result<(), ApiError> {
        self.objects = self.location.list(&format!("{}/", self.id)).await?;
        Ok(())
    }

    pub(super) async fn key_file(&self) -> Result<BackupKeyFile, ApiError> {
        key_file(&self.location, &self.id).await
    }

    /// Writes the key file if it is missing, damaged or outdated. Returns its fingerprint.
    pub(super) async fn update_key_file(&mut self) -> Result<String, ApiError> {
        let current = self.location.own.vault.backup_key_file().map_err(vault)?;
        let stored = if self.objects.contains_key("key") { if_intact(self.key_file().await)? } else { None };
        if stored.is_none_or(|stored| stored.fingerprint != current.fingerprint) {
            let json = serde_json::to_string(&current).map_err(|error| internal(&error))?;
            self.write("key".to_owned(), write_key_file(&json).into_bytes()).await?;
        }
        Ok(current.fingerprint)
    }

    /// Oldest first.
    pub(super) fn snapshots(&self) -> Vec<SnapshotId> {
        self.objects.keys().filter_map(|name| SnapshotId::parse(name)).collect()
    }

    pub(super) fn describe(&self, id: SnapshotId) -> BackupSnapshot {
        BackupSnapshot { snapshot: format!("{}-{}", self.id, id.number), at: id.at }
    }

    pub(super) async fn snapshot(&self, id: SnapshotId) -> Result<Snapshot, ApiError> {
        let snapshot = serde_json::from_slice(&self.get(id.name()).await?).ok();
        snapshot.filter(Snapshot::is_valid).ok_or_else(|| self.location.fail(BackupProblem::Damaged))
    }

    /// The size counts too: a drive that was pulled out can leave an empty or truncated file.
    pub(super) fn has(&self, chunk: &Chunk) -> bool {
        self.objects.get(&chunk.name()) == Some(&(chunk.1 + OVERHEAD))
    }

    pub(super) fn require_all(&self, snapshot: &Snapshot) -> Result<(), ApiError> {
        match snapshot.chunks().find(|chunk| !self.has(chunk)) {
            Some(chunk) => Err(self.location.fail(BackupProblem::Incomplete).with_detail(chunk.name())),
            None => Ok(()),
        }
    }

    pub(super) async fn get(&self, name: String) -> Result<Vec<u8>, ApiError> {
        let path = format!("{}/{name}", self.id);
        let (key, sealed) = (self.key.derive("sendoff backup data"), self.location.get(&path).await?);
        let opened = blocking(move || key.open(name.as_bytes(), &sealed)).await?;
        opened.map_err(|_| self.location.fail(BackupProblem::Damaged).with_detail(path))
    }

    /// The name is authenticated, so objects can't be swapped.
    pub(super) async fn put(&mut self, name: String, plain: Vec<u8>) -> Result<(), ApiError> {
        let (key, context) = (self.key.derive("sendoff backup data"), name.clone());
        let sealed = blocking(move || key.seal(context.as_bytes(), &plain)).await?;
        self.write(name, sealed.map_err(|error| internal(&error))?).await
    }

    async fn write(&mut self, name: String, bytes: Vec<u8>) -> Result<(), ApiError> {
        let size = bytes.len() as u64;
        self.location.put(&format!("{}/{name}", self.id), bytes).await?;
        self.objects.insert(name, size);
        self.bytes_written += size;
        fail::fail_point!("backup-written");
        Ok(())
    }

    pub(super) async fn delete(&self, name: &str) -> Result<(), ApiError> {
        self.location.delete(&format!("{}/{name}", self.id)).await?;
        fail::fail_point!("backup-pruned");
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_damage_to_a_key_file_is_noticed() {
        let file = write_key_file("{}").into_bytes();
        assert_eq!(read_key_file(&file), Ok("{}"));
        for at in 0..file.len() {
            let mut flipped = file.clone();
            flipped[at] ^= 1;
            assert_eq!([read_key_file(&flipped), read_key_file(&file[..at])], [Err(BackupProblem::Damaged); 2]);
        }
    }

    #[test]
    fn a_snapshot_cannot_write_outside_the_workspace() {
        for (path, is_valid) in [("teams/a", true), ("../a", false), ("/a", false), ("a/../../b", false)] {
            let databases = ["", path].map(|path| (path.to_owned(), Vec::new())).into();
            assert_eq!(Snapshot { databases, ..Snapshot::default() }.is_valid(), is_valid, "{path}");
        }
    }
}
