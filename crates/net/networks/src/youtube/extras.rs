//! A video's thumbnail (`thumbnails.set`) and captions (`captions.insert`).

use serde_json::json;

use super::path;
use crate::adapter::MediaHelp;
use crate::error::CallError;
use crate::extras::Extra;
use crate::platform::Client;
use crate::wire;

pub(super) async fn add(api: &Client<'_>, video: &str, extra: &Extra, help: &MediaHelp<'_>) -> Result<(), CallError> {
    let upload = |resource: &str, kind: &str| api.post(&format!("/upload{}", path(resource))).query("uploadType", kind);
    let request = match (extra, &help.cover, &help.captions) {
        (Extra::Cover, Some(cover), _) => {
            upload("thumbnails/set", "media").query("videoId", video).body(cover.kind.mime(), cover.bytes.clone())
        }
        (Extra::Captions { language }, _, Some(srt)) => {
            let track = json!({ "snippet": { "videoId": video, "language": language, "name": "", "isDraft": false } });
            // the captions were written before the video had this id, so they can't contain the boundary
            let boundary = format!("captions-of-{video}");
            let body = format!(
                "--{boundary}\r\nContent-Type: application/json\r\n\r\n{track}\r\n\
                 --{boundary}\r\nContent-Type: application/octet-stream\r\n\r\n{srt}\r\n--{boundary}--\r\n"
            );
            let kind = format!("multipart/related; boundary={boundary}");
            upload("captions", "multipart").query("part", "snippet").body(kind.as_str(), body.into_bytes())
        }
        _ => return Err(api.refusal("The file is missing.")),
    };
    let timeout = wire::upload_timeout(request.body_bytes());
    match api.json(request.timeout(timeout)).await {
        // an earlier attempt arrived after all
        Err(error) if error.detail().is_some_and(|detail| detail.as_str().contains("captionExists")) => Ok(()),
        result => result.map(drop),
    }
}
