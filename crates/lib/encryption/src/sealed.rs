//! Seals a value to a public key: HPKE (RFC 9180) in base mode, with X25519, HKDF-SHA256 and ChaCha20-Poly1305.

use hpke::aead::ChaCha20Poly1305 as Aead;
use hpke::kdf::HkdfSha256 as Kdf;
use hpke::kem::X25519HkdfSha256 as X25519;
use hpke::{Deserializable, Kem, OpModeR, OpModeS, Serializable};
use zeroize::Zeroizing;

/// Derives the private key, and the public key in hexadecimal.
#[must_use]
pub fn key_pair(seed: &[u8; 32]) -> (Zeroizing<Vec<u8>>, String) {
    let (private, public) = X25519::derive_keypair(seed);
    (Zeroizing::new(private.to_bytes().to_vec()), hex::encode(public.to_bytes()))
}

/// Returns the encapsulated key followed by the ciphertext, or `None` if `public_key` is invalid.
#[must_use]
pub fn seal(public_key: &str, info: &[u8], aad: &[u8], plain: &[u8]) -> Option<Vec<u8>> {
    let key = Deserializable::from_bytes(&hex::decode(public_key).ok()?).ok()?;
    let (head, body) = hpke::single_shot_seal::<Aead, Kdf, X25519>(&OpModeS::Base, &key, info, plain, aad).ok()?;
    Some([head.to_bytes().as_slice(), &body].concat())
}

/// `None` if the value is damaged, or was sealed with another key, `info` or `aad`.
#[must_use]
pub fn open(private_key: &[u8], info: &[u8], aad: &[u8], sealed: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
    let (head, body) = sealed.split_at_checked(<X25519 as Kem>::EncappedKey::size())?;
    let (key, head) = (Deserializable::from_bytes(private_key).ok()?, Deserializable::from_bytes(head).ok()?);
    hpke::single_shot_open::<Aead, Kdf, X25519>(&OpModeR::Base, &key, &head, info, body, aad).ok().map(Zeroizing::new)
}
