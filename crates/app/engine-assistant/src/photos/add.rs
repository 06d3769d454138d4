//! Reads photos, and puts them in the library and in groups.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::photo_groups::{AddPhotos, PhotoProblem, PhotosAdded, ReadPhoto};
use contract::{ApiError, BadFile};
use domain::document::photo_group::{PhotoGroup, Shot};
use domain::id::{MediaId, PersonaId};
use domain::media::{Media, named_for};
use domain::owners::Owners;
use domain::team::Right;
use domain::{Mutation, Reject};
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::{Engine, Note};
use engine_core::locks::FileLock;
use engine_core::transfers::Transfer;
use engine_media::images;
use futures::StreamExt;
use futures::stream::BoxStream;
use imaging::Photo;
use jiff::Timestamp;

use super::scan::{Found, Listing};
use super::{groups, taken};
use crate::ai::bad_request;
use crate::ai::week_plan::persona_of;

/// Photos that are in memory at once.
const AT_ONCE: usize = 2;

/// A photo whose file is stored, and that isn't in the library yet.
#[derive(Debug, Clone)]
pub(super) struct Stored {
    media: Media,
    shot: Shot,
}

/// The latest results of `read_photo`.
fn uploads(engine: &Engine) -> MutexGuard<'_, VecDeque<Stored>> {
    engine.state::<Mutex<VecDeque<Stored>>>().lock().unwrap_or_else(PoisonError::into_inner)
}

/// Refuses a member who may not add files before any is decoded.
pub(super) async fn check_right(engine: &Engine) -> Result<(), ApiError> {
    if engine.team.is_some() && !engine.may(Right::Content).await? { Err(Reject::NotPermitted.into()) } else { Ok(()) }
}

/// Blocks.
fn store(engine: &Engine, name: &str, bytes: &[u8], modified: Option<Timestamp>) -> Result<Stored, ApiError> {
    let (now, zone) = (engine.now(), engine.time_zone());
    let photo = Photo::take(bytes, &images::decoders(engine)).map_err(images::refusal)?;
    let image = images::described(photo.image, name, now);
    images::store(&engine.content_folder(), &image)?;
    let media = Media { name: named_for(&image.media.name, image.media.kind), ..image.media };
    let [modified, now] = [modified.filter(|at| at.as_second() > 0).unwrap_or(now), now].map(|at| zone.to_datetime(at));
    let (time, estimated) = taken::time(photo.captured.as_deref(), &media.name, modified, now);
    let mut shot = Shot::new(media.id, time);
    (shot.estimated, shot.sharpness, shot.fingerprint) =
        (estimated, photo.sharpness, BASE64.encode(photo.fingerprint.0));
    Ok(Stored { media, shot })
}

#[handler]
async fn read_photo(call: &Call, command: ReadPhoto) -> Result<MediaId, ApiError> {
    check_right(&call.engine).await?;
    let (ReadPhoto { name, data, modified }, engine) = (command, Arc::clone(&call.engine));
    let storing = call.decoding(move || {
        let bytes = BASE64.decode(data).map_err(|_| BadFile::Damaged)?;
        store(&engine, &name, &bytes, modified)
    });
    let stored = storing.await?;
    let (id, mut uploads) = (stored.media.id, uploads(&call.engine));
    uploads.push_front(stored);
    uploads.truncate(Media::TOGETHER_MAX);
    Ok(id)
}

/// Ends early if the transfer is cancelled.
pub(super) fn read_files<'a>(
    call: &'a Call,
    files: Vec<Found>,
    transfer: &'a Transfer,
) -> BoxStream<'a, (Found, Result<Stored, ApiError>)> {
    transfer.expect(files.len());
    let read = move |file: Found| async move {
        let (engine, source) = (Arc::clone(&call.engine), file.clone());
        let modified = file.modified.and_then(|time| Timestamp::try_from(time).ok());
        let stored =
            call.decoding(move || store(&engine, &source.name(), &source.read(engine.texts())?, modified)).await;
        transfer.step();
        (file, stored)
    };
    let wanted = files.into_iter().take_while(move |_| transfer.wanted().is_ok());
    futures::stream::iter(wanted).map(read).buffer_unordered(AT_ONCE).boxed()
}

#[handler]
async fn add_photos(call: &Call, command: AddPhotos) -> Result<PhotosAdded, ApiError> {
    let AddPhotos { persona, paths, read, .. } = command;
    let (engine, persona) = (&*call.engine, persona_of(call, persona).await?);
    check_right(engine).await?;
    let (running, texts) = (engine.transfers.begin(call.caller), engine.texts());
    let listing = blocking(move || {
        let mut listing = Listing::default();
        paths.iter().try_for_each(|path| listing.add(Path::new(path), texts)).map(|()| listing)
    });
    let listing = listing.await??;
    if listing.photos.len() + read.len() > Media::TOGETHER_MAX {
        return Err(bad_request(texts.photos.too_many()));
    }
    let uploaded = |id: &MediaId| uploads(engine).iter().find(|stored| stored.media.id == *id).cloned();
    let mut photos = read.iter().map(uploaded).collect::<Option<Vec<_>>>().ok_or(Reject::MediaMissing)?;
    let mut reply = PhotosAdded::default();
    (reply.videos, reply.waiting) = (listing.videos, listing.unfinished + listing.placeholders.len());
    let mut reading = read_files(call, listing.photos, &running.transfer);
    while let Some((file, stored)) = reading.next().await {
        match stored {
            Ok(stored) => photos.push(stored),
            Err(error) => PhotoProblem::add(&mut reply.problems, file.name(), error),
        }
    }
    reply.cancelled = running.transfer.wanted().is_err();
    commit(engine, persona, photos, &mut reply).await?;
    Ok(reply)
}

/// The library comes first, so a repeat completes a call that was interrupted.
#[boxed::boxed]
pub(super) async fn commit(
    engine: &Engine,
    persona: PersonaId,
    photos: Vec<Stored>,
    reply: &mut PhotosAdded,
) -> Result<(), ApiError> {
    let count = photos.len();
    if count == 0 {
        return Ok(());
    }
    let _lock = FileLock::take(&engine.folder.join("photo-groups.lock")).await?;
    let unique: BTreeMap<MediaId, Stored> = photos.into_iter().map(|stored| (stored.media.id, stored)).collect();
    let owned = |Stored { media, shot }| (Media { owners: Owners::of(Some(persona)), ..media }, shot);
    let (media, mut shots): (Vec<Media>, Vec<Shot>) = unique.into_values().map(owned).unzip();
    match engine.try_mutate(&Mutation::ImportMedia { media }, Note::default()).await? {
        Err(Reject::Exists) => {}
        done => reply.undo.extend(done?.undo()),
    }
    let mut before = engine.documents::<PhotoGroup>().await?;
    before.retain(|group| group.text.persona == Some(persona));
    let grouped: BTreeSet<MediaId> = before.iter().flat_map(|group| &group.text.shots).map(|shot| shot.file).collect();
    shots.retain(|shot| !grouped.contains(&shot.file));
    let mut after: Vec<PhotoGroup> = before.iter().map(|group| group.text.clone()).collect();
    let (added, after) = blocking(move || (groups::place(&mut after, persona, shots), after)).await?;
    (reply.added, reply.known) = (added, count - added);
    for (index, group) in after.iter().enumerate() {
        let (id, base) = before.get(index).map(|old| (old.id, &old.text)).unzip();
        if base != Some(group) {
            reply.undo.extend(engine.save_document(id, group, base).await?.1);
        }
    }
    reply.undo.reverse();
    Ok(())
}
