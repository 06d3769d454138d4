//! Writes a snapshot: the databases, then the files that they refer to, and the snapshot itself last.

use std::io::{self, ErrorKind, Read as _};
use std::path::{Path, PathBuf};

use contract::ApiError;
use contract::backup::BackupMade;
use engine_core::engine::{Engine, Shared};
use engine_core::errors::{internal, storage, storage_io};

use super::problem::if_intact;
use super::repository::{Chunk, FileEntry, Repository, Snapshot, SnapshotId};
use super::task::Task;
use super::{blocking, hex};

const CHUNK_BYTES: u64 = 4 << 20;

pub(super) struct Backup<'a> {
    pub repository: &'a mut Repository,
    pub task: &'a Task<'a>,
    /// A test found damage, so every stored chunk is read before it is reused.
    pub repair: bool,
}

fn relative(root: &Path, path: &Path) -> String {
    let parts: Vec<_> = path.strip_prefix(root).unwrap_or(path).iter().map(|part| part.to_string_lossy()).collect();
    parts.join("/")
}

/// Media, previews and avatars. Thumbnails are made again when they are needed.
async fn files(engines: &[Shared]) -> Result<Vec<(PathBuf, FileEntry)>, ApiError> {
    let folders: Vec<_> = engines.iter().map(|engine| engine.folder.clone()).collect();
    let listed = blocking(move || {
        let mut files = Vec::new();
        for folder in folders {
            let paths = engine_core::files::content_files(&folder)?.into_iter();
            for path in paths.filter(|path| path.extension().is_none_or(|extension| extension != "thumb")) {
                let stamp =
                    path.metadata().map(|file| (file.len(), file.modified().ok().and_then(|at| at.try_into().ok())));
                files.push((path, FileEntry { stamp: stamp.unwrap_or_default(), chunks: Vec::new() }));
            }
        }
        Ok::<_, io::Error>(files)
    });
    listed.await?.map_err(|error| storage_io(&error))
}

impl Backup<'_> {
    pub(super) async fn run(mut self, engines: &[Shared]) -> Result<BackupMade, ApiError> {
        let own = self.repository.location.own.clone();
        let (at, latest) = (own.now(), self.repository.snapshots().pop());
        let previous = match latest {
            Some(id) => if_intact(self.repository.snapshot(id).await)?.unwrap_or_default(),
            None => Snapshot::default(),
        };
        let media: u64 = files(engines).await?.iter().map(|(_, file)| file.stamp.0).sum();
        self.task.set_total(media + engines.iter().map(|engine| engine.store.file_size()).sum::<u64>());

        let (mut snapshot, mut skipped_files) = (Snapshot { encrypted: own.is_encrypted(), ..Snapshot::default() }, 0);
        for engine in engines {
            snapshot.databases.insert(relative(&own.folder, &engine.folder), self.database(engine).await?);
        }
        // listed again, for the files that were added meanwhile
        for (path, FileEntry { stamp, .. }) in files(engines).await? {
            let name = relative(&own.folder, &path);
            let stored =
                previous.files.get(&name).filter(|file| file.chunks.iter().all(|chunk| self.repository.has(chunk)));
            let file = if !self.repair && stored.is_some_and(|stored| stored.stamp == stamp) {
                self.task.advance(stamp.0);
                stored.cloned()
            } else {
                match self.file(&own, &path).await? {
                    Ok(chunks) => Some(FileEntry { stamp, chunks }),
                    Err(error) => {
                        skipped_files += u32::from(error.kind() != ErrorKind::NotFound);
                        stored.cloned()
                    }
                }
            };
            snapshot.files.extend(file.map(|file| (name, file)));
        }

        let repository = self.repository;
        let id = match latest {
            Some(id) if snapshot == previous => id,
            _ => {
                repository.reload().await?;
                repository.require_all(&snapshot)?;
                let id = SnapshotId { number: latest.map_or(1, |id| id.number.saturating_add(1)), at };
                repository.put(id.name(), serde_json::to_vec(&snapshot).map_err(|error| internal(&error))?).await?;
                id
            }
        };
        let (bytes_written, bytes_total) = (repository.bytes_written, snapshot.bytes());
        Ok(BackupMade { snapshot: repository.describe(id).snapshot, at, bytes_written, bytes_total, skipped_files })
    }

    async fn database(&mut self, engine: &Engine) -> Result<Vec<Chunk>, ApiError> {
        let seed = self.repository.key.derive("sendoff backup boundaries");
        let (sender, mut receiver) = tokio::sync::mpsc::channel(1);
        let dump = async { engine.store.dump(seed.as_bytes(), sender).await.map_err(|error| storage(&error)) };
        let store = async {
            let mut chunks = Vec::new();
            while let Some(bytes) = receiver.recv().await {
                chunks.push(self.chunk(bytes).await?);
            }
            Ok(chunks)
        };
        Ok(futures::future::try_join(dump, store).await?.1)
    }

    /// The inner error is the file's own. One unreadable file doesn't prevent the backup of everything else.
    async fn file(&mut self, own: &Engine, path: &Path) -> Result<io::Result<Vec<Chunk>>, ApiError> {
        let (mut reader, mut chunks) = (own.files.open(path), Vec::new());
        loop {
            let mut bytes = Vec::with_capacity(CHUNK_BYTES as usize);
            let read = blocking(move || {
                let mut reader = reader?;
                reader.by_ref().take(CHUNK_BYTES).read_to_end(&mut bytes).map(|_| (reader, bytes))
            });
            match read.await? {
                Ok((rest, bytes)) if !bytes.is_empty() => {
                    reader = Ok(rest);
                    chunks.push(self.chunk(bytes).await?);
                }
                end => return Ok(end.map(|_| chunks)),
            }
        }
    }

    async fn chunk(&mut self, bytes: Vec<u8>) -> Result<Chunk, ApiError> {
        let repository = &mut *self.repository;
        let chunk = Chunk(hex(&repository.key.derive("sendoff backup names").keyed_hash(&bytes)), bytes.len() as u64);
        if !repository.has(&chunk) || (self.repair && if_intact(repository.get(chunk.name()).await)?.is_none()) {
            repository.put(chunk.name(), bytes).await?;
        }
        self.task.advance(chunk.1);
        Ok(chunk)
    }
}
