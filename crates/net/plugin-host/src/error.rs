//! Why a package or a call failed.

use egress::EgressError;

use crate::output::sentence;
use crate::sdk;

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PackageError {
    #[error("The file isn't a Sendoff plug-in.")]
    NotAPackage,
    #[error("The plug-in is too large.")]
    TooLarge,
    #[error("The plug-in needs interface version {0}, which this version of Sendoff doesn't have.")]
    Interface(u32),
    #[error("The manifest isn't valid: {0}")]
    Manifest(String),
    #[error("The module isn't valid: {0}")]
    Module(String),
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Failure {
    #[error("{0}")]
    Refused(String),
    #[error("The server didn't accept the login.")]
    SignIn,
    /// With the seconds to wait.
    #[error("The server's rate limit was reached.")]
    RateLimited(Option<u32>),
    #[error("{0}")]
    Unavailable(String),
    #[error("The plug-in doesn't offer this.")]
    Unsupported,
    #[error("The request failed: {0}.")]
    Network(#[from] EgressError),
    /// With the setting's key, or `site`.
    #[error("The setting `{0}` is missing or not valid.")]
    Setting(String),
    #[error(transparent)]
    Stopped(#[from] Violation),
}

/// Why the host stopped a plug-in.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Violation {
    #[error("The plug-in computed for too long.")]
    Fuel,
    #[error("The plug-in used too much memory.")]
    Memory,
    #[error("The plug-in didn't finish in time.")]
    Time,
    #[error("The plug-in returned too much data.")]
    Output,
    #[error("The plug-in made too many requests.")]
    TooManyRequests,
    #[error("The plug-in crashed: {0}")]
    Crashed(String),
    #[error("The plug-in returned something that Sendoff can't read.")]
    Rubbish,
    #[error("The plug-in tried to reach {0}, which its manifest doesn't allow.")]
    Host(String),
    #[error("The plug-in tried a request that its manifest doesn't allow: {0}")]
    Request(String),
    #[error("The plug-in tried to publish by itself.")]
    NoTicket,
    #[error("The plug-in tried to handle the login itself.")]
    Secret,
    #[error("The plug-in couldn't be loaded. {0}")]
    Unloadable(String),
}

impl From<sdk::Error> for Failure {
    fn from(error: sdk::Error) -> Self {
        const DAY_S: u32 = 24 * 60 * 60;
        match error {
            sdk::Error::Refused(message) => Self::Refused(sentence(&message)),
            sdk::Error::SignIn => Self::SignIn,
            sdk::Error::RateLimited(seconds) => Self::RateLimited(seconds.map(|seconds| seconds.clamp(1, DAY_S))),
            sdk::Error::Unavailable(message) => Self::Unavailable(sentence(&message)),
            sdk::Error::Unsupported => Self::Unsupported,
        }
    }
}
