//! The id of a corrected copy says which delivery it replaces, so the publisher can take that down first (ADR 156).

use crate::PostKind;
use crate::id::{DocumentId, JobId, PostId};

/// The id is 88 bits derived from the delivery, 8 bits for the round, and its kind's marker.
impl PostId {
    /// Derived, so that a repeated command can't publish a second copy. `round` grows when a copy was given up.
    pub fn republished(replaced: JobId, round: u8) -> Self {
        let prefix = DocumentId::of("republished", replaced.uuid()).uuid().as_u128() & (u128::MAX << 40);
        PostKind::Republished.id(prefix | (u128::from(round) << 32))
    }

    pub fn replaces(self, job: JobId) -> bool {
        (Self::republished(job, 0)..=Self::republished(job, u8::MAX)).contains(&self) && self.is_republished()
    }
}
