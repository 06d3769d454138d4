//! Removes what surrounds the records that a member may no longer see (ADR 168).

use std::collections::BTreeSet;

use domain::Key;
use domain::id::MediaId;
use domain::privacy::ids_in;
use sea_orm::{ConnectionTrait, DatabaseConnection};

use super::statement;
use crate::bulk::OWNERS;
use crate::error::StoreError;
use crate::mutate::begin;
use crate::store::Store;
use crate::table::{from_json, to_json};

impl Store {
    /// Those of the records that the server's state here doesn't have.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn absent(&self, keys: &BTreeSet<Key>) -> Result<Vec<Key>, StoreError> {
        let sql = "SELECT listed.value FROM json_each(?) AS listed \
                   WHERE NOT EXISTS (SELECT 1 FROM confirmed WHERE confirmed.key = listed.value)";
        let rows = self.readers.query_all_raw(statement(sql, [to_json("confirmed", "", keys)?.into()])).await?;
        rows.iter().map(|row| from_json("confirmed", "", &row.try_get_by_index::<String>(0)?)).collect()
    }

    /// Those of the files that the server may lack, or that pending changes, rejected ones or reply drafts use.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn files_of_unsent_work(&self, files: &BTreeSet<MediaId>) -> Result<BTreeSet<MediaId>, StoreError> {
        let sql = "SELECT body FROM pending UNION ALL SELECT body FROM attention UNION ALL SELECT data FROM bulk_reply_draft \
                   UNION ALL SELECT json_quote(value) FROM json_each(?) WHERE value NOT IN (SELECT media FROM media_sent)";
        let mut used = BTreeSet::new();
        for row in self.readers.query_all_raw(statement(sql, [to_json("media", "", files)?.into()])).await? {
            let text: String = row.try_get_by_index(0)?;
            used.extend(ids_in(&text).flat_map(str::parse::<MediaId>).filter(|file| files.contains(file)));
        }
        Ok(used)
    }

    /// Deletes the bulk data, history and settings of records that have left. Unsent work and logins stay.
    /// The bytes remain in the file until [`Store::compact`].
    ///
    /// # Errors
    /// Nothing was deleted.
    #[boxed::boxed]
    pub async fn forget_hidden(&self, keys: &[Key]) -> Result<(), StoreError> {
        let keys = to_json("confirmed", "", &keys)?;
        let mut writer = self.writer.lock().await;
        let forgotten = forget(&writer.connection().await?, keys).await;
        writer.after(forgotten, "hidden data was not removed").await
    }
}

/// The condition for a change that names a hidden record. A visible post keeps its history, even if it targets a hidden account.
fn names_hidden(post: &str, json: &str) -> String {
    format!(
        "{post} IN temp.hidden OR EXISTS (SELECT 1 FROM json_tree({json}) AS node WHERE node.atom IN temp.hidden \
           AND (node.key = 'post' OR NOT EXISTS (SELECT 1 FROM post WHERE post.id = {post})))"
    )
}

async fn forget(connection: &DatabaseConnection, keys: String) -> Result<(), StoreError> {
    let db = begin(connection).await?;
    db.execute_unprepared("CREATE TEMP TABLE hidden (id TEXT PRIMARY KEY)").await?;
    let fill = "INSERT OR IGNORE INTO temp.hidden SELECT value ->> 'id' FROM json_each(?)";
    db.execute_raw(statement(fill, [keys.into()])).await?;
    let mut statements = Vec::from_iter(OWNERS.iter().filter_map(|(table, owner)| owner.deletion(table)));
    statements.extend([
        format!(
            "UPDATE mutation_log SET name = 'forgotten', data = '{{}}', inverse = NULL, subject = NULL, undoes = NULL WHERE {}",
            names_hidden("mutation_log.subject", "mutation_log.data")
        ),
        // A restored server must still learn what this computer published, or it would be sent twice.
        format!("DELETE FROM acked WHERE body ->> 'job' IS NULL AND ({})", names_hidden("acked.post", "acked.body")),
        // A setting about one record ends with its id.
        "DELETE FROM setting WHERE name = 'assistant_chat' OR substr(name, -36) IN temp.hidden".to_owned(),
        "DROP TABLE temp.hidden".to_owned(),
    ]);
    for sql in statements {
        db.execute_unprepared(&sql).await?;
    }
    Ok(db.commit().await?)
}
