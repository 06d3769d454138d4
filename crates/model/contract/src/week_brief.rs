//! A week that a writer plans: any capable model, in a chat or as an agent. It gets one brief, and answers with one plan.
//!
//! `persona` may be left out if the call is for one, or if there is only one.

use domain::id::{AccountId, DocumentId, MediaId, PersonaId, PostId};
use domain::mutation::When;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::ApiError;

/// The prompt with which any capable model plans a week: the business, its facts, photos and free slots. It stores and sends nothing.
///
/// A slot counts as free if its planned draft is neither kept, edited nor sent to a client. It is refused for a persona that only local models may see.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct GetWeekBrief {
    pub persona: Option<PersonaId>,
    /// Some of the persona's accounts; empty for all of them.
    pub accounts: Vec<AccountId>,
    /// The first day, at most a year ahead. By default the week starts now.
    pub from: Option<Date>,
    /// 1, 2 or 4; by default 1. The text lists the slots of all weeks, and asks for the first week that has any. Each import's
    /// `follow_up` then asks for the next. Several weeks imply `missing_only`, so the same call continues a plan in a new chat.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub weeks: Option<u8>,
    /// Also draws the photos with their numbers as one picture.
    pub contact_sheet: bool,
    /// The `piece` of `draft_piece`, or any other fact. The brief then asks only for posts about it, and `from` is ignored.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub piece: Option<DocumentId>,
    /// At most 10,000 characters, for a chat that refuses more. It has less material, and asks for at most seven posts.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub short: bool,
    /// Asks only for the posts that are missing: a slot whose draft a writer wrote doesn't count as free.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub missing_only: bool,
    /// The `follow_up` of an import that has `next`. The reply's `text` is then that message for the same chat, with the slots,
    /// photos and ideas as they are now. `from` and `weeks` are ignored.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub follow_up: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct WeekBrief {
    /// The whole prompt.
    pub text: String,
    /// Of all weeks.
    pub slots: Vec<When>,
    /// The photos that the text lists, each with its number.
    pub photos: Vec<(u32, MediaId)>,
    /// A JPEG as a `data:` URL, if it was asked for and there are photos.
    pub contact_sheet: Option<String>,
}

/// Turns a writer's answer to `get_week_brief` into checked drafts with pictures. It schedules nothing, and a repeat adds nothing.
///
/// A post replaces its slot's planned draft unless that was kept, edited or sent to a client. An answer without a whole post or item, or for another persona,
/// is refused with a `message` in the user's language.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ImportWeekPlan {
    pub persona: Option<PersonaId>,
    /// The answer as it was copied, with any prose around it. At most 200,000 characters.
    pub text: String,
    /// As in `get_week_brief`.
    pub accounts: Vec<AccountId>,
    /// The name of the model that wrote it. By default, the one that the answer gives.
    pub model: String,
}

impl ImportWeekPlan {
    /// Characters of `text`.
    pub const TEXT_MAX: usize = 200_000;
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct WeekImported {
    /// The drafts that were added or replaced, by time.
    pub added: Vec<PostId>,
    /// The items that it read in the owner's notes, as `list_notes` shows them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub items: Vec<DocumentId>,
    /// The untouched drafts that went because a note asks for fewer posts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub removed: Vec<PostId>,
    /// The wishes that it answered, as `list_post_changes` shows them. The posts that it rewrote are in `added`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub changes: Vec<crate::post_changes::PostChange>,
    /// How many of the answer's posts were there already.
    pub unchanged: u32,
    /// The drafts that failed a check. `schedule_planned_drafts` leaves them until they are kept or edited.
    pub doubtful: Vec<PostId>,
    /// What else the user should know, in their language: the answer was cut off, or a post got another time.
    pub notes: Vec<String>,
    /// The answer's words that are in no post, such as a greeting, a remark or an unknown field. Most answers have some.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub left_over: Vec<String>,
    /// A message for the same writer that asks for the missing posts and for corrections. Import its answer too.
    pub follow_up: Option<String>,
    /// How many posts `follow_up` asks for because they are missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missing: Option<usize>,
    /// Set if `follow_up` continues a plan of several weeks. Offer it as the next step, and not as a repair.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<NextWeek>,
    /// What `get_suggested_name` now replies, if this answer gave that name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub suggested_name: Option<String>,
    /// To take it all back, pass each to `undo`, in this order.
    pub undo: Vec<u64>,
}

/// Where a plan of several weeks goes on. For a new chat, pass its `from` and `weeks` to `get_week_brief`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct NextWeek {
    /// The first day of the whole plan.
    pub from: Date,
    pub weeks: u8,
    /// The one that `follow_up` asks for, from 1.
    pub week: u8,
    /// The posts that this week and the later ones lack.
    pub missing: usize,
}

/// Turns an article, a file, release notes or a transcript into up to seven planned drafts, spread over two weeks.
///
/// Give one of `url`, `data`, `text` and `video`. The piece is kept as a fact. A capable model writes the posts; without one,
/// they are its passages, as starting points. A repeat adds nothing, and `cancel_draft_week` cancels it.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct DraftPiece {
    pub persona: Option<PersonaId>,
    /// The page to read. Beside `data`, `text` or `video`, it is only the link for the posts.
    pub url: String,
    /// The file's name.
    pub name: String,
    /// The file in Base64: what `import_fact` takes, SRT or WebVTT.
    pub data: String,
    /// Plain text, Markdown or a transcript. Of a changelog, one release is read: the newest that is more than a small patch.
    pub text: String,
    /// A video of the library that has subtitles.
    pub video: Option<MediaId>,
    /// By default the piece's own.
    pub title: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct PieceDrafted {
    /// The fact that holds its text. Pass it to `get_week_brief` to have a chat write the posts.
    pub piece: Option<DocumentId>,
    pub title: String,
    /// The new drafts, by time.
    pub added: Vec<PostId>,
    /// How many drafts it had already.
    pub unchanged: u32,
    /// A model wrote the drafts.
    pub written: bool,
    /// Why the chosen model didn't.
    pub stopped: Option<ApiError>,
    /// To take it all back, pass each to `undo`, in this order.
    pub undo: Vec<u64>,
}
