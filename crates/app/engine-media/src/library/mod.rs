//! The media library: files come in, are described and filed, looked at and taken out.

mod framing;
pub mod notes;

use std::collections::{BTreeMap, VecDeque};
use std::sync::{Mutex, PoisonError};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::library::{
    AddMedia, DeleteMedia, EditMedia, FileMedia, FitImage, GetMedia, ImageFitted, ListMedia, MediaDeleted, MediaFilter,
    MediaLine, MediaList, MediaRead, MediaSort, MediaUse, MediaView, PublicAddress, ReadMedia, ShareMedia, Shelf,
};
use contract::posts::{FilmFace, GetImage, ImageData, ImageSize, ImageTaken, ImportImage};
use contract::program::Saved;
use contract::{ApiError, BadFile, Code};
use domain::id::MediaId;
use domain::media::{FileNotes, Fit, MadeFrom, Media, MediaEdit, Size, tidy_tags};
use domain::owners::Owners;
use domain::{Key, Mutation, Record, Reject};
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::{internal, storage};
use engine_core::teams::link;

use self::notes::{described, described_only_by, own_notes};
use crate::attachments::{self, store_attachment};
use crate::images::{self, Taken};

/// Files that were read and are not in the library yet; older ones are forgotten.
const READ_MAX: usize = Media::TOGETHER_MAX;

/// What was read for the library and waits to be put into it.
#[derive(Debug, Default)]
pub(crate) struct Reading(VecDeque<Media>);

impl Reading {
    pub(crate) fn keep(&mut self, media: Media) {
        self.0.retain(|other| other.id != media.id);
        self.0.push_back(media);
        if self.0.len() > READ_MAX {
            self.0.pop_front();
        }
    }

    fn find(&self, id: MediaId) -> Option<Media> {
        self.0.iter().find(|media| media.id == id).cloned()
    }
}

/// Decodes a file that came as Base64, and stores what comes of it.
async fn take_in(call: &Call, name: String, data: String, keep_metadata: bool) -> Result<Taken, ApiError> {
    // four letters carry three bytes
    if data.len() / 4 * 3 > images::FILE_MAX + 3 {
        return Err(BadFile::ManyBytes.into());
    }
    // two at a time: each may take 256 MiB while it is decoded
    let place = call.host.image_places().acquire().await.map_err(|error| internal(&error))?;
    let (folder, now) = (call.engine.content_folder(), call.engine.now());
    let decoders = images::decoders(&call.engine);
    let taking = blocking(move || {
        let bytes = BASE64.decode(data.as_bytes()).map_err(|error| {
            ApiError::new(Code::BadRequest, "The image is incomplete. Add it again.").with_detail(error.to_string())
        })?;
        drop(data);
        let taken = images::take_with(&name, &bytes, keep_metadata, &decoders, now)?;
        images::store(&folder, &taken)?;
        Ok::<_, ApiError>(taken)
    });
    let taken = taking.await??;
    drop(place);
    Ok(taken)
}

/// What is known under this hash, in the library or with posts alone.
async fn media_of(call: &Call, id: MediaId) -> Result<Option<Media>, ApiError> {
    match call.engine.store.record(Key::Media(id)).await.map_err(storage)? {
        Some(Record::Media(media)) => Ok(described(&call.engine, call.persona(), vec![media]).await?.pop()),
        _ => Ok(None),
    }
}

async fn known(call: &Call, id: MediaId) -> Result<Media, ApiError> {
    media_of(call, id).await?.ok_or_else(gone)
}

/// The file with this hash in the library, as far as the call shows it.
pub(crate) async fn shelved(call: &Call, id: MediaId) -> Result<Option<Media>, ApiError> {
    Ok(media_of(call, id).await?.filter(|media| !media.deleted && call.shows(None, &media.owners)))
}

fn gone() -> ApiError {
    ApiError::new(Code::NotFound, "This image is missing from this computer. Add it again.")
}

#[handler]
async fn import_image(call: &Call, command: ImportImage) -> Result<ImageTaken, ApiError> {
    import(call, command, Owners::of(call.persona())).await
}

#[boxed::boxed]
pub async fn import(call: &Call, image: ImportImage, owners: Owners) -> Result<ImageTaken, ApiError> {
    let Taken { media, first_only, .. } = take_in(call, image.name, image.data, false).await?;
    let (id, persona) = (media.id, owners.personas.first().copied());
    call.engine.mutate(Mutation::AddMedia { media: Media { owners, ..media } }).await?;
    // one that was there before is described already
    let media = call.engine.media(id).await?;
    Ok(ImageTaken { media: described_only_by(&call.engine, persona, media).await?, first_only })
}

#[handler]
async fn get_image(call: &Call, command: GetImage) -> Result<ImageData, ApiError> {
    let GetImage { media: id, size } = command;
    let read = call.engine.state::<Mutex<Reading>>().lock().unwrap_or_else(PoisonError::into_inner).find(id);
    let media = match (read, call.engine.store.record(Key::Media(id)).await.map_err(storage)?) {
        (_, Some(Record::Media(media))) | (Some(media), _) => media,
        _ => return Err(gone()),
    };
    if media.kind.is_attachment() {
        let (mime, attachment) = (media.kind.mime().to_owned(), Some(Box::new(media)));
        return Ok(ImageData { mime, data: String::new(), width: 0, height: 0, film: None, attachment });
    }
    let folder = call.engine.content_folder();
    // a video is never sent whole: its picture stands for it
    let video = media.kind.is_video();
    let size = if video && size == ImageSize::Full { ImageSize::Preview } else { size };
    if size == ImageSize::Full {
        attachments::fetch_missing(&call.engine, &[id]).await;
    }
    let loaded = blocking(move || images::load(&folder, id, size)).await;
    let loaded = loaded??;
    let film = media.video.map(|video| FilmFace { name: media.name.clone(), video });
    // without a program that makes one there is no picture of a video
    let bytes = loaded.or_else(|| video.then(Vec::new)).ok_or_else(gone)?;
    let mime = match (size, bytes.starts_with(b"\xff\xd8")) {
        (ImageSize::Full, _) => media.kind.mime(),
        (_, true) => "image/jpeg",
        (_, false) => "image/png",
    };
    let (width, height) = (media.width, media.height);
    Ok(ImageData { mime: mime.to_owned(), data: BASE64.encode(bytes), width, height, film, attachment: None })
}

#[handler]
async fn read_media(call: &Call, command: ReadMedia) -> Result<MediaRead, ApiError> {
    let ReadMedia { name, data, keep_metadata } = command;
    let Taken { media, first_only, .. } = if attachments::is_attachment_name(&name) {
        store_attachment(call, name, data).await?
    } else {
        take_in(call, name, data, keep_metadata).await?
    };
    let known = shelved(call, media.id).await?.map(|known| known.name);
    call.engine.state::<Mutex<Reading>>().lock().unwrap_or_else(PoisonError::into_inner).keep(media.clone());
    Ok(MediaRead { media, known, first_only })
}

#[handler]
async fn add_media(call: &Call, command: AddMedia) -> Result<Saved, ApiError> {
    let AddMedia { media, folder } = command;
    let read: Option<Vec<Media>> = {
        let reading = call.engine.state::<Mutex<Reading>>().lock().unwrap_or_else(PoisonError::into_inner);
        let filed =
            |id: &MediaId| Some(Media { folder: folder.trim().to_owned(), ..call.own_file(reading.find(*id)?) });
        media.iter().take(Media::TOGETHER_MAX.saturating_add(1)).map(filed).collect()
    };
    let media = read.ok_or(Reject::MediaMissing)?;
    call.saved(Mutation::ImportMedia { media }).await
}

#[handler]
async fn fit_image(call: &Call, command: FitImage) -> Result<ImageFitted, ApiError> {
    let FitImage { media: of, fit } = command;
    if !fit.is_valid() {
        return Err(ApiError::new(Code::BadRequest, "The crop area is outside the image. Choose another one."));
    }
    let asked = self::known(call, of).await?;
    if asked.kind.is_video() || asked.kind.is_attachment() {
        // it is never read whole, and no image is made of it
        return Err(BadFile::Unsupported.into());
    }
    let root = match asked.made_from {
        Some(made) => media_of(call, made.media).await?,
        None => None,
    };
    if fit == Fit::default() {
        return Ok(ImageFitted { media: root.unwrap_or(asked), undo: None });
    }
    // a crop of a padded copy names no part of the first image
    let is_padded = root.as_ref().is_some_and(|root| framing::is_padded(&asked, root.size()));
    let made = match asked.made_from {
        Some(made) if !is_padded => MadeFrom { media: made.media, fit: fit.after(made.fit) },
        _ => MadeFrom { media: of, fit },
    };
    // from the first image, so that nothing is lost twice; unless the one that was asked for has other pixels
    let (source, how) = match (root, asked.made_from) {
        (Some(root), Some(earlier))
            if earlier.fit.crop.map_or(root.size(), |crop| crop.rect(root.size()).size) == asked.size() =>
        {
            (root, made.fit)
        }
        _ => (asked, fit),
    };
    let copy = store_copy(call, source, how, images::fit).await?;
    add_copy(call, of, copy, made).await
}

/// [`images::fit`] or [`images::pad`].
type MakeCopy = fn(&Media, &[u8], &Fit, jiff::Timestamp) -> Result<Taken, ApiError>;

async fn store_copy(call: &Call, source: Media, fit: Fit, make: MakeCopy) -> Result<Media, ApiError> {
    let _place = call.host.image_places().acquire().await.map_err(|error| internal(&error))?;
    let folder = call.engine.content_folder();
    let now = call.engine.now();
    let making = blocking(move || {
        let bytes = images::load(&folder, source.id, ImageSize::Full)?.ok_or_else(gone)?;
        let taken = make(&source, &bytes, &fit, now)?;
        images::store(&folder, &taken)?;
        Ok::<_, ApiError>(taken.media)
    });
    making.await?
}

/// Puts a stored copy of `of` into the library, unless it is there already.
async fn add_copy(call: &Call, of: MediaId, media: Media, made: MadeFrom) -> Result<ImageFitted, ApiError> {
    if let Some(media) = shelved(call, media.id).await? {
        return Ok(ImageFitted { media, undo: None });
    }
    let id = media.id;
    let done = call.engine.mutate(Mutation::FitMedia { of, media: Media { made_from: Some(made), ..media } }).await?;
    Ok(ImageFitted { media: self::known(call, id).await?, undo: done.undo() })
}

#[handler]
async fn edit_media(call: &Call, command: EditMedia) -> Result<Saved, ApiError> {
    let EditMedia { media, text, base } = command;
    let (media, base) = match own_notes(call, &[media]).await?.remove(&media) {
        Some(notes) => (notes.alias(), base.or(Some(notes.text))),
        None => (media, base),
    };
    let base = base.map(|base| (media, base)).into_iter().collect();
    call.saved(Mutation::EditMedia { edits: vec![MediaEdit { media, text }], base }).await
}

#[handler]
async fn file_media(call: &Call, command: FileMedia) -> Result<Saved, ApiError> {
    let FileMedia { media, folder, tag, tags } = command;
    let notes = own_notes(call, &media).await?;
    if tags.is_empty() {
        let media = media.into_iter().map(|id| notes.get(&id).map_or(id, FileNotes::alias)).collect();
        return call.saved(Mutation::FileMedia { media, folder, tag }).await;
    }
    // that mutation carries one tag, so several are an edit of each file. One too many is enough for the rules to refuse it.
    let mut added = tidy_tags(tag.iter().chain(&tags).map(String::as_str));
    added.truncate(Media::TAGS_MAX + 1);
    let mut edits = Vec::new();
    let mut base = BTreeMap::new();
    for id in media.into_iter().take(Media::TOGETHER_MAX + 1) {
        let (id, old) = match notes.get(&id) {
            Some(own) => (own.alias(), own.text.clone()),
            None => (id, shelved(call, id).await?.ok_or(Reject::NotFound)?.text()),
        };
        let mut text = old.clone();
        text.tags = tidy_tags(old.tags.iter().chain(&added).map(String::as_str));
        if let Some(folder) = &folder {
            text.folder.clone_from(folder);
        }
        edits.push(MediaEdit { media: id, text });
        base.insert(id, old);
    }
    call.saved(Mutation::EditMedia { edits, base }).await
}

/// Adds the other sizes of the cards among `files`, which the library would otherwise list in their place.
async fn with_other_sizes(call: &Call, mut files: Vec<MediaId>) -> Result<Vec<MediaId>, ApiError> {
    if files.len() >= Media::TOGETHER_MAX {
        return Ok(files);
    }
    let cards = call.engine.cards_with(&files).await?;
    for picture in cards.iter().flat_map(|card| &card.text.pictures) {
        let source = shelved(call, picture.media).await?.and_then(|media| media.made_from);
        let goes_too = source.is_some_and(|made| files.contains(&made.media)) && !files.contains(&picture.media);
        if goes_too && files.len() < Media::TOGETHER_MAX {
            files.push(picture.media);
        }
    }
    Ok(files)
}

#[handler]
async fn delete_media(call: &Call, command: DeleteMedia) -> Result<MediaDeleted, ApiError> {
    let uses = call.engine.store.media_uses().await.map_err(storage)?;
    let used = command.media.iter().filter(|media| uses.contains_key(media)).count();
    let media = with_other_sizes(call, command.media).await?;
    let done = call.engine.mutate(Mutation::DeleteMedia { media }).await?;
    Ok(MediaDeleted { undo: done.undo(), used: u32::try_from(used).unwrap_or(u32::MAX) })
}

#[handler]
async fn get_media(call: &Call, command: GetMedia) -> Result<MediaView, ApiError> {
    let media = media_of(call, command.media).await?.filter(|media| !media.deleted).ok_or(Reject::NotFound)?;
    let posts = call.engine.store.posts_with(media.id, MediaView::USES_MAX).await;
    let posts = call.with_own_posts(posts.map_err(storage)?, |using| using.post).await?;
    let uses = posts.into_iter().map(|using| MediaUse {
        post: using.post,
        title: using.title,
        status: using.status,
        due_at: using.due_at,
    });
    let made_from = match media.made_from {
        Some(made) => media_of(call, made.media).await?,
        None => None,
    };
    let versions = call.engine.store.made_of(media.id, MediaView::USES_MAX).await;
    let versions = described(&call.engine, call.persona(), versions.map_err(storage)?).await?;
    Ok(MediaView { uses: uses.collect(), made_from, versions, media })
}

#[handler]
async fn share_media(call: &Call, command: ShareMedia) -> Result<PublicAddress, ApiError> {
    let team = call.engine.require_team()?;
    let media = shelved(call, command.media).await?.ok_or(Reject::NotFound)?;
    let address = team.client.share_file(&call.engine, team, &media).await?;
    Ok(PublicAddress { url: address.url, expires_at: link::instant(address.expires_at) })
}

#[handler]
async fn list_media(call: &Call, command: ListMedia) -> Result<MediaList, ApiError> {
    let store = &call.engine.store;
    let mut all = store.library().await.map_err(storage)?;
    all.retain(|media| call.shows(None, &media.owners));
    let mut all = described(&call.engine, call.persona(), all).await?;
    // what was made of an image that is there stands with it; one whose image is gone stands for itself
    let there: BTreeMap<MediaId, Size> = all.iter().map(|media| (media.id, media.size())).collect();
    all.retain(|media| {
        let Some((made, original)) = media.made_from.and_then(|made| Some((made, there.get(&made.media)?))) else {
            return true;
        };
        command.filter.crops && (made.fit.crop.is_some() || framing::is_padded(media, *original))
    });
    let uses = store.media_uses_in_any_version().await.map_err(storage)?;
    let used = |media: &Media| uses.get(&media.id).copied().unwrap_or(0);
    let folders = shelves(all.iter().map(|media| media.folder.as_str()).filter(|folder| !folder.is_empty()));
    let tags = shelves(all.iter().flat_map(|media| media.tags.iter().map(String::as_str)));
    let words: Vec<String> = command.filter.text.split_whitespace().map(str::to_lowercase).collect();
    let mut found: Vec<&Media> = all.iter().filter(|media| fits(media, used(media), &command.filter, &words)).collect();
    // they come newest first, and what is equal stays so
    match command.sort {
        MediaSort::Newest => {}
        MediaSort::Oldest => found.reverse(),
        MediaSort::Name => found.sort_by_cached_key(|media| media.name.to_lowercase()),
        MediaSort::Largest => found.sort_by_key(|media| std::cmp::Reverse(media.bytes)),
        MediaSort::MostUsed => found.sort_by_key(|media| std::cmp::Reverse(used(media))),
    }
    let line = |media: &&Media| MediaLine {
        media: media.id,
        name: media.name.clone(),
        kind: media.kind,
        width: media.width,
        height: media.height,
        moves: media.frames > 1 && !media.kind.is_attachment(),
        video: media.video,
        alt: media.alt.clone(),
        uses: used(media),
    };
    Ok(MediaList {
        lines: found.iter().take(MediaList::LINES_MAX).map(line).collect(),
        found: found.len() as u64,
        total: all.len() as u64,
        folders,
        tags,
    })
}

fn shelves<'a>(names: impl Iterator<Item = &'a str>) -> Vec<Shelf> {
    let mut counts: BTreeMap<&str, u32> = BTreeMap::new();
    names.for_each(|name| *counts.entry(name).or_default() += 1);
    let mut shelves: Vec<Shelf> =
        counts.into_iter().map(|(name, files)| Shelf { name: name.to_owned(), files }).collect();
    shelves.sort_by_cached_key(|shelf| shelf.name.to_lowercase());
    shelves
}

/// `words`: those of the filter, in small letters.
fn fits(media: &Media, uses: u32, filter: &MediaFilter, words: &[String]) -> bool {
    let says = |word: &String| {
        let texts = [&media.name, &media.alt, &media.folder].into_iter().chain(&media.tags);
        texts.into_iter().any(|text| text.to_lowercase().contains(word.as_str()))
    };
    filter.folder.as_ref().is_none_or(|folder| *folder == media.folder)
        && filter.tag.as_ref().is_none_or(|tag| media.tags.contains(tag))
        && (!filter.unused || uses == 0)
        && (!filter.videos || media.video.is_some())
        && words.iter().all(says)
}
