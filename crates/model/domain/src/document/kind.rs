//! Keeps the released [`Kind`] and [`Write`] as they are, while [`Type`] grows.
//!
//! `Kind` can't gain a variant, nor `Write` a field. So in memory, the write of a newer type has a placeholder as its `kind`, and
//! its type in the high byte of `version`. Its JSON has the real type and version, like that of any other write.

#![expect(clippy::indexing_slicing, reason = "`get` isn't const, and `Kind::ALL` is the start of `Type::ALL`")]

use serde::{Deserialize, Serialize};

use super::{Change, Kind, Type, Write};
use crate::id::{DocumentId, PersonaId};

impl Kind {
    pub(super) const PLACEHOLDER: Self = Self::PlanMemory;

    pub const fn to_type(self) -> Type {
        Type::ALL[self as usize]
    }
}

impl Type {
    pub(crate) const fn to_kind(self) -> Option<Kind> {
        if (self as usize) < Kind::ALL.len() { Some(Kind::ALL[self as usize]) } else { None }
    }
}

/// The `kind` and `version` of a [`Write`]. Only this function and its inverse, [`unpack`], know how they hold a newer type.
const fn pack(of: Type, version: u16) -> (Kind, u16) {
    // a capped version is still newer than any known one, and can't be mistaken for a type
    let capped = if version > u8::MAX as u16 { u8::MAX } else { version as u8 };
    match of.to_kind() {
        None => (Kind::PLACEHOLDER, u16::from_be_bytes([of as u8, capped])),
        Some(Kind::PLACEHOLDER) => (Kind::PLACEHOLDER, capped as u16),
        Some(kind) => (kind, version),
    }
}

const fn unpack(kind: Kind, version: u16) -> (Type, u16) {
    let [high, low] = version.to_be_bytes();
    let index = high as usize;
    let is_newer_type = matches!(kind, Kind::PLACEHOLDER) && index >= Kind::ALL.len() && index < Type::ALL.len();
    if is_newer_type { (Type::ALL[index], low as u16) } else { (kind.to_type(), version) }
}

impl Write {
    pub(super) const fn new(document: DocumentId, of: Type, version: u16, change: Change) -> Self {
        let (kind, version) = pack(of, version);
        Self { document, kind, version, change, persona: None }
    }

    pub const fn document_type(&self) -> Type {
        unpack(self.kind, self.version).0
    }

    /// The writer's [`Body::VERSION`](super::Body::VERSION).
    pub const fn body_version(&self) -> u16 {
        unpack(self.kind, self.version).1
    }
}

/// A [`Write`] as it is stored and synced.
#[derive(Serialize, Deserialize)]
pub(super) struct StoredWrite {
    document: DocumentId,
    r#type: Type,
    version: u16,
    change: Change,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    persona: Option<PersonaId>,
}

impl From<StoredWrite> for Write {
    fn from(stored: StoredWrite) -> Self {
        Self { persona: stored.persona, ..Self::new(stored.document, stored.r#type, stored.version, stored.change) }
    }
}

impl From<Write> for StoredWrite {
    fn from(write: Write) -> Self {
        let (r#type, version) = unpack(write.kind, write.version);
        Self { document: write.document, r#type, version, change: write.change, persona: write.persona }
    }
}
