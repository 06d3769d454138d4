//! Videos for the window's player.

use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::playback::{GetVideoPreview, ReadVideo, VideoChunk};
use contract::{ApiError, Code};
use domain::Reject;
use domain::id::MediaId;
use domain::media::Media;
use domain::text::film::VideoRoom;
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::storage_io;
use engine_core::files::Folder;

use super::input::Input;
use super::program::Encoders;
use super::{encoding, ffmpeg, measured};
use crate::images;

const PREVIEW_BYTES_MAX: u64 = 32 * 1024 * 1024;
const PREVIEW_TIMEOUT: Duration = Duration::from_secs(300);

/// Stops the preview that was asked for last, so that only one is made at a time.
#[derive(Default)]
struct Latest(Mutex<Option<Arc<AtomicBool>>>);

async fn stored_video(call: &Call, id: MediaId) -> Result<Media, ApiError> {
    match crate::attachments::fetch(&call.engine, id).await? {
        media if media.kind.is_video() => Ok(media),
        _ => Err(ApiError::new(Code::BadRequest, "This file is not a video.")),
    }
}

#[handler]
async fn read_video(call: &Call, ReadVideo { media, offset }: ReadVideo) -> Result<VideoChunk, ApiError> {
    let mime = stored_video(call, media).await?.kind.mime().to_owned();
    let folder = call.engine.content_folder();
    let reading = blocking(move || -> io::Result<VideoChunk> {
        let (mut file, mut chunk) = (images::open(&folder, media)?, Vec::new());
        let bytes = file.size()?;
        if offset < bytes {
            file.seek(SeekFrom::Start(offset))?;
            file.take(ReadVideo::CHUNK).read_to_end(&mut chunk)?;
        }
        let next = offset.checked_add(ReadVideo::CHUNK).filter(|next| *next < bytes);
        Ok(VideoChunk { mime, bytes, data: BASE64.encode(chunk), next })
    });
    reading.await?.map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => Reject::NotFound.into(),
        _ => storage_io(&error),
    })
}

#[handler]
async fn get_video_preview(call: &Call, command: GetVideoPreview) -> Result<Option<String>, ApiError> {
    let (media, folder) = (stored_video(call, command.media).await?, call.engine.content_folder());
    let Some(program) = ffmpeg::find(&call.engine) else { return Ok(None) };
    let stop = Arc::new(AtomicBool::new(false));
    let earlier =
        call.engine.state::<Latest>().0.lock().unwrap_or_else(PoisonError::into_inner).replace(Arc::clone(&stop));
    if let Some(earlier) = earlier {
        earlier.store(true, Ordering::Relaxed);
    }
    let encoding = blocking(move || preview(&program, &folder, &measured(media, &folder), &stop));
    encoding.await?.map(Some)
}

/// WebM, which WebKitGTK plays without further packages.
fn preview(program: &Path, folder: &Folder, media: &Media, stop: &AtomicBool) -> Result<String, ApiError> {
    let (input, encoders) = (Input::open(program, folder, media, 0, stop)?, Encoders::of(program, stop)?);
    let duration_ms = GetVideoPreview::DURATION_MAX_MS as u32;
    let plan = encoding::fit(&input, VideoRoom { duration_ms, long_side: 640, rate: 30_000, ..VideoRoom::ANY }, true);
    let (mut command, _server) = input.command(Some(plan.rate))?;
    input.apply(&mut command, &plan, None);
    let picture = if encoders.has("libvpx") { "libvpx" } else { "libvpx-vp9" };
    // ffmpeg's own Vorbis encoder is marked as experimental
    let sound = ["libvorbis", "libopus"].into_iter().find(|name| encoders.has(name)).unwrap_or("vorbis");
    command.args(["-c:v", picture, "-deadline", "realtime", "-cpu-used", "-8", "-g", "30", "-b:v", "1M"]);
    // the installers' libvpx is built for real time only, and refuses ffmpeg's default
    command.args(["-lag-in-frames", "0"]);
    command.args(["-c:a", sound, "-strict", "experimental", "-f", "webm", "pipe:1"]);
    let webm = ffmpeg::bytes(&mut command, PREVIEW_TIMEOUT, stop, PREVIEW_BYTES_MAX)?;
    Ok(format!("data:video/webm;base64,{}", BASE64.encode(webm)))
}
