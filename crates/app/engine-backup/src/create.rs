//! Writes a snapshot: the databases, then the files that they refer to, and the snapshot itself last.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::backup::BackupMade;
use engine_core::engine::Engine;
use engine_core::errors::{internal, storage};
use engine_core::host::Host;

use crate::problem::if_intact;
use crate::repository::{Chunk, FileEntry, ONCE, Repository, Snapshot, SnapshotId, TWICE};
use crate::restore::{read_file, replaced_repositories};
use crate::task::Task;
use crate::workspace::{self, ChunkReader, Inventory, LocalFile};

pub(crate) struct Backup<'a> {
    pub repository: &'a mut Repository,
    pub task: &'a Task<'a>,
    /// A test found damage, so every stored chunk is read before it is reused.
    pub repair: bool,
    /// The workspace's files that were found damaged. They are read even if they look unchanged.
    pub suspects: &'a BTreeSet<String>,
}

impl Backup<'_> {
    /// Also returns the workspace's missing and damaged files.
    pub(super) async fn run(mut self, host: &Host) -> Result<(BackupMade, BTreeSet<String>), ApiError> {
        let (own, engines) = (host.teams().own(), workspace::engines(host));
        let (at, latest) = (own.now(), self.repository.snapshots().pop());
        let (previous_id, previous) = self.repository.latest().await?.unzip();
        let previous = previous.unwrap_or_default();
        let _keeping = engine_media::images::lock_removal(&own.folder).await?;
        let mut files = workspace::inventory(host).await?;
        let databases: u64 = engines.iter().map(|engine| engine.store.file_size()).sum();
        self.task.set_total(workspace::size(&files) + databases);
        files.retain(|path, _| !previous.files.contains_key(path));
        // databases are stored twice
        self.repository.location.require_room(workspace::size(&files) + 2 * databases)?;

        let mut snapshot = Snapshot {
            encrypted: own.is_encrypted(),
            computer: Some(host.computer().to_owned()),
            replaces: replaced_repositories(&own.store).await?,
            ..Snapshot::default()
        };
        for engine in &engines {
            snapshot.databases.insert(workspace::relative(&own.folder, &engine.folder), self.database(engine).await?);
        }
        snapshot.machine = Box::pin(self.machine(&previous)).await?;
        let mut faulty = Inventory::new();
        // listed again, for the files that were added meanwhile
        for (path, file) in workspace::inventory(host).await? {
            match self.file(&path, &file, previous.files.get(&path)).await? {
                Some(entry) => drop(snapshot.files.insert(path, entry)),
                None => drop(faulty.insert(path, file)),
            }
        }
        let mut wanted = workspace::to_report(&faulty, &previous);
        for team in host.teams().teams().await? {
            // an organisation whose database doesn't open may have work that its server lacks
            let folder = format!("teams/{}", team.organisation);
            if snapshot.databases.contains_key(&folder) {
                continue;
            }
            tracing::warn!(organisation = %team.organisation, "an organisation is not open, so its backup is not updated");
            if let Some(chunks) = previous.databases.get(&folder)
                && if_intact(self.keep_database(chunks).await)?.is_some()
            {
                wanted.extend(previous.files.keys().filter(|path| path.starts_with(&folder)).cloned());
                snapshot.databases.insert(folder, chunks.clone());
            }
        }
        self.keep_files(wanted, &mut snapshot).await?;
        let damaged = workspace::to_report(&faulty, &snapshot);
        faulty.retain(|path, file| damaged.contains(path) || (file.stamp.is_some() && file.name.is_some()));

        let repository = self.repository;
        let id = match latest {
            Some(id) if latest == previous_id && snapshot == previous => id,
            _ => {
                repository.reload().await?;
                repository.require_all(&snapshot)?;
                SnapshotId { number: latest.map_or(1, |id| id.number.saturating_add(1)), at }
            }
        };
        repository
            .put(id.name(), serde_json::to_vec(&snapshot).map_err(|error| internal(&error))?, TWICE, true)
            .await?;
        let made = BackupMade {
            snapshot: repository.describe(id, None).snapshot,
            at,
            bytes_written: repository.bytes_written,
            bytes_total: snapshot.bytes(),
            skipped_files: faulty.len().try_into().unwrap_or(u32::MAX),
        };
        Ok((made, damaged))
    }

    async fn database(&mut self, engine: &Engine) -> Result<Vec<Chunk>, ApiError> {
        let seed = self.repository.key.derive("sendoff backup boundaries");
        let (sender, mut receiver) = tokio::sync::mpsc::channel(1);
        let dump = async { engine.store.dump(seed.as_bytes(), sender).await.map_err(storage) };
        let store = async {
            let mut chunks = Vec::new();
            while let Some(bytes) = receiver.recv().await {
                let chunk = Chunk::of(&self.repository.key, &bytes);
                self.repository.put(chunk.name(), bytes, TWICE, self.repair).await?;
                self.task.advance(chunk.1);
                chunks.push(chunk);
            }
            Ok(chunks)
        };
        Ok(futures::future::try_join(dump, store).await?.1)
    }

    /// `None` if the file is missing or damaged, which doesn't prevent the backup of everything else.
    async fn file(
        &mut self,
        path: &str,
        file: &LocalFile,
        stored: Option<&FileEntry>,
    ) -> Result<Option<FileEntry>, ApiError> {
        let Some(stamp) = file.stamp else { return Ok(None) };
        let is_stored = stored.is_some_and(|stored| stored.stamp == stamp && self.repository.has_all(&stored.chunks));
        if is_stored && !self.repair && !self.suspects.contains(path) {
            self.task.advance(stamp.0);
            return Ok(stored.cloned());
        }
        let mut reader = ChunkReader::open(self.repository, path);
        while let Some((chunk, bytes)) = reader.next(self.repository).await? {
            self.repository.put(chunk.name(), bytes, ONCE, self.repair).await?;
            self.task.advance(chunk.1);
        }
        Ok(reader.finish(file, stored))
    }

    async fn keep_database(&mut self, chunks: &[Chunk]) -> Result<(), ApiError> {
        for chunk in chunks {
            let bytes = self.repository.get(&chunk.name()).await?;
            self.repository.put(chunk.name(), bytes, TWICE, self.repair).await?;
        }
        Ok(())
    }

    /// Carries the newest stored copy of each file over into `snapshot`, so that pruning never deletes it.
    async fn keep_files(&self, mut wanted: BTreeSet<String>, snapshot: &mut Snapshot) -> Result<(), ApiError> {
        let (mut ids, mut tried) = (self.repository.snapshots(), BTreeSet::new());
        while !wanted.is_empty()
            && let Some(id) = ids.pop()
        {
            for (path, file) in if_intact(self.repository.snapshot(id).await)?.unwrap_or_default().files {
                let is_candidate = wanted.contains(&path)
                    && self.repository.has_all(&file.chunks)
                    && tried.insert((path.clone(), file.chunks.clone()));
                if is_candidate
                    && (!self.repair
                        || if_intact(read_file(self.repository, self.task, &path, &file, None).await)?.is_some())
                {
                    wanted.remove(&path);
                    snapshot.files.insert(path, file);
                }
            }
        }
        Ok(())
    }
}
