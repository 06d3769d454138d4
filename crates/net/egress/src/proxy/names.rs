//! Host names behind a proxy. The proxy resolves them itself, and many offices have no DNS for outside names.

use std::collections::HashMap;
use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use reqwest::dns::{Addrs, Name, Resolve, Resolving};

use super::is_host_name;
use crate::policy::Refusal;
use crate::resolve::Resolver;

const LOOKUP_TIMEOUT: Duration = Duration::from_secs(2);
/// After a lookup timed out, the name isn't looked up for this long, so that not every request waits.
const SKIP_FOR: Duration = Duration::from_secs(60);
/// Top-level domains that are reserved for private networks, or commonly used in them.
const PRIVATE_DOMAINS: [&str; 10] =
    ["localhost", "localdomain", "local", "internal", "intranet", "private", "corp", "home", "lan", "arpa"];

/// The IP address that a host is written as, with or without brackets.
pub(super) fn literal(host: &str) -> Option<IpAddr> {
    host.trim_matches(['[', ']']).parse().ok()
}

/// Judges a name that this computer can't resolve, and that the proxy would.
pub(crate) fn admit_unknown_name(name: &str, is_usual_port: bool) -> Result<(), Refusal> {
    let name = name.trim_end_matches('.').to_ascii_lowercase();
    // a last label that starts with a digit makes it an IPv4 address in another spelling
    let is_public = |top: &str| top.starts_with(|c: char| c.is_ascii_alphabetic()) && !PRIVATE_DOMAINS.contains(&top);
    if !is_host_name(&name) || !name.rsplit_once('.').is_some_and(|(_, top)| is_public(top)) {
        return Err(Refusal::Address);
    }
    if is_usual_port { Ok(()) } else { Err(Refusal::Port) }
}

/// Remembers when lookups timed out.
#[derive(Debug, Default)]
pub(crate) struct Lookups(Mutex<HashMap<String, Instant>>);

impl Lookups {
    /// The host's addresses, or none if this computer doesn't find them quickly.
    pub async fn look_up(&self, resolver: &dyn Resolver, host: &str) -> Vec<IpAddr> {
        if let Some(address) = literal(host) {
            return vec![address];
        }
        let slow = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        slow().retain(|_, since| since.elapsed() < SKIP_FOR);
        if slow().contains_key(host) {
            return Vec::new();
        }
        let Ok(answers) = tokio::time::timeout(LOOKUP_TIMEOUT, resolver.lookup(host)).await else {
            slow().insert(host.to_owned(), Instant::now());
            return Vec::new();
        };
        answers.unwrap_or_default()
    }
}

/// Resolves the proxy's own name. It may be in a private network, because the user chose it.
pub(crate) struct Unguarded(pub Arc<dyn Resolver>);

impl Resolve for Unguarded {
    fn resolve(&self, name: Name) -> Resolving {
        let resolver = Arc::clone(&self.0);
        Box::pin(async move {
            let answers = resolver.lookup(name.as_str()).await?;
            // the connector fills in the port
            let addresses: Addrs = Box::new(answers.into_iter().map(|answer| SocketAddr::new(answer, 0)));
            Ok(addresses)
        })
    }
}
