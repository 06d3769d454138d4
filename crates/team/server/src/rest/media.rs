//! The media library. Uploads are processed as in the app: turned upright, scaled down, and stripped of location and camera data.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use axum::body::HttpBody as _;
use axum::extract::{DefaultBodyLimit, Request, State};
use axum::response::Response;
use bytes::Bytes;
use domain::api::ApiScope;
use domain::document::Write;
use domain::document::subtitles::Subtitles;
use domain::id::MediaId;
use domain::media::{Media, MediaType};
use domain::owners::Owners;
use domain::post::Content;
use domain::team::Right;
use domain::{Key, Mutation, Record, Scope, captions};
use http::{HeaderMap, StatusCode};
use imaging::{Decoders, Format, Problem as Flaw};
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;
use uuid::Uuid;

use super::caller::{Caller, Membership, in_scopes};
use super::parse::buffered;
use super::shapes::{Paging, bad_cursor, one_line, page};
use super::{video, write};
use crate::app::App;
use crate::error::{Code, Error};
use crate::extract::{Path, Query};

/// For cleaning and storing the largest video, on top of the time that its body may take.
pub(super) const UPLOAD_TIME: Duration = Duration::from_secs(600);

/// Bounds the memory that uploads take: a file has up to 30 MiB, and a decoded one up to 256 MiB.
#[derive(Debug)]
pub(super) struct Uploads {
    receiving: Semaphore,
    decoding: Arc<Semaphore>,
    videos: video::Uploaders,
}

impl Default for Uploads {
    fn default() -> Self {
        Self {
            receiving: Semaphore::new(8),
            decoding: Arc::new(Semaphore::new(1)),
            videos: video::Uploaders::default(),
        }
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
    /// The persona that it belongs to. Default: yours if you're limited to some; otherwise it is shared until content uses it.
    persona_id: Option<Uuid>,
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
    /// Those of your personas that it belongs to. Empty if it is shared.
    persona_ids: Vec<Uuid>,
    /// Only for a video.
    #[serde(skip_serializing_if = "Option::is_none")]
    duration_ms: Option<u64>,
}
page!(MediaList of MediaFile);

impl MediaFile {
    fn of(membership: &Membership, media: Media) -> Self {
        let personas = media.owners.personas.iter().filter(|persona| membership.sees(Scope::Persona(**persona)));
        Self {
            persona_ids: personas.map(|persona| persona.uuid()).collect(),
            id: media.id.to_string(),
            organization_id: membership.id().uuid(),
            name: media.name,
            alt_text: media.alt,
            content_type: media.kind.mime(),
            width: media.width,
            height: media.height,
            size: media.bytes,
            duration_ms: media.video.map(|video| video.duration_ms),
        }
    }
}

#[derive(Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct MediaFilter {
    /// Needed only if you're in several organisations.
    organization_id: Option<Uuid>,
    /// Only this persona's files and the shared ones.
    persona_id: Option<Uuid>,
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

/// A token needs the same scope for a private reply's files as for the reply.
fn token_reads(caller: &Caller, scope: Scope) -> bool {
    !scope.is_of_replies() || caller.has(ApiScope::InboxRead)
}

/// List media
#[utoipa::path(get, path = "/media", tag = "Media", params(MediaFilter), responses((status = 200, body = MediaList)))]
pub(crate) async fn list_media(
    State(app): State<App>,
    caller: Caller,
    Query(filter): Query<MediaFilter>,
) -> Result<axum::Json<MediaList>, Error> {
    let membership = caller.choose(&app, filter.organization_id).await?;
    let persona = membership.persona(&app, filter.persona_id).await?.map(|persona| persona.id);
    let limit = Paging { limit: filter.limit, cursor: None }.limit()?;
    let after = match filter.cursor {
        Some(cursor) => cursor.parse().map_err(|_| bad_cursor())?,
        None => MediaId::from_digest([0; 32]),
    };
    let listed = |record| match membership.admit(record)? {
        Record::Media(media) if !media.deleted && media.owners.shows_for(persona) => Some(media),
        _ => None,
    };
    let keep = |scope: Scope| {
        let is_wanted = persona.is_none_or(|id| scope.personas().is_empty() || scope.personas().contains(&id));
        (is_wanted || scope.is_of_many()) && membership.looks_into(scope) && token_reads(&caller, scope)
    };
    let mut files = in_scopes(&app, membership.id(), &keep, Key::Media(after), limit + 1, &listed).await?;
    let more = files.len() > limit;
    files.truncate(limit);
    let files = membership.described(&app, persona, files).await?;
    let next_cursor = files.last().filter(|_| more).map(|last| last.id.to_string());
    Ok(axum::Json(MediaList {
        data: files.into_iter().map(|media| MediaFile::of(&membership, media)).collect(),
        next_cursor,
    }))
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
    let membership = caller.choose(&app, within.organization_id).await?;
    match membership.files(&app, None, &[Key::Media(id)]).await?.pop() {
        Some(media) if token_reads(&caller, media.scope()) => Ok(axum::Json(MediaFile::of(&membership, media))),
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
    let membership = caller.choose(&app, within.organization_id).await?;
    match crate::media::visible(&app, &membership, &id).await? {
        Some(media) if !token_reads(&caller, media.scope()) => Err(Code::NotFound.into()),
        _ => crate::media::give(&app, membership.id(), id, &headers).await,
    }
}

/// Upload a file
///
/// The body is the file itself: JPEG, PNG, WebP or GIF, up to 30 MiB. HEIC and AVIF work if the server has ffmpeg. Location
/// and camera data are removed. Uploading the same image again returns the existing file.
///
/// It also takes an MP4, QuickTime, WebM or Matroska video of up to 1 GiB, which is cleaned too but not re-encoded,
/// a PDF, which is stored unchecked, and captions as SubRip or WebVTT in UTF-8.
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
    let new = NewFile { name, alt, owners: upload_owners(&app, &membership, options.persona_id).await? };
    let announced = request.body().size_hint().lower();
    let (mut request, is_video) = video::sniff(request).await?;
    if announced > if is_video { app.config.media.file_max } else { imaging::FILE_MAX as u64 } {
        return Err(video::too_large());
    }
    let media = if is_video {
        let _permit = app.rest.uploads.videos.admit(caller.person())?;
        let video::Cleaned { id, size, found } =
            Box::pin(video::store(&app, org, caller.person(), request.into_body())).await?;
        let (width, height, video) = (found.width, found.height, Some(found.video));
        add(&app, &caller, &membership, Media { width, height, bytes: size, video, ..entry(&app, id, found.kind, new) })
            .await?
    } else {
        DefaultBodyLimit::max(imaging::FILE_MAX).apply(&mut request);
        add_upload(&app, &caller, &membership, new, request).await?
    };
    Ok((StatusCode::CREATED, axum::Json(MediaFile::of(&membership, media))))
}

/// What an uploader says about a file.
pub(crate) struct NewFile {
    pub name: Option<String>,
    pub alt: String,
    pub owners: Owners,
}

/// Checks an upload's persona before any bytes are stored.
pub(crate) async fn upload_owners(app: &App, membership: &Membership, persona: Option<Uuid>) -> Result<Owners, Error> {
    let persona = membership.persona(app, persona).await?.map(|persona| persona.id);
    match membership.changes(Scope::of(persona)) {
        true => Ok(Owners::of(persona)),
        false => Err(Error::with(Code::Forbidden, "You can only view this persona.").at("persona_id")),
    }
}

/// Adds the body, which is any file but a video, to the library. The caller has checked the member's role.
pub(crate) async fn add_upload(
    app: &App,
    caller: &Caller,
    membership: &Membership,
    new: NewFile,
    request: Request,
) -> Result<Media, Error> {
    let _receiving = app.rest.uploads.receiving.try_acquire().map_err(|_| Code::Busy)?;
    let (_, bytes) = buffered(request).await?;
    let decoding = Arc::clone(&app.rest.uploads.decoding).acquire_owned().await.map_err(|_| Code::Busy)?;
    let taken = tokio::task::spawn_blocking(move || {
        let _decoding = decoding;
        prepare(bytes)
    });
    let Prepared { kind, width, height, frames, bytes } =
        taken.await.map_err(|error| Error::internal("image", &error))??;
    let media =
        Media { width, height, frames, bytes: bytes.len() as u64, ..entry(app, MediaId::of(&bytes), kind, new) };
    let words = (kind == MediaType::Srt).then(|| Subtitles::of_captions(media.id, &bytes));
    crate::media::store(app, membership.id(), caller.person(), (media.id, kind), bytes).await?;
    let media = add(app, caller, membership, media).await?;
    let id = Subtitles::id_of(media.id);
    if let Some(words) = words
        && membership.records(app, &[Key::Document(id)]).await?.is_empty()
    {
        write::apply(app, caller, membership.id(), &[Mutation::WriteDocument(Write::edit(id, &words, None))]).await?;
    }
    Ok(media)
}

/// A library entry without its dimensions.
fn entry(app: &App, id: MediaId, kind: MediaType, NewFile { name, alt, owners }: NewFile) -> Media {
    Media {
        id,
        kind,
        width: 0,
        height: 0,
        bytes: 0,
        frames: 1,
        video: None,
        metadata: false,
        name: name.unwrap_or_else(|| format!("Upload.{}", kind.extension())),
        alt,
        folder: String::new(),
        tags: Vec::new(),
        deleted: false,
        made_from: None,
        created_at: app.clock.now(),
        owners,
    }
}

/// Call it after the bytes are stored, so that no desktop hears of a file that it can't fetch.
async fn add(app: &App, caller: &Caller, membership: &Membership, media: Media) -> Result<Media, Error> {
    let (id, persona) = (media.id, media.owners.personas.first().copied());
    write::apply(app, caller, membership.id(), &[Mutation::AddMedia { media }]).await?;
    membership.files(app, persona, &[Key::Media(id)]).await?.pop().ok_or(Code::NotFound.into())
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
        Flaw::Video => (Code::UnsupportedMediaType, "This type of video isn't supported here."),
        Flaw::ManyBytes
        | Flaw::ManyPixels
        | Flaw::TooLarge
        | Flaw::Incompressible
        | Flaw::LongAnimation
        | Flaw::LargeAnimation => (Code::TooLarge, "This image is too large."),
        _ => (
            Code::UnsupportedMediaType,
            "Send a JPEG, PNG, WebP, GIF, video, PDF, SubRip or WebVTT file as the request body, not as a form.",
        ),
    };
    Error::with(code, sentence).at("body")
}
