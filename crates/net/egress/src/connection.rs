//! A client for one target, and what differs when it goes through a proxy.

use std::net::{IpAddr, SocketAddr};

use reqwest::header::{CONTENT_TYPE, HOST};
use reqwest::{Client, Method, RequestBuilder, Response};
use url::{Position, Url};

use crate::error::EgressError;
use crate::failure;
use crate::pinned::{PinnedServer, is_link_local};
use crate::policy::{PORTS, Policy, Refusal};
use crate::proxy::{ProxyProblem, admit_unknown_name, authority};
use crate::target::{Scheme, Target};

pub(crate) struct Connection {
    pub client: Client,
    pub target: Target,
    pub proxied: Option<Proxied>,
}

pub(crate) struct Proxied {
    /// The server's address, if the name leads only to exceptions of the policy.
    exception: Option<SocketAddr>,
    /// The real host and port of a pinned server. The proxy doesn't know its alias.
    pinned: Option<String>,
}

impl Proxied {
    /// Applies the address rules to what this computer resolves the host to, which may be nothing.
    pub fn check(
        policy: &Policy,
        target: &Target,
        pinned: Option<&PinnedServer>,
        answers: &[IpAddr],
    ) -> Result<Self, EgressError> {
        if let Some(server) = pinned {
            if answers.iter().copied().any(is_link_local) {
                return Err(target.refused(Refusal::Address));
            }
            return Ok(Self { exception: None, pinned: Some(authority(&server.host, server.port)) });
        }
        let admitted = match (answers, target.scheme) {
            ([], Scheme::Http) => Err(Refusal::Scheme),
            ([], Scheme::Https) => admit_unknown_name(&target.host, PORTS.contains(&target.port)),
            _ => answers.iter().try_for_each(|answer| policy.admit(target.scheme, *answer, target.port)),
        };
        admitted.map_err(|refusal| target.refused(refusal))?;
        let are_exceptions = answers.iter().all(|answer| policy.excepts(*answer, target.port));
        let exception = answers.first().filter(|_| are_exceptions).map(|answer| SocketAddr::new(*answer, target.port));
        Ok(Self { exception, pinned: None })
    }
}

impl Connection {
    pub fn request(&self, method: Method, url: &Url) -> Result<RequestBuilder, EgressError> {
        let Some(pinned) = self.proxied.as_ref().and_then(|proxied| proxied.pinned.as_ref()) else {
            return Ok(self.client.request(method, url.clone()));
        };
        let real = Url::parse(&format!("https://{pinned}{}", &url[Position::BeforePath..]));
        let real = real.map_err(|_| EgressError::BadUrl { reason: "it cannot be read" })?;
        Ok(self.client.request(method, real).header(HOST, self.target.host.as_str()))
    }

    /// Keeps a proxy's own answers from passing for the server's. That can only happen without a tunnel, over plain HTTP.
    pub fn answer(&self, sent: reqwest::Result<Response>) -> Result<Response, EgressError> {
        let target = &self.target;
        if self.proxied.is_none() {
            return sent.map_err(|error| failure::before_response(&error, target));
        }
        let response = sent.map_err(|error| failure::through_proxy(&error, target))?;
        if target.scheme == Scheme::Https {
            return Ok(response);
        }
        let (host, status) = (target.host.clone(), response.status().as_u16());
        let is_page =
            response.headers().get(CONTENT_TYPE).is_some_and(|kind| kind.as_bytes().starts_with(b"text/html"));
        if status == 407 {
            Err(EgressError::Proxy { host, problem: ProxyProblem::LoginRefused })
        } else if matches!(status, 502 | 504) || (is_page && matches!(status, 401 | 403 | 500..)) {
            Err(EgressError::Io { host, sent: true, detail: format!("HTTP {status}, {}", crate::error::FROM_PROXY) })
        } else {
            Ok(response)
        }
    }

    /// The address of the server that answered, never the proxy's.
    pub fn server(&self, response: &Response) -> Option<SocketAddr> {
        self.proxied.as_ref().map_or_else(|| response.remote_addr(), |proxied| proxied.exception)
    }
}
