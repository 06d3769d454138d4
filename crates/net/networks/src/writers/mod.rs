//! The sign-ins of the services that write. The crate `llm` talks to their models.

pub mod chatgpt;
pub mod openrouter;

use std::time::Duration;

use egress::EgressError;
use secrecy::{ExposeSecret as _, SecretString};

use crate::adapter::Callback;

const TIMEOUT: Duration = Duration::from_secs(30);
const ANSWER_MAX: usize = 256 * 1024;

/// No text in it holds a token or a code.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("the user declined")]
    Declined,
    #[error("the plan's scope wasn't granted")]
    NotGranted,
    #[error("the login has ended")]
    Ended,
    #[error("the service doesn't know the registration")]
    Unregistered,
    /// An answer that fails a check.
    #[error("{0}")]
    Invalid(&'static str),
    #[error("HTTP {0}")]
    Status(u16),
    #[error(transparent)]
    NoAnswer(#[from] EgressError),
}

const NO_RANDOMNESS: Error = Error::Invalid("the system gave no random numbers");
const BAD_ADDRESS: Error = Error::Invalid("the service's address isn't a URL");

fn code(callback: &Callback) -> Result<&str, Error> {
    match (callback.error.as_deref(), callback.code.as_ref().map(SecretString::expose_secret)) {
        (None, Some(code)) => Ok(code),
        (Some("access_denied"), _) => Err(Error::Declined),
        (Some("invalid_client" | "unauthorized_client"), _) => Err(Error::Unregistered),
        _ => Err(Error::Invalid("the browser brought an error instead of a code")),
    }
}
