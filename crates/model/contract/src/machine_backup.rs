//! The backups that an always-on machine makes of itself. These commands need its workspace open, and the owner who paired first.

use serde::{Deserialize, Serialize};

use crate::media_host::SaveBucket;
use crate::vault::Secret;

/// The state of the always-on machine's backups.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetMachineBackup {}

/// Makes a recovery key for the machine's backups. It replaces the last one once `set_up_machine_backups` has received it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RenewMachineRecoveryKey {}

/// As `set_up_backups`, on the machine. The first backup starts within a minute.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SetUpMachineBackups {
    /// The machine's newest one, which shows that somebody can open the backups.
    pub recovery_key: Secret,
    /// A folder on the machine.
    pub folder: Option<String>,
    pub bucket: Option<SaveBucket>,
    pub every_hours: Option<u32>,
    pub keep_days: Option<u32>,
}

/// Turns the always-on machine's backups off.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TurnOffMachineBackups {}
