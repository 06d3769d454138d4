//! Documents of every type, known to this build or not.

use domain::document::Document;
use domain::id::{DocumentId, MediaId, PersonaId};
use sea_orm::Value;

use crate::error::StoreError;
use crate::store::Store;

const TABLE: &str = "document";

impl Store {
    /// As [`Store::documents`], those whose body names this persona.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn documents_of(&self, kind: &str, persona: PersonaId) -> Result<Vec<Document>, StoreError> {
        let clauses = "WHERE type = ? AND deleted = 0 AND data ->> '$.body.persona' = ? \
                       ORDER BY created_at, id";
        self.select(TABLE, clauses, vec![kind.into(), persona.to_string().into()]).await
    }

    /// As [`Store::documents`], those whose `media` list has one of these files.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn documents_with(&self, kind: &str, files: &[MediaId]) -> Result<Vec<Document>, StoreError> {
        let clauses = "WHERE type = ? AND deleted = 0 AND EXISTS (SELECT 1 \
                       FROM json_each(data, '$.body.media') WHERE value IN (SELECT value FROM json_each(?))) \
                       ORDER BY created_at, id";
        self.select(TABLE, clauses, vec![kind.into(), serde_json::json!(files).to_string().into()]).await
    }

    /// Those of these documents that exist, deleted ones too.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn documents_by_id(&self, ids: &[DocumentId]) -> Result<Vec<Document>, StoreError> {
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let clauses = "WHERE id IN (SELECT value FROM json_each(?))";
        self.select(TABLE, clauses, vec![serde_json::json!(ids).to_string().into()]).await
    }

    /// Whether there is a document of one of these types that isn't deleted.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn has_documents(&self, kinds: &[&str]) -> Result<bool, StoreError> {
        let sql = "SELECT 1 FROM document WHERE type IN (SELECT value FROM json_each(?)) AND deleted = 0 LIMIT 1";
        Ok(!self.bulk_query(sql, vec![serde_json::json!(kinds).to_string().into()]).await?.is_empty())
    }

    /// The documents of one type, or of all, that aren't deleted; oldest first.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn documents(&self, kind: Option<&str>) -> Result<Vec<Document>, StoreError> {
        let of_type = if kind.is_some() { "type = ? AND" } else { "" };
        let clauses = format!("WHERE {of_type} deleted = 0 ORDER BY created_at, id");
        self.select(TABLE, &clauses, kind.into_iter().map(Value::from).collect()).await
    }
}
