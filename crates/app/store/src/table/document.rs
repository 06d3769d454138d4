//! Documents of every type, known to this build or not.

use domain::document::Document;
use domain::id::{DocumentId, MediaId, PersonaId};
use sea_orm::{ConnectionTrait, DbBackend, Statement, Value};

use crate::error::StoreError;
use crate::store::Store;
use crate::table::many::upsert;
use crate::table::{from_json, to_json};
use crate::time::micros;

const TABLE: &str = "document";

pub(crate) async fn find(db: &impl ConnectionTrait, id: DocumentId) -> Result<Option<Document>, StoreError> {
    Ok(select(db, "SELECT id, data FROM document WHERE id = ?", vec![id.to_string().into()]).await?.pop())
}

pub(crate) async fn save(db: &impl ConnectionTrait, document: &Document) -> Result<(), StoreError> {
    let id = document.id.to_string();
    let data = to_json(TABLE, &id, document)?;
    let row =
        [id.into(), (&document.kind).into(), document.deleted.into(), micros(document.created_at).into(), data.into()];
    db.execute_raw(upsert(TABLE, ["id", "type", "deleted", "created_at", "data"], vec![row])).await?;
    Ok(())
}

async fn select(db: &impl ConnectionTrait, sql: &str, values: Vec<Value>) -> Result<Vec<Document>, StoreError> {
    let rows = db.query_all_raw(Statement::from_sql_and_values(DbBackend::Sqlite, sql, values)).await?;
    let read = |row: &sea_orm::QueryResult| {
        let (id, data): (String, String) = (row.try_get_by_index(0)?, row.try_get_by_index(1)?);
        from_json(TABLE, &id, &data)
    };
    rows.iter().map(read).collect()
}

impl Store {
    /// As [`Store::documents`], those whose body names this persona.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn documents_of(&self, kind: &str, persona: PersonaId) -> Result<Vec<Document>, StoreError> {
        let sql = "SELECT id, data FROM document WHERE type = ? AND deleted = 0 AND data ->> '$.body.persona' = ? \
                   ORDER BY created_at, id";
        select(&self.readers, sql, vec![kind.into(), persona.to_string().into()]).await
    }

    /// As [`Store::documents`], those whose `media` list has one of these files.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn documents_with(&self, kind: &str, files: &[MediaId]) -> Result<Vec<Document>, StoreError> {
        let sql = "SELECT id, data FROM document WHERE type = ? AND deleted = 0 AND EXISTS (SELECT 1 \
                   FROM json_each(data, '$.body.media') WHERE value IN (SELECT value FROM json_each(?))) \
                   ORDER BY created_at, id";
        select(&self.readers, sql, vec![kind.into(), serde_json::json!(files).to_string().into()]).await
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
        let sql = "SELECT id, data FROM document WHERE id IN (SELECT value FROM json_each(?))";
        select(&self.readers, sql, vec![serde_json::json!(ids).to_string().into()]).await
    }

    /// The documents of one type, or of all, that aren't deleted; oldest first.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn documents(&self, kind: Option<&str>) -> Result<Vec<Document>, StoreError> {
        let of_type = if kind.is_some() { "type = ? AND" } else { "" };
        let sql = format!("SELECT id, data FROM document WHERE {of_type} deleted = 0 ORDER BY created_at, id");
        select(&self.readers, &sql, kind.into_iter().map(Value::from).collect()).await
    }
}
