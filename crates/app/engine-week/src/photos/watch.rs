//! A watched folder for each persona. It is polled, because network drives and cloud folders don't report changes reliably.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use contract::photo_groups::{
    CheckPhotoFolder, GetPhotoFolder, PhotoFolder, PhotoProblem, PhotosAdded, WatchPhotoFolder,
};
use contract::{ApiError, BadFile, Origin, Tag};
use domain::id::PersonaId;
use engine_assistant::ai::bad_request;
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::{Engine, Shared};
use engine_core::errors::storage;
use engine_core::host::Host;
use engine_core::locks::FileLock;
use engine_media::{PHOTO_FOLDERS, images};
use futures::StreamExt;
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::add::{check_right, read_files};
use super::commit::commit;
use super::scan::{Found, Listing};
use crate::persona::persona_of;

const PAUSE: Duration = Duration::from_secs(20);
/// Added to the pause for each file, so that a large folder takes no larger share of the processor.
const PAUSE_PER_FILE: Duration = Duration::from_millis(30);
/// Photos in one check, and of those that a folder has at first.
const BATCH: usize = 200;
/// A file that is half there looks damaged. If it stays unchanged for this long, it is read once more, and then reported.
const STALLED: SignedDuration = SignedDuration::from_mins(10);

#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct Watched {
    status: PhotoFolder,
    /// The [`identity`] of each photo that was added or passed over, so one that the user discards doesn't return.
    seen: BTreeSet<u64>,
    /// By [`version`]. They aren't read again until they change.
    refused: Vec<(u64, BadFile)>,
    /// By [`version`], with the time at which each first looked damaged.
    incomplete: Vec<(u64, Timestamp)>,
    /// The [`version`] of each new photo at the last check.
    arriving: BTreeSet<u64>,
    entries: usize,
}

type Folders = BTreeMap<PersonaId, Watched>;

fn hash(text: &str) -> u64 {
    u64::from_le_bytes(Sha256::digest(text).first_chunk().copied().unwrap_or_default())
}

/// Stays the same when a sync client touches the file, or the user moves it to a subfolder.
fn identity(file: &Found) -> u64 {
    hash(&format!("{}/{}", file.name(), file.bytes))
}

/// Changes when the file does, or when a converter is installed.
fn version(file: &Found, decoders: &imaging::Decoders) -> u64 {
    hash(&format!("{file:?}{decoders:?}"))
}

/// The number under which a folder's transfer runs. No window has one this high.
fn caller(persona: PersonaId) -> u64 {
    hash(&persona.to_string()) | (1 << 63)
}

async fn folders(engine: &Engine) -> Result<Folders, ApiError> {
    Ok(engine.setting(PHOTO_FOLDERS).await?.unwrap_or_default())
}

async fn change(engine: &Engine, edit: impl FnOnce(&mut Folders)) -> Result<(), ApiError> {
    engine.update_setting(PHOTO_FOLDERS, "photo-folders.lock", edit).await
}

async fn list(engine: &Engine, folder: &str) -> Result<Listing, ApiError> {
    let (folder, texts, mut listing) = (PathBuf::from(folder), engine.texts(), Listing::default());
    blocking(move || listing.add(&folder, texts).map(|()| listing)).await?
}

#[handler]
async fn watch_photo_folder(call: &Call, command: WatchPhotoFolder) -> Result<(), ApiError> {
    let (engine, persona) = (&*call.engine, persona_of(call, command.persona).await?);
    let Some(folder) = command.folder else {
        engine.transfers.cancel(caller(persona));
        return change(engine, |all| drop(all.remove(&persona))).await;
    };
    check_right(engine).await?;
    // Windows copies a path with quotes
    let (folder, texts) = (folder.trim().trim_matches('"'), engine.texts());
    let real = |folder: &str| Path::new(folder).canonicalize().ok().filter(|path| path.is_dir());
    let path = real(folder).ok_or_else(|| bad_request(&texts.photos.missing(folder)))?;
    for (owner, watched) in folders(engine).await? {
        let Some(other) = real(&watched.status.folder) else { continue };
        if owner == persona && other == path {
            return Ok(());
        }
        let overlaps = other.starts_with(&path) || path.starts_with(&other);
        if owner != persona && overlaps && engine.find_persona(owner).await?.is_some() {
            return Err(bad_request(texts.photos.taken_folder()));
        }
    }
    let Listing { mut photos, placeholders, .. } = list(engine, folder).await?;
    photos.extend(placeholders);
    photos.sort_by_key(|file| Reverse(file.modified));
    let mut watched = Watched { seen: photos.iter().skip(BATCH).map(identity).collect(), ..Watched::default() };
    folder.clone_into(&mut watched.status.folder);
    engine.transfers.cancel(caller(persona));
    change(engine, |all| drop(all.insert(persona, watched))).await
}

#[handler]
async fn get_photo_folder(call: &Call, command: GetPhotoFolder) -> Result<Option<PhotoFolder>, ApiError> {
    let persona = persona_of(call, command.persona).await?;
    let Some(Watched { mut status, .. }) = folders(&call.engine).await?.remove(&persona) else { return Ok(None) };
    status.progress = call.engine.transfers.state(caller(persona)).filter(|state| state.all > 0);
    Ok(Some(status))
}

#[handler]
async fn check_photo_folder(call: &Call, command: CheckPhotoFolder) -> Result<PhotosAdded, ApiError> {
    check(call, persona_of(call, command.persona).await?, false).await
}

/// With `settled_only`, a photo waits until two checks have found it unchanged.
#[boxed::boxed]
async fn check(call: &Call, persona: PersonaId, settled_only: bool) -> Result<PhotosAdded, ApiError> {
    let engine = &*call.engine;
    let _lock = FileLock::take(&engine.folder.join("photo-check.lock")).await?;
    let before =
        folders(engine).await?.remove(&persona).ok_or_else(|| bad_request(engine.texts().photos.no_folder()))?;
    let mut after = before.clone();
    let result = add_new(call, persona, &mut after, settled_only).await;
    after.status.error = result.as_ref().err().cloned();
    if after != before {
        // the user may have chosen another folder meanwhile
        let keep = |all: &mut Folders| {
            if all.get(&persona) == Some(&before) {
                all.insert(persona, after);
            }
        };
        change(engine, keep).await?;
        engine.announce(&[Tag::Uploads], Origin::Scheduler);
    }
    if result.as_ref().is_ok_and(|reply| reply.added + reply.known > 0) {
        engine.announce(&[Tag::Media, Tag::Documents], Origin::Scheduler);
    }
    result
}

async fn add_new(
    call: &Call,
    persona: PersonaId,
    watched: &mut Watched,
    settled_only: bool,
) -> Result<PhotosAdded, ApiError> {
    let (engine, mut reply) = (&*call.engine, PhotosAdded::default());
    check_right(engine).await?;
    let running = engine.transfers.begin(caller(persona));
    let Listing { mut photos, mut placeholders, unfinished, videos, skipped, entries } =
        list(engine, &watched.status.folder).await?;
    for files in [&mut photos, &mut placeholders] {
        files.retain(|file| !watched.seen.contains(&identity(file)));
    }
    photos.sort_by(|one, other| (one.modified, &one.path).cmp(&(other.modified, &other.path)));
    (reply.waiting, reply.videos, watched.entries) = (unfinished + placeholders.len(), videos, entries);
    reply.skipped = skipped.into_iter().collect();
    watched.status.skipped.clone_from(&reply.skipped);

    let decoders = if photos.is_empty() { imaging::Decoders::default() } else { images::decoders(engine) };
    let refused = BTreeMap::from_iter(std::mem::take(&mut watched.refused));
    let (incomplete, now) = (BTreeMap::from_iter(std::mem::take(&mut watched.incomplete)), engine.now());
    let settled = std::mem::take(&mut watched.arriving);
    let (mut due, mut failed) = (Vec::new(), Vec::new());
    for file in photos {
        let version = version(&file, &decoders);
        watched.arriving.insert(version);
        let since = incomplete.get(&version).copied();
        watched.incomplete.extend(since.map(|since| (version, since)));
        match refused.get(&version) {
            Some(problem) => failed.push((file, ApiError::from(*problem))),
            None if since.is_some_and(|since| now.duration_since(since).abs() < STALLED) => reply.waiting += 1,
            None if due.len() < BATCH && (!settled_only || settled.contains(&version)) => due.push(file),
            None => reply.waiting += 1,
        }
    }

    let (mut reading, mut read) = (read_files(call, due, &running.transfer), Vec::new());
    while let Some((file, stored)) = reading.next().await {
        match stored {
            Ok(stored) => {
                read.push((identity(&file), stored));
                engine.announce(&[Tag::Uploads], Origin::Scheduler);
            }
            Err(error) => failed.push((file, error)),
        }
    }
    for (file, error) in failed {
        let version = version(&file, &decoders);
        if error.file == Some(BadFile::Damaged) && !incomplete.contains_key(&version) {
            watched.incomplete.push((version, now));
            reply.waiting += 1;
        } else {
            watched.refused.extend(error.file.map(|problem| (version, problem)));
            PhotoProblem::add(&mut reply.problems, file.name(), error);
        }
    }
    reply.cancelled = running.transfer.wanted().is_err();
    let (seen, stored): (Vec<u64>, _) = read.into_iter().unzip();
    commit(engine, persona, stored, &mut reply).await?;
    watched.seen.extend(seen);
    (watched.status.waiting, watched.status.problems) = (reply.waiting, reply.problems.clone());
    Ok(reply)
}

/// Checks a workspace's folders for as long as this process publishes it.
pub async fn watch(host: &Host, engine: &Shared) {
    let call = Call::background(host.clone(), Arc::clone(engine));
    let mut pause = PAUSE;
    loop {
        engine.ports.clock.sleep(pause).await;
        match check_all(&call).await {
            Ok(files) => pause = PAUSE + PAUSE_PER_FILE * u32::try_from(files).unwrap_or_default(),
            Err(error) => tracing::warn!(error.code = ?error.code, "the watched folders are checked later"),
        }
    }
}

/// Returns how many files there are to look at.
#[boxed::boxed]
async fn check_all(call: &Call) -> Result<usize, ApiError> {
    let (engine, mut files) = (&*call.engine, 0);
    for (persona, watched) in folders(engine).await? {
        // after a move to a machine, the workspace that syncs with it has the folders
        let has_moved = engine.store.setting(store::MOVE).await.map_err(storage)?.is_some();
        if !has_moved && engine.find_persona(persona).await?.is_some() {
            // the folder's status shows a failure
            let has_failed = check(call, persona, true).await.is_err();
            files += watched.entries + if has_failed { 10 * BATCH } else { 0 };
        }
    }
    Ok(files)
}
