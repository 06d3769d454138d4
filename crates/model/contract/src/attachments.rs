//! The files that a post's options refer to: documents, captions and covers.

use domain::id::MediaId;
use domain::media::Media;
use serde::{Deserialize, Serialize};

/// Adds a PDF, or captions as SRT or WebVTT, to the library. Its id is the value of the option `document` or `captions`.
#[derive(Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ImportAttachment {
    #[serde(default)]
    pub name: String,
    /// Base64.
    pub data: String,
}

impl std::fmt::Debug for ImportAttachment {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("ImportAttachment").finish_non_exhaustive()
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileAdded {
    pub media: Media,
}

/// Saves a copy of a PDF or captions file in the documents folder.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ExportAttachment {
    pub media: MediaId,
    /// Also opens the copy in the system's program, if there is one.
    #[serde(default)]
    pub open: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AttachmentExported {
    pub path: String,
}

/// A small picture of a video at this time. Needs ffmpeg.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetVideoFrame {
    pub media: MediaId,
    #[serde(default)]
    pub at_ms: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VideoFrame {
    pub data_url: String,
}

/// Adds a frame of a video to the library as a JPEG. Its id can be the value of the option `cover`. Needs ffmpeg.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveVideoFrame {
    pub media: MediaId,
    #[serde(default)]
    pub at_ms: u32,
}
