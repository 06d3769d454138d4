use domain::id::JobId;
use sea_orm::entity::prelude::*;
use sea_orm::{DbBackend, NotSet, QueryOrder, QueryTrait, Set};

use crate::error::StoreError;
use crate::mutate::JobLogEntry;
use crate::store::Store;
use crate::time::{instant, micros};

entity! {
    "job_log",
    #[sea_orm(primary_key)]
    pub n: i64,
    pub job: String,
    pub at: i64,
    pub step: String,
    pub detail: String,
}

/// Rows of one statement: far below the 32,766 values that SQLite binds.
const ROWS: usize = 500;

fn new_row(entry: &JobLogEntry) -> row::ActiveModel {
    row::ActiveModel {
        n: NotSet,
        job: Set(entry.job.to_string()),
        at: Set(micros(entry.at)),
        step: Set(entry.step.clone()),
        detail: Set(entry.detail.clone()),
    }
}

pub(crate) async fn append(db: &impl ConnectionTrait, entries: &[JobLogEntry]) -> Result<(), StoreError> {
    for entries in entries.chunks(ROWS) {
        row::Entity::insert_many(entries.iter().map(new_row)).exec_without_returning(db).await?;
    }
    Ok(())
}

impl Store {
    /// Logs something that changes no record.
    ///
    /// # Errors
    /// Nothing was written.
    #[boxed::boxed]
    pub async fn add_to_job_log(&self, entry: &JobLogEntry) -> Result<(), StoreError> {
        self.execute(row::Entity::insert(new_row(entry)).build(DbBackend::Sqlite)).await.map(drop)
    }

    /// What happened to a delivery, oldest first, in the order in which it was written whatever the clock said.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn job_log(&self, job: JobId) -> Result<Vec<JobLogEntry>, StoreError> {
        let rows = row::Entity::find().filter(row::Column::Job.eq(job.to_string())).order_by_asc(row::Column::N);
        let entry = |row: row::Model| JobLogEntry { job, at: instant(row.at), step: row.step, detail: row.detail };
        Ok(rows.all(&self.readers).await?.into_iter().map(entry).collect())
    }
}
