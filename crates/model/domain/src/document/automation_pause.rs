//! The switch that pauses every rule. Anyone who may write posts may use it.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::{Body, FieldError};
use crate::id::DocumentId;
use crate::team::Right;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AutomationPause {
    pub paused: bool,
}

impl AutomationPause {
    pub fn id() -> DocumentId {
        DocumentId::of("automation_pause", Uuid::nil())
    }
}

impl Body for AutomationPause {
    const RIGHT: Right = Right::Content;

    fn checked(self) -> Result<Self, FieldError> {
        Ok(self)
    }

    fn title(&self) -> String {
        String::new()
    }

    fn derived_id(&self) -> Option<DocumentId> {
        Some(Self::id())
    }
}
