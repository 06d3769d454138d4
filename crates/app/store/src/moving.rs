//! Packs a personal workspace for its move to an always-on machine (ADR 122). Packed records are kept as settings, where
//! no publisher of any version finds them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use domain::id::PersonId;
use domain::job::{Job, JobState};
use domain::post::PostStatus;
use domain::{Key, Record};
use sea_orm::{ConnectionTrait, DbBackend, Statement};
use serde_json::{Value, json};

use crate::error::StoreError;
use crate::mutate::begin;
use crate::open::{cipher, connect, peek};
use crate::store::Store;
use crate::table::{self, from_json, to_json};

/// The setting that describes the move. Its batches are `machine_move/0` and so on.
pub const MOVE: &str = "machine_move";
/// In the order in which they are sent. Series and rules act by themselves, so they follow what they have produced.
const TABLES: [&str; 13] = [
    "account", "persona", "media", "queue", "snippet", "entry", "post", "job", "comment", "idea", "board", "series",
    "document",
];
const BATCH_BYTES: usize = 200_000;

fn statement<const N: usize>(sql: impl Into<String>, values: [&str; N]) -> Statement {
    Statement::from_sql_and_values(DbBackend::Sqlite, sql, values.map(sea_orm::Value::from))
}

async fn column(db: &impl ConnectionTrait, query: Statement) -> Result<Vec<String>, StoreError> {
    db.query_all_raw(query).await?.iter().map(|row| Ok(row.try_get_by_index(0)?)).collect()
}

async fn records(db: &impl ConnectionTrait) -> Result<Vec<Record>, StoreError> {
    let mut records = Vec::new();
    for name in TABLES {
        let order = if name == "document" { "type = 'automation', id" } else { "id" };
        for id in column(db, statement(format!("SELECT id FROM {name} ORDER BY {order}"), [])).await? {
            let key: Key = from_json(name, &id, &json!({ "kind": name, "id": id }).to_string())?;
            records.extend(table::load(db, key).await?);
        }
    }
    Ok(records)
}

fn is_in_progress(job: &Job) -> bool {
    job.state.is_open()
        && (job.state != JobState::Scheduled || job.remote_copy.as_ref().is_some_and(|copy| !copy.is_confirmed()))
}

/// JSON arrays of records. A post and its jobs share a batch.
fn batches(records: Vec<Record>) -> Result<Vec<String>, StoreError> {
    let (mut jobs, mut needed, mut others) = (BTreeMap::<Key, Vec<Record>>::new(), BTreeSet::new(), Vec::new());
    for record in records {
        match &record {
            Record::Job(job) => {
                jobs.entry(Key::Post(job.post)).or_default().push(record);
                continue;
            }
            Record::Post(post) if !post.deleted && post.status != PostStatus::Published => {
                needed.extend(post.draft.images())
            }
            Record::Series(series) if !series.ended => needed.extend(series.draft.images()),
            _ => {}
        }
        others.push(record);
    }
    let (mut batches, mut bytes) = (Vec::<Vec<String>>::new(), 0);
    for mut record in others {
        if let Record::Media(media) = &mut record {
            // only files in the library are uploaded
            media.deleted &= !needed.contains(&media.id);
        }
        let jobs = jobs.remove(&record.key()).unwrap_or_default();
        let group = std::iter::once(&record).chain(&jobs).map(|record| to_json("setting", MOVE, record));
        let group = group.collect::<Result<Vec<_>, _>>()?.join(",");
        bytes += group.len();
        match batches.last_mut() {
            Some(batch) if bytes <= BATCH_BYTES => batch.push(group),
            _ => {
                bytes = group.len();
                batches.push(vec![group]);
            }
        }
    }
    Ok(batches.iter().map(|batch| format!("[{}]", batch.join(","))).collect())
}

async fn forget_move(db: &impl ConnectionTrait) -> Result<(), StoreError> {
    db.execute_raw(statement("DELETE FROM setting WHERE name = ?1 OR name GLOB ?1 || '/*'", [MOVE])).await?;
    Ok(())
}

/// The tables of figures, messages, trends and rules' logs.
fn history_tables(schema: &str) -> Statement {
    let names = "name GLOB 'bulk_metric_*' OR name GLOB 'bulk_inbox_*' OR name = 'bulk_reply_draft' \
        OR name GLOB 'bulk_trend_*' OR name = 'bulk_listening' OR name GLOB 'bulk_automation_*'";
    statement(format!("SELECT name FROM {schema}.sqlite_schema WHERE type = 'table' AND ({names})"), [])
}

impl Store {
    /// In one transaction, empties the workspace into batches and stores `state` as [`MOVE`].
    /// Returns false, and changes nothing, while a delivery is in progress.
    ///
    /// # Errors
    /// Nothing was changed.
    #[boxed::boxed]
    pub async fn pack(&self, state: &Value) -> Result<bool, StoreError> {
        let mut writer = self.writer.lock().await;
        let tx = begin(&writer.connection().await?).await?;
        let records = Box::pin(records(&tx)).await?;
        if records.iter().any(|record| matches!(record, Record::Job(job) if is_in_progress(job))) {
            tx.rollback().await?;
            return Ok(false);
        }
        for record in &records {
            table::delete(&tx, record.key()).await?;
        }
        let insert = "INSERT INTO setting (name, value) VALUES (?, ?)";
        for (number, batch) in batches(records)?.iter().enumerate() {
            tx.execute_raw(statement(insert, [&format!("{MOVE}/{number}"), batch])).await?;
        }
        tx.execute_raw(statement(insert, [MOVE, &state.to_string()])).await?;
        tx.commit().await?;
        Ok(true)
    }

    /// A batch of packed records. `None` after the last.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn packed(&self, number: u32) -> Result<Option<Value>, StoreError> {
        self.setting(&format!("{MOVE}/{number}")).await
    }

    /// Puts the packed records back and forgets the move.
    ///
    /// # Errors
    /// Nothing was changed.
    #[boxed::boxed]
    pub async fn unpack(&self) -> Result<(), StoreError> {
        let mut writer = self.writer.lock().await;
        let tx = begin(&writer.connection().await?).await?;
        for batch in column(&tx, statement("SELECT value FROM setting WHERE name GLOB ? || '/*'", [MOVE])).await? {
            for record in from_json::<Vec<Record>>("setting", MOVE, &batch)? {
                Box::pin(table::save(&tx, &record)).await?;
            }
        }
        forget_move(&tx).await?;
        Ok(tx.commit().await?)
    }

    /// The records that a move carries, all as of one moment.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn movable_records(&self) -> Result<Vec<Record>, StoreError> {
        let mut writer = self.writer.lock().await;
        let tx = begin(&writer.connection().await?).await?;
        let records = Box::pin(records(&tx)).await?;
        tx.rollback().await?;
        Ok(records)
    }

    /// In one transaction, adds another workspace's records and stores a setting. `user` is the user's id there and here.
    ///
    /// # Errors
    /// Nothing was changed.
    #[boxed::boxed]
    pub async fn adopt_records(
        &self,
        records: &[Record],
        user: (PersonId, PersonId),
        setting: &str,
        value: &Value,
    ) -> Result<(), StoreError> {
        let mut writer = self.writer.lock().await;
        let tx = begin(&writer.connection().await?).await?;
        let (there, here) = (json!(user.0).to_string(), json!(user.1).to_string());
        for record in records {
            let renamed = to_json("setting", setting, record)?.replace(&there, &here);
            let mut record: Record = from_json("setting", setting, &renamed)?;
            // a workspace has one board, so the ideas that were here join its first column
            if let Record::Board(board) = &mut record
                && let Some(Record::Board(old)) = Box::pin(table::load(&tx, Key::Board(board.id))).await?
                && let Some(first) = board.columns.first_mut()
            {
                let ideas = old.columns.into_iter().flat_map(|column| column.ideas);
                first.ideas.extend(ideas.filter(|idea| !records.iter().any(|one| one.key() == Key::Idea(*idea))));
            }
            Box::pin(table::save(&tx, &record)).await?;
        }
        let insert = "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)";
        tx.execute_raw(statement(insert, [setting, &value.to_string()])).await?;
        Ok(tx.commit().await?)
    }

    /// Deletes the packed records and their history, now that the machine has them.
    ///
    /// # Errors
    /// Nothing was changed.
    #[boxed::boxed]
    pub async fn finish_move(&self) -> Result<(), StoreError> {
        let mut writer = self.writer.lock().await;
        let tx = begin(&writer.connection().await?).await?;
        for name in column(&tx, history_tables("main")).await? {
            tx.execute_raw(statement(format!("DELETE FROM {name}"), [])).await?;
        }
        forget_move(&tx).await?;
        Ok(tx.commit().await?)
    }

    /// Adds what is missing here of a backup's delivery logs, figures, trends and rules' logs. In an organisation, the figures
    /// are queued for its server.
    ///
    /// # Errors
    /// Some tables may have been copied. It is safe to repeat.
    #[boxed::boxed]
    pub async fn copy_history(&self, backup: &Path) -> Result<(), StoreError> {
        let _one_writer = self.writer.lock().await;
        let db = connect::single(self.options()).await?;
        let key = self.key();
        let key = peek::key_for(backup, key.as_ref()).map_err(|_| StoreError::Io { code: 0 })?;
        cipher::attach(&db, backup, "source", key).await?;
        for name in column(&db, history_tables("source")).await? {
            let columns = statement("SELECT '\"' || name || '\"' FROM pragma_table_info(?, 'source')", [&name]);
            let columns = column(&db, columns).await?.join(", ");
            let copy = format!("INSERT OR IGNORE INTO main.{name} ({columns}) SELECT {columns} FROM source.{name}");
            db.execute_raw(statement(copy, [])).await?;
        }
        db.execute_unprepared(
            "INSERT INTO main.job_log (job, at, step, detail) SELECT job, at, step, detail FROM source.job_log \
               WHERE job IN (SELECT id FROM main.job EXCEPT SELECT job FROM main.job_log) ORDER BY n; \
             INSERT OR IGNORE INTO main.bulk_metric_unsent (account, kind, key) SELECT * FROM ( \
               SELECT account, 'post', id FROM source.bulk_metric_post \
               UNION ALL SELECT account, 'day', day FROM source.bulk_metric_day \
               UNION ALL SELECT account, kind, '' FROM source.bulk_metric_account \
             ) WHERE EXISTS (SELECT 1 FROM main.replica); \
             INSERT OR IGNORE INTO main.bulk_inbox_unsent (owner, key) SELECT * FROM ( \
               SELECT conversation, id FROM main.bulk_inbox_message \
               UNION ALL SELECT owner, key FROM main.bulk_inbox_state \
             ) WHERE EXISTS (SELECT 1 FROM main.replica)",
        )
        .await?;
        Ok(db.close().await?)
    }
}
