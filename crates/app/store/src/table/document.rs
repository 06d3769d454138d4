//! Documents of every type, known to this build or not.

use domain::document::Document;
use domain::id::{DocumentId, MediaId, PersonaId};
use jiff::civil::Date;
use sea_orm::Value;

use crate::error::StoreError;
use crate::store::Store;

const TABLE: &str = "document";
/// The pluses keep SQLite from reading all documents of the type.
const WITH_FILES: &str = "WHERE +type = ? AND +deleted = 0 AND id IN (SELECT document FROM document_media \
    WHERE media IN (SELECT value FROM json_each(?))) ORDER BY created_at, id";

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
        self.select(TABLE, WITH_FILES, vec![kind.into(), serde_json::json!(files).to_string().into()]).await
    }

    /// The planned drafts of one persona or all, for this local day or later. They have no order.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn planned_drafts(&self, persona: Option<PersonaId>, from: Date) -> Result<Vec<Document>, StoreError> {
        let clauses = "INDEXED BY planned_draft_by_time WHERE type = 'planned_draft' AND deleted = 0 \
                       AND data ->> '$.body.when.local' >= ?1 AND (?2 IS NULL OR data ->> '$.body.persona' = ?2)";
        self.select(TABLE, clauses, vec![from.to_string().into(), persona.map(|id| id.to_string()).into()]).await
    }

    /// The persona's notes that no writer has read, oldest first.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn unread_notes(&self, persona: PersonaId) -> Result<Vec<Document>, StoreError> {
        let clauses = "INDEXED BY unread_note WHERE type = 'owner_note' AND deleted = 0 \
                       AND data ->> '$.body.is_read' IS NOT 1 AND data ->> '$.body.persona' = ? ORDER BY created_at, id";
        self.select(TABLE, clauses, vec![persona.to_string().into()]).await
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

    /// How many documents of this type aren't deleted.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn document_count(&self, kind: &str) -> Result<usize, StoreError> {
        let sql = "SELECT count(*) FROM document WHERE type = ? AND deleted = 0";
        let rows = self.bulk_query(sql, vec![kind.into()]).await?;
        let count: i64 = rows.first().map_or(Ok(0), |row| row.get(0))?;
        Ok(usize::try_from(count).unwrap_or(usize::MAX))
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

#[cfg(test)]
mod tests {
    use sea_orm::ConnectionTrait as _;

    use super::*;
    use crate::table::statement;
    use crate::tests::Laptop;

    #[tokio::test]
    async fn a_files_documents_follow_every_write_and_need_no_scan() {
        let laptop = Laptop::new();
        let store = laptop.open().await;
        let query = format!("SELECT id FROM document {WITH_FILES}");
        let values = || vec![Value::from("image_card"), Value::from(r#"["rye"]"#)];
        for (sql, expected) in [
            (r#"INSERT INTO document VALUES ('a', 'image_card', 0, 2, '{"body":{"media":["rye","rye"]}}')"#, "a"),
            (r#"INSERT INTO document VALUES ('b', 'image_card', 0, 1, '{"body":{"media":["oat"]}}')"#, "a"),
            (r#"INSERT INTO document VALUES ('c', 'reel', 0, 1, '{"body":{"media":["rye",null]}}')"#, "a"),
            (r#"UPDATE document SET data = '{"body":{"media":["oat","rye"]}}' WHERE id = 'b'"#, "ba"),
            ("UPDATE document SET deleted = 1 WHERE id = 'b'", "a"),
            ("UPDATE document SET data = '{}' WHERE id = 'a'", ""),
            ("DELETE FROM document WHERE id = 'b'", ""),
            ("INSERT INTO document VALUES ('b', 'image_card', 0, 1, '{}')", ""),
        ] {
            store.execute(statement(sql, [])).await.unwrap();
            let rows = store.readers.query_all_raw(statement(query.clone(), values())).await.unwrap();
            let found = String::from_iter(rows.iter().map(|row| row.try_get_by_index::<String>(0).unwrap()));
            assert_eq!(found, expected, "{sql}");
        }
        let plan = store.plan(statement(query, values())).await;
        assert!(!plan.contains("SCAN document") && !plan.contains("document_by_type"), "{plan}");
    }
}
