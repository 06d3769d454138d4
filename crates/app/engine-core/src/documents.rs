//! Reading and writing documents of any type (`domain::document`). A feature's handlers are thin wrappers around these.

use std::collections::BTreeMap;

use contract::ApiError;
use contract::program::Saved;
use domain::automation::Managed;
use domain::document::image_card::ImageCard;
use domain::document::{Body, FieldError, Problem, Type, Typed, Write};
use domain::id::{DocumentId, MediaId, PersonaId};
use domain::{Key, Mutation, Record, Reject};

use crate::engine::Engine;
use crate::errors::storage;

impl Engine {
    /// Those that aren't deleted, oldest first.
    pub async fn documents<B: Body>(&self) -> Result<Vec<Typed<B>>, ApiError> {
        let stored = self.store.documents(Some(B::TYPE.wire())).await.map_err(storage)?;
        Ok(stored.iter().filter_map(|document| document.read()).collect())
    }

    /// The cards that have one of these files as a picture or a photo, oldest first.
    #[boxed::boxed]
    pub async fn cards_with(&self, files: &[MediaId]) -> Result<Vec<Typed<ImageCard>>, ApiError> {
        if files.is_empty() {
            return Ok(Vec::new());
        }
        let stored = self.store.documents_with(Type::ImageCard.wire(), files).await.map_err(storage)?;
        Ok(stored.iter().filter_map(|document| document.read()).collect())
    }

    /// `None` if it doesn't exist, is deleted or has another type.
    pub async fn document<B: Body>(&self, id: DocumentId) -> Result<Option<Typed<B>>, ApiError> {
        Ok(match self.store.record(Key::Document(id)).await.map_err(storage)? {
            Some(Record::Document(document)) => document.read(),
            _ => None,
        })
    }

    /// As [`Engine::document`] for each of these ids, with one query.
    pub async fn documents_by_id<B: Body>(&self, ids: &[DocumentId]) -> Result<BTreeMap<DocumentId, B>, ApiError> {
        let stored = self.store.documents_by_id(ids).await.map_err(storage)?;
        Ok(stored.iter().filter_map(|document| Some((document.id, document.read::<B>()?.text))).collect())
    }

    /// Edits the document with this id, or adds one. Returns it as it is stored, and the number that undoes the change.
    pub async fn save_document<B: Body>(
        &self,
        id: Option<DocumentId>,
        body: &B,
        base: Option<&B>,
    ) -> Result<(Typed<B>, Option<u64>), ApiError> {
        self.save_document_for(None, id, body, base).await
    }

    /// As [`Engine::save_document`]. A new document is assigned to `persona`.
    pub async fn save_document_for<B: Body>(
        &self,
        persona: Option<PersonaId>,
        id: Option<DocumentId>,
        body: &B,
        base: Option<&B>,
    ) -> Result<(Typed<B>, Option<u64>), ApiError> {
        let write = match id {
            Some(id) => Write::edit(id, body, base),
            None if self.store.document_count(B::TYPE.wire()).await.map_err(storage)? >= B::COUNT_MAX => {
                let error = FieldError::new(B::TYPE.wire(), Problem::TooMany { limit: B::COUNT_MAX });
                return Err(Reject::Field { error }.into());
            }
            None => Write::add(DocumentId::new(self.fresh_id()?), body).for_persona(persona),
        };
        let id = write.document;
        let undo = self.mutate(Mutation::WriteDocument(write)).await?.undo();
        Ok((self.document(id).await?.ok_or(Reject::NotFound)?, undo))
    }

    pub async fn delete_document<B: Body>(&self, id: DocumentId) -> Result<Saved, ApiError> {
        self.document::<B>(id).await?.ok_or(Reject::NotFound)?;
        Ok(Saved { undo: self.mutate(Mutation::WriteDocument(Write::delete::<B>(id))).await?.undo() })
    }
}

pub async fn managed<M: Managed>(engine: &Engine, id: DocumentId) -> Result<Option<M>, ApiError> {
    Ok(match engine.store.record(Key::Document(id)).await.map_err(storage)? {
        Some(Record::Document(document)) => M::read(&document),
        _ => None,
    })
}
