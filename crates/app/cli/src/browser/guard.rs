//! Who may call: whoever has this start's secret, and no page but Sendoff's own.
//!
//! There is no cookie, because browsers send cookies to every port of a host.

use std::net::{Ipv4Addr, Ipv6Addr};

use contract::{ApiError, Code};
use engine::ports::Entropy;
use hyper::HeaderMap;
use hyper::header::{AUTHORIZATION, HOST, ORIGIN};
use subtle::ConstantTimeEq as _;

/// 256 random bits as hex, kept in memory only.
pub struct Secret(String);

impl Secret {
    pub fn new(entropy: &dyn Entropy) -> Result<Self, ApiError> {
        let mut bytes = [0; 32];
        entropy.fill(&mut bytes).map_err(|error| {
            ApiError::new(Code::Internal, "Sendoff couldn't create a secret.").with_detail(error.to_string())
        })?;
        Ok(Self(hex::encode(bytes)))
    }

    pub fn expose(&self) -> &str {
        &self.0
    }

    pub fn is_in(&self, headers: &HeaderMap) -> bool {
        let given = headers.get(AUTHORIZATION).and_then(|value| value.as_bytes().strip_prefix(b"Bearer "));
        given.is_some_and(|given| given.ct_eq(self.0.as_bytes()).into())
    }
}

/// Refuses a name that DNS could point here (rebinding), and a page of any other origin.
///
/// The port isn't compared with the server's, because a tunnel may use another. The origin must match the host, port included.
pub fn check_address(headers: &HeaderMap) -> Result<(), &'static str> {
    let mut hosts = headers.get_all(HOST).iter();
    let host = hosts.next().and_then(|host| host.to_str().ok());
    let Some(host) = host.filter(|host| is_loopback(host) && hosts.next().is_none()) else {
        return Err("Open Sendoff at 127.0.0.1 or localhost. To reach it from another computer, use an SSH tunnel.");
    };
    if headers.get_all(ORIGIN).iter().any(|origin| origin.as_bytes().strip_prefix(b"http://") != Some(host.as_bytes()))
    {
        return Err("Other pages can't use Sendoff.");
    }
    Ok(())
}

fn is_loopback(host: &str) -> bool {
    let name = host.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok()).map_or(host, |(name, _)| name);
    let in_brackets = name.strip_prefix('[').and_then(|name| name.strip_suffix(']'));
    name.eq_ignore_ascii_case("localhost")
        || name.parse::<Ipv4Addr>().is_ok_and(|address| address.is_loopback())
        || in_brackets.is_some_and(|name| name.parse::<Ipv6Addr>().is_ok_and(|address| address.is_loopback()))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn only_loopback_hosts_pass_on_any_port() {
        for host in ["127.0.0.1:7363", "127.0.0.1", "127.5.6.7:80", "localhost:9000", "LOCALHOST", "[::1]:1", "[::1]"] {
            assert!(is_loopback(host), "{host}");
        }
        for host in ["", "0.0.0.0:7363", "[::]:1", "localhost:x", "localhost:1@evil.example", "192.0.2.1", "::1"] {
            assert!(!is_loopback(host), "{host}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(194), ..ProptestConfig::default() })]

        #[test]
        fn a_name_that_only_contains_a_loopback_host_is_refused(
            own in "localhost|127\\.0\\.0\\.1|\\[::1\\]",
            other in "[a-z0-9.@:/-]{0,8}[a-z]",
            port in "(:[0-9]{1,4})?",
        ) {
            let (before, after) = (format!("{other}{own}{port}"), format!("{own}{other}{port}"));
            prop_assert!(!is_loopback(&before) && !is_loopback(&after));
        }
    }
}
