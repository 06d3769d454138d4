//! Why a call failed.

use serde::{Deserialize, Serialize};

pub type Result<T, E = Error> = std::result::Result<T, E>;

/// The user reads the texts, so write whole sentences.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Error {
    /// Nothing was changed, and trying again won't help.
    Refused(String),
    /// The login is wrong or was revoked.
    SignIn,
    /// With the seconds to wait, if the service says.
    RateLimited(Option<u32>),
    /// There was no usable response. Trying again may help.
    Unavailable(String),
    /// The plug-in or this account doesn't offer the call.
    Unsupported,
}

impl Error {
    pub fn refused(message: impl Into<String>) -> Self {
        Self::Refused(message.into())
    }

    /// For a response that lacks what the API promises.
    pub fn unexpected() -> Self {
        Self::Unavailable("The server sent an unexpected response.".into())
    }
}
