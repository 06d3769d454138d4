//! Keeping this computer from falling asleep while it sends, and before a post that it must send.

use serde::{Deserialize, Serialize};

/// Whether this computer stays awake before a post.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetStayAwake {}

/// Applies to this computer, in every workspace.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SetStayAwake {
    /// How long before a post the computer stays awake, up to 168. With 0 it is never kept awake.
    pub hours: u16,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct StayAwake {
    /// How long before a post the computer stays awake. 0: never.
    pub hours: u16,
    pub state: AwakeState,
}

impl StayAwake {
    /// A sleeping computer can't wake itself, so this must outlast a lunch or a meeting, and not only the idle timer.
    pub const HOURS_DEFAULT: u16 = 3;
    pub const HOURS_MAX: u16 = 7 * 24;
}

/// What any process on this profile is doing about sleep.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AwakeState {
    /// The computer may sleep as usual.
    Idle,
    /// The system agreed not to sleep when it is idle.
    Holding,
    /// A post is near, but the system refused or didn't answer.
    Refused,
}
