//! The photos that the plan asks the owner to take.
//!
//! A `persona` may be left out if the call is for one, or if there is only one.

pub use domain::document::photo_to_take::Shot;
use domain::id::{DocumentId, MediaId, PersonaId, PostId};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

/// The next three photos to take, soonest post first, and then those taken in the past seven days. Shots for later weeks fill
/// up to three a week.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ListShots {
    pub persona: Option<PersonaId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShotView {
    pub id: DocumentId,
    pub what: String,
    /// May be empty.
    pub how: String,
    /// `None` if the photo goes to the library.
    pub post: Option<ShotPost>,
    /// Set once it is taken.
    pub photo: Option<MediaId>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShotPost {
    pub id: PostId,
    pub day: Date,
    pub state: ShotPostState,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ShotPostState {
    Draft,
    /// After a new photo it will need a new sign-off.
    Scheduled,
    /// It was changed, and won't go out without a new sign-off.
    Unconfirmed,
}

/// Gives a shot its photo, or replaces it, with one undo. Its post gets it as by `change_photo`, so a scheduled one then needs a
/// new sign-off. A shot without a post describes the photo in the library, and the next brief offers it first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TakeShot {
    #[serde(default)]
    pub persona: Option<PersonaId>,
    /// From `list_shots`.
    pub shot: DocumentId,
    /// An image in the library, such as one from `import_image`.
    pub photo: MediaId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShotTaken {
    /// As it is now. `None` if the photo only went to the library.
    pub post: Option<ShotPost>,
    pub undo: Option<u64>,
}

/// Stops asking for a photo. Its post stays as it is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SkipShot {
    #[serde(default)]
    pub persona: Option<PersonaId>,
    /// From `list_shots`.
    pub shot: DocumentId,
}
