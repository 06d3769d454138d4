//! One PostgreSQL database with the ledger's tables, for all tests.

use std::sync::Arc;

use fakes::postgres::{Addresses, Cluster};
use ledger::store::PgStore;
use sqlx::Connection as _;
use sqlx::postgres::{PgConnectOptions, PgConnection, PgPool, PgPoolOptions};
use tokio::sync::OnceCell;

async fn database() -> Option<&'static Addresses> {
    static DATABASE: OnceCell<Addresses> = OnceCell::const_new();
    let cluster = Cluster::shared()?;
    let migrate = async || {
        let database = cluster.database();
        let pool = PgPool::connect(&database.owner).await.unwrap();
        ledger::migrations::postgres(&pool).await.unwrap();
        ledger::migrations::postgres(&pool).await.unwrap();
        ledger::migrations::grant_postgres(&pool, "serving").await.unwrap();
        pool.close().await;
        database
    };
    Some(DATABASE.get_or_init(migrate).await)
}

/// As the role that the server works as.
pub async fn options() -> Option<PgConnectOptions> {
    Some(database().await?.serving.parse().unwrap())
}

/// A store as the server has it; `None` where there is no PostgreSQL.
pub async fn store() -> Option<Arc<PgStore>> {
    Some(Arc::new(PgStore::connect(options().await?, 16).await.unwrap()))
}

/// As [`store`], under a name by which its connections can be found.
pub async fn store_named(name: &str) -> Option<Arc<PgStore>> {
    let options = options().await?.application_name(name);
    Some(Arc::new(PgStore::connect(options, 8).await.unwrap()))
}

/// One connection of that role, without the store around it.
pub async fn naked() -> Option<PgConnection> {
    Some(PgConnection::connect_with(&options().await?).await.unwrap())
}

/// As the owner of the tables.
pub async fn owner() -> Option<PgPool> {
    Some(PgPoolOptions::new().max_connections(2).connect(&database().await?.owner).await.unwrap())
}
