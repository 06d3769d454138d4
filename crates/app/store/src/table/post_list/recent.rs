//! Posts to which something happened lately, however long ago they were written.

use domain::id::PostId;
use domain::job::{DAY_S, plus};
use jiff::Timestamp;
use sea_orm::{ConnectionTrait as _, DbBackend, Statement};

use super::{PostFilter, Query};
use crate::error::StoreError;
use crate::store::Store;
use crate::table::parsed;
use crate::table::post::TABLE;
use crate::time::micros;

/// Only a delivery's due time has an index, so one that ends later than this after it isn't found.
const LATE_MAX_S: i64 = 90 * DAY_S;

impl Store {
    /// The posts with a delivery that was published, refused, missed or skipped since then.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn posts_finished_since(&self, since: Timestamp, filter: &PostFilter) -> Result<Vec<PostId>, StoreError> {
        let mut query = Query::new(filter, "");
        query.and(
            "p.id = j.post AND j.state IN ('published', 'refused', 'missed', 'skipped') AND j.due_at >= ? AND j.finished_at >= ?",
            [micros(plus(since, -LATE_MAX_S)).into(), micros(since).into()],
        );
        self.post_ids("job j INDEXED BY job_by_state CROSS JOIN post p", query).await
    }

    /// The posts that have a reviewer's vote and changed since then. A vote counts as a change.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn posts_reviewed_since(&self, since: Timestamp, filter: &PostFilter) -> Result<Vec<PostId>, StoreError> {
        let mut query = Query::new(filter, "");
        query.and(r#"p.updated_at >= ? AND instr(p.data, '"verdict":')"#, [micros(since).into()]);
        self.post_ids("post p INDEXED BY post_by_change", query).await
    }

    async fn post_ids(&self, tables: &str, query: Query) -> Result<Vec<PostId>, StoreError> {
        let sql = format!("SELECT DISTINCT p.id FROM {tables} WHERE {}", query.conditions);
        let statement = Statement::from_sql_and_values(DbBackend::Sqlite, sql, query.values);
        let rows = self.readers.query_all_raw(statement).await?;
        rows.iter().map(|row| parsed(TABLE, "", &row.try_get_by_index::<String>(0)?)).collect()
    }
}
