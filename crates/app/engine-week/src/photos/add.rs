//! Reads photos and stores their files.

use std::collections::VecDeque;
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::photo_groups::{AddPhotos, PhotoProblem, PhotosAdded, ReadPhoto};
use contract::{ApiError, BadFile};
use domain::document::photo_group::Shot;
use domain::id::{MediaId, PersonaId};
use domain::media::{Media, named_for};
use domain::team::Right;
use domain::{Mutation, Reject};
use engine_assistant::ai::bad_request;
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::{Engine, Note};
use engine_core::transfers::Transfer;
use engine_media::images;
use futures::StreamExt;
use futures::stream::BoxStream;
use imaging::Photo;
use jiff::Timestamp;

use super::commit::commit;
use super::scan::{Found, Listing};
use super::taken;
use crate::persona::persona_of;

/// Photos that are in memory at once.
const AT_ONCE: usize = 2;

/// A photo whose file is stored, and that isn't in the library yet.
#[derive(Debug, Clone)]
pub(super) struct Stored {
    pub media: Media,
    pub shot: Shot,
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

/// The persona that `add_photos` would add to. Refuses a member who may not add files.
#[boxed::boxed]
pub async fn receiver(call: &Call, named: Option<PersonaId>) -> Result<PersonaId, ApiError> {
    check_right(&call.engine).await?;
    persona_of(call, named).await
}

/// As `read_photo` followed by `add_photos`, for a file that is in memory.
#[boxed::boxed]
pub async fn add_one(
    call: &Call,
    persona: PersonaId,
    name: String,
    bytes: Vec<u8>,
    modified: Option<Timestamp>,
) -> Result<PhotosAdded, ApiError> {
    let engine = Arc::clone(&call.engine);
    let stored = call.decoding(move || store(&engine, &name, &bytes, modified)).await?;
    let mut reply = PhotosAdded::default();
    commit(&call.engine, persona, vec![stored], &mut reply).await?;
    Ok(reply)
}

/// Adds a photo that needs no group, because its use is known. Returns it, and its undo if it is new.
#[boxed::boxed]
pub async fn add_ungrouped(call: &Call, name: String, bytes: Vec<u8>) -> Result<(MediaId, Option<u64>), ApiError> {
    let engine = Arc::clone(&call.engine);
    let media = call.own_file(call.decoding(move || store(&engine, &name, &bytes, None)).await?.media);
    let id = media.id;
    match call.engine.try_mutate(&Mutation::ImportMedia { media: vec![media] }, Note::default()).await? {
        Err(Reject::Exists) => Ok((id, None)),
        done => Ok((id, done?.undo())),
    }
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
    let mut reply = PhotosAdded {
        videos: listing.videos,
        waiting: listing.unfinished + listing.placeholders.len(),
        skipped: listing.skipped.into_iter().collect(),
        ..PhotosAdded::default()
    };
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
