//! The vault as a backup stores it: only the recovery key opens it there.

use base64::Engine as _;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use super::{BASE64, File, Key, Protect, Vault, VaultError, VaultState};

const CONTEXT: &str = "vault|backup";

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct BackupKeyFile {
    /// Without the passphrase's wrapping, which could be attacked by guessing.
    public: File,
    /// The whole file, encrypted with the vault's key.
    sealed: String,
    /// Changes with the recovery key and the passphrase.
    pub fingerprint: String,
}

fn backup_key(key: &Key) -> Result<encryption::Key, VaultError> {
    Ok(encryption::Key::from_slice(key.bytes()).ok_or(VaultError::Damaged)?.derive("sendoff backup 1"))
}

fn recovery_id(wrapped: &str) -> String {
    BASE64.encode(Sha256::digest(wrapped))
}

impl BackupKeyFile {
    /// Identifies the recovery keys that open it.
    pub fn recovery_ids(&self) -> Vec<String> {
        self.public.next_recovery.iter().chain([&self.public.recovery]).map(|wrapped| recovery_id(wrapped)).collect()
    }

    fn vault_key(&self, recovery_key: &str) -> Result<Key, VaultError> {
        let open = |wrapped: &str| Vault::key_of_recovery(&self.public, wrapped, recovery_key);
        open(&self.public.recovery).or_else(|error| self.public.next_recovery.as_deref().map_or(Err(error), open))
    }

    pub fn open(&self, recovery_key: &str) -> Result<encryption::Key, VaultError> {
        backup_key(&self.vault_key(recovery_key)?)
    }
}

impl Vault {
    /// Identifies the recovery key that the user has saved, if any. The vault may be locked.
    pub fn saved_recovery_id(&self) -> Option<String> {
        self.file().ok().filter(|file| file.confirmed).map(|file| recovery_id(&file.recovery))
    }

    pub fn backup_key(&self) -> Result<encryption::Key, VaultError> {
        backup_key(&*self.key()?)
    }

    pub fn backup_key_file(&self) -> Result<BackupKeyFile, VaultError> {
        let (key, file) = (self.key()?, self.file()?);
        let whole = serde_json::to_vec(&file).map_err(|_| VaultError::Damaged)?;
        Ok(BackupKeyFile {
            public: File { id: String::new(), passphrase: None, ..file },
            sealed: Self::sealed(&key, CONTEXT, &whole)?,
            fingerprint: BASE64.encode(Sha256::digest(&whole)),
        })
    }

    /// Writes a backup's vault into an empty folder and opens it. It keeps its passphrase unless `protect` replaces it.
    pub fn restore(
        &self,
        from: &BackupKeyFile,
        recovery_key: &str,
        protect: Option<Protect>,
    ) -> Result<(), VaultError> {
        let key = from.vault_key(recovery_key)?;
        let whole = key.open(CONTEXT, &BASE64.decode(&from.sealed).map_err(|_| VaultError::Damaged)?)?;
        let mut file: File = serde_json::from_slice(&whole).map_err(|_| VaultError::Damaged)?;
        if let Some(protect) = protect.or(file.passphrase.is_none().then_some(Protect::Keyring)) {
            self.protect(&mut file, &key, &protect)?;
        }
        // the key that was typed is the one that the user has kept
        if let Some(next) = file.next_recovery.take()
            && Self::key_of_recovery(&file, &next, recovery_key).is_ok()
        {
            file.recovery = next;
        }
        file.confirmed = true;
        self.keep(&file)?;
        self.opened(key, VaultState::Open);
        Ok(())
    }
}
