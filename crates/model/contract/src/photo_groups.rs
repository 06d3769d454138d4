//! Posts from phone photos. They are grouped by time, and one line about a group makes a draft.
//!
//! `persona` may be left out if the call is for one, or if there is only one.

use domain::id::{DocumentId, MediaId, PersonaId, PostId};
use jiff::Timestamp;
use jiff::civil::DateTime;
use serde::{Deserialize, Serialize};

use crate::ApiError;
use crate::notes::PhotoAside;
use crate::transfers::TransferState;

/// Uploads one photo for `add_photos`, which must follow in the same process. Returns its id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReadPhoto {
    pub name: String,
    /// Base64, at most 30 MB decoded.
    pub data: String,
    /// The file's date, for a photo without a capture time.
    #[serde(default)]
    pub modified: Option<Timestamp>,
}

/// Adds up to 1,000 photos to the library without their location data, and groups them by time. A repeat adds nothing.
///
/// `transfer_progress` follows it. `cancel_transfer` stops it, and the photos that were read until then are added.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AddPhotos {
    pub persona: Option<PersonaId>,
    /// Files and folders on this computer, as absolute paths. They are only read.
    pub paths: Vec<String>,
    /// From `read_photo`.
    pub read: Vec<MediaId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct PhotosAdded {
    /// Includes those that are set aside.
    pub added: usize,
    /// The very same files that the persona had already.
    pub known: usize,
    /// The photos that these additions set aside, which may be earlier ones.
    #[serde(default)]
    pub aside: Vec<PhotoAside>,
    /// The names of the first 20 files that aren't photos, such as videos and RAW files.
    #[serde(default)]
    pub skipped: Vec<String>,
    /// Videos are left out, including those of Live Photos.
    pub videos: usize,
    /// Files that are still syncing, or only in the cloud.
    pub waiting: usize,
    pub problems: Vec<PhotoProblem>,
    pub cancelled: bool,
    /// Pass each to `undo`, in this order.
    pub undo: Vec<u64>,
}

/// All files that failed for one reason.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PhotoProblem {
    pub error: ApiError,
    pub files: usize,
    /// The first three.
    pub names: Vec<String>,
}

impl PhotoProblem {
    /// Counts a file under its reason.
    pub fn add(problems: &mut Vec<Self>, name: String, error: ApiError) {
        match problems.iter_mut().find(|known| known.error.message == error.message) {
            Some(known) => {
                known.files += 1;
                known.names.extend((known.files <= 3).then_some(name));
            }
            None => problems.push(Self { error, files: 1, names: vec![name] }),
        }
    }
}

/// The groups of photos that wait for a line, newest first. Without a persona, those of all.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListPhotoGroups {
    #[serde(default)]
    pub persona: Option<PersonaId>,
    /// Instead, the groups that have their line or are in posts, and have a photo that is set aside. `move_photo` brings that back.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub described: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PhotoGroupView {
    pub group: DocumentId,
    pub persona: PersonaId,
    /// The first photo's local time.
    pub taken: DateTime,
    /// No photo has a capture time, so `taken` comes from a file's name or date.
    pub estimated: bool,
    /// Best first. The draft gets up to four.
    pub photos: Vec<MediaId>,
    pub aside: Vec<(MediaId, AsideReason)>,
    /// From `suggest_photo_line`. May be empty.
    pub suggestion: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AsideReason {
    Blurred,
    /// A better photo of the group is nearly equal.
    Similar,
    Manual,
    /// The group has an edit of it.
    Original,
}

/// Sets a photo aside, brings it back, or gives it a group of its own.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MovePhoto {
    pub group: DocumentId,
    pub photo: MediaId,
    pub to: PhotoPlace,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PhotoPlace {
    /// It also becomes the group's first photo.
    Kept,
    Aside,
    NewGroup,
}

/// Makes a planned draft of a group's photos and the owner's line, without a model. Week plans can then use its other photos.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DescribePhotos {
    pub group: DocumentId,
    /// The post's text, and the alt text of photos without one. At most 1,000 characters.
    pub line: String,
}

/// Has the chosen vision model describe a group's first photo. The answer becomes its alt text and the group's suggested line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SuggestPhotoLine {
    pub group: DocumentId,
    /// A number of the caller's choice, for `watch_model_job` and `cancel_model_job`.
    #[serde(default)]
    pub job: Option<u32>,
    /// A chat's reply to `get_chat_request`. It is checked like a model's answer, and no model is asked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answer: Option<String>,
}

/// Deletes a group, and takes its unused photos out of the library.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DiscardPhotoGroup {
    pub group: DocumentId,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct PhotoGroupChanged {
    /// The draft, after `describe_photos`.
    pub post: Option<PostId>,
    /// Pass each to `undo`, in this order.
    pub undo: Vec<u64>,
}

/// Watches a folder on this computer, with its subfolders, for a persona's photos. Of those that are there, the newest 200 are added.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WatchPhotoFolder {
    #[serde(default)]
    pub persona: Option<PersonaId>,
    /// An absolute path. `null` stops watching, and cancels a check that is running.
    pub folder: Option<String>,
}

/// Adds the watched folder's new photos now. A running Sendoff does this by itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CheckPhotoFolder {
    #[serde(default)]
    pub persona: Option<PersonaId>,
}

/// The persona's watched folder as of its last check, or `null`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetPhotoFolder {
    #[serde(default)]
    pub persona: Option<PersonaId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct PhotoFolder {
    pub folder: String,
    /// Files that are still syncing, or only in the cloud.
    pub waiting: usize,
    pub problems: Vec<PhotoProblem>,
    /// The names of the first 20 files that aren't photos.
    #[serde(default)]
    pub skipped: Vec<String>,
    /// Why the last check failed as a whole.
    pub error: Option<ApiError>,
    /// While photos are being added.
    pub progress: Option<TransferState>,
}
