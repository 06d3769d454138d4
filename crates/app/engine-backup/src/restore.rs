//! Rebuilds a snapshot in a staging folder, for a restore or a test. The workspace changes only once all of it is checked.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use contract::ApiError;
use contract::backup::{BackupProblem, BackupSnapshot, BackupTask, RestoreWorkspace};
use encryption::{Files, Key, Mode};
use engine_core::engine::Engine;
use engine_core::errors::{self, internal, storage, storage_io};
use engine_core::files::remove_workspace;
use engine_core::host::{Host, WELCOMED};
use engine_core::publisher::restored;
use engine_core::vault::{Vault, VaultError, protect};
use store::{DumpLoader, OpenError, Store};

use super::location::Location;
use super::repository::{Chunk, Repository, Snapshot, SnapshotId};
use super::task::Task;
use super::{blocking, failure, schedule, swap};

/// Deleted when it is dropped.
struct Staging(PathBuf);

impl Staging {
    fn create(own: &Engine) -> Result<Self, ApiError> {
        let path = own.folder.join(swap::STAGING);
        remove_workspace(&path).ok();
        std::fs::create_dir(&path).map_err(|error| storage_io(&error))?;
        Ok(Self(path))
    }
}

impl Drop for Staging {
    fn drop(&mut self) {
        remove_workspace(&self.0).ok();
    }
}

struct Rebuild<'a> {
    repository: &'a Repository,
    task: &'a Task<'a>,
    staging: &'a Path,
    key: Option<Key>,
}

impl Rebuild<'_> {
    async fn read(&self, chunk: &Chunk) -> Result<Vec<u8>, ApiError> {
        fail::fail_point!("restore-read");
        self.task.advance(chunk.1);
        self.repository.get(chunk.name()).await
    }

    async fn databases(&self, id: SnapshotId, snapshot: &Snapshot) -> Result<(), ApiError> {
        let location = &self.repository.location;
        let failed = |error: OpenError| match error {
            OpenError::NewerSchema { .. } => location.fail(BackupProblem::Newer),
            OpenError::Corrupt(_) => location.fail(BackupProblem::Damaged).with_detail(error.to_string()),
            _ => errors::open(&error),
        };
        self.task.set_total(snapshot.bytes());
        for (name, chunks) in &snapshot.databases {
            let folder = self.staging.join(name);
            let mut loader = DumpLoader::create(&folder, self.key.as_ref()).await.map_err(failed)?;
            for chunk in chunks {
                loader.load(&self.read(chunk).await?).await.map_err(|error| storage(&error))?;
            }
            loader.finish().await.map_err(failed)?;
            let store =
                Box::pin(Store::open_with_key(&folder, location.own.now(), self.key.as_ref())).await.map_err(failed)?;
            store.verify().await.map_err(failed)?;
            if name.is_empty() {
                store.put_setting(WELCOMED, &true.into()).await.map_err(|error| storage(&error))?;
                restored::begin(&store, id.at, true, location.own.now()).await?;
            }
            store.close().await;
        }
        Ok(())
    }

    async fn file(&self, name: &str, chunks: &[Chunk]) -> Result<(), ApiError> {
        let (files, path) =
            (Files::new(self.key.clone().map_or(Mode::Plain, Mode::Encrypted)), self.staging.join(name));
        let (sender, mut receiver) = tokio::sync::mpsc::channel::<Vec<u8>>(1);
        let write = blocking(move || {
            files.write_with(&path, |file| {
                std::iter::from_fn(|| receiver.blocking_recv()).try_for_each(|bytes| file.write_all(&bytes))
            })
        });
        let read = async move {
            for chunk in chunks {
                if sender.send(self.read(chunk).await?).await.is_err() {
                    break;
                }
            }
            Ok::<_, ApiError>(())
        };
        let (read, written) = futures::future::join(read, write).await;
        read.and(written)?.map_err(|error| storage_io(&error))
    }
}

/// Rebuilds the latest snapshot's databases under a throwaway key, and decrypts its files without writing them.
pub(super) async fn test(repository: &Repository, task: &Task<'_>) -> Result<BackupSnapshot, ApiError> {
    let id = repository.snapshots().pop().ok_or_else(|| repository.location.fail(BackupProblem::NoBackup))?;
    repository.key_file().await?;
    let snapshot = repository.snapshot(id).await?;
    repository.require_all(&snapshot)?;
    let (staging, key) =
        (Staging::create(&repository.location.own)?, Key::generate().map_err(|error| internal(&error))?);
    let rebuild = Rebuild { repository, task, staging: &staging.0, key: Some(key) };
    rebuild.databases(id, &snapshot).await?;
    for file in snapshot.files.values() {
        for chunk in &file.chunks {
            rebuild.read(chunk).await?;
        }
    }
    Ok(repository.describe(id))
}

/// Newest first: by number within a repository, and repositories by their latest snapshot.
pub(super) fn snapshots(repositories: &[Repository]) -> Vec<(&Repository, SnapshotId)> {
    let mut sorted: Vec<_> = repositories.iter().map(|repository| (repository, repository.snapshots())).collect();
    sorted.sort_by_key(|(_, ids)| ids.last().map(|id| id.at));
    sorted.into_iter().flat_map(|(repository, ids)| ids.into_iter().map(move |id| (repository, id))).rev().collect()
}

async fn stage(
    location: &Location,
    command: RestoreWorkspace,
    task: &Task<'_>,
    staging: &Path,
) -> Result<(BackupSnapshot, Vault), ApiError> {
    let repositories = Repository::find(location, &command.recovery_key.0).await?;
    let chosen = snapshots(&repositories).into_iter().find(|(repository, id)| {
        command.snapshot.as_ref().is_none_or(|wanted| *wanted == repository.describe(*id).snapshot)
    });
    let (repository, id) = chosen.ok_or_else(|| location.fail(BackupProblem::NoBackup))?;
    let (key_file, snapshot) = (repository.key_file().await?, repository.snapshot(id).await?);
    repository.require_all(&snapshot)?;

    let ports = &location.own.ports;
    let vault = Vault::load(staging, Arc::clone(&ports.keyring), Arc::clone(&ports.entropy)).map_err(errors::vault)?;
    let opened = blocking(move || {
        vault.restore(&key_file, &command.recovery_key.0, command.protection.map(protect)).map(|()| vault)
    });
    let vault = opened.await?.map_err(|error| match error {
        VaultError::WrongKey => location.fail(BackupProblem::WrongKey),
        error => errors::vault(error),
    })?;
    let is_encrypted = snapshot.encrypted || location.own.is_encrypted();
    let key = is_encrypted.then(|| vault.workspace_key()).transpose().map_err(errors::vault)?;
    let rebuild = Rebuild { repository, task, staging, key };
    rebuild.databases(id, &snapshot).await?;
    for (name, file) in &snapshot.files {
        rebuild.file(name, &file.chunks).await?;
    }
    if is_encrypted {
        engine_core::at_rest::mark_encrypted(staging, &vault)?;
    }
    Ok((repository.describe(id), vault))
}

async fn require_empty(host: &Host) -> Result<(), ApiError> {
    let own = host.teams().own();
    if own.store.has_content().await.map_err(|error| storage(&error))? || !host.teams().teams().await?.is_empty() {
        return Err(failure(own, BackupProblem::NotEmpty));
    }
    Ok(())
}

pub(super) async fn restore(
    host: &Host,
    location: Location,
    command: RestoreWorkspace,
) -> Result<BackupSnapshot, ApiError> {
    let own = &*location.own;
    require_empty(host).await?;
    let task = Task::begin(own, BackupTask::Restore)?;
    let staging = Staging::create(own)?;
    let (restored, vault) = task.run(Box::pin(stage(&location, command, &task, &staging.0))).await?;
    let only_process = own.store.exclusive().await.map_err(|error| errors::open(&error))?;
    require_empty(host).await?;
    swap::commit(&own.folder, own.now()).map_err(|error| storage_io(&error))?;
    drop((only_process, staging, task));
    let host = host.reopen(&vault).await?;
    // the drive may have another path on this computer, and the bucket other keys
    if let Err(error) = schedule::save_location(host.teams().own(), &location).await {
        tracing::warn!(error.code = ?error.code, "the backup location was not saved after a restore");
    }
    Ok(restored)
}
