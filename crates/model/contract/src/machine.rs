//! Pairing with an always-on machine, and moving the personal workspace to it.

use domain::id::{AccountId, OrganisationId};
use serde::{Deserialize, Serialize};

use crate::vault::Secret;
use crate::{ApiError, Code};

/// Signs this computer in to an always-on machine. Opens the machine's workspace, unless the personal one can be moved there.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PairMachine {
    /// What `sendoff-server machine` printed, or an invitation to its workspace.
    pub code: Secret,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Machine {
    pub organisation: OrganisationId,
    /// As in `get_teams`.
    pub server: String,
    /// Host and port.
    pub address: String,
    /// `move_to_machine` can move the personal workspace there.
    pub can_move: bool,
}

/// Moves everything in the personal workspace to a paired machine and opens it there, or continues an interrupted move.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MoveToMachine {
    /// Needed only if several machines could take it.
    #[serde(default)]
    pub organisation: Option<OrganisationId>,
    /// The accounts that the machine publishes to; by default, all. This computer goes on publishing to the others.
    #[serde(default)]
    pub accounts: Option<Vec<AccountId>>,
}

/// Ends an interrupted move: puts the personal workspace back and unpairs this computer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CancelMove {}

/// Stops the open machine's workspace for good, and makes this computer's copy the personal workspace. For owners.
/// Nothing is published until `confirm_restore`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TakeBackWorkspace {
    /// Goes on if the machine can't be stopped. It must then stay off.
    #[serde(default)]
    pub without_machine: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WorkspaceTakenBack {
    pub machine_stopped: bool,
    /// The accounts whose logins aren't on this computer.
    pub reconnect: Vec<AccountId>,
    /// The names of the files that had never reached this computer.
    pub missing_files: Vec<String>,
}

/// The always-on machines that this computer is paired with.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetMachines {}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Machines {
    pub machines: Vec<Machine>,
    /// How far an unfinished move is.
    pub moving: Option<MoveStep>,
    /// The workspace was taken back from a machine, and waits for `confirm_restore`.
    #[serde(default)]
    pub taken_back: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MoveStep {
    /// Nothing is published, and the move can be cancelled.
    Posts,
    /// The machine has the posts. This computer publishes until the files and logins are there too.
    Files,
}

/// Why pairing or moving failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
pub enum MachineProblem {
    #[error("This pairing code is incomplete or has a typo. Copy the whole line, including the address.")]
    Mistyped,
    #[error(
        "The machine doesn't know this code. Run “sendoff-server machine code” there, or ask for a new invitation."
    )]
    Unknown,
    #[error(
        "This code has already been used. Run “sendoff-server machine code” on the machine, or ask for a new invitation."
    )]
    Used,
    #[error("This code has expired. Run “sendoff-server machine code” on the machine, or ask for a new invitation.")]
    Expired,
    #[error(
        "The machine can't be reached. Check that it's running, that the address in the code is right, and that its firewall allows the port."
    )]
    Unreachable,
    #[error(
        "A different machine answers at this address, so nothing was sent. Check the address at the start of the code."
    )]
    OtherMachine,
    #[error("The machine's publisher hasn't started, so nothing was moved. The machine's output says why.")]
    NoPublisher,
    #[error("A post is going out right now. Try again when it's published.")]
    Publishing,
    #[error(
        "Publishing is paused, and the machine would publish anyway. Check your scheduled posts and resume publishing first."
    )]
    Paused,
    #[error("A workspace can only be moved to an unused machine, from the computer that was paired with it first.")]
    CannotMove,
    #[error(
        "The machine already has your posts, so the move can't be cancelled. It finishes when the machine is reachable."
    )]
    CannotCancel,
    #[error("Only an owner can take a machine's workspace back. Open it first, and finish or cancel any move.")]
    CannotTakeBack,
    #[error(
        "The machine couldn't be stopped: it doesn't answer, or it needs an update. If it is off for good, set without_machine."
    )]
    NotStopped,
    #[error("Your personal workspace has one of these accounts too. Remove it there first.")]
    SameAccount,
    #[error("The machine rejected some of your changes. Keep or discard them first.")]
    RejectedChanges,
}

impl From<MachineProblem> for ApiError {
    fn from(problem: MachineProblem) -> Self {
        use MachineProblem as P;
        let code = match problem {
            P::Unknown | P::Used | P::Expired => Code::WrongCredentials,
            P::Unreachable | P::NoPublisher | P::NotStopped => Code::Unreachable,
            P::OtherMachine => Code::BadAnswer,
            P::Mistyped
            | P::Publishing
            | P::Paused
            | P::CannotMove
            | P::CannotCancel
            | P::CannotTakeBack
            | P::SameAccount
            | P::RejectedChanges => Code::BadRequest,
        };
        Self { machine: Some(problem), ..Self::new(code, problem.to_string()) }
    }
}
