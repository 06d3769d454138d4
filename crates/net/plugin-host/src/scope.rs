//! Which requests a manifest allows, and where they go.

use url::{Position, Url};

use crate::output::{name, web_url};
use crate::sdk::Method;
use crate::{Manifest, Violation};

/// Stands for the user's site where there is no user.
pub(crate) const EXAMPLE_SITE: &str = "https://site.example";

pub(crate) struct Scope<'a> {
    manifest: &'a Manifest,
    /// What the user entered: their site or, if the manifest asks for none, a server that replaces its hosts.
    entered: Option<&'a str>,
}

impl<'a> Scope<'a> {
    pub fn new(manifest: &'a Manifest, entered: Option<&'a str>) -> Self {
        Self { manifest, entered }
    }

    fn site(&self) -> Option<&'a str> {
        self.entered.filter(|_| self.manifest.site.is_some())
    }

    /// What paths are appended to.
    pub fn base(&self) -> &'a str {
        self.site().or(self.manifest.api.as_deref()).unwrap_or_default().trim_end_matches('/')
    }

    pub fn resolve(&self, url: &str) -> Result<Url, Violation> {
        let base = if url.starts_with('/') { self.base() } else { "" };
        Url::parse(&format!("{base}{url}")).map_err(|_| Violation::Request(name(url)))
    }

    /// Whether the user chose this origin. Only then do their exceptions for local addresses apply.
    pub fn is_entered(&self, url: &Url) -> bool {
        self.entered.and_then(web_url).is_some_and(|entered| entered.origin() == url.origin())
    }

    pub fn gets_login(&self, url: &Url) -> bool {
        self.manifest.site.is_none() || self.is_entered(url)
    }

    pub fn allowed(&self, url: &str) -> Result<Url, Violation> {
        let url = self.resolve(url)?;
        let host = &url[Position::BeforeHost..Position::AfterPort];
        let named = url.scheme() == "https" && self.manifest.hosts.iter().any(|named| named == host);
        if named || (self.site().is_some() && self.is_entered(&url)) {
            Ok(url)
        } else {
            Err(Violation::Host(name(host)))
        }
    }

    /// Judges any request but the publishing one. `writes` are the current call's patterns, or `None` for the host's own sign-in.
    pub fn admit(&self, method: Method, url: &str, writes: Option<&[String]>) -> Result<Url, Violation> {
        let (url, requests) = (self.allowed(url)?, &self.manifest.requests);
        let mut publishing = requests.publish.iter().filter_map(|pattern| self.pattern(pattern));
        if publishing.any(|(listed, pattern)| {
            listed == method && (matches(&pattern, &url) || matches(&lenient(&pattern), &lenient(&url)))
        }) {
            return Err(Violation::NoTicket);
        }
        let listed = method == Method::Get
            || writes.is_none_or(|writes| self.lists(writes, method, &url))
            || self.lists(&requests.read, method, &url);
        // many frameworks let `_method` turn a GET into a write
        let disguised = url.query_pairs().any(|(name, _)| parameter(&name) == "_method");
        if listed && !disguised { Ok(url) } else { Err(Violation::Request(describe(method, &url))) }
    }

    pub fn pattern(&self, pattern: &str) -> Option<(Method, Url)> {
        let (method, url) = pattern.split_once(' ')?;
        Some((serde_json::from_value(method.into()).ok()?, self.allowed(url).ok()?))
    }

    pub fn lists(&self, patterns: &[String], method: Method, url: &Url) -> bool {
        let mut patterns = patterns.iter().filter_map(|pattern| self.pattern(pattern));
        patterns.any(|(listed, pattern)| listed == method && matches(&pattern, url))
    }

    /// Where a request for this URL is sent.
    pub fn target(&self, url: &Url) -> Url {
        let server = self.entered.filter(|_| self.manifest.site.is_none()).and_then(web_url);
        let Some(mut target) = server else { return url.clone() };
        target.set_path(url.path());
        target.set_query(url.query());
        target
    }
}

pub(crate) fn describe(method: Method, url: &Url) -> String {
    name(&format!("{} {}", crate::http::method(method), &url[..Position::AfterPath]))
}

/// The URL as a lenient router reads it: its path decoded, in lower case and without empty segments.
fn lenient(url: &Url) -> Url {
    let path = percent_encoding::percent_decode_str(url.path()).decode_utf8_lossy().to_lowercase();
    let mut url = url.clone();
    url.set_path(&path.split('/').filter(|segment| !segment.is_empty()).collect::<Vec<_>>().join("/"));
    url
}

/// A query parameter's name as PHP reads it.
fn parameter(name: &str) -> String {
    name.split('\0').next().unwrap_or_default().trim_start().replace(['.', ' ', '['], "_")
}

fn matches(pattern: &Url, url: &Url) -> bool {
    pattern.origin() == url.origin()
        && segments_match(pattern.path(), url.path())
        && pattern.query_pairs().all(|(name, pattern)| {
            // servers disagree about which of two values counts
            let mut values = url.query_pairs().filter(|(other, _)| parameter(other) == parameter(&name)).peekable();
            values.peek().is_some() && values.all(|(_, value)| segments_match(&pattern, &value))
        })
}

fn segments_match(pattern: &str, path: &str) -> bool {
    let mut segments = path.split('/');
    for expected in pattern.split('/') {
        match (expected, segments.next()) {
            ("**", Some(_)) => return true,
            ("*", Some(segment)) if !segment.is_empty() => {}
            (_, Some(segment)) if segment == expected => {}
            _ => return false,
        }
    }
    segments.next().is_none()
}
