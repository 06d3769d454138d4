//! Reads and writes the findings that are kept beside a planned draft.

use contract::ApiError;
use domain::document::chosen_picture::ChosenPicture;
use domain::document::draft_checks::{DraftChecks, Finding, Note};
use domain::hash::ContentHash;
use domain::id::{PersonaId, PostId};
use engine_core::engine::Engine;

use super::stored::Entry;

async fn notes(engine: &Engine, post: PostId) -> Result<Vec<Note>, ApiError> {
    let stored = engine.document::<DraftChecks>(DraftChecks::id_of(post)).await?;
    Ok(stored.map(|stored| stored.text.notes).unwrap_or_default())
}

/// The findings about one proposal of a draft.
#[derive(Debug, Clone, Copy)]
pub(super) struct Findings {
    pub persona: Option<PersonaId>,
    pub post: PostId,
    /// As in [`Note`].
    pub proposal: ContentHash,
}

impl Findings {
    pub(super) fn of(entry: &Entry) -> Self {
        Self { persona: Some(entry.persona), post: entry.post.id, proposal: ChosenPicture::text_of(&entry.proposal) }
    }

    /// Returns the undo, unless it had them all.
    pub(super) async fn add(self, engine: &Engine, findings: Vec<Finding>) -> Result<Option<u64>, ApiError> {
        self.change(engine, |_| false, findings).await
    }

    /// Removes those that are `gone`, and adds the `new` ones.
    pub(super) async fn change(
        self,
        engine: &Engine,
        gone: impl Fn(&Finding) -> bool + Send,
        new: Vec<Finding>,
    ) -> Result<Option<u64>, ApiError> {
        let Self { persona, post, proposal } = self;
        let base = DraftChecks { persona, post: Some(post), notes: notes(engine, post).await? };
        let mut changed = base.clone();
        changed.notes.retain(|note| note.proposal != proposal || !gone(&note.finding));
        for note in new.into_iter().map(|finding| Note { proposal, finding }) {
            if !changed.notes.contains(&note) {
                changed.notes.push(note);
            }
        }
        if changed == base {
            return Ok(None);
        }
        Ok(engine.save_document(Some(DraftChecks::id_of(post)), &changed, Some(&base)).await?.1)
    }
}
