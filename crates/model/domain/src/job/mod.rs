//! The publish job: one post on its way to one account. Every step is a function that returns the new job or a named refusal.
//!
//! ```text
//! scheduled -> claimed(lease, fence) -> prepared -> sending(ticket) -> published | refused | reconciling -> ... | unsure
//! scheduled -> handed -> published | skipped          an account that a person serves by hand
//! handed -> scheduled                                 somebody who has to agree takes their word back, or the text is changed
//! scheduled | claimed | prepared | handed -> held     the post is on hold; resumed -> scheduled, or missed if it is too late
//! ```
//!
//! A lease that runs out before a ticket was issued hands the job back. After the ticket nothing ever returns to
//! `scheduled` by itself: what may have been sent is looked up, sent again only under the network's own key, or shown to
//! a person.

mod bounds;
mod claims;
mod machine;
mod mark;
mod missed_stop;
mod plan;
mod refusal;
mod remote_scheduling;
mod reopen;
mod retry;
mod sent_texts;
mod service_reports;
mod similar;
mod strays;
mod too_early;
mod unconfirmed;

#[cfg(apply)]
pub(crate) use bounds::check;
pub use claims::Claims;
pub(crate) use mark::Mark;
pub use missed_stop::{MissedStop, Stop};
pub use refusal::Refusal;
pub use remote_scheduling::{RemoteChange, RemoteCopy, RemoteNote, RemoteStep};
pub use similar::SimilarPost;
pub use strays::{Stray, StrayOrigin, StrayStanding};

use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use crate::hash::ContentHash;
use crate::id::{AccountId, JobId, PersonId, PostId};
use crate::post::{Content, Visibility, is_zero};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum JobState {
    Scheduled,
    /// A person holds it back, whatever time it is.
    Held,
    Claimed,
    Prepared,
    /// A ticket is out: bytes may have left.
    Sending,
    /// The outcome is not known; the network is being asked.
    Reconciling,
    Published,
    /// It is time, and a person posts it: the program waits to be told.
    Handed,
    /// The network said no.
    Refused,
    /// Nobody sent it in time.
    Missed,
    /// It may be there; a person decides.
    Unsure,
    Cancelled,
    /// A person decided that it shall not go out.
    Skipped,
}

impl JobState {
    pub const ALL: [Self; 13] = [
        Self::Scheduled,
        Self::Claimed,
        Self::Prepared,
        Self::Sending,
        Self::Reconciling,
        Self::Published,
        Self::Handed,
        Self::Refused,
        Self::Missed,
        Self::Unsure,
        Self::Cancelled,
        Self::Skipped,
        Self::Held,
    ];

    pub const fn wire(self) -> &'static str {
        match self {
            Self::Scheduled => "scheduled",
            Self::Held => "held",
            Self::Claimed => "claimed",
            Self::Prepared => "prepared",
            Self::Sending => "sending",
            Self::Reconciling => "reconciling",
            Self::Published => "published",
            Self::Handed => "handed",
            Self::Refused => "refused",
            Self::Missed => "missed",
            Self::Unsure => "unsure",
            Self::Cancelled => "cancelled",
            Self::Skipped => "skipped",
        }
    }

    /// Nothing has left this machine: the job may still be changed or cancelled.
    pub const fn before_send(self) -> bool {
        matches!(self, Self::Scheduled | Self::Held | Self::Claimed | Self::Prepared | Self::Handed)
    }

    /// The publisher has work to do, now or later.
    pub const fn is_open(self) -> bool {
        matches!(self, Self::Scheduled | Self::Claimed | Self::Prepared | Self::Sending | Self::Reconciling)
    }
}

/// Why a job stands where it stands; shown to people in plain words.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "reason", rename_all = "snake_case")]
pub enum Reason {
    /// The network answered with a refusal of its own. `detail` is its own text, shown on request.
    RefusedByNetwork {
        status: u16,
        detail: String,
    },
    /// The sign-in was refused: reconnect.
    ReconnectNeeded,
    /// No connection was made, so nothing was sent.
    NeverSent {
        detail: String,
    },
    RateLimited {
        until: Timestamp,
    },
    /// The answer was lost after the request had left.
    AnswerLost {
        detail: String,
    },
    /// The program was ended while a ticket was out.
    Interrupted,
    /// Looked up and not found, and the network's own key no longer protects.
    NotFoundAfterwards,
    /// The text, the time or the accounts changed after the sign-off.
    ChangedAfterSignOff,
    /// Those who have to agree have not.
    NotApproved,
    /// The account was removed or disconnected.
    AccountUnavailable,
    /// Publishing was paused, or no program was running.
    NobodyPublishing,
    /// What should be sent breaks a rule of the network.
    BreaksRules {
        detail: String,
    },
    /// The account's plug-in can't be used or has failed. `detail` is the sentence to show.
    Plugin {
        detail: String,
    },
    /// A stored image is gone or damaged.
    MediaMissing,
    /// A person decided.
    ByPerson,
    /// A person held it back until it was too late.
    OnHold,
    /// It would have gone out on a day on which it isn't true.
    OutsideDays,
}

/// The post as it stands on the network.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remote {
    /// at-URI on Bluesky, status number on Mastodon.
    pub id: String,
    pub url: String,
    /// Content id of the record on Bluesky: a reply names it. Empty where a network has none.
    #[serde(default)]
    pub cid: String,
}

/// One entry of the thread within a job.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JobPart {
    /// The idempotency key the network will see: record key on Bluesky, `Idempotency-Key` on Mastodon. Chosen before the
    /// first attempt and never changed.
    pub key: String,
    /// The frozen request, as the adapter wrote it; sent again byte for byte. Holds no secret.
    pub request: Option<String>,
    pub request_hash: Option<ContentHash>,
    /// Of an organisation: who made it ready. Nobody asks for a ticket for the bytes of somebody else.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub prepared_by: Option<PersonId>,
    /// When the first ticket under this key was issued: the network's own key protects from here.
    pub first_ticket_at: Option<Timestamp>,
    /// Tickets of the job up to this number are none of this part's: they belong to the parts before it, or what they did
    /// is settled.
    #[serde(default)]
    pub after: u32,
    /// Seconds that it waits after the part before it is out.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub wait_s: u32,
    pub remote: Option<Remote>,
    /// The unconfirmed request that this one replaces at the user's wish. The publisher looks for it before sending.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub earlier: Option<Box<JobPart>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Job {
    pub id: JobId,
    pub post: PostId,
    pub account: AccountId,
    pub due_at: Timestamp,
    pub grace_s: u32,
    /// What was signed off.
    pub hash: ContentHash,
    /// The account's default at the sign-off, if the post follows it. Opening the account later doesn't open the post.
    #[serde(default, skip_serializing_if = "Visibility::is_public")]
    pub default_visibility: Visibility,
    /// Of an organisation: what a ticket was granted for, as long as some of it may be out. What has begun is brought to its end, whoever
    /// takes their word back.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub granted: Option<ContentHash>,
    pub state: JobState,
    /// Grows with every claim and every change from outside; a publisher with an older fence can neither send nor report.
    pub fence: u32,
    pub lease_until: Option<Timestamp>,
    /// Not to be claimed before this instant: back-off and rate limits.
    // also stores a `Mark`
    pub not_before: Option<Timestamp>,
    /// The number of the last ticket. It only grows, so a report names one ticket, whatever happened since.
    pub attempt: u32,
    /// When an unanswered ticket is given up and looked up.
    pub deadline: Option<Timestamp>,
    /// Lookups made since the answer was lost. At least 1 if an unanswered request was skipped, which tells it from a refused one.
    pub lookups: u32,
    /// Definite never-sent failures in a row, for one kind of reason.
    pub failures: u32,
    pub parts: Vec<JobPart>,
    pub reason: Option<Reason>,
    /// A person asked for this late delivery: the grace time counts from here.
    pub released_at: Option<Timestamp>,
    pub finished_at: Option<Timestamp>,
    /// When what it had published was removed from the network.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub taken_down_at: Option<Timestamp>,
    /// Why the network can't confirm the last request, if a look-up said so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cannot_confirm: Option<String>,
    /// While a remote scheduler may have the post, Sendoff doesn't send it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub remote_copy: Option<Box<RemoteCopy>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub remote_note: Option<RemoteNote>,
    /// They are looked for before anything is sent, and taken back unless the user is still to decide.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub strays: Vec<Stray>,
    /// What was sent under the key of a part or a copy, if the draft has changed since.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub sent_texts: BTreeMap<String, String>,
    /// Posts that may be its unconfirmed request or one of its copies.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub similar: Vec<SimilarPost>,
    /// Ids of the similar posts that a user has ruled out, latest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ruled_out: Vec<String>,
    /// The store indexes jobs by this name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missed_stop: Option<MissedStop>,
}

/// What came back from one send.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "outcome", rename_all = "snake_case")]
pub enum Outcome {
    Published {
        remote: Remote,
    },
    /// Definite: no byte of the request left this machine.
    NeverSent {
        detail: String,
    },
    /// Definite: the network answered and refused.
    Refused {
        status: u16,
        detail: String,
    },
    /// Definite: refused because of the sign-in, nothing was posted.
    SignInRefused,
    /// Definite: refused for now.
    RateLimited {
        until: Timestamp,
    },
    /// Bytes may have left and no definite answer came back.
    Ambiguous {
        detail: String,
    },
}

/// What the network shows when asked for the post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "found", rename_all = "snake_case")]
pub enum Lookup {
    Found {
        remote: Remote,
    },
    Absent,
    /// It is not there, but it may have been: its owner could have deleted it, and a repeat would bring it back.
    MaybeDeleted,
    /// The network could not be asked.
    Unknown {
        detail: String,
    },
    /// A service reports that it is still publishing the post, or will try again.
    InProgress,
    /// Asking again won't help: the network doesn't let this account read its posts.
    Unknowable {
        detail: String,
    },
    /// A service accepted the post, failed to publish it and won't try again.
    Failed {
        detail: String,
    },
    /// No post is the same, but these may be it. As a mutation, this only records them, in any state of the job.
    Similar {
        posts: Vec<SimilarPost>,
    },
}

/// What a person decides about a job that cannot decide itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "decision", rename_all = "snake_case")]
pub enum Decision {
    /// "It is there", also by the person's own hand: `url` is where, empty if the person does not say.
    ItIsThere {
        url: String,
    },
    /// "It is not there, publish again", or "publish the missed one now", or "send the late one without waiting".
    PublishNow,
    Skip,
    /// What was published is gone from the network. This only records it; `take_down_post` removes it there.
    TakenDown,
    /// "This isn't it, send anyway": `despite` has ids from [`Job::similar`]. The mutation only rules them out; `decide_job` goes on
    /// as for [`Decision::PublishNow`].
    SendAnyway {
        despite: Vec<String>,
    },
    /// Undoes `skip`, or `it_is_there` on a manual post. The delivery gets its earlier `state` and `reason` back, and nothing is sent.
    Reopen {
        state: JobState,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        reason: Option<Reason>,
    },
}

impl JobPart {
    pub fn new(key: String) -> Self {
        Self {
            key,
            request: None,
            request_hash: None,
            prepared_by: None,
            first_ticket_at: None,
            after: 0,
            wait_s: 0,
            remote: None,
            earlier: None,
        }
    }

    /// The parts of a delivery of `content`, each under a key of its own.
    pub fn all_of(content: &Content, key: impl Fn(u64) -> String) -> Vec<Self> {
        let parts = (0..).zip(content.outgoing());
        parts.map(|(place, part)| Self { wait_s: part.wait_s, ..Self::new(key(place)) }).collect()
    }
}

/// Whether a request that was sent before may be sent once more under its own key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Repeat {
    /// The network knows the key: this cannot make a second post.
    Safe,
    /// Not before this instant: the network may still be at work on the last one.
    SafeFrom(Timestamp),
    /// Never, but the first request may still arrive until this instant: a person is asked after that.
    AskFrom(Timestamp),
    /// The network may have forgotten the key, or the grace time is over: a person is asked.
    Unsafe,
}

/// What a sign-off fixes for one delivery.
#[derive(Debug, Clone)]
pub struct Plan {
    pub due_at: Timestamp,
    pub grace_s: u32,
    pub hash: ContentHash,
    /// Under their idempotency keys; see [`JobPart::all_of`].
    pub parts: Vec<JobPart>,
}

impl Job {
    pub const LEASE_S: i64 = 60;
    /// A ticket that has no answer by then is looked up (`reference`: total request timeout 20 to 30 s).
    pub const TICKET_S: i64 = 30;
    /// Tickets for one part: then it is not sent again by itself. With [`back_off_s`] between them, a network that fails gets 23
    /// minutes to recover.
    pub const TICKETS_MAX: u32 = 12;
    /// Lookups before a person is asked: with [`back_off_s`] between them, a network that cannot answer is asked for 23
    /// minutes, since a person cannot look at it meanwhile either.
    pub const LOOKUPS_MAX: u32 = 12;
    /// A delivery that has begun gets so long for its next step before a person is asked: a computer that sleeps may come back.
    pub const ABANDONED_S: i64 = 30 * 60;

    /// The part that goes out next: the first that is not there yet.
    pub fn next_part(&self) -> Option<usize> {
        self.parts.iter().position(|part| part.remote.is_none())
    }

    /// A part is out, or may be: this text has to be brought to its end before another one is written.
    pub fn begun(&self) -> bool {
        self.parts.iter().any(|part| part.remote.is_some() || part.first_ticket_at.is_some())
    }

    /// The link of the first part, which is the post itself.
    pub fn remote(&self) -> Option<&Remote> {
        self.parts.first()?.remote.as_ref()
    }

    /// It is published, or what is out of a thread that was not brought to its end.
    pub fn is_out(&self) -> bool {
        self.state == JobState::Published || (self.state == JobState::Skipped && self.remote().is_some())
    }

    /// Something of it is on the network, as far as is known here.
    pub fn is_live(&self) -> bool {
        self.remote().is_some() && self.taken_down_at.is_none()
    }

    /// It is live, and nothing more of it is on its way or in doubt.
    pub fn can_be_taken_down(&self) -> bool {
        self.is_live() && matches!(self.state, JobState::Published | JobState::Skipped | JobState::Refused)
    }

    /// Its time has passed and it still waits to be sent: after an outage, or for its turn behind other late ones.
    pub fn is_late(&self, now: Timestamp) -> bool {
        let waits = matches!(self.state, JobState::Scheduled | JobState::Claimed | JobState::Prepared);
        waits && !self.begun() && self.remote_copy.is_none() && now > plus(self.counts_from(), ON_TIME_S)
    }

    /// When lateness is counted from: the due time, or the moment a person released it.
    pub fn counts_from(&self) -> Timestamp {
        self.released_at.map_or(self.due_at, |released| released.max(self.due_at))
    }

    /// When a publisher must look at it again, if nobody reports before; `None` once there is nothing to do.
    ///
    /// A job that somebody holds is looked at when its time comes. If that had come when the lease began, its holder is at
    /// work, and it is looked at when the lease runs out. An answer that does not come is looked at when its ticket expires.
    pub fn wake_at(&self) -> Option<Timestamp> {
        let ready = self.due_at.max(self.not_before.unwrap_or(self.due_at));
        match self.state {
            JobState::Scheduled => Some(ready),
            JobState::Claimed | JobState::Prepared => Some(match self.lease_until {
                Some(until) if ready <= plus(until, -Self::LEASE_S) => until,
                Some(until) => until.min(ready),
                None => ready,
            }),
            JobState::Sending => Some(self.deadline.unwrap_or(self.due_at)),
            JobState::Reconciling => Some(self.not_before.unwrap_or(self.due_at)),
            JobState::Held
            | JobState::Handed
            | JobState::Published
            | JobState::Refused
            | JobState::Missed
            | JobState::Unsure
            | JobState::Cancelled
            | JobState::Skipped => None,
        }
    }

    /// The last instant at which a first ticket may be issued. Whoever wants nothing late still has it within the minute: no program
    /// begins at the very instant.
    pub fn latest_start(&self) -> Timestamp {
        plus(self.counts_from(), i64::from(self.grace_s).max(ON_TIME_S))
    }
}

/// Until then a post is not late, in seconds.
pub const ON_TIME_S: i64 = 60;

/// The least time until a job that waits for its account looks whether it is back.
pub const WAIT_FOR_ACCOUNT_S: i64 = 10;

/// 2, 4, 8 ... seconds, at most five minutes.
pub fn back_off_s(failures: u32) -> i64 {
    1_i64.checked_shl(failures.clamp(1, 9)).unwrap_or(300).min(300)
}

/// 24 hours in seconds. A calendar day can be shorter or longer.
pub const DAY_S: i64 = 24 * 60 * 60;

/// `at` moved by whole seconds; at the edge of representable time it stays where it is.
pub fn plus(at: Timestamp, seconds: i64) -> Timestamp {
    at.checked_add(SignedDuration::from_secs(seconds)).unwrap_or(at)
}
