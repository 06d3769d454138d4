//! The trait for reading other people's public posts: searches, and competitors' accounts.

use async_trait::async_trait;
use domain::metrics::PostReading;
use jiff::Timestamp;

use crate::credential::Credential;
use crate::error::CallError;
use crate::reader::{Page, Read};

#[async_trait]
pub trait Listener: Send + Sync {
    /// One page of the newest public posts that match.
    ///
    /// # Errors
    /// See [`CallError`]. A login that may not search is `SignInRefused`.
    async fn search(&self, credential: &Credential, query: &str, now: Timestamp) -> Result<Read<Found>, CallError>;

    /// # Errors
    /// See [`CallError`]. An unknown account is `Refused` with 400 or 404, and one that needs a login is `SignInRefused`.
    async fn public_profile(&self, of: PublicAccount<'_>, now: Timestamp) -> Result<Read<PublicProfile>, CallError>;

    /// One page of an account's public posts, newest first, without replies and reposts.
    ///
    /// # Errors
    /// See [`CallError`].
    async fn public_posts(
        &self,
        of: PublicAccount<'_>,
        remote_id: &str,
        cursor: Option<&str>,
        now: Timestamp,
    ) -> Result<Read<Page>, CallError>;
}

#[derive(Debug, Clone, Copy)]
pub struct PublicAccount<'a> {
    /// On Mastodon, `name@server`.
    pub handle: &'a str,
    /// One of the user's own logins. It is only ever sent to its own server.
    pub credential: Option<&'a Credential>,
}

#[derive(Debug, Clone)]
pub struct PublicProfile {
    pub remote_id: String,
    pub name: String,
    pub followers: Option<u64>,
}

#[derive(Debug, Clone, Default)]
pub struct Found {
    pub posts: Vec<FoundPost>,
    /// The login may not search text, so only the query's hashtag was read.
    pub hashtag_only: bool,
}

#[derive(Debug, Clone)]
pub struct FoundPost {
    /// Without a leading `@`. On Mastodon, `name@server`.
    pub handle: String,
    pub name: String,
    pub post: PostReading,
}
