//! Reads the client's errors: what failed, and whether the request can have left.

use std::error::Error;
use std::io;

use rustls::CertificateError;

use crate::error::{EgressError, UNTRUSTED};
use crate::proxy::ProxyProblem;
use crate::resolve::ResolveError;
use crate::target::{Scheme, Target};

const MAX_DETAIL_CHARS: usize = 200;

/// Classifies an error from before the response headers arrived.
pub(crate) fn before_response(error: &reqwest::Error, target: &Target) -> EgressError {
    let host = target.host.clone();
    if let Some(cause) = find::<ResolveError>(error) {
        return match cause {
            ResolveError::Refused(refusal) => target.refused(*refusal),
            ResolveError::Lookup(_) | ResolveError::Empty => EgressError::Dns { host },
        };
    }
    if error.is_builder() {
        return EgressError::BadRequest { reason: "it could not be put together" };
    }
    // the connector's errors come before the request is handed to a connection
    if error.is_connect() {
        if error.is_timeout() {
            return EgressError::Timeout { host, sent: false };
        }
        let detail = detail(error);
        return match find::<rustls::Error>(error) {
            Some(cause) => match likely_cause(cause) {
                Some(advice) => EgressError::Tls { host, detail: format!("{advice} ({detail})") },
                None => EgressError::Tls { host, detail },
            },
            None => EgressError::Connect { host, detail },
        };
    }
    if find::<h2::Error>(error).is_some_and(is_refused_stream) {
        return EgressError::Unread { host };
    }
    if error.is_timeout() {
        return EgressError::Timeout { host, sent: true };
    }
    EgressError::Io { host, sent: true, detail: detail(error) }
}

/// As [`before_response`], for a request through a proxy. The tunnel is part of connecting, so its errors come before the request.
pub(crate) fn through_proxy(error: &reqwest::Error, target: &Target) -> EgressError {
    if !error.is_connect() || find::<rustls::Error>(error).is_some() {
        return before_response(error, target);
    }
    // hyper-util exports neither its tunnel's error type nor the proxy's status, only these texts
    let says = |text: &str| {
        std::iter::successors(error.source(), |cause| (*cause).source()).any(|cause| cause.to_string().contains(text))
    };
    let problem = if says("proxy authorization required") {
        ProxyProblem::LoginRefused
    } else if says("failed to create underlying connection") || target.scheme == Scheme::Http {
        ProxyProblem::Unreachable
    } else if error.is_timeout() {
        ProxyProblem::NoAnswer
    } else {
        ProxyProblem::NoTunnel
    };
    EgressError::Proxy { host: target.host.clone(), problem }
}

fn likely_cause(error: &rustls::Error) -> Option<&'static str> {
    use CertificateError as E;
    let rustls::Error::InvalidCertificate(error) = error else { return None };
    match error {
        // macOS reports an untrusted root as `Other`
        E::UnknownIssuer | E::BadSignature | E::Other(_) => Some(UNTRUSTED),
        E::Expired | E::ExpiredContext { .. } | E::NotValidYet | E::NotValidYetContext { .. } => {
            Some("the certificate isn't valid today. Check this computer's date")
        }
        E::NotValidForName | E::NotValidForNameContext { .. } => {
            Some("the certificate is for another name. A Wi-Fi sign-in page or a web filter may be in the way")
        }
        _ => None,
    }
}

/// Classifies an error while the body of a response was read.
pub(crate) fn in_response(error: &reqwest::Error, target: &Target) -> EgressError {
    let host = target.host.clone();
    if error.is_timeout() {
        return EgressError::Timeout { host, sent: true };
    }
    EgressError::Io { host, sent: true, detail: detail(error) }
}

fn is_refused_stream(error: &h2::Error) -> bool {
    error.is_reset() && error.is_remote() && error.reason() == Some(h2::Reason::REFUSED_STREAM)
}

/// Looks for a cause of one type. An `io::Error` hides its own payload from `source`, so it is opened too.
fn find<'a, T: Error + 'static>(error: &'a (dyn Error + 'static)) -> Option<&'a T> {
    let mut next = Some(error);
    while let Some(cause) = next {
        if let Some(found) = cause.downcast_ref::<T>() {
            return Some(found);
        }
        next = match cause.downcast_ref::<io::Error>().and_then(io::Error::get_ref) {
            Some(payload) => Some(payload),
            None => cause.source(),
        };
    }
    None
}

/// The innermost cause as one short line. The outer errors are skipped: they repeat it, and can name the whole URL.
fn detail(error: &reqwest::Error) -> String {
    let mut innermost: &(dyn Error + 'static) = match error.source() {
        Some(source) => source,
        None => return "no more is known".to_owned(),
    };
    while let Some(source) = innermost.source() {
        innermost = source;
    }
    let line = innermost.to_string();
    line.chars().map(|c| if c.is_control() { ' ' } else { c }).take(MAX_DETAIL_CHARS).collect()
}
