//! Takes photos and clips from a phone into one persona's library, one file at a time. A shot's photo also goes on its post.

use std::sync::Arc;

use contract::library::AddMedia;
use contract::phone_page::Arriving;
use contract::photo_groups::PhotoProblem;
use contract::shots::{ListShots, ShotPostState, TakeShot};
use contract::{ApiError, BadFile, Code, Origin, Tag};
use domain::Reject;
use domain::id::DocumentId;
use domain::media::Media;
use engine_core::dispatch::Call;
use engine_core::errors::storage;
use engine_media::images;
use engine_media::videos::Receiving;
use futures::future::BoxFuture;
use jiff::Timestamp;
use nearby::{Request, Response};

use crate::html;
use crate::session::Page;

pub(crate) const FILES_MAX: usize = 100;
pub(crate) const GIGABYTES_MAX: u64 = 4;
pub(crate) const BYTES_MAX: u64 = GIGABYTES_MAX * 1_000_000_000;

/// The files that have arrived whole, whether or not they could be read.
#[derive(Default)]
pub(crate) struct Used {
    files: usize,
    bytes: u64,
}

enum Added {
    New,
    Known,
    /// For a shot, with the state of its post.
    Taken(Option<ShotPostState>),
}

pub(crate) fn answer(call: Call, page: Arc<Page>, request: Request) -> BoxFuture<'static, Response> {
    Box::pin(async move {
        let path = request.path.clone();
        match (request.is_post, path.as_str()) {
            (false, "") => html::upload(&call, &[]),
            (true, "files") => take(&call, &page, request).await,
            _ => Response::not_found(),
        }
    })
}

pub(crate) fn answer_with_shots(call: Call, page: Arc<Page>, request: Request) -> BoxFuture<'static, Response> {
    if request.is_post || !request.path.is_empty() {
        return answer(call, page, request);
    }
    // without its list the page still takes photos
    Box::pin(async move { html::upload(&call, &call.run(ListShots::default()).await.unwrap_or_default()) })
}

async fn take(call: &Call, page: &Page, request: Request) -> Response {
    let t = call.engine.texts().phone;
    let shots = call.engine.texts().shots;
    let mut used = page.turn.lock().await;
    let name = request.parameter("name").unwrap_or_default();
    let name: String = name.chars().filter(|c| !c.is_control()).take(Media::NAME_MAX).collect();
    let length = request.length;
    let added = add(call, Upload { page, request, name: name.clone(), length, received: 0 }, &mut used).await;
    page.end_upload();
    match added {
        Ok(Added::New) => html::sentence(t.added()),
        Ok(Added::Known) => html::sentence(t.known()),
        Ok(Added::Taken(None)) => html::sentence(shots.in_library()),
        Ok(Added::Taken(Some(ShotPostState::Unconfirmed))) => html::sentence(shots.unconfirmed()),
        Ok(Added::Taken(Some(ShotPostState::Draft | ShotPostState::Scheduled))) => html::sentence(shots.on_post()),
        Err(error) => {
            // the computer shows the exact reason
            let response = match error.code {
                Code::RateLimited => html::refusal(&error.message),
                // the phone offers to try again, which it doesn't after a refusal
                Code::Stopped => Response::not_found(),
                _ => html::refusal(t.unreadable()),
            };
            page.with_view(|view| PhotoProblem::add(&mut view.received.problems, name, error));
            response
        }
    }
}

struct Upload<'a> {
    page: &'a Page,
    request: Request,
    name: String,
    length: u64,
    received: u64,
}

impl Upload<'_> {
    /// `None` once all of it has arrived, which counts it as `used`.
    async fn chunk(&mut self, call: &Call, used: &mut Used) -> Result<Option<Vec<u8>>, ApiError> {
        match self.request.chunk().await {
            Ok(Some(chunk)) => {
                self.received += chunk.len() as u64;
                let arriving = Arriving { name: self.name.clone(), bytes_done: self.received, bytes: self.length };
                self.page.with_view(|view| view.received.arriving = Some(arriving));
                Ok(Some(chunk))
            }
            Ok(None) => {
                used.files += 1;
                used.bytes += self.length;
                Ok(None)
            }
            Err(_) => Err(ApiError::new(Code::Stopped, call.engine.texts().phone.interrupted())),
        }
    }
}

async fn add(call: &Call, upload: Upload<'_>, used: &mut Used) -> Result<Added, ApiError> {
    if upload.length == 0 {
        return Err(BadFile::Empty.into());
    }
    if used.files >= FILES_MAX || used.bytes.saturating_add(upload.length) > BYTES_MAX {
        return Err(ApiError::new(Code::RateLimited, call.engine.texts().phone.full(FILES_MAX, GIGABYTES_MAX)));
    }
    // the type only chooses the way in, and both ways check the content
    if upload.request.content_type.starts_with("video/") {
        add_video(call, upload, used).await
    } else {
        add_photo(call, upload, used).await
    }
}

async fn add_photo(call: &Call, mut upload: Upload<'_>, used: &mut Used) -> Result<Added, ApiError> {
    let persona = call.persona().ok_or(Reject::NotFound)?;
    let length = usize::try_from(upload.length).ok().filter(|length| *length <= images::FILE_MAX);
    let mut bytes = Vec::with_capacity(length.ok_or(BadFile::ManyBytes)?);
    while let Some(chunk) = upload.chunk(call, used).await? {
        bytes.extend(chunk);
    }
    if let Some(shot) = upload.request.parameter("shot").and_then(|shot| shot.parse().ok()) {
        return take_shot(call, upload.page, shot, upload.name, bytes).await;
    }
    let modified = upload.request.parameter("modified").and_then(|millis| millis.parse().ok());
    let modified = modified.and_then(|millis| Timestamp::from_millisecond(millis).ok());
    let added = engine_week::photos::add_one(call, persona, upload.name, bytes, modified).await?;
    call.engine.announce(&[Tag::Media, Tag::Documents], Origin::Scheduler);
    upload.page.with_view(|view| {
        view.received.photos += added.added;
        view.received.known += added.known;
        view.received.undo = [added.undo.as_slice(), view.received.undo.as_slice()].concat();
    });
    Ok(if added.added > 0 { Added::New } else { Added::Known })
}

/// The photo stays in the library even if its shot or its post has gone meanwhile.
#[boxed::boxed]
async fn take_shot(
    call: &Call,
    page: &Page,
    shot: DocumentId,
    name: String,
    bytes: Vec<u8>,
) -> Result<Added, ApiError> {
    let (photo, added) = engine_week::photos::add_ungrouped(call, name, bytes).await?;
    call.engine.announce(&[Tag::Media], Origin::Scheduler);
    let taken = call.run(TakeShot { persona: None, shot, photo }).await;
    let steps = Vec::from_iter(added.into_iter().chain(taken.as_ref().ok().and_then(|taken| taken.undo)));
    let undo = call.engine.store.group_changes(&steps).await.map_err(storage)?;
    page.with_view(|view| {
        view.received.photos += 1;
        view.received.undo.splice(0..0, undo);
    });
    match taken {
        Err(error) if error.code == Code::NotFound => Ok(Added::Taken(None)),
        taken => Ok(Added::Taken(taken?.post.map(|post| post.state))),
    }
}

async fn add_video(call: &Call, mut upload: Upload<'_>, used: &mut Used) -> Result<Added, ApiError> {
    let mut video = Receiving::begin(call, upload.name.clone(), upload.length)?;
    while let Some(chunk) = upload.chunk(call, used).await? {
        video.append(chunk).await?;
    }
    let read = video.finish().await?;
    if read.known.is_some() {
        upload.page.with_view(|view| view.received.known += 1);
        return Ok(Added::Known);
    }
    let saved = call.run(AddMedia { media: vec![read.media.id], folder: String::new() }).await?;
    upload.page.with_view(|view| {
        view.received.videos.push(read.media.id);
        view.received.undo = [saved.undo.as_slice(), view.received.undo.as_slice()].concat();
    });
    Ok(Added::New)
}
