//! Why a mutation was not done. Closed, named, and with the figures a person needs.

use serde::{Deserialize, Serialize};

use crate::id::AccountId;
use crate::job::JobState;
use crate::network::options::OptionViolation;
use crate::schedule::ScheduleError;
use crate::text::Violation;

/// A field with a bound, by the name a person knows it by.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Field {
    Name,
    Voice,
    Audience,
    Accounts,
    Title,
    Text,
    Parts,
    Images,
    AltText,
    ContentWarning,
    Grace,
    Posts,
    Rule,
    /// Times of a queue, or days of one of them.
    Slots,
    Note,
    Link,
    LinkTag,
    /// Of the card of a link.
    Card,
    /// Seconds between two parts of a thread.
    Wait,
    Tags,
    Tag,
    Ideas,
    Columns,
    Snippets,
    Comments,
    /// Of an entry in the calendar.
    Days,
    Entries,
    Folder,
    Files,
    /// Of an organisation.
    Owners,
    /// Of a member.
    Personas,
    /// Of an organisation.
    Roles,
    /// What a network says of an account.
    Profile,
    /// Of an approval chain.
    Steps,
    Approvers,
    Chains,
    /// When a step of a chain is asked.
    Conditions,
    /// How many have to agree.
    Quorum,
    /// Hours to the deadline of a step.
    Deadline,
    /// A request that is made ready to be sent.
    Request,
    /// What a network said, or where something is there.
    Detail,
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error, Serialize, Deserialize)]
#[serde(tag = "reject", rename_all = "snake_case")]
pub enum Reject {
    #[error("this no longer exists")]
    NotFound,
    #[error("this already exists")]
    Exists,
    /// The writer read version `read`, the record is at `current`.
    #[error("someone changed this in the meantime")]
    Stale { read: u32, current: u32 },
    #[error("this must not be empty")]
    Empty { field: Field },
    #[error("this is too long: {measured}, the limit is {limit}")]
    TooLong { field: Field, measured: u64, limit: u64 },
    /// A field of a document.
    #[error(transparent)]
    Field { error: crate::document::FieldError },
    /// A rule may not do this now.
    #[error("{why}")]
    Automation { why: crate::automation::Why },
    #[error("the same account is selected twice")]
    Repeated { account: AccountId },
    #[error("one of this post's accounts was removed or disconnected")]
    AccountUnavailable { account: AccountId },
    /// In an organisation: no persona of whoever plans the post speaks through it.
    #[error(
        "one of these accounts is not in any of your personas: deselect it, or ask for access to a persona that has it"
    )]
    AccountOutOfReach { account: AccountId },
    /// A change of many posts would add it to a post of a persona that doesn't have it.
    #[error("this account belongs to another persona than the post")]
    AccountOfOtherPersona { account: AccountId },
    #[error("choose at least one account")]
    NoAccounts,
    /// What would be sent breaks rules of a network; nothing was scheduled.
    #[error("{}", .violations.first().map_or_else(|| "this does not meet a network's requirements".to_owned(), Violation::sentence))]
    BreaksRules { account: AccountId, part: u32, violations: Vec<Violation> },
    /// A field that only this account's network has breaks its rules; nothing was scheduled.
    ///
    /// `network_texts::reject_message` explains it.
    #[error("this breaks {}'s rule for `{}`", .violation.network.name(), crate::publishing_service::option_key(.violation))]
    BadOption { account: AccountId, violation: OptionViolation },
    #[error("one of this post's images is missing")]
    MediaMissing,
    #[error(transparent)]
    Schedule { error: ScheduleError },
    #[error("this time is in the past")]
    InThePast,
    /// Its time, or the present for a late post, isn't on one of the draft's `days`.
    #[error("the post is true only {days}: choose a time on one of its days, or change them")]
    OutsideDays { days: crate::days::Days },
    /// It is on its way or out: it can no longer be changed.
    #[error("the post has already been published or sent to the network")]
    AlreadySent,
    /// The places that a rule was said to lead to are not in their order, or none.
    #[error("this recurrence matches no dates")]
    BadRule,
    /// Nothing of it is to come.
    #[error("this recurring post has ended")]
    SeriesEnded,
    /// Without a column no idea has a place.
    #[error("the last column cannot be deleted")]
    LastColumn,
    /// Only its author changes a comment.
    #[error("someone else wrote this")]
    NotYours,
    #[error("the post is not scheduled")]
    NotScheduled,
    #[error("this login belongs to another account")]
    OtherAccount,
    #[error("the post is on hold: resume it first")]
    OnHold,
    #[error("the post is not on hold")]
    NotOnHold,
    #[error("the post contradicts a fact that has changed: correct it, or send it anyway")]
    Outdated,
    /// A post that didn't go out was replaced by another with the same words for the same account.
    #[error("a copy of this post has gone out or is scheduled: skip this one, or change its text")]
    ReplacedByCopy,
    #[error("publishing is paused: an owner or administrator can resume it")]
    Paused,
    /// Two people changed the same words, and nobody has read what came of it.
    #[error("two people edited the same text: review the result first")]
    MergeUnread,
    /// See [`crate::original::Original`].
    #[error("{} may publish the original of this imported post too: delete the original first", .service.name())]
    OriginalAtService { service: crate::publishing_service::Service },
    /// What stands there is not what the person saw who decided, or nothing says what they saw.
    #[error("this has changed since you opened it: review it again")]
    NotAsRead,
    #[error("the post is not signed off")]
    NotSignedOff,
    #[error("the post was edited after it was signed off")]
    ChangedAfterSignOff,
    /// Those who have to agree have not.
    #[error("the post does not have all the required approvals")]
    NotApproved,
    /// No open step asks this person, or nobody asks anybody.
    #[error("your approval is not needed here")]
    NotAsked,
    /// What one wrote, or signed off, somebody else has to agree to.
    #[error("you cannot approve your own post")]
    OwnWork,
    #[error("not possible while the delivery is {}", .state.wire())]
    JobIs { state: JobState },
    #[error("another publisher took over")]
    FenceLost { held: u32, current: u32 },
    #[error("the publishing ticket is out of date")]
    OldTicket { ticket: u32, current: u32 },
    #[error("another publisher is handling this")]
    LeaseHeld,
    #[error("too early")]
    NotYet,
    #[error("it is too late to send this automatically")]
    TooLate,
    #[error("there is nothing to send")]
    NothingToSend,
    /// Members and roles are a team's.
    #[error("this is only available in an organisation")]
    NotInOrganisation,
    #[error("you are not a member of this organisation")]
    NotMember,
    #[error("your role does not allow this")]
    NotPermitted,
    #[error("you cannot give yourself a higher role")]
    OwnRole,
    /// Only somebody who has just proved their second factor gives this ([`Role::takes_proof`](crate::team::Role::takes_proof)).
    #[error("confirm this with your second factor first")]
    FactorNeeded,
    /// The organisation's plan doesn't allow it.
    #[error("{refusal}")]
    Plan { refusal: Box<crate::plan::Refusal> },
    #[error("an organisation must have at least one owner")]
    LastOwner,
    #[error("at least one owner must be able to sign in with a password, in case single sign-on fails")]
    LastPasswordOwner,
    /// First somebody connects the accounts anew, or entrusts them to another one.
    #[error("accounts are still assigned to this publisher")]
    StillPublishes,
    /// Members have it, or an approval chain asks for it.
    #[error("this role is still in use")]
    RoleInUse,
    /// Of what is signed off: without it somebody who has to agree would not be asked.
    #[error(
        "an approval chain requires a label on this post: keep it, or ask someone who manages approval chains to remove it"
    )]
    LabelAsked,
    #[error("this conversation has changed since you read it, so your reply wasn't sent")]
    ConversationChanged,
    #[error("this is a reply: manage it in the inbox")]
    IsReply,
    #[error("this post can't be edited on {}: {why}", .network.name())]
    CannotEdit { network: crate::network::Network, why: crate::edit::Obstacle },
    #[error("this post has an edit that you haven't seen, so yours wasn't saved")]
    EditedMeanwhile,
    #[error("this is an edit: manage it on the published post")]
    IsEdit,
    #[error("this can't be reposted on {}: {why}", .network.name())]
    CannotRepost { network: crate::network::Network, why: crate::repost::Obstacle },
    #[error("this is a repost: it can be moved, held or deleted, but not rewritten, copied or repeated")]
    IsRepost,
}
