//! A throw-away PostgreSQL for this test program; it ends when the program does.

use std::process::Command;

use fakes::postgres::{Addresses, Cluster};
use server::config::Config;
use tokio::sync::OnceCell;

/// Whether there is a PostgreSQL; says so if not, and fails where everything must run.
pub fn has_postgres() -> bool {
    Cluster::shared().is_some()
}

fn cluster() -> &'static Cluster {
    Cluster::shared().expect("asked for with `has_postgres`")
}

/// One of the programs that came with it, such as `pg_dump`.
pub fn postgres_program(name: &str) -> Command {
    cluster().program(name)
}

/// The addresses of a new, empty database: of the role that serves and owns nothing, and of the owner, who is a superuser here.
pub async fn database() -> (String, String) {
    let made = tokio::task::spawn_blocking(|| cluster().database());
    let Addresses { serving, owner } = made.await.unwrap();
    (serving, owner)
}

/// The serving role's URL of a database with the server's tables: a copy of one that was migrated once.
pub async fn migrated_database() -> String {
    static TEMPLATE: OnceCell<Addresses> = OnceCell::const_new();
    let migrate = async || {
        let ((serving, owner), folder) = (database().await, tempfile::tempdir().unwrap());
        let mut config = Config::local(folder.path().join("data")).unwrap();
        config.database_url = Some(serving.clone().into());
        config.database_owner_url = Some(owner.clone().into());
        server::server::migrate(&config).await.unwrap();
        Addresses { serving, owner }
    };
    let template = TEMPLATE.get_or_init(migrate).await;
    let made = tokio::task::spawn_blocking(|| cluster().database_from(template));
    made.await.unwrap().serving
}
