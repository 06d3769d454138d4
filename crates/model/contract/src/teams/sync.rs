use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// How the profile of an organisation stands to its server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum Sync {
    /// Nothing was exchanged since the program started.
    Starting,
    /// No process syncs this profile: the window is closed and `sendoff serve` is not running. Only the command line sees this.
    NotRunning,
    /// The sign-in for the server is in the vault, which is locked.
    VaultLocked,
    /// Everything of a large organisation comes for the first time: so many records, of so many. What was written last is here.
    Receiving { came: u64, of: u64 },
    /// Everything that is here is there, and the other way round, as of this moment.
    UpToDate { at: Timestamp },
    /// The server cannot be reached, or is busy; it is tried again by itself. `whole`: everything of the organisation came before.
    Offline { since: Timestamp, whole: bool },
    /// The sign-in has ended: a person has to sign in again.
    SignedOut,
    /// The organisation doesn't accept this session: it requires single sign-on, or the session is from another organisation's provider.
    SsoRequired,
    /// The organisation requires a second factor, and this account has none.
    FactorRequired,
    /// The session is older than the organisation allows.
    SessionTooOld,
    /// The server speaks a newer language: this program has to be updated.
    TooOld,
    /// The server does not know yet what this program does: what waits is sent once it is updated.
    ServerTooOld,
    /// The two know different histories, or the disk fails: see the log.
    Stuck,
    /// The server knows no such organisation, or never knew the person as its member: it was restored from a time before. The profile
    /// stays, and it is tried again by itself.
    NotKnown,
    /// The person is no member any more; what they had not sent was handed over, and the profile is deleted.
    Revoked,
}

impl Sync {
    /// The session doesn't meet the organisation's sign-in policy.
    pub const fn is_blocked(&self) -> bool {
        matches!(self, Self::SsoRequired | Self::FactorRequired | Self::SessionTooOld)
    }

    /// The server does not know who asks: it takes nothing, and nobody can leave there.
    pub const fn is_unknown(&self) -> bool {
        matches!(self, Self::SignedOut | Self::NotKnown)
    }
}
