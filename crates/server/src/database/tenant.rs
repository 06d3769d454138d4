//! The second layer between organisations (AZ-3). On PostgreSQL a transaction finds the files, guests, invitations and sealed
//! sign-ins of the organisation that it named, whatever its statements ask for, and none if it named none.

use domain::id::OrganisationId;

use super::{Database, Migration, Tx, migration};

pub const MIGRATIONS: &[Migration] = &[migration!(7_001, "tenants")];

/// Whose rows a transaction reads and writes.
#[derive(Debug, Clone, Copy)]
pub enum Tenant {
    One(OrganisationId),
    /// For the server's own rounds, for what a person has in all their organisations, and to learn whose a secret link is. It opens
    /// no ledger.
    All,
}

impl From<OrganisationId> for Tenant {
    fn from(organisation: OrganisationId) -> Self {
        Self::One(organisation)
    }
}

impl Tx {
    /// Names the tenant, until the transaction ends or names another.
    ///
    /// # Errors
    /// The database does not answer.
    pub async fn enter(&mut self, tenant: Tenant) -> Result<(), sqlx::Error> {
        let Self::Postgres(tx) = self else { return Ok(()) };
        let name = match tenant {
            Tenant::One(organisation) => organisation.uuid().to_string(),
            Tenant::All => "all".to_owned(),
        };
        sqlx::query("SELECT set_config('sendoff.tenant', $1, true)").bind(name).execute(&mut **tx).await.map(drop)
    }
}

impl Database {
    /// As [`Database::write`], with the rows of a tenant.
    ///
    /// # Errors
    /// The same.
    pub async fn write_in(&self, tenant: impl Into<Tenant>) -> Result<Tx, sqlx::Error> {
        let mut tx = self.write().await?;
        tx.enter(tenant.into()).await?;
        Ok(tx)
    }

    /// As [`Database::read`], with the rows of a tenant.
    ///
    /// # Errors
    /// The same.
    pub async fn read_in(&self, tenant: impl Into<Tenant>) -> Result<Tx, sqlx::Error> {
        let mut tx = self.read().await?;
        tx.enter(tenant.into()).await?;
        Ok(tx)
    }
}
