//! Encryption of the personal workspace and its organisations on this computer.

use serde::{Deserialize, Serialize};

/// Encrypts the database, media and local backups under the vault's key. It also continues an interrupted run.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EncryptWorkspace {}

/// Turns encryption off. Logins stay encrypted.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DecryptWorkspace {}

/// Whether the workspace is encrypted, and how far a conversion has come.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetEncryption {}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EncryptionState {
    #[default]
    Plain,
    Encrypting,
    Encrypted,
    Decrypting,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Encryption {
    pub state: EncryptionState,
    /// The share of the bytes that is converted, while a conversion runs. An interrupted one has none.
    pub percent: Option<u8>,
}
