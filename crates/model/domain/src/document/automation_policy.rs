//! The workspace's limits for all rules.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::{Body, FieldError, Problem};
use crate::automation::{Caps, Level};
use crate::id::DocumentId;
use crate::team::Right;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AutomationPolicy {
    /// No persona goes above this level.
    pub cap: Level,
    /// Posts that all rules together make for one account in any 24 hours.
    pub account_per_day: u32,
}

impl AutomationPolicy {
    pub fn id() -> DocumentId {
        DocumentId::of("automation_policy", Uuid::nil())
    }
}

impl Default for AutomationPolicy {
    fn default() -> Self {
        Self { cap: Level::Autopilot, account_per_day: 5 }
    }
}

impl Body for AutomationPolicy {
    const RIGHT: Right = Right::Personas;

    fn checked(self) -> Result<Self, FieldError> {
        let valid = (1..=Caps::MAX).contains(&self.account_per_day);
        if valid { Ok(self) } else { Err(FieldError::new("account_per_day", Problem::Invalid)) }
    }

    fn title(&self) -> String {
        String::new()
    }

    fn derived_id(&self) -> Option<DocumentId> {
        Some(Self::id())
    }
}
