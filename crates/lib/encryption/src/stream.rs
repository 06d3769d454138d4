//! Streams in the age format, which authenticates each 64 KiB chunk and detects truncation.
//!
//! A key gives an X25519 identity. Its public half is never stored, so only the key's holder can write a valid stream.

use std::io::{self, BufReader, Read, Write};
use std::iter::once;

use age::x25519::Identity;
use age::{DecryptError, Decryptor, Encryptor};
use bech32::{Bech32, Hrp};
use futures::AsyncRead;
use zeroize::Zeroizing;

use crate::{Error, Key, StreamReader, StreamWriter};

/// The first bytes of every encrypted stream.
pub const MAGIC: &[u8] = b"age-encryption.org/v1\n";

#[must_use]
pub fn is_encrypted(start: &[u8]) -> bool {
    start.starts_with(MAGIC)
}

fn failure(error: DecryptError) -> io::Error {
    match error {
        DecryptError::Io(error) => error,
        DecryptError::NoMatchingKeys => Error::WrongKey.into(),
        _ => Error::Damaged.into(),
    }
}

impl Key {
    /// The identity with which the `age` program decrypts this key's streams.
    #[must_use]
    pub fn age_identity(&self) -> Zeroizing<String> {
        let (prefix, secret) = (Hrp::parse_unchecked("AGE-SECRET-KEY-"), self.derive("sendoff age identity 1"));
        // Encoding fails only beyond 1,023 characters.
        Zeroizing::new(bech32::encode_upper::<Bech32>(prefix, secret.as_bytes()).unwrap_or_default())
    }

    fn identity(&self) -> io::Result<Identity> {
        self.age_identity().parse().map_err(io::Error::other)
    }

    fn encryptor(&self) -> io::Result<Encryptor> {
        Encryptor::with_recipients(once(&self.identity()?.to_public() as _)).map_err(io::Error::other)
    }

    /// Encrypts into `output`. The stream is incomplete until [`StreamWriter::finish`].
    ///
    /// # Errors
    /// The header can't be written.
    pub fn encrypt<W: Write>(&self, output: W) -> io::Result<StreamWriter<W>> {
        self.encryptor()?.wrap_output(output)
    }

    /// Decrypts `input`. The result can seek if `input` can.
    ///
    /// # Errors
    /// The header can't be read, is damaged or belongs to another key.
    pub fn decrypt<R: Read>(&self, input: R) -> io::Result<StreamReader<BufReader<R>>> {
        let decryptor = Decryptor::new_buffered(BufReader::new(input)).map_err(failure)?;
        decryptor.decrypt(once(&self.identity()? as _)).map_err(failure)
    }

    /// Like [`decrypt`](Self::decrypt), without seeking.
    ///
    /// # Errors
    /// The header can't be read, is damaged or belongs to another key.
    pub async fn decrypt_async<R: AsyncRead + Unpin>(&self, input: R) -> io::Result<StreamReader<R>> {
        let decryptor = Decryptor::new_async(input).await.map_err(failure)?;
        decryptor.decrypt_async(once(&self.identity()? as _)).map_err(failure)
    }
}
