//! Ties a database to its key. A replica with another key would refuse valid tokens and store secrets that the others can't read.

use std::path::PathBuf;

use super::{FILE, KeyError, Keys};
use crate::config::Config;
use crate::database::statement::{count, execute, fetch_optional};
use crate::database::{Database, DatabaseError};
use crate::server::StartError;

impl From<sqlx::Error> for StartError {
    fn from(error: sqlx::Error) -> Self {
        DatabaseError::from(error).into()
    }
}

fn path(config: &Config) -> PathBuf {
    config.key_file.clone().unwrap_or_else(|| config.data.join(FILE))
}

/// `None` if the data folder has no key yet and no other file is named.
pub(crate) fn existing(config: &Config) -> Result<Option<Keys>, KeyError> {
    let path = path(config);
    (config.key_file.is_some() || path.exists()).then(|| Keys::open(&path, false)).transpose()
}

fn mismatch(config: &Config) -> StartError {
    KeyError::Mismatch(path(config).display().to_string()).into()
}

/// Creates the key, unless the database already belongs to one.
pub(crate) async fn create(config: &Config, database: &Database) -> Result<Keys, StartError> {
    let mut tx = database.read().await?;
    // a database from 0.2.0 has people, but no record of its key
    if count!(&mut tx, "SELECT (SELECT count(*) FROM server_key) + (SELECT count(*) FROM person)")? > 0 {
        return Err(mismatch(config));
    }
    Ok(Keys::open(&path(config), true)?)
}

/// For an operator's command, which would otherwise queue emails that no server can read. It records nothing.
pub(crate) async fn verify(config: &Config, database: &Database, keys: &Keys) -> Result<(), StartError> {
    let mut tx = database.read().await?;
    let known: Option<(String,)> = fetch_optional!(&mut tx, "SELECT name FROM server_key")?;
    match known {
        Some((known,)) if !keys.roots().any(|root| root.name == known) => Err(mismatch(config)),
        _ => Ok(()),
    }
}

/// Returns the keys if they include the one that the database was last served with, and records the one that signs.
pub(crate) async fn matching(config: &Config, database: &Database, existing: Option<Keys>) -> Result<Keys, StartError> {
    let keys = match existing {
        Some(keys) => keys,
        None => create(config, database).await?,
    };
    let mut tx = database.write().await?;
    let (name, origin) = (keys.first.name.as_str(), config.issuer());
    // the update that changes nothing locks an existing row
    let sql = "INSERT INTO server_key (id, name, origin) VALUES (1, $1, $2) \
               ON CONFLICT (id) DO UPDATE SET name = server_key.name RETURNING name, origin";
    let known: Option<(String, String)> = fetch_optional!(&mut tx, sql, name, origin.as_str())?;
    let (_, before) =
        known.filter(|(known, _)| keys.roots().any(|root| root.name == *known)).ok_or_else(|| mismatch(config))?;
    if before != origin && config.database_url.is_some() {
        tracing::warn!(%before, "the public URL has changed: replicas accept each other's tokens only with the same --public-url");
    }
    execute!(&mut tx, "UPDATE server_key SET name = $1, origin = $2", name, origin.as_str())?;
    tx.commit().await?;
    Ok(keys)
}

/// Ties the database to this server's key, whichever key it had before.
pub(crate) async fn reset(config: &Config, database: &Database) -> Result<(), StartError> {
    let keys = Keys::open(&path(config), config.key_file.is_none())?;
    let mut tx = database.write().await?;
    execute!(&mut tx, "UPDATE server_key SET name = $1", keys.first.name.as_str())?;
    Ok(tx.commit().await?)
}
