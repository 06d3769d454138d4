//! Short links. A draft keeps the links as they were written, and beside them what each is sent as.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::account::Account;
use crate::network::Network;
use crate::post::{Content, Draft};
use crate::text::link;

/// Short links by the link that they lead to, UTM tags included. After a link or its tags change, it is sent in full again.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ShortLinks(pub BTreeMap<String, String>);

impl ShortLinks {
    /// Links in one draft.
    pub const MAX: usize = 100;

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// An entry that is anything but one link is ignored, so that it can't add words to a post.
    pub fn get(&self, long: &str) -> Option<&str> {
        self.0.get(long).map(String::as_str).filter(|short| is_link(short))
    }

    /// Brings what `mine` changed of `base` into `theirs`.
    pub(crate) fn merge(base: &Self, mine: &Self, theirs: &Self) -> Self {
        let kept = theirs.0.iter().filter(|(long, _)| mine.0.contains_key(*long) || !base.0.contains_key(*long));
        let changed = mine.0.iter().filter(|(long, short)| base.0.get(*long) != Some(short));
        Self(kept.chain(changed).map(|(long, short)| (long.clone(), short.clone())).collect())
    }

    pub(crate) fn shorten<'a>(&self, mut content: Cow<'a, Content>) -> Cow<'a, Content> {
        if self.is_empty() {
            return content;
        }
        let Content { parts, first_comment, .. } = content.to_mut();
        self.shorten_text(first_comment);
        for part in parts {
            self.shorten_text(&mut part.text);
            if let Some(card) = &mut part.card
                && let Some(short) = self.get(&card.url)
            {
                short.clone_into(&mut card.url);
            }
        }
        content
    }

    fn shorten_text(&self, text: &mut String) {
        let links = link::with_scheme(text).into_iter();
        let known: Vec<_> = links.filter_map(|link| Some((self.get(link.text)?, link.range))).collect();
        for (short, range) in known.into_iter().rev() {
            text.replace_range(range, short);
        }
    }
}

/// Whether `text` is exactly one link that starts with `http://` or `https://`.
pub fn is_link(text: &str) -> bool {
    link::with_scheme(text).first().is_some_and(|link| link.text == text)
}

impl Draft {
    /// `text` with its links as `network` gets them: tagged, then shortened.
    pub fn with_sent_links<'a>(&self, text: &'a str, network: Network) -> Cow<'a, str> {
        let mut text = self.link_tags.as_ref().map_or(Cow::Borrowed(text), |tags| tags.tagged_text(text, network));
        if !self.short_links.is_empty() {
            self.short_links.shorten_text(text.to_mut());
        }
        text
    }

    /// The links that its targets among `accounts` get, with their tags and before shortening.
    pub fn long_links(&self, accounts: &[Account]) -> BTreeSet<String> {
        let mut links = BTreeSet::new();
        for content in accounts.iter().filter_map(|account| self.tagged_for(account)) {
            for part in content.outgoing() {
                links.extend(link::with_scheme(part.text).iter().map(|link| link.text.to_owned()));
                links.extend(part.card.map(|card| card.url.clone()).filter(|url| is_link(url)));
            }
        }
        links
    }

    pub(crate) fn tagged_for(&self, account: &Account) -> Option<Cow<'_, Content>> {
        let content = self.content_for(account.id)?;
        Some(self.link_tags.as_ref().map_or(Cow::Borrowed(content), |tags| tags.tagged(content, account.network)))
    }
}
