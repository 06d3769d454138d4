//! Uploads images, GIFs and videos. Uploading twice is harmless: X discards unused media.

use std::time::Duration;

use domain::media::MediaType;
use egress::{Multipart, Request, Upload};
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::json;

use super::stored::Stored;
use super::{Id, X, data};
use crate::adapter::ImageFile;
use crate::error::{CallError, Detail, PrepareError};
use crate::extras::Captions;
use crate::wire;

/// Only one chunk is in memory at a time. X's samples use this size, and it has refused the documented 5 MB.
const CHUNK: usize = 1024 * 1024;
const CHUNKS_MAX: usize = 1_000;
/// How long X may process a file. A post with a video is prepared ten minutes ahead.
const PROCESSING_MAX_S: u64 = 9 * 60;

#[derive(Deserialize)]
struct Uploaded {
    id: Id,
    #[serde(default)]
    processing_info: Option<Processing>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Processing {
    state: String,
    check_after_secs: u64,
    error: Option<Failure>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Failure {
    message: String,
}

impl X {
    /// Returns the media id once the file can be attached to a post.
    pub(super) async fn upload(
        &self,
        stored: &Stored,
        file: &ImageFile,
        now: Timestamp,
    ) -> Result<String, PrepareError> {
        let content = (&file.bytes, file.kind.mime());
        let uploaded = match file.kind {
            kind if kind.is_video() => self.upload_chunks(stored, content, "tweet_video", now).await?,
            MediaType::Gif => self.upload_chunks(stored, content, "tweet_gif", now).await?,
            kind => {
                let form = Multipart::new().text("media_category", "tweet_image");
                let form = form.file("media", format!("image.{}", kind.extension()), kind.mime(), file.bytes.clone());
                let request = Request::post(stored.api.at("/2/media/upload")).multipart(form);
                data(&self.call(stored, request.timeout(wire::upload_timeout(file.bytes.len())), now).await?)?
            }
        };
        let id = self.processed(stored, uploaded, now).await?;
        if !file.alt.trim().is_empty() {
            let body = json!({ "id": id, "metadata": { "alt_text": { "text": file.alt } } });
            match self.call(stored, Request::post(stored.api.at("/2/media/metadata")).json(&body), now).await {
                // X only promises alt text for images and GIFs
                Err(CallError::Refused { status: 400, .. }) if file.kind.is_video() => {}
                answer => drop(answer?),
            }
        }
        Ok(id)
    }

    pub(super) async fn add_captions(
        &self,
        stored: &Stored,
        video: &str,
        captions: Captions<'_>,
        now: Timestamp,
    ) -> Result<(), PrepareError> {
        let file = Upload::from(captions.srt.to_owned());
        let uploaded = self.upload_chunks(stored, (&file, "text/srt"), "subtitles", now).await?;
        let (id, language) = (self.processed(stored, uploaded, now).await?, captions.language.to_uppercase());
        let track = json!({ "id": id, "language_code": language, "display_name": language });
        let body = json!({ "id": video, "media_category": "TweetVideo", "subtitles": track });
        self.call(stored, Request::post(stored.api.at("/2/media/subtitles")).json(&body), now).await?;
        Ok(())
    }

    async fn upload_chunks(
        &self,
        stored: &Stored,
        (bytes, mime): (&Upload, &str),
        category: &str,
        now: Timestamp,
    ) -> Result<Uploaded, PrepareError> {
        let at = |path: &str| Request::post(stored.api.at(&format!("/2/media/upload/{path}")));
        let total = bytes.len();
        let size = CHUNK.max(total.div_ceil(CHUNKS_MAX));
        let body = json!({ "media_type": mime, "total_bytes": total, "media_category": category });
        let Uploaded { id: Id(id), .. } = data(&self.call(stored, at("initialize").json(&body), now).await?)?;
        for (index, start) in (0..total).step_by(size).enumerate() {
            let unreadable =
                |_| PrepareError::BreaksRules { sentence: "A file of this post cannot be read.".to_owned() };
            let chunk = bytes.chunk(start, size).await.map_err(unreadable)?;
            let form = Multipart::new().text("segment_index", index.to_string());
            let request =
                at(&format!("{id}/append")).multipart(form.file("media", "chunk", "application/octet-stream", chunk));
            self.call(stored, request.timeout(wire::upload_timeout(size)), now).await?;
        }
        // the specification lists no body, but X refuses anything other than a JSON object
        let finalize = at(&format!("{id}/finalize")).json(&json!({})).timeout(wire::upload_timeout(0));
        Ok(data(&self.call(stored, finalize, now).await?)?)
    }

    /// Waits until X has processed an upload.
    async fn processed(&self, stored: &Stored, mut uploaded: Uploaded, now: Timestamp) -> Result<String, PrepareError> {
        let mut waited_s = 0;
        while let Some(processing) = uploaded.processing_info.filter(|processing| processing.state != "succeeded") {
            if processing.state == "failed" {
                let why = processing.error.unwrap_or_default().message;
                let detail = Detail::new(&format!("X could not process the file. {why}"), &stored.secrets());
                return Err(CallError::Refused { status: 400, detail }.into());
            }
            let pause_s = processing.check_after_secs.clamp(1, 30);
            waited_s += pause_s;
            if waited_s > PROCESSING_MAX_S {
                return Err(PrepareError::StillProcessing);
            }
            pause_for(Duration::from_secs(pause_s)).await;
            let request = Request::get(stored.api.at("/2/media/upload")).query("command", "STATUS");
            uploaded = data(&self.call(stored, request.query("media_id", &uploaded.id.0), now).await?)?;
        }
        Ok(uploaded.id.0)
    }
}

#[expect(clippy::disallowed_methods, reason = "a pause between two requests, not a point in time")]
async fn pause_for(pause: Duration) {
    tokio::time::sleep(pause).await;
}
