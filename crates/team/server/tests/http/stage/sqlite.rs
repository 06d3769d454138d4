//! Migrating costs more than most tests do, so SQLite's databases are copies of ones that were migrated once.

use std::path::Path;
use std::sync::Arc;

use server::clock::SystemClock;
use server::config::Config;
use server::database::Database;
use server::server::Server;
use sqlx::ConnectOptions as _;
use sqlx::sqlite::SqliteConnectOptions;
use tempfile::TempDir;
use tokio::sync::OnceCell;

pub async fn write_migrated(data: &Path) {
    static FILES: OnceCell<[(&str, Vec<u8>); 2]> = OnceCell::const_new();
    let migrate = async || {
        let folder = TempDir::new().unwrap();
        let config = Config::local(folder.path().to_owned()).unwrap();
        let server = Server::start(config, Arc::new(SystemClock)).await.unwrap();
        let Database::Sqlite { writer, .. } = &server.app().database else { panic!("not SQLite") };
        // each server makes its own key, and empty databases have no plain text to clean up
        sqlx::raw_sql("DELETE FROM server_key; DELETE FROM encryption_cleanup").execute(writer).await.unwrap();
        server.serve(async {}).await;
        let read = async |name: &'static str| {
            let options = SqliteConnectOptions::new().filename(folder.path().join(name));
            let copy = folder.path().join(name).with_extension("copy");
            sqlx::query("VACUUM INTO $1")
                .bind(copy.to_str())
                .execute(&mut options.connect().await.unwrap())
                .await
                .unwrap();
            (name, std::fs::read(copy).unwrap())
        };
        [read("server.db").await, read("ledger.db").await]
    };
    std::fs::create_dir_all(data).unwrap();
    for (name, bytes) in FILES.get_or_init(migrate).await {
        std::fs::write(data.join(name), bytes).unwrap();
    }
}
