//! On PostgreSQL the ledger reads the database's clock, which `TeamServer::clock` doesn't move.

use std::time::Duration;

use secrecy::ExposeSecret as _;

use super::TeamServer;
use crate::postgres::Cluster;

impl TeamServer {
    /// Sets PostgreSQL's clock ahead of real time, for this database only. Restart the server after the first call.
    ///
    /// # Panics
    /// PostgreSQL refuses.
    pub fn set_database_clock_ahead(&self, by: Duration) {
        let Some(url) = &self.config.database_owner_url else { return };
        let (name, seconds) = (url.expose_secret().rsplit('/').next().expect("a name"), by.as_secs());
        let sql = format!(
            "ALTER DATABASE {name} SET search_path = public, pg_catalog; \
             CREATE OR REPLACE FUNCTION public.clock_timestamp() RETURNS timestamptz LANGUAGE sql \
             AS $$SELECT pg_catalog.clock_timestamp() + interval '{seconds} seconds'$$"
        );
        let mut psql = Cluster::shared().expect("PostgreSQL runs").program("psql");
        assert!(psql.args(["-Xqc", sql.as_str(), url.expose_secret()]).status().expect("psql starts").success());
    }
}
