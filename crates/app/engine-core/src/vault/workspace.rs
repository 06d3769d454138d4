//! The key of an encrypted workspace. It is derived from the vault's key, so whatever opens the vault opens the workspace.

use super::{Vault, VaultError, opens, write_file};

/// An encrypted workspace can't be opened without the vault's file, so it has a second one.
pub(crate) const COPY: &str = "vault.copy.json";

impl Vault {
    /// # Errors
    /// The vault is closed.
    pub fn workspace_key(&self) -> Result<encryption::Key, VaultError> {
        let key = encryption::Key::from_slice(self.key()?.bytes()).ok_or(VaultError::Damaged)?;
        Ok(key.derive("sendoff workspace"))
    }

    /// Checks that the vault is open and will open at the next start: the keyring may have lost its entry since.
    pub(crate) fn require_lasting_key(&self) -> Result<(), VaultError> {
        if self.file()?.passphrase.is_some() { self.require_open() } else { self.unlock(None) }
    }

    /// Writes the second file, which every later change updates.
    pub(crate) fn keep_copy(&self) -> Result<(), VaultError> {
        let _one = self.change()?;
        let file = self.file()?;
        // another process may have replaced the vault
        if !opens(&*self.key()?, &file) {
            return Err(VaultError::WrongKey);
        }
        // the first file may be the damaged one
        write_file(&self.path, &file)?;
        write_file(&self.path.with_file_name(COPY), &file)
    }

    /// Opens the vault with the key of another instance of it, if that key fits.
    pub(crate) fn unlock_like(&self, other: &Self) {
        if let (Ok(key), Ok(file)) = (other.key(), self.file())
            && opens(&key, &file)
        {
            let state = other.state();
            let mut inner = self.lock();
            (inner.key, inner.state) = (Some(key), state);
        }
    }
}
