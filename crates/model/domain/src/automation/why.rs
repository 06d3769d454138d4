//! Why a rule did what it did with an item.

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Why {
    #[error("it met the rule’s conditions")]
    Matched,
    #[error("it was already there when the rule was switched on")]
    Baseline,
    #[error("too many items appeared at once, and you chose to skip them")]
    Flood,
    #[error("it’s more than seven days old")]
    TooOld,
    #[error("it has none of the required words")]
    Words,
    #[error("it has an excluded word")]
    ExcludedWords,
    #[error("it isn’t in the required language")]
    Language,
    #[error("it doesn’t have the required label")]
    Label,
    #[error("it isn’t on the required network")]
    Network,
    #[error("it doesn’t fit the audience")]
    Audience,
    #[error("it’s older than the rule allows")]
    Age,
    #[error("it happened outside the rule’s hours")]
    Hours,
    #[error("a rule made it, so it can’t start another post")]
    Loop,
    #[error("automations are paused")]
    Paused,
    #[error("the rule is switched off")]
    SwitchedOff,
    #[error("the automation level is Off")]
    LevelOff,
    #[error("the Suggest level allows ideas, but no drafts")]
    LevelSuggest,
    #[error("the Draft level doesn’t let rules set a time")]
    LevelDraft,
    #[error("the Prepare level leaves the sign-off to you")]
    LevelPrepare,
    #[error("nobody has signed off this version of the rule for Autopilot")]
    NotSigned,
    #[error("Autopilot only sends your own material")]
    NotOwn,
    #[error("a model wrote it, so it needs your sign-off")]
    ModelWords,
    #[error("its text didn’t pass every check, so it needs your sign-off")]
    Doubt,
    #[error("the rule asks for your approval")]
    ApprovalAsked,
    #[error("the rule is signed off for Autopilot")]
    Autopilot,
    #[error("the rule has reached its daily cap")]
    RuleCap,
    #[error("an account has reached its daily cap")]
    AccountCap,
    #[error("too many of the rule’s drafts are waiting for you")]
    WaitingCap,
    #[error("the time is less than an hour away, or too close to another post")]
    BadTime,
    #[error("the rule waits before its next step")]
    Waits,
    #[error("the rule was changed, switched off or deleted")]
    RuleChanged,
    #[error("someone edited, scheduled or deleted the draft")]
    PostChanged,
    #[error("no post is ready to be recycled")]
    NothingToRecycle,
    #[error("the post to reply to isn’t published")]
    NotPublished,
    #[error("the slot is no longer free")]
    SlotTaken,
    #[error("the persona has no account for this post")]
    NoAccounts,
    #[error("the approval chain doesn’t cover this post")]
    NoChain,
    #[error("the model’s text had a link or mention that isn’t allowed")]
    ForeignLink,
    #[error("it waited for more than seven days")]
    Expired,
    #[error("a step failed")]
    Error,
    #[error("another device is working on it")]
    Busy,
    #[error("only the rule’s owner or a team publisher runs it")]
    NotRunner,
    /// This reason and those after it are only for skipped items, which aren't synced: version 0.2.0 can't read them.
    #[error("it looks like a repeat of an earlier item")]
    Repeat,
    #[error("the template needs a link, and the feed gives none for this item")]
    NoLink,
    #[error("it was sorted into another category")]
    Category,
}

impl Why {
    /// The English text as a sentence.
    pub fn sentence(self) -> String {
        let text = self.to_string();
        let mut letters = text.chars();
        letters.next().map(|first| format!("{}{}.", first.to_uppercase(), letters.as_str())).unwrap_or_default()
    }

    pub const fn is_cap(self) -> bool {
        matches!(self, Self::RuleCap | Self::AccountCap | Self::WaitingCap)
    }
}
