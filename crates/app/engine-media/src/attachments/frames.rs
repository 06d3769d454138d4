//! Frames of a video, for its cover.

use std::sync::atomic::AtomicBool;

use contract::attachments::{FileAdded, GetVideoFrame, SaveVideoFrame, VideoFrame};
use contract::{ApiError, Code};
use domain::id::MediaId;
use domain::media::{Fit, Media, MediaType};
use engine_core::dispatch::{Call, handler};
use imaging::PREVIEW_SIDE;

use super::{add_to_library, store_file};
use crate::videos::{ffmpeg, measured_video};
use crate::{images, thumbnails};

/// The width that YouTube recommends for thumbnails, in pixels.
const COVER_WIDTH: u32 = 1_280;

/// The video and its frame as a PNG.
#[boxed::boxed]
pub async fn video_frame(call: &Call, id: MediaId, at_ms: u32, width: u32) -> Result<(Media, Vec<u8>), ApiError> {
    let media = super::fetch(&call.engine, id).await?;
    let video = media.video.ok_or_else(|| ApiError::new(Code::BadRequest, "This file isn't a video."))?;
    let video = if u64::from(at_ms) < video.duration_ms { video } else { measured_video(call, id).await?.1 };
    if u64::from(at_ms) >= video.duration_ms {
        return Err(ApiError::new(Code::BadRequest, format!("This video ends after {} ms.", video.duration_ms)));
    }
    let program = ffmpeg::find(&call.engine).ok_or_else(ffmpeg::missing)?;
    let folder = call.engine.content_folder();
    call.decoding(move || {
        let png = ffmpeg::frame(&program, &folder, &media, at_ms, width, &AtomicBool::new(false))?;
        Ok((media, png))
    })
    .await
}

#[handler]
async fn get_video_frame(call: &Call, command: GetVideoFrame) -> Result<VideoFrame, ApiError> {
    let (_, png) = video_frame(call, command.media, command.at_ms, PREVIEW_SIDE).await?;
    let small = call.decoding(move || images::thumbnail(&png, PREVIEW_SIDE)).await?;
    Ok(VideoFrame { data_url: thumbnails::data_url(&small) })
}

#[handler]
async fn save_video_frame(call: &Call, command: SaveVideoFrame) -> Result<FileAdded, ApiError> {
    let (video, png) = video_frame(call, command.media, command.at_ms, COVER_WIDTH).await?;
    let stem = video.name.rsplit_once('.').map_or(video.name.as_str(), |(stem, _)| stem);
    let (name, now) = (format!("{stem} {}s.jpg", command.at_ms / 1_000), call.engine.now());
    let stored = store_file(call, move || {
        let taken = images::take(&name, &png, false, now)?;
        images::fit(&taken.media, &taken.bytes, &Fit { kind: Some(MediaType::Jpeg), ..Fit::default() }, now)
    });
    add_to_library(call, stored.await?.media).await
}
