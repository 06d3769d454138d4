//! The host's failures in the classes that the publisher knows.

use domain::job::{Outcome, plus};
use jiff::Timestamp;
use plugin_host::Failure;

use crate::error::{CallError, ConnectError, Detail, PrepareError};

/// Outside a send, a plug-in doesn't say with which status it was refused.
const NO_STATUS: u16 = 0;

pub(super) fn detail(failure: &Failure) -> Detail {
    Detail::new(&failure.to_string(), &[])
}

fn until(seconds: Option<u32>, now: Timestamp) -> Timestamp {
    plus(now, seconds.unwrap_or(60).clamp(1, 24 * 60 * 60).into())
}

/// A plug-in that was stopped says nothing about the account, so that is no refusal.
pub(super) fn call(failure: &Failure, now: Timestamp) -> CallError {
    let detail = detail(failure);
    match failure {
        Failure::SignIn | Failure::Setting(_) => CallError::SignInRefused,
        Failure::RateLimited(seconds) => CallError::RateLimited { until: until(*seconds, now) },
        Failure::Refused(_) | Failure::Unsupported => CallError::Refused { status: NO_STATUS, detail },
        Failure::Network(error) if error.refused_here() => CallError::Blocked { detail },
        Failure::Network(_) | Failure::Unavailable(_) | Failure::Stopped(_) => CallError::NoAnswer { detail },
    }
}

pub(super) fn prepare(failure: &Failure, now: Timestamp) -> PrepareError {
    match failure {
        Failure::Stopped(_) | Failure::Refused(_) | Failure::Unsupported => {
            PrepareError::Plugin { detail: detail(failure) }
        }
        _ => call(failure, now).into(),
    }
}

pub(super) fn connect(failure: &Failure, server: &str, now: Timestamp) -> ConnectError {
    let server = server.to_owned();
    match (failure, call(failure, now)) {
        (Failure::Setting(key), _) => ConnectError::BadSetting { key: key.clone() },
        (Failure::Network(_), CallError::Blocked { detail }) => ConnectError::Blocked { server, detail },
        (Failure::Network(_), CallError::NoAnswer { detail }) => ConnectError::Unreachable { server, detail },
        (_, CallError::SignInRefused) => ConnectError::WrongToken,
        (_, CallError::RateLimited { until }) => ConnectError::RateLimited { until },
        _ => ConnectError::NotAllowed { detail: detail(failure) },
    }
}

pub(super) fn outcome(outcome: plugin_host::Outcome, now: Timestamp) -> Outcome {
    use plugin_host::Outcome as Sent;
    match outcome {
        Sent::Published(post) => Outcome::Published { remote: super::remote(post) },
        Sent::NeverSent(failure) => Outcome::NeverSent { detail: detail(&failure).into_string() },
        Sent::Refused { status, message } => {
            Outcome::Refused { status, detail: Detail::new(&message, &[]).into_string() }
        }
        Sent::SignInRefused => Outcome::SignInRefused,
        Sent::RateLimited(seconds) => Outcome::RateLimited { until: until(seconds, now) },
        Sent::Ambiguous(failure) => Outcome::Ambiguous { detail: detail(&failure).into_string() },
    }
}
