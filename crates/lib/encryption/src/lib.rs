//! Encryption at rest: XChaCha20-Poly1305 for small values, and the [age](https://age-encryption.org/v1) format for files.

mod files;
mod key;
pub mod sealed;
mod stream;
#[cfg(test)]
mod tests;

pub use age::stream::{StreamReader, StreamWriter};
pub use files::{Files, Mode, Reader, Writer};
pub use key::Key;
pub use stream::{MAGIC, is_encrypted};

use std::io;

/// A key, hash or id in lower-case hexadecimal.
#[must_use]
pub fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Why something can't be decrypted. Streams report it inside an [`io::Error`]; see [`Error::of`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    #[error("the data is encrypted with another key")]
    WrongKey,
    /// A small value can't tell a wrong key or context from damage, and always reports this.
    #[error("the encrypted data is damaged or incomplete")]
    Damaged,
}

impl Error {
    /// The reason that decrypting a stream failed, unless it is the underlying reader's own error.
    #[must_use]
    pub fn of(error: &io::Error) -> Option<Self> {
        let is_damage = matches!(error.kind(), io::ErrorKind::InvalidData | io::ErrorKind::UnexpectedEof);
        error.get_ref().and_then(|inner| inner.downcast_ref().copied()).or(is_damage.then_some(Self::Damaged))
    }
}

impl From<Error> for io::Error {
    fn from(error: Error) -> Self {
        Self::new(io::ErrorKind::InvalidData, error)
    }
}
