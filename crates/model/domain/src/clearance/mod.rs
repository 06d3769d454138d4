//! Whether a delivery may go, and why not. The rules and every reader ask [`obstacles`], and none works it out again.

mod client;

use std::collections::BTreeMap;

pub use crate::apply::clearance::obstacles;
use crate::approval::Approval;
use crate::days::Days;
use crate::document::client_decisions::ClientState;
use crate::id::{AccountId, PersonaId, PostId};
use crate::reject::Reject;
pub use client::{Client, Standing};

/// What keeps a post from an account.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Obstacle {
    Deleted,
    ClientRejected {
        client: PersonaId,
    },
    NotSignedOff,
    MergeUnread,
    ChangedAfterSignOff,
    /// By an approval chain, whose steps may ask guests.
    Team(Approval),
    /// The client's approval is required, and this content doesn't have it.
    ClientAwaited {
        client: PersonaId,
        state: ClientState,
    },
    Held,
    /// It isn't true at its time or, if that has passed, now.
    OutsideDays(Days),
}

impl Obstacle {
    pub const fn is_clients(self) -> bool {
        matches!(self, Self::ClientRejected { .. } | Self::ClientAwaited { .. })
    }

    /// The team or a client hasn't agreed.
    pub const fn needs_approval(self) -> bool {
        self.is_clients() || matches!(self, Self::Team(_))
    }

    /// No sign-off covers the post as it is now.
    pub const fn needs_sign_off(self) -> bool {
        matches!(self, Self::Deleted | Self::NotSignedOff | Self::MergeUnread | Self::ChangedAfterSignOff)
    }

    /// Its name for scripts and agents. `None` for a draft or a deleted post, which nobody expects to go out.
    pub const fn wire(self) -> Option<&'static str> {
        match self {
            Self::Deleted | Self::NotSignedOff => None,
            Self::ClientRejected { .. } => Some("client_rejected"),
            Self::MergeUnread => Some("merge_unread"),
            Self::ChangedAfterSignOff => Some("changed_after_sign_off"),
            Self::Team(_) => Some("team_approval"),
            Self::ClientAwaited { .. } => Some("client_approval"),
            Self::Held => Some("held"),
            Self::OutsideDays(_) => Some("outside_days"),
        }
    }

    /// How the rules refuse the delivery.
    pub const fn reject(self) -> Reject {
        match self {
            Self::Deleted => Reject::NotFound,
            Self::NotSignedOff => Reject::NotSignedOff,
            Self::MergeUnread => Reject::MergeUnread,
            Self::ChangedAfterSignOff => Reject::ChangedAfterSignOff,
            Self::ClientRejected { .. } | Self::Team(_) | Self::ClientAwaited { .. } => Reject::NotApproved,
            Self::Held => Reject::OnHold,
            Self::OutsideDays(days) => Reject::OutsideDays { days },
        }
    }

    /// The gravest has the lowest number.
    const fn rank(self) -> u8 {
        match self {
            Self::Deleted => 0,
            Self::ClientRejected { .. } => 1,
            Self::NotSignedOff => 2,
            Self::MergeUnread => 3,
            Self::ChangedAfterSignOff => 4,
            Self::Team(_) => 5,
            Self::ClientAwaited { .. } => 6,
            Self::Held => 7,
            Self::OutsideDays(_) => 8,
        }
    }
}

/// The obstacles of the deliveries that have any.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Obstacles(pub(crate) BTreeMap<PostId, BTreeMap<AccountId, Found>>);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Found {
    pub gravest: Obstacle,
    pub of_client: Option<Obstacle>,
}

impl Obstacles {
    /// The gravest. `None` if the delivery may go, or is already out.
    pub fn of(&self, post: PostId, account: AccountId) -> Option<Obstacle> {
        Some(self.0.get(&post)?.get(&account)?.gravest)
    }

    /// The gravest over all of the post's accounts.
    pub fn of_post(&self, post: PostId) -> Option<Obstacle> {
        self.0.get(&post)?.values().map(|found| found.gravest).min_by_key(|obstacle| obstacle.rank())
    }

    /// The one that is a client's, even if another is graver. A new sign-off wouldn't remove it.
    pub fn of_client(&self, post: PostId, account: AccountId) -> Option<Obstacle> {
        self.0.get(&post)?.get(&account)?.of_client
    }
}
