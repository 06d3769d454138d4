//! Whether a person did it.

use super::Mutation;
use crate::team::Right;

impl Mutation {
    /// The program does it by itself: nobody waits for it, and nobody's words are in it. What a server refuses of this concerns no
    /// person; it is done again, from what stands there then, if it is still to be done.
    pub const fn is_by_program(&self) -> bool {
        match self {
            Self::Automate(change) => return !change.is_by_person(),
            // another computer may have filled the slot first; the store keeps a person's draft that loses it
            Self::CreatePost { post, .. } | Self::DraftIdea { post, .. } => return post.is_from_plan(),
            Self::EditDraft { post, since: Some(since), .. } => return post.is_from_plan() && since.saves == 0,
            _ => {}
        }
        matches!(self.right(), Right::Delivery)
            || matches!(
                self,
                Self::RecordProfile { .. }
                    | Self::RecordHealth { .. }
                    | Self::ExtendSeries { .. }
                    | Self::UpdateOwners(_)
                    | Self::Recount { .. }
                    | Self::Reply(crate::reply::ReplyChange::Forget { .. })
                    | Self::Witness { .. }
            )
    }
}
