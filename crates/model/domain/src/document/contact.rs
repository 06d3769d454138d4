//! Contacts: a person or a company, with their handle on each network.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::competitor::Competitor;
use super::{Body, FieldError, Problem, field};
use crate::mentions::Style;
use crate::network::Network;
use crate::team::Right;
use crate::text::handle::normalize_handle;

/// Only the name is required.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Contact {
    /// Follows the `@` in a draft, and is published where there is no handle.
    pub name: String,
    /// Without the `@`. On LinkedIn it is a URN, and on Facebook a Page's id.
    pub handles: BTreeMap<Network, String>,
    /// The name on LinkedIn or Facebook, if it differs. LinkedIn links a mention only if the name matches.
    pub names: BTreeMap<Network, String>,
}

impl Contact {
    pub const NAME_MAX: usize = 100;
    pub const HANDLE_MAX: usize = 300;

    /// Whether a word of the name, or a handle, starts with `typed`, which is in lower case.
    pub fn matches(&self, typed: &str) -> bool {
        let mut handles = self.handles.iter().filter(|(network, _)| Style::of(**network) != Style::Linked);
        format!(" {}", self.name.to_lowercase()).contains(&format!(" {typed}"))
            || handles.any(|(_, handle)| handle.to_lowercase().starts_with(typed))
    }

    /// Reads a handle, an id or a link to a profile.
    pub fn parse_handle(network: Network, typed: &str) -> Option<String> {
        let typed = Some(typed.trim()).filter(|typed| typed.len() <= Self::HANDLE_MAX)?;
        let federated = || Competitor::parse(typed).ok().filter(|one| one.network == network).map(|one| one.handle);
        let (place, query) = typed.split_once('?').unwrap_or((typed, ""));
        let place = place.trim_start_matches("https://").trim_start_matches("http://");
        let place = place.strip_prefix("www.").filter(|link| link.contains('/')).unwrap_or(place);
        let path: Vec<&str> = place.split('/').filter(|piece| !piece.is_empty()).collect();
        let is_number = |id: &&str| (1..=30).contains(&id.len()) && id.bytes().all(|byte| byte.is_ascii_digit());
        match (network, path.as_slice()) {
            (Network::Bluesky, _) => normalize_handle(&federated()?),
            (Network::Mastodon, _) => federated(),
            (Network::LinkedIn, [id] | ["linkedin.com", "company" | "showcase" | "school", id, ..]) => {
                if id.strip_prefix("urn:li:person:").is_some_and(is_word) {
                    return Some((*id).to_owned());
                }
                let id = Some(id.trim_start_matches("urn:li:organization:")).filter(is_number)?;
                Some(format!("urn:li:organization:{id}"))
            }
            (Network::Facebook, [id] | ["facebook.com", id] | ["facebook.com", "people" | "pages", _, id]) => {
                let ids = query.split('&').filter_map(|pair| pair.strip_prefix("id="));
                ids.chain([*id]).find(is_number).map(str::to_owned)
            }
            (Network::X, [name] | ["x.com" | "twitter.com", name])
            | (Network::Threads, [name] | ["threads.net" | "threads.com", name])
            | (Network::Instagram, [name] | ["instagram.com", name])
            | (Network::TikTok, [name] | ["tiktok.com", name])
            | (Network::YouTube, [name] | ["youtube.com", name])
            | (Network::Telegram, [name] | ["t.me", name])
            | (Network::Reddit, [name] | ["u", name] | ["reddit.com", "u" | "user", name]) => {
                let name = name.trim_start_matches('@');
                // the network would end the handle there, and mention somebody else
                let stops: &[char] = match network {
                    Network::X | Network::Telegram => &['.', '-'],
                    Network::Reddit => &['.'],
                    Network::YouTube => &[],
                    _ => &['-'],
                };
                (is_word(name) && !name.contains(stops)).then(|| name.to_owned())
            }
            _ => None,
        }
    }
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
}

fn one_line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join(" ")
}

impl Body for Contact {
    const RIGHT: Right = Right::Content;

    fn checked(self) -> Result<Self, FieldError> {
        let name = field::required("name", one_line(&self.name).trim_start_matches('@'), Self::NAME_MAX)?;
        // as a plain name, it would mention somebody else
        if name.contains('@') {
            return Err(FieldError::new("name", Problem::Invalid));
        }
        let mut contact = Self { name, ..Self::default() };
        for (network, typed) in self.handles.into_iter().filter(|(_, typed)| !typed.trim().is_empty()) {
            let invalid = || FieldError::new(&format!("handles.{}", network.wire()), Problem::Invalid);
            contact.handles.insert(network, Self::parse_handle(network, &typed).ok_or_else(invalid)?);
        }
        for (network, typed) in self.names {
            let key = format!("names.{}", network.wire());
            let name = field::text(&key, &one_line(&typed), Self::NAME_MAX)?;
            if Style::of(network) != Style::Linked {
                return Err(FieldError::new(&key, Problem::Invalid));
            }
            if !name.is_empty() && contact.handles.contains_key(&network) {
                contact.names.insert(network, name);
            }
        }
        Ok(contact)
    }

    fn title(&self) -> String {
        self.name.clone()
    }
}
