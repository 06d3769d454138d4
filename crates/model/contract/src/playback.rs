//! Reading a stored video for the player.

use domain::id::MediaId;
use serde::{Deserialize, Serialize};

/// Up to 1.5 MiB of a video.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReadVideo {
    pub media: MediaId,
    #[serde(default)]
    pub offset: u64,
}

impl ReadVideo {
    /// A multiple of three, so that the chunks' Base64 can be joined.
    pub const CHUNK: u64 = 3 * 512 * 1024;
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VideoChunk {
    pub mime: String,
    /// Of the whole file.
    pub bytes: u64,
    /// Base64.
    pub data: String,
    /// The offset of the next chunk, unless this is the last.
    pub next: Option<u64>,
}

/// Has ffmpeg make a small WebM copy of a video's start, for a system that can't play the original. Nothing is stored.
/// The reply is a `data:` URL, or `null` without ffmpeg. A later request cancels this one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetVideoPreview {
    pub media: MediaId,
}

impl GetVideoPreview {
    pub const DURATION_MAX_MS: u64 = 90_000;
}
