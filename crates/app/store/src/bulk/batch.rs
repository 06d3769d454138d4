//! Writes to several bulk tables that are committed together.

use sea_orm::{ConnectionTrait as _, Statement};

use super::{Cell, Table, VALUES_MAX, statement};
use crate::error::StoreError;
use crate::mutate::begin;
use crate::store::Store;

/// Rows in one statement. Longer statements take longer to prepare and save nothing.
const ROWS_MAX: usize = 200;

#[derive(Debug, Default)]
pub struct Batch(Vec<Statement>);

impl Batch {
    /// As [`Store::bulk_put`]. Each row has one cell for each of the table's columns.
    pub fn put<const N: usize>(&mut self, table: &Table<N>, rows: impl IntoIterator<Item = Vec<Cell>>) {
        let (name, columns, marks) = (table.name, table.columns.join(", "), format!("({})", ["?"; N].join(", ")));
        let mut rows = rows.into_iter().peekable();
        while rows.peek().is_some() {
            let chunk: Vec<Vec<Cell>> = rows.by_ref().take(ROWS_MAX.min(VALUES_MAX / N.max(1))).collect();
            let marks = vec![marks.as_str(); chunk.len()].join(", ");
            let sql = format!("INSERT OR REPLACE INTO bulk_{name} ({columns}) VALUES {marks}");
            self.0.push(statement(sql, chunk.into_iter().flatten()));
        }
    }

    /// As [`Store::bulk_delete`].
    pub fn delete<const N: usize>(&mut self, table: &Table<N>, condition: &'static str, values: Vec<Cell>) {
        self.0.push(statement(format!("DELETE FROM bulk_{} WHERE {condition}", table.name), values));
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl Store {
    /// Runs the batch in order, in one transaction.
    ///
    /// # Errors
    /// Nothing was written.
    #[boxed::boxed]
    pub async fn bulk_commit(&self, batch: Batch) -> Result<(), StoreError> {
        if batch.is_empty() {
            return Ok(());
        }
        let mut writer = self.writer.lock().await;
        let connection = writer.connection().await?;
        let outcome = async {
            let transaction = begin(&connection).await?;
            for statement in batch.0 {
                transaction.execute_raw(statement).await?;
            }
            transaction.commit().await?;
            Ok::<(), StoreError>(())
        };
        let outcome = outcome.await;
        drop(connection);
        writer.after(outcome, "bulk data was not stored").await
    }
}
