//! One entry of an organisation's list of plug-ins: the only package of that plug-in that its computers run.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::{Body, FieldError, field};
use crate::id::DocumentId;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AllowedPlugin {
    pub plugin: String,
    pub name: String,
    pub allowed: bool,
    /// As JSON, so that lists don't read the package.
    pub manifest: String,
    /// Of the package, which is in [`PluginPart`](super::plugin_part::PluginPart)s.
    pub sha256: String,
    /// Where the admin got it.
    pub source: String,
}

impl AllowedPlugin {
    pub const ID_MAX: usize = 64;

    pub fn id_of(plugin: &str) -> DocumentId {
        DocumentId::of(&format!("allowed_plugin/{plugin}"), Uuid::nil())
    }
}

impl Body for AllowedPlugin {
    const RIGHT: Right = Right::Members;

    fn checked(self) -> Result<Self, FieldError> {
        Ok(Self {
            plugin: field::required("plugin", &self.plugin, Self::ID_MAX)?,
            name: field::required("name", &self.name, 200)?,
            allowed: self.allowed,
            manifest: field::required("manifest", &self.manifest, 200_000)?,
            sha256: field::required("sha256", &self.sha256, 64)?,
            source: field::text("source", &self.source, 2_000)?,
        })
    }

    fn title(&self) -> String {
        self.name.clone()
    }

    fn derived_id(&self) -> Option<DocumentId> {
        Some(Self::id_of(&self.plugin))
    }
}
