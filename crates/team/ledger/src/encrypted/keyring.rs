//! An organisation's keys, and the stored form of an encrypted value.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use domain::id::OrganisationId;
use encryption::Key;

use crate::error::StoreError;
use crate::store::Stored;

/// A stored value is `enc1.<generation>.<base64>`. Anything else is plain text from an earlier version.
const PREFIX: &str = "enc1.";
const VALUES: &str = "sendoff organisation values 1";
const FILES: &str = "sendoff organisation files 1";
const NAMES: &str = "sendoff organisation names 1";

/// All generations of an organisation's key, oldest first. The newest one encrypts.
#[derive(Debug, Clone)]
pub struct Keyring {
    pub(super) organisation: OrganisationId,
    pub(super) keys: Vec<Key>,
}

fn parse(stored: &str) -> Option<(usize, &str)> {
    let (generation, encoded) = stored.strip_prefix(PREFIX)?.split_once('.')?;
    Some((generation.parse().ok()?, encoded))
}

impl Keyring {
    /// The number of the newest key, from 1. It is 0 while the organisation has none.
    pub fn generation(&self) -> usize {
        self.keys.len()
    }

    fn context(&self, place: &str) -> Vec<u8> {
        [self.organisation.uuid().as_bytes(), place.as_bytes()].concat()
    }

    /// Encrypts a value so that it decrypts only in this organisation and at this `place`.
    ///
    /// # Errors
    /// There is no key, or the system provides no random numbers.
    pub fn encrypt(&self, place: &str, plain: &str) -> Stored<String> {
        let key = self.keys.last().ok_or(StoreError::Key)?.derive(VALUES);
        let sealed = key.seal(&self.context(place), plain.as_bytes()).map_err(|_| StoreError::Unavailable)?;
        Ok(format!("{PREFIX}{}.{}", self.generation(), STANDARD_NO_PAD.encode(sealed)))
    }

    /// Plain text from an earlier version is returned as it is.
    ///
    /// # Errors
    /// [`StoreError::Damaged`] if the value was changed or moved. [`StoreError::Overtaken`] if its key is newer than these.
    pub fn decrypt(&self, place: &str, stored: &str) -> Stored<String> {
        let Some((generation, encoded)) = parse(stored) else { return Ok(stored.to_owned()) };
        let key = self.keys.get(generation.checked_sub(1).ok_or(StoreError::Damaged)?).ok_or(StoreError::Overtaken)?;
        let sealed = STANDARD_NO_PAD.decode(encoded).map_err(|_| StoreError::Damaged)?;
        let plain = key.derive(VALUES).open(&self.context(place), &sealed).map_err(|_| StoreError::Damaged)?;
        String::from_utf8(plain).map_err(|_| StoreError::Damaged)
    }

    /// The value under the newest key. `None` if it already is, or if it is damaged, which must not hold up the other values.
    ///
    /// # Errors
    /// As [`Keyring::encrypt`].
    pub fn reencrypt(&self, place: &str, stored: &str) -> Stored<Option<String>> {
        if parse(stored).is_some_and(|(generation, _)| generation >= self.generation()) {
            return Ok(None);
        }
        let plain = self.decrypt(place, stored).inspect_err(|_| {
            tracing::error!(organisation = %self.organisation, place, "a damaged value was left as it is");
        });
        plain.ok().map(|plain| self.encrypt(place, &plain)).transpose()
    }

    /// The keys that the file at `path` may be encrypted with, newest first.
    pub fn file_keys(&self, path: &str) -> Vec<Key> {
        self.keys.iter().rev().map(|key| Key::from_bytes(key.derive(FILES).keyed_hash(&self.context(path)))).collect()
    }

    /// A keyed hash by which a row can be found without storing `name`. Rotation doesn't change it.
    ///
    /// # Errors
    /// There is no key.
    pub fn blind_index(&self, name: &str) -> Stored<String> {
        let key = self.keys.first().ok_or(StoreError::Key)?.derive(NAMES);
        Ok(STANDARD_NO_PAD.encode(key.keyed_hash(name.as_bytes())))
    }
}
