//! A delivery that went out although somebody had stopped it.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::{Job, JobState};
use crate::approval::Approval;
#[cfg(apply)]
use crate::clearance::Obstacle;
use crate::hash::ContentHash;
use crate::post::Post;

/// What should have kept a post from going out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Stop {
    Deleted,
    Rejected,
    Unscheduled,
    Held,
    Moved,
    Edited,
    NotApproved,
    Paused,
}

/// A stop that didn't reach the publisher in time. It stays with the job, so that the post is never shown as a success.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct MissedStop {
    pub stop: Stop,
    /// Somebody has chosen to leave the post online.
    pub dismissed: bool,
}

#[cfg(apply)]
impl Stop {
    /// What stops the version that was signed off as `hash` for `due_at`. A pause isn't considered: it counts only at the time
    /// of sending.
    pub fn of(
        post: &Post,
        job: &Job,
        obstacle: Option<Obstacle>,
        hash: ContentHash,
        due_at: Timestamp,
    ) -> Option<Self> {
        Some(match obstacle {
            _ if post.deleted => Self::Deleted,
            Some(Obstacle::ClientRejected { .. } | Obstacle::Team(Approval::Rejected)) => Self::Rejected,
            _ if post.sign_off.is_none() || matches!(job.state, JobState::Cancelled | JobState::Skipped) => {
                Self::Unscheduled
            }
            _ if post.held => Self::Held,
            _ if job.due_at != due_at => Self::Moved,
            _ if post.merge.is_some() || post.current_hash() != Some(hash) || !post.is_true_at(due_at) => Self::Edited,
            Some(obstacle) if obstacle.needs_approval() => Self::NotApproved,
            _ => return None,
        })
    }
}

impl Job {
    /// The stop that this delivery went out against, until the post is taken down or somebody leaves it online.
    pub fn open_missed_stop(&self) -> Option<Stop> {
        self.missed_stop.filter(|missed| !missed.dismissed && self.is_live()).map(|missed| missed.stop)
    }
}
