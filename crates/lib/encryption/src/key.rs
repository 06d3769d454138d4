//! Keys, and the encryption of small values.

use std::io;

use chacha20poly1305::aead::{Aead, Payload};
use chacha20poly1305::{KeyInit, XChaCha20Poly1305, XNonce};
use zeroize::Zeroizing;

use crate::Error;

const NONCE_BYTES: usize = 24;

/// A random 256-bit key. It is wiped when dropped, and `Debug` doesn't show it.
#[derive(Clone)]
pub struct Key(Zeroizing<[u8; 32]>);

impl std::fmt::Debug for Key {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Key(..)")
    }
}

fn random<const N: usize>() -> io::Result<[u8; N]> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes).map_err(io::Error::other)?;
    Ok(bytes)
}

impl Key {
    /// # Errors
    /// The system provides no random numbers.
    pub fn generate() -> io::Result<Self> {
        random().map(Self::from_bytes)
    }

    #[must_use]
    pub fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(Zeroizing::new(bytes))
    }

    /// `None` unless there are exactly 32 bytes.
    #[must_use]
    pub fn from_slice(bytes: &[u8]) -> Option<Self> {
        bytes.try_into().ok().map(Self::from_bytes)
    }

    #[must_use]
    pub fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// An independent key for one purpose, by BLAKE3's key derivation. The purpose is part of the stored format.
    #[must_use]
    pub fn derive(&self, purpose: &str) -> Self {
        Self::from_bytes(blake3::derive_key(purpose, self.as_bytes()))
    }

    /// A keyed BLAKE3 hash, which names content without revealing it. Use a key that was derived for it.
    #[must_use]
    pub fn keyed_hash(&self, bytes: &[u8]) -> [u8; 32] {
        blake3::keyed_hash(self.as_bytes(), bytes).into()
    }

    /// Encrypts a value: a random nonce, then the ciphertext and its tag. `context` is authenticated but not stored.
    ///
    /// # Errors
    /// The system provides no random numbers.
    pub fn seal(&self, context: &[u8], plain: &[u8]) -> io::Result<Vec<u8>> {
        let nonce = random::<NONCE_BYTES>()?;
        let sealed = self.cipher().encrypt(&XNonce::from(nonce), Payload { msg: plain, aad: context });
        Ok([nonce.as_slice(), &sealed.map_err(io::Error::other)?].concat())
    }

    /// Decrypts the result of [`seal`](Self::seal).
    ///
    /// # Errors
    /// The key, the context or the bytes differ.
    pub fn open(&self, context: &[u8], sealed: &[u8]) -> Result<Vec<u8>, Error> {
        let (nonce, msg) = sealed.split_first_chunk::<NONCE_BYTES>().ok_or(Error::Damaged)?;
        self.cipher().decrypt(&XNonce::from(*nonce), Payload { msg, aad: context }).map_err(|_| Error::Damaged)
    }

    fn cipher(&self) -> XChaCha20Poly1305 {
        XChaCha20Poly1305::new(self.as_bytes().into())
    }
}
