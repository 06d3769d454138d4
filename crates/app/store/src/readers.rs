//! The connections that read. They can be replaced while the store is in use, when its database is converted.

use sea_orm::{ConnectionTrait, DatabaseConnection, DbBackend, DbErr, ExecResult, QueryResult, Statement};
use tokio::sync::{RwLock, RwLockReadGuard, RwLockWriteGuard};

#[derive(Debug)]
pub(crate) struct Readers(RwLock<DatabaseConnection>);

impl Readers {
    pub(crate) fn new(pool: DatabaseConnection) -> Self {
        Self(RwLock::new(pool))
    }

    /// The pool itself. Don't use the store in another way while holding it, or a waiting conversion deadlocks.
    pub(crate) async fn pool(&self) -> RwLockReadGuard<'_, DatabaseConnection> {
        self.0.read().await
    }

    /// Waits for running queries, and holds back new ones.
    pub(crate) async fn replace(&self) -> RwLockWriteGuard<'_, DatabaseConnection> {
        self.0.write().await
    }
}

#[boxed::async_impl]
impl ConnectionTrait for Readers {
    fn get_database_backend(&self) -> DbBackend {
        DbBackend::Sqlite
    }

    async fn execute_raw(&self, statement: Statement) -> Result<ExecResult, DbErr> {
        self.pool().await.execute_raw(statement).await
    }

    async fn execute_unprepared(&self, sql: &str) -> Result<ExecResult, DbErr> {
        self.pool().await.execute_unprepared(sql).await
    }

    async fn query_one_raw(&self, statement: Statement) -> Result<Option<QueryResult>, DbErr> {
        self.pool().await.query_one_raw(statement).await
    }

    async fn query_all_raw(&self, statement: Statement) -> Result<Vec<QueryResult>, DbErr> {
        self.pool().await.query_all_raw(statement).await
    }
}

/// The connection behind [`crate::Store::change`], opened on first use.
#[derive(Debug, Default)]
pub(crate) struct Watch {
    pub connection: Option<DatabaseConnection>,
    /// Added to SQLite's 32-bit counter, which starts again with each connection.
    pub offset: i64,
}

impl Watch {
    pub(crate) async fn close(&mut self) {
        if let Some(connection) = self.connection.take() {
            self.offset += 1 << 32;
            let _ = connection.close().await;
        }
    }
}
