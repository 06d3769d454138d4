//! "Ask for a change": wishes about single posts, which the week's writer carries out.
//!
//! A post's menu calls [`AskForChange`], and [`ListPostChanges`] gives the line under each post. After `add_note`, the week's box
//! calls [`CarryOutChanges`] if a writer is connected. Somebody who pastes copies [`GetChangeRequest`], and `import_week_plan`
//! takes the answer.
//!
//! `persona` may be left out if the call is for one, or if there is only one.

use domain::assist::Problem;
pub use domain::document::post_wish::Wish;
use domain::hash::ContentHash;
use domain::id::{DocumentId, PersonaId, PostId};
use domain::post::Image;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::ApiError;
use crate::facts::Contradiction;
use crate::week_plan::NetworkVersion;

/// Stores a wish about a planned post. A connected writer carries it out before the reply; otherwise it waits for a chat.
///
/// Caption, pictures and versions change together, and are checked again. What the wish's words state counts as true for this
/// post. The rewrite is only offered if the post is scheduled, or has changed meanwhile. Asking again for a wish that waits
/// adds none, and tries it again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AskForChange {
    pub post: PostId,
    pub wish: Wish,
    /// A number of the caller's choice, for `watch_model_job` and `cancel_model_job`.
    #[serde(default)]
    pub job: Option<u32>,
}

/// Has the connected writer read the unread notes and do what they and the waiting wishes ask, even if the week is full.
///
/// Nothing else sends it a colleague's wish or a client's comment, so call it only when the user asks.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct CarryOutChanges {
    pub persona: Option<PersonaId>,
    /// Also the colleagues' wishes and the client's comments. By default, only the user's own.
    pub everyones: bool,
    /// A number of the caller's choice, for `watch_model_job` and `cancel_model_job`.
    pub job: Option<u32>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ChangesMade {
    /// The wishes that it was about, as they are now.
    pub changes: Vec<PostChange>,
    /// The items that the writer read in the notes, as `list_notes` shows them.
    pub items: Vec<DocumentId>,
    /// The untouched drafts that went because a note asks for fewer posts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub removed: Vec<PostId>,
    /// Why the connected writer didn't finish: it failed, or was cancelled. Those wishes still wait.
    pub stopped: Option<ApiError>,
    /// To take it all back, pass each to `undo`, in this order.
    pub undo: Vec<u64>,
}

/// A persona's wishes that wait, are offered or were declined, and those that were just done. Oldest first.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ListPostChanges {
    pub persona: Option<PersonaId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostChange {
    pub id: DocumentId,
    pub post: PostId,
    pub title: String,
    /// The time for which the post is planned or scheduled.
    pub at: Timestamp,
    /// The post's first picture as it is now.
    pub image: Option<Image>,
    pub wish: Wish,
    pub asked_by: AskedBy,
    pub state: ChangeState,
    /// For a change that this user made on this computer in the last hour: `undo` brings the old post back with it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub undo: Option<u64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AskedBy {
    User,
    Colleague,
    /// The wish is their comment. It states no fact.
    Client,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum ChangeState {
    /// No writer has answered it. `get_change_request` includes it.
    Waiting,
    /// Show the rewrite, with `accept_post_change` and `drop_post_change`. A post's wishes may share one.
    Offered { rewrite: Box<OfferedRewrite> },
    /// It is listed for a day, while the post is still that rewrite.
    Done,
    /// The writer can't do it. `reason` is in its own words, and is shown until the wish is dropped.
    Declined { reason: String },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OfferedRewrite {
    /// The old version stays scheduled until this one is accepted.
    pub is_scheduled: bool,
    /// The post has changed since the writer saw it, and accepting replaces that change.
    pub replaces_edit: bool,
    /// Covers the rewrite and the post as it is now, for `accept_post_change`.
    pub seen: ContentHash,
    pub text: String,
    /// Its card, photo or slides.
    pub images: Vec<Image>,
    /// The accounts' texts that differ from `text`, each once.
    pub versions: Vec<NetworkVersion>,
    /// What the checks found. Show both lists beside the button that accepts it.
    pub problems: Vec<Problem>,
    pub contradictions: Vec<Contradiction>,
}

/// Replaces a post with its offered rewrite. Approvals and a client's rejection apply as for any edit.
///
/// A rewrite that failed a check leaves the post a held draft. It is refused if the post or the rewrite has changed since `seen`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AcceptPostChange {
    /// [`PostChange::id`].
    pub change: DocumentId,
    /// [`OfferedRewrite::seen`].
    pub seen: ContentHash,
}

/// Drops a wish, its offered rewrite or the writer's refusal. The post stays as it is, and so does a client's rejection.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DropPostChange {
    /// [`PostChange::id`].
    pub change: DocumentId,
}

/// One request for a chat with all waiting wishes, a client's comments and the unread notes. `null` if there are none.
///
/// It works in the week's chat and in a new one, and stores and sends nothing. Pass the answer to `import_week_plan`. It is
/// refused for a persona that only local models may see.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct GetChangeRequest {
    pub persona: Option<PersonaId>,
    /// Also draws the photos with their numbers as one picture.
    pub contact_sheet: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ChangeRequest {
    /// The whole prompt.
    pub text: String,
    /// The wishes that it asks for.
    pub changes: Vec<DocumentId>,
    /// The unread notes that it includes.
    pub notes: Vec<DocumentId>,
    /// A JPEG as a `data:` URL, if it was asked for and there are photos.
    pub contact_sheet: Option<String>,
}
