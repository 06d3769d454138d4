//! What a video element plays from. WebKitGTK can't play from a custom scheme and often fails on a blob, so it gets a `data:`
//! URL (ADR 23).

use std::rc::Rc;

use contract::playback::{GetVideoPreview, ReadVideo};
use contract::{ApiError, Code};
use domain::id::MediaId;
use domain::video::VideoCodec;
use js_sys::{Array, JsString, Uint8Array};
use wasm_bindgen::{JsCast as _, JsValue};
use web_sys::{Blob, Url};

use super::{State, VideoElement};
use crate::backend::call;
use crate::platform;

const BLOB_BYTES_MAX: u64 = 300 * 1024 * 1024;
const DATA_URL_BYTES_MAX: u64 = 32 * 1024 * 1024;

#[derive(PartialEq)]
pub(super) struct Source {
    pub url: JsString,
    pub is_copy: bool,
}

impl Drop for Source {
    fn drop(&mut self) {
        if self.url.starts_with("blob:", 0) {
            Url::revoke_object_url(&String::from(&self.url)).ok();
        }
    }
}

/// Returns the player's next state.
pub(super) async fn original(media: MediaId, codec: VideoCodec) -> Result<State, ApiError> {
    let system = platform::window().and_then(|window| window.navigator().platform().ok()).unwrap_or_default();
    let uses_blob = platform::is_mac() || system.starts_with("Win");
    let mut chunk = call(ReadVideo { media, offset: 0 }).await?;
    // Chromium plays QuickTime files, but doesn't say so
    let mime = chunk.mime.replace("quicktime", "mp4");
    let bytes_max = if uses_blob { BLOB_BYTES_MAX } else { DATA_URL_BYTES_MAX };
    if chunk.bytes > bytes_max || can_play(&mime, codec) != Some(true) {
        return Ok(State::Converting);
    }
    let parts = Array::new();
    loop {
        let part = if uses_blob { decoded(&chunk.data) } else { Some(JsValue::from_str(&chunk.data)) };
        let Some(part) = part else { return Ok(State::Converting) };
        parts.push(&part);
        let Some(offset) = chunk.next else { break };
        chunk = call(ReadVideo { media, offset }).await?;
    }
    let url = if uses_blob {
        blob_url(&parts, &mime)
    } else {
        parts.unshift(&JsValue::from(format!("data:{mime};base64,")));
        Some(parts.join(""))
    };
    Ok(url.map_or(State::Converting, |url| State::Playing(Rc::new(Source { url, is_copy: false }))))
}

/// As [`original`], with a small copy that ffmpeg makes.
pub(super) async fn copy(media: MediaId) -> Result<State, ApiError> {
    if can_play("video/webm", VideoCodec::Vp8) != Some(true) {
        return Ok(State::Unsupported);
    }
    match call(GetVideoPreview { media }).await {
        Ok(Some(url)) => Ok(State::Playing(Rc::new(Source { url: url.into(), is_copy: true }))),
        Ok(None) => Ok(State::NeedsFfmpeg),
        Err(error) if error.code == Code::BadImage => Ok(State::Unsupported),
        Err(error) => Err(error),
    }
}

fn decoded(base64: &str) -> Option<JsValue> {
    let bytes: Vec<u8> = platform::window()?.atob(base64).ok()?.chars().map(|byte| byte as u8).collect();
    Blob::new_with_u8_array_sequence(&Array::of1(&Uint8Array::from(bytes.as_slice()))).ok().map(JsValue::from)
}

fn blob_url(parts: &Array, mime: &str) -> Option<JsString> {
    let whole = Blob::new_with_blob_sequence(parts).ok()?;
    let typed = whole.slice_with_f64_and_f64_and_content_type(0.0, whole.size(), mime).ok()?;
    Url::create_object_url_with_blob(&typed).ok().map(JsString::from)
}

/// Asked first: without a decoder a web view may play only the sound, and without GStreamer's plugins WebKitGTK crashes.
fn can_play(mime: &str, codec: VideoCodec) -> Option<bool> {
    let codec = match codec {
        VideoCodec::H264 => "avc1.42E01E",
        VideoCodec::Hevc => "hvc1.1.6.L93.B0",
        VideoCodec::Av1 => "av01.0.04M.08",
        VideoCodec::Vp8 => "vp8",
        VideoCodec::Vp9 => "vp09.00.10.08",
        VideoCodec::Mpeg4 => "mp4v.20.8",
        _ => return None,
    };
    let probe = platform::document()?.create_element("video").ok()?.unchecked_into::<VideoElement>();
    Some(!probe.can_play_type(&format!("{mime}; codecs=\"{codec}\"")).ok()?.is_empty())
}
