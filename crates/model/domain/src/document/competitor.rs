//! Competitors: other people's public accounts that Insights shows beside the user's own.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::network::Network;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Competitor {
    pub network: Network,
    /// In lower case and without a leading `@`: `name.example` or a DID on Bluesky, `name@server.example` on Mastodon.
    pub handle: String,
}

impl Default for Competitor {
    fn default() -> Self {
        Self { network: Network::Bluesky, handle: String::new() }
    }
}

impl Competitor {
    pub const HANDLE_MAX: usize = 300;

    /// Reads a handle or a link to a profile. Its form tells the network.
    ///
    /// # Errors
    /// It is neither.
    pub fn parse(typed: &str) -> Result<Self, FieldError> {
        // Bluesky's app copies a handle with marks for the text direction
        let typed =
            field::required("handle", typed, Self::HANDLE_MAX)?.replace(['\u{202a}', '\u{202c}'], "").to_lowercase();
        let place = typed.split(['?', '#']).next().unwrap_or_default();
        let path: Vec<&str> = place.trim_start_matches("https://").trim_start_matches("http://").split('/').collect();
        let handle = match *path.as_slice() {
            [handle] | [_, "profile", handle, ..] => handle.to_owned(),
            [_, name, ..] if name.matches('@').count() == 2 => name.to_owned(),
            [host, name, ..] if name.starts_with('@') => format!("{name}@{host}"),
            [host, "users", name, ..] => format!("{name}@{host}"),
            _ => String::new(),
        };
        let handle = handle.trim_start_matches('@');
        let network = match handle.split_once('@') {
            Some((name, host)) if is_plain(name) && is_plain(host) => Network::Mastodon,
            None if is_plain(handle) && (handle.contains('.') || handle.starts_with("did:")) => Network::Bluesky,
            _ => return Err(FieldError::new("handle", Problem::Invalid)),
        };
        Ok(Self { network, handle: handle.to_owned() })
    }

    /// The Mastodon server that it lives on.
    pub fn host(&self) -> Option<&str> {
        self.handle.split_once('@').map(|(_, host)| host)
    }
}

fn is_plain(part: &str) -> bool {
    !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-:".contains(&byte))
}

impl Body for Competitor {
    const RIGHT: Right = Right::Personas;
    const COUNT_MAX: usize = 30;

    fn checked(self) -> Result<Self, FieldError> {
        let parsed = Self::parse(&self.handle)?;
        if parsed.network == self.network { Ok(parsed) } else { Err(FieldError::new("network", Problem::Invalid)) }
    }

    fn title(&self) -> String {
        format!("@{}", self.handle)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn handles_and_profile_links_name_their_network() {
        for typed in
            [" @Mill.example ", "\u{202a}@mill.example\u{202c}", "https://bsky.app/profile/mill.example/post/3k"]
        {
            assert_eq!(
                Competitor::parse(typed),
                Ok(Competitor { network: Network::Bluesky, handle: "mill.example".into() })
            );
        }
        for typed in
            ["@mill@a.example", "https://a.example/@Mill?x", "a.example/users/mill", "b.example/@mill@a.example"]
        {
            assert_eq!(
                Competitor::parse(typed),
                Ok(Competitor { network: Network::Mastodon, handle: "mill@a.example".into() })
            );
        }
        for typed in ["", "mill", "the mill.example", "https://a.example/mill", "a@b@c.example", "mill@"] {
            assert_eq!(Competitor::parse(typed).unwrap_err().field, "handle", "{typed}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
        #[test]
        fn a_parsed_competitor_stays_as_it_is(typed in "(https://)?(A|a.b|@|/|/@|/profile/|é|#){0,5}") {
            if let Ok(parsed) = Competitor::parse(&typed) {
                prop_assert_eq!(parsed.clone().checked(), Ok(parsed));
            }
        }
    }
}
