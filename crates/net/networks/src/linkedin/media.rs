//! Uploads images, videos and documents. LinkedIn discards those that no post uses.

use egress::{Multipart, Request};
use serde_json::json;

use super::{is_page, rest};
use crate::adapter::{ImageFile, MediaHelp, PrepareInput};
use crate::error::{CallError, PrepareError};
use crate::platform::{Client, chunk, processed, segment};
use crate::reader::{Fields as _, unexpected};
use crate::wire;

/// LinkedIn asks for parts of 4 MB. A larger one isn't loaded into memory.
const PART_MAX: usize = 32 * 1024 * 1024;

const IMAGE_PROCESSING: std::time::Duration = std::time::Duration::from_secs(10);
const DOCUMENT_PROCESSING: std::time::Duration = std::time::Duration::from_secs(20);

/// Gives a member's images time to be processed, because their status can't be read.
pub(super) async fn settle(api: &Client<'_>, input: &PrepareInput<'_>) {
    let has_image =
        input.images.iter().chain(input.card.and_then(|card| card.picture)).any(|file| !file.kind.is_video());
    if has_image && !is_page(&api.session.id) {
        wire::pause_for(IMAGE_PROCESSING).await;
    }
}

/// Returns the file's URN once a post can use it.
pub(super) async fn upload(api: &Client<'_>, file: &ImageFile, help: &MediaHelp<'_>) -> Result<String, PrepareError> {
    if file.kind.is_video() {
        return video(api, file, help).await;
    }
    upload_whole(api, "image", file).await
}

/// As [`upload`], for a PDF.
pub(super) async fn document(api: &Client<'_>, file: &ImageFile) -> Result<String, PrepareError> {
    let urn = upload_whole(api, "document", file).await?;
    if !is_page(&api.session.id) {
        match processed(|| is_available(api, "documents", &urn)).await {
            Err(PrepareError::Call(CallError::Refused { status: 403, .. })) => {
                wire::pause_for(DOCUMENT_PROCESSING).await
            }
            result => result?,
        }
    }
    Ok(urn)
}

async fn upload_whole(api: &Client<'_>, kind: &str, file: &ImageFile) -> Result<String, PrepareError> {
    let resource = format!("{kind}s");
    let start = json!({ "initializeUploadRequest": { "owner": api.session.id } });
    let started = api.json(rest(api.post(&format!("/rest/{resource}?action=initializeUpload"))).json(&start)).await?;
    let (url, urn) = started
        .text("/value/uploadUrl")
        .zip(started.text(&format!("/value/{kind}")))
        .ok_or_else(|| unexpected("upload URL"))?;
    api.call(
        Request::put(url).body(file.kind.mime(), file.bytes.clone()).timeout(wire::upload_timeout(file.bytes.len())),
    )
    .await?;
    // a member's token may not ask about an image
    if is_page(&api.session.id) {
        processed(|| is_available(api, &resource, urn)).await?;
    }
    Ok(urn.to_owned())
}

/// LinkedIn takes one track, in English. The metadata is that of the Videos API's own example.
async fn captions(api: &Client<'_>, url: &str, srt: &str) -> Result<(), CallError> {
    let metadata = json!({
        "format": "SRT", "formattedForEasyReader": true, "largeText": true, "source": "USER_PROVIDED",
        "locale": { "variant": "AMERICAN", "country": "US", "language": "EN" }, "transcriptType": "CLOSED_CAPTION",
    });
    let form = Multipart::new().text("metadata", metadata.to_string()).file(
        "file",
        "captions.srt",
        "text/plain",
        srt.to_owned(),
    );
    api.call_unsigned(Request::post(url).multipart(form).timeout(wire::upload_timeout(srt.len()))).await.map(drop)
}

async fn video(api: &Client<'_>, file: &ImageFile, help: &MediaHelp<'_>) -> Result<String, PrepareError> {
    let start = json!({ "initializeUploadRequest": {
        "owner": api.session.id, "fileSizeBytes": file.bytes.len(), "uploadCaptions": help.captions.is_some(),
    } });
    let started = api.json(rest(api.post("/rest/videos?action=initializeUpload")).json(&start)).await?;
    let urn = started.text("/value/video").ok_or_else(|| unexpected("video"))?;
    let mut tags = Vec::new();
    for part in started.list("/value/uploadInstructions") {
        let range = part.count("/firstByte").zip(part.count("/lastByte"));
        let range =
            range.and_then(|(first, last)| Some((first as usize, (last.checked_sub(first)? as usize).checked_add(1)?)));
        let (url, (first, length)) = part
            .text("/uploadUrl")
            .zip(range.filter(|(_, length)| *length <= PART_MAX))
            .ok_or_else(|| unexpected("upload URL"))?;
        let request = Request::put(url).body("application/octet-stream", chunk(file, first, length).await?);
        let response = api.call_unsigned(request.timeout(wire::upload_timeout(length))).await?;
        tags.push(response.header("etag").ok_or_else(|| unexpected("ETag"))?.to_owned());
        (help.progress)(first + length, file.bytes.len());
    }
    if let Some(srt) = &help.captions {
        captions(api, started.text("/value/captionsUploadUrl").ok_or_else(|| unexpected("upload URL"))?, srt).await?;
    }
    let token = started.text("/value/uploadToken").unwrap_or_default();
    let finish = json!({ "finalizeUploadRequest": { "video": urn, "uploadToken": token, "uploadedPartIds": tags } });
    api.call(rest(api.post("/rest/videos?action=finalizeUpload")).json(&finish)).await?;
    processed(|| is_available(api, "videos", urn)).await?;
    Ok(urn.to_owned())
}

async fn is_available(api: &Client<'_>, kind: &str, urn: &str) -> Result<bool, CallError> {
    let file = api.json(rest(api.get(&format!("/rest/{kind}/{}", segment(urn))))).await?;
    match file.text("/status") {
        Some("PROCESSING_FAILED") => Err(api.refusal(&format!(
            "LinkedIn couldn't process the file. {}",
            file.text("/processingFailureReason").unwrap_or_default()
        ))),
        status => Ok(status == Some("AVAILABLE")),
    }
}
