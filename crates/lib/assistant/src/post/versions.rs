//! A post's version for each network, by rule.

use domain::network::Network;
use domain::text::{NetworkRules, Room, Rule, fix};

use super::{Assignment, sentences};
use crate::Target;
use crate::check::too_long;

/// What is usual on a network.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Custom {
    /// A link in the text can be clicked.
    pub links: bool,
    /// At most this many.
    pub hashtags: usize,
    /// Posts are found by their hashtags, so they get some even if the persona has no such habit.
    pub needs_hashtags: bool,
    /// Only the first line shows until the reader asks for more.
    folds: bool,
}

impl Custom {
    const PLAIN: Self = Self { links: true, hashtags: 2, needs_hashtags: false, folds: false };

    pub(crate) const fn of(network: Network) -> Self {
        match network {
            Network::Instagram | Network::TikTok => {
                Self { links: false, hashtags: 4, needs_hashtags: true, folds: true }
            }
            Network::LinkedIn => Self { hashtags: 3, folds: true, ..Self::PLAIN },
            Network::Threads => Self { hashtags: 1, ..Self::PLAIN },
            Network::Reddit | Network::Discord | Network::Telegram => Self { hashtags: 0, ..Self::PLAIN },
            _ => Self::PLAIN,
        }
    }
}

impl Assignment<'_> {
    /// The text that most networks get, with its link and hashtags, and the versions of the others.
    pub fn versions(&self, body: &str) -> (String, Vec<(Network, String)>) {
        let mut networks: Vec<Network> = self.rules.iter().map(|rules| rules.network()).collect();
        networks.sort_unstable();
        networks.dedup();
        let hashtags = self.style.hashtags_for(body, [&self.topic.source.title, &self.brief.style.name]);
        let version = |network| {
            let rules = self.rules.iter().copied().filter(|rules| rules.network() == network).collect();
            (network, self.version(body, &hashtags, Custom::of(network), rules))
        };
        let mut versions: Vec<(Network, String)> = networks.into_iter().map(version).collect();
        let count = |text: &&String| versions.iter().filter(|(_, other)| other == *text).count();
        let common = versions.iter().map(|(_, text)| text).rev().max_by_key(count).cloned();
        let text = common.unwrap_or_else(|| self.version(body, &hashtags, Custom::PLAIN, Vec::new()));
        versions.retain(|(_, version)| *version != text);
        (text, versions)
    }

    fn version(&self, body: &str, hashtags: &[String], custom: Custom, rules: Vec<NetworkRules<'_>>) -> String {
        let has_title = rules.iter().any(|rules| rules.row(Rule::TitleLength).is_some());
        let (headline, link) = (self.headline(), if custom.links { self.topic.source.link.as_str() } else { "" });
        let title = if has_title && body.lines().next() != Some(headline.as_str()) { headline.as_str() } else { "" };
        let assembled = |body: &str, hashtags: &[String]| {
            let body = if custom.folds { with_first_line(body) } else { body.to_owned() };
            let hashtags = hashtags.join(" ");
            let parts = [title, body.as_str(), link, hashtags.as_str()];
            parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("\n\n")
        };
        let target = Target { rules, network: None, number: 0 };
        let fits = |text: &String| too_long(&self.brief, &target, std::slice::from_ref(text)).is_empty();
        let body = sentences::fitted(body, |body| fits(&assembled(body, &[])));
        let most = if self.style.hashtags.unwrap_or(custom.needs_hashtags) { custom.hashtags } else { 0 };
        let fewer_and_fewer = (0..=most).rev().filter_map(|count| hashtags.get(..count));
        fewer_and_fewer.map(|hashtags| assembled(&body, hashtags)).find(fits).unwrap_or_else(|| {
            let (text, tags) = (assembled(&body, &[]), self.brief.link_tags.as_ref());
            let room =
                Room { rules: &target.rules, content_warning: "", tags, mentions: &[], images: &[], is_reply: false };
            fix::shorten(&text, room).unwrap_or(text)
        })
    }
}

/// Puts the first sentence in a paragraph of its own.
fn with_first_line(body: &str) -> String {
    match sentences::split(body).as_slice() {
        [first, rest @ ..] if !rest.is_empty() && !body.contains('\n') => {
            format!("{}\n\n{}", first.trim_end(), rest.concat())
        }
        _ => body.to_owned(),
    }
}
