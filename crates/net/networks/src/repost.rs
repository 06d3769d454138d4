//! Shares an existing post from an account: a repost on Bluesky, X and Threads, a boost on Mastodon, a reshare on LinkedIn.

use async_trait::async_trait;
use domain::job::{Lookup, Outcome, Remote};
use domain::network::Network;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use url::Url;

use crate::credential::{Credential, Unreadable};
use crate::error::{CallError, TakeDownError};
use crate::link::{LinkError, PostLink};

#[async_trait]
pub trait Reposter: Send + Sync {
    /// Finds the post as the account's own server knows it. Changes nothing.
    ///
    /// # Errors
    /// See [`RepostError`].
    async fn find_original(
        &self,
        credential: &Credential,
        post: &Subject,
        now: Timestamp,
    ) -> Result<Remote, RepostError>;

    /// Sends the request once. [`Outcome::Published`] names the repost, with the original's link.
    async fn send_repost(&self, credential: &Credential, repost: &FrozenRepost, now: Timestamp) -> Outcome;

    /// Whether a repost whose answer was lost is there.
    ///
    /// # Errors
    /// See [`CallError`].
    async fn look_up_repost(
        &self,
        credential: &Credential,
        repost: &FrozenRepost,
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<Lookup, CallError>;

    /// Removes the repost, never the original. One that is gone counts as removed.
    ///
    /// # Errors
    /// See [`TakeDownError`].
    async fn undo_repost(&self, credential: &Credential, repost: &Remote, now: Timestamp) -> Result<(), TakeDownError>;
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum RepostError {
    #[error("the post was deleted, or this account can't see it")]
    NotFound,
    #[error("the post isn't public")]
    NotPublic,
    #[error("this account has already reposted it")]
    AlreadyReposted,
    /// The login is older than a permission that reposts need.
    #[error("this login isn't allowed to repost")]
    NotPermitted,
    #[error(transparent)]
    Call(#[from] CallError),
}

impl From<Unreadable> for RepostError {
    fn from(unreadable: Unreadable) -> Self {
        Self::Call(unreadable.into())
    }
}

/// The post to repost, as its link names it. The link is never fetched.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Subject {
    /// Without a query or a fragment, which only track who shared it.
    pub url: Url,
    pub(crate) author: String,
    pub(crate) id: String,
    /// Mastodon and Threads: the server on which `id` is valid, if `id` isn't from the link.
    pub(crate) server: Option<String>,
}

impl Subject {
    /// # Errors
    /// [`LinkError::Opaque`] for a link from which the network's API can't find the post.
    pub fn of_link(network: Network, link: &str) -> Result<Self, LinkError> {
        let PostLink { mut url, owner, id } = PostLink::parse(network, link)?;
        // LinkedIn reshares only `share` and `ugcPost`, and has no way to ask which of them an activity is
        if network == Network::LinkedIn && !["urn:li:share:", "urn:li:ugcPost:"].iter().any(|kind| id.starts_with(kind))
        {
            return Err(LinkError::Opaque);
        }
        if !url.username().is_empty() || url.password().is_some() {
            return Err(LinkError::NotAPost);
        }
        // any site can have such a path, and show an approver something else there
        if network == Network::Bluesky {
            url =
                Url::parse(&format!("https://bsky.app/profile/{owner}/post/{id}")).map_err(|_| LinkError::NotAPost)?;
        }
        url.set_query(None);
        url.set_fragment(None);
        Ok(Self { url, author: owner, id, server: None })
    }

    /// Reads a link to a post on any network that has reposts.
    ///
    /// # Errors
    /// As [`Subject::of_link`].
    pub fn of_any_link(link: &str) -> (Option<Network>, Result<Self, LinkError>) {
        // Mastodon can be on any host, and Threads and TikTok have paths like its own
        let others = Network::ALL.into_iter().filter(|network| *network != Network::Mastodon);
        for network in others.chain([Network::Mastodon]) {
            match Self::of_link(network, link) {
                Err(LinkError::NotAPost) => {}
                read => return (Some(network), read),
            }
        }
        (None, Err(LinkError::NotAPost))
    }

    /// A post that was published from an account on `server`. If that happened manually or through a service, only its link is known.
    ///
    /// # Errors
    /// Sendoff doesn't know which post it is.
    pub fn of_remote(network: Network, server: &str, remote: &Remote) -> Result<Self, LinkError> {
        let is_direct = !remote.id.is_empty() && domain::publishing_service::Service::of_id(&remote.id).is_none();
        if matches!(network, Network::Mastodon | Network::Threads) && is_direct {
            let url = Url::parse(&remote.url).map_err(|_| LinkError::NotAPost)?;
            return Ok(Self { url, author: String::new(), id: remote.id.clone(), server: Some(server.to_owned()) });
        }
        Self::of_link(network, &remote.url)
    }
}

/// A repost's request as it is stored and synced. It holds no secret, and shares no field with a request that creates a post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FrozenRepost {
    /// From [`Reposter::find_original`].
    pub reposts: Remote,
    /// Bluesky's record key.
    pub repost_key: String,
    pub reposted_at: Timestamp,
}

/// Starts the id of a repost that the network undoes by the original's id, so that nothing takes it for the original.
const PREFIX: &str = "repost:";

impl FrozenRepost {
    /// Older versions refuse to take down what has this `cid`.
    pub(crate) fn without_own_id(&self) -> Remote {
        let Remote { id, url, .. } = &self.reposts;
        Remote { id: format!("{PREFIX}{id}"), url: url.clone(), cid: Remote::REPLY_ONLY.to_owned() }
    }
}

/// The inverse of [`FrozenRepost::without_own_id`].
pub(crate) fn original_id(repost: &Remote) -> Result<&str, TakeDownError> {
    repost.id.strip_prefix(PREFIX).ok_or(TakeDownError::NotIdentified)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_names_its_network() {
        for (link, network, id) in [
            ("bsky.app/profile/ada.test/post/3jz?ref=1", Some(Network::Bluesky), Ok("3jz")),
            ("https://social.example/@ada/113#x", Some(Network::Mastodon), Ok("113")),
            ("https://twitter.com/ada/status/34?s=20", Some(Network::X), Ok("34")),
            ("https://www.linkedin.com/posts/ada_rye-ugcPost-71-Ab", Some(Network::LinkedIn), Ok("urn:li:ugcPost:71")),
            ("https://www.linkedin.com/posts/ada_rye-activity-71-Ab", Some(Network::LinkedIn), Err(LinkError::Opaque)),
            ("https://www.threads.com/@ada/post/Cx", Some(Network::Threads), Ok("Cx")),
            ("https://x.com@social.example/@ada/113", None, Err(LinkError::NotAPost)),
            ("https://example.org/bread", None, Err(LinkError::NotAPost)),
        ] {
            let (found, subject) = Subject::of_any_link(link);
            assert!(subject.iter().all(|subject| subject.url.query().or(subject.url.fragment()).is_none()), "{link}");
            assert_eq!((found, subject.map(|subject| subject.id)), (network, id.map(str::to_owned)), "{link}");
        }
    }
}
