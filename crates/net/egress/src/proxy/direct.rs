//! The hosts that are reached without the proxy. It reads the forms of `NO_PROXY`, Windows and macOS.

use std::net::{IpAddr, Ipv4Addr};

use ipnet::IpNet;
use url::Host;

use super::is_host_name;
use super::names::literal;

const RULES_MAX: usize = 1000;

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub(super) struct DirectHosts {
    /// Each with the port that it is limited to.
    rules: Vec<(Rule, Option<u16>)>,
    /// `<-loopback>`, as in Windows and Chromium: even this computer is reached through the proxy.
    proxies_loopback: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
enum Rule {
    /// Applies to IP addresses only. Names aren't resolved for it.
    Network(IpNet),
    /// With its subdomains.
    Domain(String),
    /// What is before and after a `*`.
    Wildcard(String, String),
    /// `<local>`: names without a dot.
    Local,
}

impl DirectHosts {
    /// Adds the entries that it understands, and returns whether that was all of them.
    pub fn add(&mut self, list: &str) -> bool {
        let mut is_valid = true;
        let list = list.to_lowercase();
        for entry in list.split(|c: char| c == ',' || c == ';' || c.is_whitespace()).filter(|entry| !entry.is_empty()) {
            if entry == "<-loopback>" {
                self.proxies_loopback = true;
            } else if let Some(rule) = parse(entry).filter(|_| self.rules.len() < RULES_MAX) {
                self.rules.push(rule);
            } else {
                is_valid = false;
            }
        }
        is_valid
    }

    pub fn contains(&self, host: &str, port: u16) -> bool {
        let host = host.trim_end_matches('.').to_ascii_lowercase();
        let address = literal(&host).map(|address| address.to_canonical());
        let is_within =
            |domain: &str| host.strip_suffix(domain).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'));
        let is_loopback = address.map_or_else(|| is_within("localhost"), |address| address.is_loopback());
        let matches = |rule: &Rule| match rule {
            Rule::Network(network) => address.is_some_and(|address| network.contains(&address)),
            Rule::Domain(domain) => is_within(domain),
            Rule::Wildcard(start, end) => {
                host.strip_prefix(start.as_str()).is_some_and(|rest| rest.ends_with(end.as_str()))
            }
            Rule::Local => address.is_none() && !host.contains('.'),
        };
        (is_loopback && !self.proxies_loopback)
            || self.rules.iter().any(|(rule, only)| only.is_none_or(|only| only == port) && matches(rule))
    }
}

fn parse(entry: &str) -> Option<(Rule, Option<u16>)> {
    let entry = entry.split_once("://").map_or(entry, |(_, rest)| rest).trim_end_matches('/');
    if entry == "<local>" {
        return Some((Rule::Local, None));
    }
    if let Some(network) = network(entry) {
        return Some((Rule::Network(network), None));
    }
    let (host, port) = match entry.rsplit_once(':') {
        Some((host, port)) => (host, Some(port.parse().ok()?)),
        None => (entry, None),
    };
    let domain = host.trim_start_matches("*.").trim_matches('.');
    let rule = match (network(host), domain.split_once('*')) {
        (Some(network), _) => Rule::Network(network),
        (None, Some((start, end))) if [start, end].iter().all(|part| part.is_empty() || is_host_name(part)) => {
            Rule::Wildcard(start.to_owned(), end.to_owned())
        }
        (None, _) => {
            Rule::Domain(Host::parse(domain).ok().map(|host| host.to_string()).filter(|name| is_host_name(name))?)
        }
    };
    Some((rule, port))
}

/// An address, a CIDR block, Windows' `10.*` or macOS' `169.254/16`.
fn network(entry: &str) -> Option<IpNet> {
    if let Some(network) = entry.parse().ok().or_else(|| literal(entry).map(IpNet::from)) {
        return Some(network);
    }
    let (start, length) = match entry.split_once('/') {
        Some((start, length)) => (start, Some(length.parse::<u8>().ok()?)),
        None => (entry.strip_suffix(".*")?.trim_end_matches(".*"), None),
    };
    let given: Vec<u8> = start.split('.').map(|part| part.parse().ok()).collect::<Option<_>>()?;
    let mut octets = [0_u8; 4];
    octets.get_mut(..given.len())?.copy_from_slice(&given);
    let length = length.or_else(|| u8::try_from(given.len() * 8).ok())?;
    IpNet::new(IpAddr::V4(Ipv4Addr::from(octets)), length).ok()
}
