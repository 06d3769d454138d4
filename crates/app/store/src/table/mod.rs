//! The tables. `record` reads and writes records by key; the other files have each table's queries.

/// Declares the module `row`: the SeaORM entity of a table without relations.
macro_rules! entity {
    ($table:literal, $($columns:tt)+) => {
        mod row {
            use sea_orm::entity::prelude::*;

            #[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
            #[sea_orm(table_name = $table)]
            pub struct Model { $($columns)+ }

            #[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
            pub enum Relation {}

            impl ActiveModelBehavior for ActiveModel {}
        }
    };
}

pub(crate) mod credential;
mod document;
pub(crate) mod job;
pub(crate) mod job_log;
mod lists;
pub(crate) mod many;
pub(crate) mod media;
pub(crate) mod mutation_log;
pub(crate) mod post;
pub(crate) mod post_list;
pub(crate) mod post_media;
pub(crate) mod post_target;
mod posts_ahead;
mod record;
mod reply;
pub(crate) mod search;
pub(crate) mod setting;
pub(crate) mod signs;
pub(crate) mod snippet;

use std::collections::BTreeMap;
use std::str::FromStr;

use domain::id::PostId;
use domain::post::Post;
use domain::{Key, Record};
use sea_orm::{DbBackend, Statement, Value};
use serde::Serialize;
use serde::de::DeserializeOwned;

pub(crate) use self::record::{delete, load, load_all, save, save_all, update_job};
use crate::error::StoreError;
use crate::store::Store;

impl Store {
    /// The record that a key names, if it is there.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn record(&self, key: Key) -> Result<Option<Record>, StoreError> {
        load(&self.readers, key).await
    }

    /// Those of these posts that are there.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn posts(&self, ids: &[PostId]) -> Result<BTreeMap<PostId, Post>, StoreError> {
        post::find_all(&self.readers, ids).await
    }

    /// [`record::select`] on a read-only connection.
    pub(crate) async fn select<T: DeserializeOwned>(
        &self,
        table: &'static str,
        clauses: &str,
        values: Vec<Value>,
    ) -> Result<Vec<T>, StoreError> {
        record::select(&self.readers, table, clauses, values).await
    }

    /// Runs a query whose rows are an id and a count.
    async fn counts_by_id<Id: FromStr + Ord>(
        &self,
        table: &'static str,
        sql: &'static str,
    ) -> Result<BTreeMap<Id, u32>, StoreError> {
        let rows = self.bulk_query(sql, Vec::new()).await?;
        rows.iter()
            .map(|row| {
                let id: String = row.get(0)?;
                Ok((parsed(table, &id, &id)?, row.get(1)?))
            })
            .collect()
    }
}

pub(crate) fn statement(sql: impl Into<String>, values: impl IntoIterator<Item = Value>) -> Statement {
    Statement::from_sql_and_values(DbBackend::Sqlite, sql, values)
}

/// The record as it is kept in `data`.
pub(crate) fn to_json<T: Serialize>(table: &'static str, id: &str, value: &T) -> Result<String, StoreError> {
    serde_json::to_string(value).map_err(|_| StoreError::Unreadable { table, id: id.to_owned() })
}

pub(crate) fn from_json<T: DeserializeOwned>(table: &'static str, id: &str, data: &str) -> Result<T, StoreError> {
    serde_json::from_str(data).map_err(|_| StoreError::Unreadable { table, id: id.to_owned() })
}

/// An id or another parsed column; a text that is none means that the row is not readable.
pub(crate) fn parsed<T: FromStr>(table: &'static str, id: &str, text: &str) -> Result<T, StoreError> {
    text.parse().map_err(|_| StoreError::Unreadable { table, id: id.to_owned() })
}
