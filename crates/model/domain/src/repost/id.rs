//! A repost's id says that it is one, so its jobs are recognised without loading it. The reposts of one post have neighbouring ids.

use std::ops::RangeInclusive;

use uuid::Uuid;

use super::Original;
use crate::PostKind;
use crate::id::{AccountId, DocumentId, PostId};

/// An id is 48 bits derived from the original, 48 bits from a seed, and its kind's marker.
const SEED_BITS: u128 = (1 << 80) - 1;

impl Original {
    /// The id of a new repost of it.
    pub fn repost_id(&self, seed: Uuid) -> PostId {
        self.id(seed, PostKind::Repost)
    }

    /// Contains the ids of all its reposts, and rarely others.
    pub fn repost_ids(&self) -> RangeInclusive<PostId> {
        PostId::new(Uuid::from_u128(self.prefix()))..=PostId::new(Uuid::from_u128(self.prefix() | SEED_BITS))
    }

    fn prefix(&self) -> u128 {
        let derived = match self {
            Self::Post(post) => DocumentId::of("reposts", post.uuid()),
            Self::Link(url) => DocumentId::of(url, Uuid::nil()),
        };
        derived.uuid().as_u128() & !SEED_BITS
    }

    fn id(&self, seed: Uuid, kind: PostKind) -> PostId {
        // the derived seed brings the UUID's version and variant along
        let seed = DocumentId::of("repost", seed).uuid().as_u128() & SEED_BITS;
        kind.id(self.prefix() | seed)
    }
}

impl PostId {
    /// The id of the repost that its [`Plan`](super::Plan) makes of its delivery to `account`.
    #[must_use]
    pub fn planned_repost(self, account: AccountId) -> Self {
        Original::Post(self).repost_id(account.uuid())
    }

    /// The id of the repost that a step of a rule's run makes of it.
    #[must_use]
    pub fn automated_repost(self, run: DocumentId, step: u32) -> Self {
        Original::Post(self).id(Self::automated(run, step, false).uuid(), PostKind::AutomatedRepost)
    }
}
