//! The media library. Uploads are processed as in the app: turned upright, scaled down, and stripped of location and camera data.

use std::path::PathBuf;
use std::sync::Arc;

use axum::extract::{Request, State};
use axum::response::Response;
use bytes::Bytes;
use domain::id::{MediaId, OrganisationId};
use domain::media::{Media, MediaType};
use domain::post::Content;
use domain::team::Right;
use domain::{Key, Mutation, Record, captions};
use http::{HeaderMap, StatusCode};
use imaging::{Decoders, Format, Problem as Flaw};
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;
use uuid::Uuid;

use super::caller::{Caller, of_kind, records};
use super::parse::buffered;
use super::shapes::{Paging, bad_cursor, one_line, page};
use super::write;
use crate::app::App;
use crate::error::{Code, Error};
use crate::extract::{Path, Query};

/// Bounds the memory that uploads take: a file has up to 30 MiB, and a decoded one up to 256 MiB.
#[derive(Debug)]
pub(super) struct Uploads {
    receiving: Semaphore,
    decoding: Arc<Semaphore>,
}

impl Default for Uploads {
    fn default() -> Self {
        Self { receiving: Semaphore::new(8), decoding: Arc::new(Semaphore::new(1)) }
    }
}

#[derive(Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct UploadOptions {
    /// Needed only if you're in several organisations.
    organization_id: Option<Uuid>,
    /// Its name in the media library.
    name: Option<String>,
    /// The default description wherever it is used.
    alt_text: Option<String>,
}

#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(crate) struct MediaFile {
    /// The SHA-256 of the stored file. Use it in a content's `media`.
    id: String,
    organization_id: Uuid,
    name: String,
    alt_text: String,
    content_type: &'static str,
    width: u32,
    height: u32,
    size: u64,
}
page!(MediaList of MediaFile);

impl MediaFile {
    fn of(org: OrganisationId, media: Media) -> Self {
        Self {
            id: media.id.to_string(),
            organization_id: org.uuid(),
            name: media.name,
            alt_text: media.alt,
            content_type: media.kind.mime(),
            width: media.width,
            height: media.height,
            size: media.bytes,
        }
    }
}

#[derive(Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct MediaFilter {
    /// Needed only if you're in several organisations.
    organization_id: Option<Uuid>,
    /// 1 to 100. Default: 50.
    limit: Option<u32>,
    /// The previous page's `next_cursor`.
    cursor: Option<String>,
}

#[derive(Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct InOrganization {
    /// Needed only if you're in several organisations.
    organization_id: Option<Uuid>,
}

/// List media
#[utoipa::path(get, path = "/media", tag = "Media", params(MediaFilter), responses((status = 200, body = MediaList)))]
pub(crate) async fn list_media(
    State(app): State<App>,
    caller: Caller,
    Query(filter): Query<MediaFilter>,
) -> Result<axum::Json<MediaList>, Error> {
    let org = caller.choose(&app, filter.organization_id).await?.id();
    let limit = Paging { limit: filter.limit, cursor: None }.limit()?;
    let after = match filter.cursor {
        Some(cursor) => cursor.parse().map_err(|_| bad_cursor())?,
        None => MediaId::from_digest([0; 32]),
    };
    let listed = |record| match record {
        Record::Media(media) if !media.deleted => Some(media),
        _ => None,
    };
    let mut files = of_kind(&app, org, Key::Media(after), limit + 1, listed).await?;
    let more = files.len() > limit;
    files.truncate(limit);
    let next_cursor = files.last().filter(|_| more).map(|last| last.id.to_string());
    Ok(axum::Json(MediaList { data: files.into_iter().map(|media| MediaFile::of(org, media)).collect(), next_cursor }))
}

/// Get media
///
/// Also finds a file that was removed from the library, since content may still use it.
#[utoipa::path(get, path = "/media/{id}", tag = "Media", params(("id" = String, Path), InOrganization),
    responses((status = 200, body = MediaFile)))]
pub(crate) async fn get_media(
    State(app): State<App>,
    caller: Caller,
    Path(id): Path<MediaId>,
    Query(within): Query<InOrganization>,
) -> Result<axum::Json<MediaFile>, Error> {
    let org = caller.choose(&app, within.organization_id).await?.id();
    match records(&app, org, &[Key::Media(id)]).await?.pop() {
        Some(Record::Media(media)) => Ok(axum::Json(MediaFile::of(org, media))),
        _ => Err(Code::NotFound.into()),
    }
}

/// Download a media file
#[utoipa::path(get, path = "/media/{id}/file", tag = "Media", params(("id" = String, Path), InOrganization), responses(
    (status = 200, description = "The file", content_type = "*/*", body = String),
    (status = 206, description = "The requested `Range`", content_type = "*/*", body = String),
    (status = 416, description = "It has no such range"),
))]
pub(crate) async fn download_media(
    State(app): State<App>,
    caller: Caller,
    Path(id): Path<wire::Digest>,
    Query(within): Query<InOrganization>,
    headers: HeaderMap,
) -> Result<Response, Error> {
    let org = caller.choose(&app, within.organization_id).await?.id();
    crate::media::give(&app, org, id, &headers).await
}

/// Upload a file
///
/// The body is the file itself: JPEG, PNG, WebP or GIF, up to 30 MiB. HEIC and AVIF work if the server has ffmpeg. Location
/// and camera data are removed. Uploading the same image again returns the existing file.
///
/// It also takes a PDF, which is stored unchecked, and captions as SubRip or WebVTT in UTF-8.
#[utoipa::path(post, path = "/media", tag = "Media", params(UploadOptions),
    request_body(content = String, content_type = "application/octet-stream"), responses((status = 201, body = MediaFile)))]
pub(crate) async fn upload_media(
    State(app): State<App>,
    caller: Caller,
    Query(options): Query<UploadOptions>,
    request: Request,
) -> Result<(StatusCode, axum::Json<MediaFile>), Error> {
    let membership = caller.choose(&app, options.organization_id).await?;
    membership.require(&app, Right::Content, "add_media").await?;
    let org = membership.id();
    let name = options.name.map(|name| one_line("name", &name, Media::NAME_MAX)).transpose()?;
    let alt = options.alt_text.unwrap_or_default();
    if alt.chars().count() > Content::ALT_MAX {
        return Err(Error::field("alt_text", "Alt text can have up to 5,000 characters."));
    }
    let _receiving = app.rest.uploads.receiving.try_acquire().map_err(|_| Code::Busy)?;
    let (_, bytes) = buffered(request).await?;
    let decoding = Arc::clone(&app.rest.uploads.decoding).acquire_owned().await.map_err(|_| Code::Busy)?;
    let taken = tokio::task::spawn_blocking(move || {
        let _decoding = decoding;
        prepare(bytes)
    });
    let taken = taken.await.map_err(|error| Error::internal("image", &error))??;
    let kind = taken.kind;
    let media = Media {
        id: MediaId::of(&taken.bytes),
        kind,
        width: taken.width,
        height: taken.height,
        bytes: taken.bytes.len() as u64,
        frames: taken.frames,
        video: None,
        metadata: false,
        name: name.unwrap_or_else(|| format!("Upload.{}", kind.extension())),
        alt,
        folder: String::new(),
        tags: Vec::new(),
        deleted: false,
        made_from: None,
        created_at: app.clock.now(),
    };
    let id = media.id;
    // the bytes first, so that no desktop hears of a file that it can't fetch
    crate::media::store(&app, org, caller.person(), (id, kind), taken.bytes).await?;
    write::apply(&app, &caller, org, &[Mutation::AddMedia { media }]).await?;
    let Some(Record::Media(media)) = records(&app, org, &[Key::Media(id)]).await?.pop() else {
        return Err(Code::NotFound.into());
    };
    Ok((StatusCode::CREATED, axum::Json(MediaFile::of(org, media))))
}

/// An upload in the form in which it is stored.
struct Prepared {
    kind: MediaType,
    width: u32,
    height: u32,
    /// 0 for a PDF, whose pages the server doesn't count.
    frames: u32,
    bytes: Bytes,
}

fn prepare(bytes: Bytes) -> Result<Prepared, Error> {
    if MediaType::of_attachment(&bytes) == Some(MediaType::Pdf) {
        return Ok(Prepared { kind: MediaType::Pdf, width: 0, height: 0, frames: 0, bytes });
    }
    let text = str::from_utf8(&bytes).ok().filter(|text| text.len() <= captions::BYTES_MAX as usize);
    if let Some(subrip) = text.and_then(|text| captions::normalize(text).ok()) {
        return Ok(Prepared { kind: MediaType::Srt, width: 0, height: 0, frames: 1, bytes: subrip.into() });
    }
    let image = imaging::take_with(&bytes, false, &Decoders::find(on_path)).map_err(|error| refusal(&error))?;
    let kind = match image.format {
        Format::Jpeg => MediaType::Jpeg,
        Format::Png => MediaType::Png,
        Format::Gif => MediaType::Gif,
    };
    Ok(Prepared { kind, width: image.width, height: image.height, frames: image.frames, bytes: image.bytes.into() })
}

fn on_path(name: &str) -> Option<PathBuf> {
    let file = format!("{name}{}", std::env::consts::EXE_SUFFIX);
    let path = std::env::var_os("PATH")?;
    let mut places = std::env::split_paths(&path).map(|folder| folder.join(&file));
    places.find(|program| program.is_absolute() && program.is_file())
}

fn refusal(error: &imaging::Error) -> Error {
    let (code, sentence) = match error.problem {
        Flaw::System => return Error::internal("image", error),
        Flaw::Heic | Flaw::Avif => {
            (Code::UnsupportedMediaType, "This server needs ffmpeg to open HEIC and AVIF. Send a JPEG or PNG instead.")
        }
        Flaw::Empty => (Code::Malformed, "Send the image as the request body."),
        Flaw::Damaged => (Code::Malformed, "This image is damaged or incomplete."),
        Flaw::Video => (Code::UnsupportedMediaType, "Videos can't be uploaded here. Add them in the app."),
        Flaw::ManyBytes
        | Flaw::ManyPixels
        | Flaw::TooLarge
        | Flaw::Incompressible
        | Flaw::LongAnimation
        | Flaw::LargeAnimation => (Code::TooLarge, "This image is too large."),
        _ => (
            Code::UnsupportedMediaType,
            "Send a JPEG, PNG, WebP, GIF, PDF, SubRip or WebVTT file as the request body, not as a form.",
        ),
    };
    Error::with(code, sentence).at("body")
}
