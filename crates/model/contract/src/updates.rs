//! Updates of the desktop app.
//!
//! The shell answers these commands, because only it knows how it was installed. They aren't in the command table, so the command
//! line doesn't have them.

use serde::{Deserialize, Serialize};

use crate::{Access, Command, Tag};

/// How far an update has come.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateStatus {
    pub state: UpdateState,
    /// The newer version, from [`UpdateState::Available`] on. Otherwise empty.
    pub version: String,
    /// Why the last step failed. `state` is then the one from which it can be tried again.
    pub failure: Option<UpdateFailure>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum UpdateState {
    /// This build has no update URL and key, or didn't come from an installer.
    #[default]
    Unsupported,
    NotChecked,
    Checking,
    UpToDate,
    Available,
    /// `percent` is `None` if the server doesn't give the size.
    Downloading {
        percent: Option<u8>,
    },
    /// Downloaded, and its signature is valid.
    Ready,
    Installing,
    /// Installed, but the old version is still running.
    Installed,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateFailure {
    pub fault: UpdateFault,
    /// The technical cause, in English. May be empty.
    pub detail: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum UpdateFault {
    Unreachable,
    /// The server's response isn't a release, or the file is too large.
    BadResponse,
    /// The release has no file for this system and kind of installer.
    NotForThisSystem,
    /// The file wasn't signed with this build's key, or not for the announced version.
    BadSignature,
    /// A post is going out or is about to.
    Publishing,
    NotInstalled,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetUpdate {}

impl Command for GetUpdate {
    type Reply = UpdateStatus;
    const NAME: &'static str = "get_update";
    const ACCESS: Access = Access::Reads(&[Tag::Update]);
}

/// Starts a step and returns at once. A step that doesn't fit the current state is ignored.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AdvanceUpdate {
    pub step: UpdateStep,
}

impl Command for AdvanceUpdate {
    type Reply = ();
    const NAME: &'static str = "advance_update";
    const ACCESS: Access = Access::Writes(&[Tag::Update]);
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum UpdateStep {
    Check,
    Download,
    CancelDownload,
    /// Installs the update, unless it is installed already, and restarts.
    Install,
}
