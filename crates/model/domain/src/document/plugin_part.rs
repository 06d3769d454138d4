//! A piece of an allowed plug-in's package, small enough for one mutation (ADR 142).

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::{Body, FieldError, field};
use crate::id::DocumentId;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PluginPart {
    /// The plug-in's name and version, for the audit log.
    pub name: String,
    /// Of the whole package.
    pub sha256: String,
    /// From 0.
    pub number: u8,
    /// Base64.
    pub data: String,
}

impl PluginPart {
    /// Before encoding.
    pub const BYTES: usize = 180_000;

    pub fn id_of(sha256: &str, number: u8) -> DocumentId {
        DocumentId::of(&format!("plugin_part/{sha256}/{number}"), Uuid::nil())
    }
}

impl Body for PluginPart {
    const RIGHT: Right = Right::Members;

    fn checked(self) -> Result<Self, FieldError> {
        Ok(Self {
            name: field::required("name", &self.name, 200)?,
            sha256: field::required("sha256", &self.sha256, 64)?,
            number: self.number,
            data: field::required("data", &self.data, Self::BYTES / 3 * 4)?,
        })
    }

    fn title(&self) -> String {
        self.name.clone()
    }

    fn derived_id(&self) -> Option<DocumentId> {
        Some(Self::id_of(&self.sha256, self.number))
    }
}
