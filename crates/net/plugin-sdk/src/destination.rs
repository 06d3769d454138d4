//! A place to publish to.

use serde::{Deserialize, Serialize};

use crate::{Context, Error, Request, Response, Result, Values};

/// A destination never publishes by itself. It returns the request, and Sendoff sends it once, when the post is due and approved.
pub trait Destination {
    /// Tests the login and lists the accounts that it can post as. If there are several, the user chooses.
    fn connect(context: &Context) -> Result<Vec<Account>>;

    /// Uploads the media and returns the request that publishes the post, unsent. It may run more than once for a post.
    fn prepare(context: &Context, post: &Post) -> Result<Request>;

    /// Reads the response to that request. It may make GET requests, for example for the post's link.
    /// Return [`Error::Refused`] only if it is certain that nothing was published.
    fn published(context: &Context, sent: &Sent, response: &Response) -> Result<Remote>;

    /// After a lost response: every post that the request may have created. Required for `delivery = "read_back"`.
    fn look_up(_context: &Context, _sent: &Sent) -> Result<Vec<Remote>> {
        Err(Error::Unsupported)
    }

    /// Removes a post. One that is already gone counts as removed.
    fn take_down(_context: &Context, _post: &Remote) -> Result<()> {
        Err(Error::Unsupported)
    }

    /// The values of a `choice` field for which the manifest lists none.
    fn choices(_context: &Context, _field: &str) -> Result<Vec<Choice>> {
        Err(Error::Unsupported)
    }

    /// One page of the account's posts, newest first. `cursor` is the previous page's [`Figures::next`].
    fn figures(_context: &Context, _cursor: Option<&str>) -> Result<Figures> {
        Err(Error::Unsupported)
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Account {
    /// Unique on the site, and the same each time.
    pub id: String,
    pub handle: String,
    pub name: String,
    pub url: String,
    /// Stored with the login and passed back as [`Context::data`].
    pub data: Values,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Post {
    /// The same for every attempt at this delivery. Use it if the service takes an idempotency key.
    pub key: String,
    pub text: String,
    /// The values of the manifest's fields, such as `title`.
    pub fields: Values,
    pub media: Vec<Media>,
    /// A language code, or empty.
    pub language: String,
    /// In a thread: its first post.
    pub root: Option<Remote>,
    /// In a thread: the post before this one.
    pub parent: Option<Remote>,
}

/// An image or a video. Its bytes stay outside the plug-in.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Media {
    pub handle: usize,
    pub file_name: String,
    /// Such as `image/png`.
    pub mime: String,
    pub bytes: u64,
    pub width: u32,
    pub height: u32,
    pub alt: String,
    /// Where the service can download it, with `media = "public_url"`.
    pub public_url: String,
}

/// A published post.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remote {
    pub id: String,
    #[serde(default)]
    pub url: String,
}

/// A publishing request that may have arrived.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sent {
    pub request: Request,
    /// [`Post::key`]. Empty when Sendoff checks whether another delivery could have made the same post.
    pub key: String,
    /// When it was sent, in Unix seconds by the user's clock.
    pub at: i64,
}

impl Sent {
    /// The earliest time that the service can have given the post, if the clocks differ by up to five minutes.
    pub fn earliest(&self) -> i64 {
        self.at - 300
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    pub value: String,
    pub label: String,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Figures {
    pub followers: Option<u64>,
    pub posts: Vec<PostFigures>,
    pub next: Option<String>,
}

/// Leave out the counts that the service doesn't give.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PostFigures {
    pub remote: Remote,
    /// When it was published, in Unix seconds.
    pub at: i64,
    pub text: String,
    pub views: Option<u64>,
    pub likes: Option<u64>,
    pub replies: Option<u64>,
    pub reposts: Option<u64>,
    pub clicks: Option<u64>,
}
