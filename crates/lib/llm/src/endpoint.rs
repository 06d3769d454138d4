//! Where a model is, and the HTTP client that may reach it.

use std::fmt;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use egress::{Egress, Exception, Policy, Request, Url};

use crate::open_router::{self, Providers};
use crate::retry::Sleep;
use crate::servers::Kind;
use crate::{Error, plan};

/// Providers with an OpenAI-compatible endpoint, and their base URLs.
pub const PRESETS: [(&str, &str); 5] = [
    ("OpenAI", "https://api.openai.com/v1"),
    ("Anthropic", "https://api.anthropic.com/v1"),
    ("Gemini", "https://generativelanguage.googleapis.com/v1beta/openai"),
    ("Mistral", "https://api.mistral.ai/v1"),
    ("OpenRouter", open_router::URL),
];

const URL_MAX: usize = 500;
const IDENTIFY_TIMEOUT: Duration = Duration::from_secs(5);

/// The assistant's own HTTP clients. Only they may reach a model on this computer, so that a feed or a link preview never can.
#[derive(Debug, Default)]
pub struct Connections {
    /// The last one is kept for its open connections and loaded certificates.
    last: Mutex<Option<Egress>>,
    /// The last server that was identified, and what it was.
    identified: Mutex<Option<(Url, Kind)>>,
}

impl Connections {
    /// `private_servers` are the user's exceptions for servers in private networks.
    ///
    /// # Errors
    /// `url` isn't an http or https URL.
    pub fn endpoint(&self, url: &str, private_servers: &[String]) -> Result<Endpoint, Error> {
        let base = base_url(url)?;
        let port = base.port_or_known_default().ok_or(Error::BadUrl)?;
        let own = loopback(&base).into_iter().filter_map(|address| Exception::host(address, port).ok());
        let egress = self.egress(own, private_servers)?;
        Ok(Endpoint { egress, base, key: String::new(), kind: Kind::Other, service: Service::Compatible, sleep: None })
    }

    /// Asks a server on another computer what it is, once, because Ollama and its like need other options than a provider.
    #[boxed::boxed]
    pub async fn identify(&self, endpoint: Endpoint) -> Endpoint {
        if endpoint.is_loopback() || endpoint.is_provider() {
            return endpoint;
        }
        let identified = || self.identified.lock().unwrap_or_else(PoisonError::into_inner);
        let known = identified().clone().filter(|(url, _)| *url == endpoint.base);
        let kind = match known {
            Some((_, kind)) => kind,
            None => match tokio::time::timeout(IDENTIFY_TIMEOUT, endpoint.list()).await {
                Ok(Ok(listing)) => listing.kind,
                // the request itself will say what is wrong
                _ => return endpoint,
            },
        };
        *identified() = Some((endpoint.base.clone(), kind));
        Endpoint { kind, ..endpoint }
    }

    /// A client for downloads. It has no exception for this computer.
    ///
    /// # Errors
    /// TLS can't be set up.
    pub fn for_downloads(&self, private_servers: &[String]) -> Result<Egress, Error> {
        self.egress(std::iter::empty(), private_servers)
    }

    fn egress(&self, own: impl Iterator<Item = Exception>, private_servers: &[String]) -> Result<Egress, Error> {
        let policy = Policy::new(own.chain(private_servers.iter().filter_map(|entry| entry.parse().ok())).collect());
        let mut last = self.last.lock().unwrap_or_else(PoisonError::into_inner);
        match last.as_ref().filter(|egress| egress.policy() == policy) {
            Some(egress) => Ok(egress.clone()),
            None => Ok(last.insert(Egress::new(policy)?).clone()),
        }
    }
}

/// Accepts what people paste: with or without `/v1`, a trailing slash or `/chat/completions`.
fn base_url(typed: &str) -> Result<Url, Error> {
    let mut url = Url::parse(typed.trim()).ok().filter(|_| typed.len() <= URL_MAX).ok_or(Error::BadUrl)?;
    let has_extras = !url.username().is_empty() || url.password().is_some() || url.query().is_some();
    if !matches!(url.scheme(), "http" | "https") || has_extras {
        return Err(Error::BadUrl);
    }
    let path = url.path().trim_end_matches('/').trim_end_matches("/chat/completions").to_owned();
    url.set_path(if path.is_empty() { "/v1" } else { &path });
    url.set_fragment(None);
    Ok(url)
}

/// The addresses of this computer that the URL names.
fn loopback(url: &Url) -> Vec<IpAddr> {
    match url.host_str().unwrap_or_default() {
        "localhost" => vec![Ipv4Addr::LOCALHOST.into(), Ipv6Addr::LOCALHOST.into()],
        host => host.trim_matches(['[', ']']).parse().into_iter().filter(IpAddr::is_loopback).collect(),
    }
}

/// Whose rules an endpoint follows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Service {
    /// Any server with chat completions.
    Compatible,
    OpenRouter(Providers),
    /// A ChatGPT plan, over the Responses API.
    Plan,
}

/// An OpenAI-compatible server.
#[derive(Clone)]
pub struct Endpoint {
    pub(crate) egress: Egress,
    pub(crate) base: Url,
    key: String,
    pub(crate) kind: Kind,
    pub(crate) service: Service,
    /// Waits before a retry. Without it, nothing is retried.
    pub(crate) sleep: Option<Sleep>,
}

impl Endpoint {
    #[must_use]
    pub fn with_key(self, key: &str) -> Self {
        Self { key: key.to_owned(), ..self }
    }

    /// Reaches the server through whichever proxy `egress` uses.
    #[must_use]
    pub fn with_proxy_of(self, egress: &Egress) -> Self {
        Self { egress: self.egress.with_proxy_of(egress), ..self }
    }

    pub fn url(&self) -> &str {
        self.base.as_str()
    }

    pub fn host(&self) -> &str {
        self.base.host_str().unwrap_or_default()
    }

    /// The server is on this computer. Its models may still run elsewhere: see [`Endpoint::is_local`].
    pub fn is_loopback(&self) -> bool {
        !loopback(&self.base).is_empty()
    }

    /// A known provider, which needn't be asked what it is and runs nothing on this computer.
    pub(crate) fn is_provider(&self) -> bool {
        self.service != Service::Compatible || PRESETS.iter().any(|(_, url)| *url == self.url())
    }

    pub(crate) fn at(&self, path: &str) -> String {
        format!("{}/{path}", self.base)
    }

    /// A path outside the OpenAI API, such as Ollama's own.
    pub(crate) fn at_root(&self, path: &str) -> String {
        format!("{}/{path}", self.base.origin().ascii_serialization())
    }

    pub(crate) fn signed(&self, request: Request) -> Request {
        if self.key.is_empty() { request } else { request.bearer(&self.key) }
    }

    /// Anthropic's list of models is outside its compatibility layer and takes the key in a header of its own. Its pages
    /// hold 20 models by default.
    pub(crate) fn signed_for_listing(&self, request: Request) -> Request {
        match self.host() {
            "api.anthropic.com" => {
                request.query("limit", "1000").header("x-api-key", &self.key).header("anthropic-version", "2023-06-01")
            }
            _ => self.signed(request),
        }
    }

    /// Classifies an error response. `status` is 200 for an error inside a stream.
    pub(crate) fn refusal(&self, status: u16, body: &str) -> Error {
        let body = if self.key.is_empty() { body.to_owned() } else { body.replace(&self.key, "[key]") };
        let body: String = body.chars().filter(|letter| !letter.is_control()).take(500).collect();
        let (lower, detail) = (body.to_lowercase(), format!("HTTP {status}: {body}"));
        let says = |phrases: &[&str]| phrases.iter().any(|phrase| lower.contains(phrase));
        let own = match self.service {
            Service::Compatible => None,
            Service::OpenRouter(_) => open_router::refusal(status, &lower),
            Service::Plan => plan::refusal(status, &lower),
        };
        if let Some(error) = own {
            return error(detail);
        }
        match status {
            _ if says(&["anthropic-workspace-id"]) => Error::WorkspaceKey(detail),
            401 => Error::BadKey(detail),
            413 if says(&["rate_limit_exceeded", "tokens per minute"]) => Error::RateLimited(detail),
            402 | 429 | 529 => Error::RateLimited(detail),
            _ if crate::tool_calls::refuses_tools(&body) => Error::NoTools(detail),
            _ if says(&["not support chat", "not a chat model", "v1/responses"]) => Error::NotChat(detail),
            404 if !says(&["image input", "vision", "multimodal", "data policy"]) => Error::UnknownModel(detail),
            // before other phrases, because this error quotes the user's text
            _ if says(&["moderation", "flagged", "content_filter", "content_policy"]) => Error::Blocked(detail),
            _ if says(&["credit", "usage limit", "key limit", "budget limit", "insufficient_quota"]) => {
                Error::NoCredit(detail)
            }
            _ if says(&["data policy", "location is not supported", "must be verified"]) => Error::Forbidden(detail),
            _ if says(&["guardrail", "request blocked"]) => Error::Blocked(detail),
            403 if says(&["permission to", "access to"]) || !says(&["api key", "api_key"]) => Error::Forbidden(detail),
            _ if says(&["api key", "api_key"]) => Error::BadKey(detail),
            _ if says(&["context_length", "context length", "context size", "context window", "too long"]) => {
                Error::ContextFull(detail)
            }
            413 => Error::ContextFull(detail),
            _ if says(&["image", "vision", "multimodal"]) => Error::NoVision(detail),
            300..=399 => Error::BadAnswer(detail),
            _ => Error::Refused(detail),
        }
    }
}

impl fmt::Debug for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Endpoint").field("host", &self.host()).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pasted_url_becomes_a_base_url() {
        for typed in ["https://a.example", " https://a.example/v1/ ", "https://a.example/v1/chat/completions"] {
            assert_eq!(base_url(typed).unwrap().as_str(), "https://a.example/v1");
        }
        for typed in ["", "a.example", "file:///v1", "https://key@a.example", "https://a.example/v1?key=1"] {
            assert!(base_url(typed).is_err(), "{typed}");
        }
    }

    /// Has 25 models, and pages them like Anthropic.
    struct Paged;

    #[boxed::async_impl]
    impl egress::Transport for Paged {
        async fn send(&self, request: egress::Outgoing) -> Result<egress::Response, egress::EgressError> {
            let limit = request
                .url
                .query_pairs()
                .find(|(name, _)| name == "limit")
                .map_or(20, |(_, limit)| limit.parse().unwrap());
            let data: Vec<_> =
                (0..25).take(limit).map(|n| serde_json::json!({ "id": format!("claude-{n}") })).collect();
            let body = serde_json::json!({ "data": data }).to_string().into_bytes();
            Ok(egress::Response { status: 200, headers: egress::HeaderMap::new(), body, final_url: request.url })
        }
    }

    #[tokio::test]
    async fn all_of_anthropics_models_are_listed() {
        let mut endpoint = Connections::default().endpoint(PRESETS[1].1, &[]).unwrap();
        endpoint.egress = Egress::with_transport(std::sync::Arc::new(Paged)).unwrap();
        assert_eq!(endpoint.list().await.unwrap().models.len(), 25);
    }

    #[test]
    fn only_this_computer_counts_as_loopback() {
        let is_loopback = |url| !loopback(&base_url(url).unwrap()).is_empty();
        assert!(["http://localhost:1", "http://127.0.0.1:1", "http://[::1]:1"].into_iter().all(is_loopback));
        assert!(!["http://localhost.a.example", "http://192.168.1.2:1"].into_iter().any(is_loopback));
    }
}
