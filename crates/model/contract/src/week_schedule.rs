//! What scheduling a planned week would do, and the accounts that its drafts lack.

use std::collections::{BTreeMap, BTreeSet};

use domain::id::{AccountId, MediaId, PersonaId, PostId};
use domain::mutation::When;
use domain::network::Network;
use domain::schedule::Schedule;
use jiff::Timestamp;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::ApiError;
use crate::image_cards::FoundCard;
use crate::posts::{PolicyWarning, PostView};
use crate::stories::StoryOfPost;
use crate::week_plan::PlannedDraftView;

/// Which drafts `schedule_planned_drafts` would take now, and the planned posts that are already scheduled. It changes nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct GetWeekSchedule {
    /// May be left out if there is only one.
    pub persona: Option<PersonaId>,
    /// As in `draft_week`. It counts only beside `weeks`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<Date>,
    /// Also asks for `missing` in these weeks, and for `needs_sendoff`. All other lists cover every planned post, however far ahead.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub weeks: Option<u8>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WeekSchedule {
    pub ready: Vec<PostId>,
    /// The drafts that it would leave out, by time.
    pub held: Vec<HeldDraft>,
    /// For those of `held` whose time passed after they were sent to the client: a free time at which they are still true.
    /// The persona's own slots come first. Pass it to `move_planned_draft`. The client's approval stays.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub new_times: BTreeMap<PostId, Schedule>,
    /// Scheduled and not yet due, by time.
    pub scheduled: Vec<PlannedDraftView>,
    /// Those of `scheduled` that wait for approval.
    pub in_review: Vec<PostId>,
    /// Those of `scheduled` that were changed since, and need a new sign-off.
    #[serde(default)]
    pub unconfirmed: Vec<UnconfirmedPost>,
    /// The slots that `draft_week` would write, by time: the free ones, and those of drafts that no writer or person has touched.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub missing: Vec<When>,
    /// The automatic deliveries of `ready`, `held` and `scheduled` that no scheduler takes now, by `by`. All others go out with
    /// the computer off. So the first one's `by` says when Sendoff must be open again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub needs_sendoff: Vec<NeedsSendoff>,
}

/// A delivery that fails unless Sendoff runs again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct NeedsSendoff {
    pub post: PostId,
    pub account: AccountId,
    /// Its scheduler takes it from then on, so opening Sendoff once between `from` and `by` is enough. `None` if Sendoff itself
    /// sends it, and must be running at `by`.
    pub from: Option<Timestamp>,
    pub by: Timestamp,
}

/// What `sign_off` needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnconfirmedPost {
    pub post: PostId,
    pub read: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeldDraft {
    pub post: PostId,
    pub hold: Hold,
    /// As `schedule_planned_drafts` would report it.
    pub why: ApiError,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Hold {
    /// The client asked for a change.
    Client,
    /// It has a warning that a person must settle.
    Warning,
    /// It is a passage that nobody has kept or edited.
    StartingPoint,
    /// A rule refuses it, such as a network's limit, or its time is taken or has passed.
    Rule,
    /// Its Reel is still being made.
    Rendering,
}

/// What `get_post`, `find_cards`, `get_story` and `check_policies` say about each post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetPostDetails {
    /// At most [`Self::POSTS_MAX`]. An unknown or deleted post is left out.
    pub posts: Vec<PostId>,
}

impl GetPostDetails {
    pub const POSTS_MAX: usize = 200;
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostDetails {
    pub view: PostView,
    /// The cards that its base text shows.
    pub cards: Vec<FoundCard>,
    /// Those of the cards' photos that are too narrow to fill a card.
    pub narrow_photos: BTreeSet<MediaId>,
    pub story: StoryOfPost,
    pub policies: Vec<PolicyWarning>,
}

/// A persona's accounts that none of its planned drafts goes to, such as one that was connected after planning.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ListUnplannedAccounts {
    /// By default the call's persona, or else all.
    pub persona: Option<PersonaId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnplannedAccount {
    pub persona: PersonaId,
    pub account: AccountId,
    pub network: Network,
    /// The drafts that it can be added to.
    pub posts: Vec<PostId>,
}

/// Adds an account to planned drafts, which doesn't count as an edit. Where the network needs it, a long text becomes a
/// thread and a carousel keeps its first pictures. Posts that are scheduled or already have the account stay as they are.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AddAccountToDrafts {
    pub account: AccountId,
    /// At most 1,000.
    pub posts: Vec<PostId>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountAddedToDrafts {
    pub changed: Vec<PostId>,
    /// To take it all back, pass each to `undo`, in this order.
    pub undo: Vec<u64>,
}

/// What a persona's planned Reels need from the user.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct GetWeekReels {
    /// May be left out if there is only one.
    pub persona: Option<PersonaId>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WeekReels {
    /// What the networks of the planned Reels must know. A Reel isn't scheduled while one of its questions has no answer.
    pub questions: Vec<ReelQuestion>,
    /// A draft that would be a Reel if ffmpeg were installed. Always `None` after `dismiss_ffmpeg_hint`.
    pub lacks_ffmpeg: Option<PostId>,
}

/// A network's required option.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReelQuestion {
    pub network: Network,
    pub key: String,
    pub answer: Option<String>,
}

/// Sets a required option, such as TikTok's `privacy`, on a persona's planned Reels, and remembers it for later ones.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AnswerReelQuestion {
    /// May be left out if there is only one.
    #[serde(default)]
    pub persona: Option<PersonaId>,
    pub network: Network,
    pub key: String,
    /// One of the option's choices.
    pub answer: String,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReelQuestionAnswered {
    /// To take it back, pass each to `undo`, in this order.
    pub undo: Vec<u64>,
}

/// Stops the plan from saying that Reels need ffmpeg.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DismissFfmpegHint {}
