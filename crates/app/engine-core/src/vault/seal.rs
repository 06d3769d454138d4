//! The vault's keys. What they decrypt is wiped from memory when it is dropped.

use zeroize::Zeroizing;

use crate::ports::{Entropy, NoEntropy};

#[derive(Debug)]
pub struct Key(encryption::Key);

/// The bytes were not sealed with this key for this place, or were changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("does not open with this key")]
pub struct DoesNotOpen;

impl Key {
    pub(super) fn random(entropy: &dyn Entropy) -> Result<Self, NoEntropy> {
        let mut bytes = Zeroizing::new([0u8; 32]);
        entropy.fill(bytes.as_mut_slice())?;
        Ok(Self::from_array(&bytes))
    }

    pub(super) fn from_array(bytes: &[u8; 32]) -> Self {
        Self(encryption::Key::from_bytes(*bytes))
    }

    pub(super) fn from_slice(bytes: &[u8]) -> Option<Self> {
        encryption::Key::from_slice(bytes).map(Self)
    }

    pub(super) fn bytes(&self) -> &[u8] {
        self.0.as_bytes()
    }

    /// `place` is authenticated, not stored.
    pub(super) fn seal(&self, place: &str, plain: &[u8]) -> Result<Vec<u8>, NoEntropy> {
        self.0.seal(place.as_bytes(), plain).map_err(|_| NoEntropy)
    }

    pub(super) fn open(&self, place: &str, sealed: &[u8]) -> Result<Zeroizing<Vec<u8>>, DoesNotOpen> {
        self.0.open(place.as_bytes(), sealed).map(Zeroizing::new).map_err(|_| DoesNotOpen)
    }
}
