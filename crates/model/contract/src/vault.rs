//! The vault: credentials sealed under one key in the system's keyring, or under a passphrase where there is none.

use std::fmt;

use serde::{Deserialize, Serialize};

/// The states are told apart, and none of them ever makes a new key over an existing vault.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum VaultState {
    /// No vault was made in this profile.
    Missing,
    /// Made; nobody has confirmed that the recovery key is saved.
    Unconfirmed,
    Open,
    /// Needs the passphrase.
    NeedsPassphrase,
    /// The keyring is being asked, and may be asking its person.
    Asking,
    /// The keyring is locked: unlock it and try again.
    KeyringLocked,
    /// The keyring holds no entry for this vault: the recovery key opens it.
    KeyringEntryMissing,
    /// There is no keyring to ask, or it does not answer.
    KeyringUnavailable,
    KeyringDenied,
    /// The keyring's entry does not open this vault: the recovery key does.
    WrongKey,
    /// The sample profile has none.
    Sample,
}

impl VaultState {
    /// Posts cannot go out in this state, and a person can do something about it.
    pub const fn needs_opening(self) -> bool {
        matches!(
            self,
            Self::NeedsPassphrase
                | Self::KeyringLocked
                | Self::KeyringEntryMissing
                | Self::KeyringUnavailable
                | Self::KeyringDenied
                | Self::WrongKey
        )
    }
}

/// A secret on its way in or out: it never shows in `Debug`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Secret(pub String);

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret(..)")
    }
}

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(tag = "protection", rename_all = "snake_case")]
pub enum Protection {
    Keyring,
    /// At least eight characters.
    Passphrase {
        passphrase: Secret,
    },
}

/// Creates the vault that holds logins. The reply is its recovery key.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct CreateVault {
    pub protection: Protection,
}

/// Shown once, to be written down: groups of letters and digits with a checksum.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct RecoveryKey {
    pub key: Secret,
}

/// Makes another recovery key for the open vault. The one before it ends once this one is confirmed.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RenewRecoveryKey {}

/// Protects the open vault in another way, or by another passphrase. Its recovery key stays.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProtectVault {
    pub protection: Protection,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct Protected {
    /// Nothing else opens the vault but its recovery key. Otherwise the keyring could not be asked to forget the key.
    pub alone: bool,
}

/// Confirms that the user has kept the recovery key.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ConfirmRecoveryKey {
    pub key: Secret,
}

/// Writes the recovery key to a text file outside the workspace folder, and confirms it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveRecoveryKey {
    pub key: Secret,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecoveryKeySaved {
    pub path: String,
}

/// Opens the vault: with the passphrase, or, without one, by asking the keyring again.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UnlockVault {
    pub passphrase: Option<Secret>,
}

/// Opens the vault with the recovery key and protects it anew.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RecoverVault {
    pub key: Secret,
    pub protection: Protection,
}

/// Replaces a vault that can't be opened any more. Its file is set aside, and all accounts have to be reconnected.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReplaceVault {
    pub protection: Protection,
}
