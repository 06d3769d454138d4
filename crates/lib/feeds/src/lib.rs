//! Reads RSS, Atom and JSON feeds into plain-text items with stable keys.
//!
//! A feed is untrusted input. Every text that comes out is bounded and free of markup and invisible characters, and every link
//! is an absolute `http` or `https` URL. This crate does no I/O.

mod decode;
mod fingerprint;
mod footer;
mod item;
mod link;
#[cfg(test)]
mod tests;
mod text;
mod xml;

use feed_rs::parser::{Builder, ParseErrorKind, ParseFeedError};
use url::Url;

pub use fingerprint::{Fingerprint, Likeness};
pub use item::Item;
pub use link::{clean_link, normalise_link};
pub use text::{one_line, plain_text};

/// The largest feed that is read.
pub const BYTES_MAX: usize = 5 * 1024 * 1024;
/// A longer feed is cut to its newest items.
pub const ITEMS_MAX: usize = 500;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Feed {
    pub title: String,
    /// In the feed's order, without duplicates.
    pub items: Vec<Item>,
}

/// Why a document isn't a usable feed. Each displays as a sentence for the user.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum FeedError {
    #[error("The feed is larger than 5 MB.")]
    TooLarge,
    #[error("The server sent an empty document instead of a feed.")]
    Empty,
    #[error("This is a web page, not a feed.")]
    WebPage,
    #[error("This is a web page, not a feed. Its feed is at {feed}")]
    WebPageWithFeed { feed: String },
    #[error("This isn’t an RSS, Atom or JSON feed.")]
    NotAFeed,
    #[error("The feed’s elements are nested too deeply.")]
    TooDeep,
    #[error("The feed is broken: {detail}.")]
    Broken { detail: String },
}

/// Parses a response body. `content_type` may name its charset, and relative links are resolved against `url`.
///
/// # Errors
/// See [`FeedError`]. A feed without items is not an error; an error page is.
pub fn parse(body: &[u8], content_type: &str, url: &str) -> Result<Feed, FeedError> {
    if body.len() > BYTES_MAX {
        return Err(FeedError::TooLarge);
    }
    let base = Url::parse(url).ok();
    let decoded = decode::decode(body, content_type);
    let document = match decoded.trim_start().chars().next() {
        None => return Err(FeedError::Empty),
        Some('{') => decoded.trim_start().to_owned(),
        Some('<') => xml::prepare(decoded.trim_start(), base.as_ref())?,
        Some(_) => return Err(FeedError::NotAFeed),
    };
    // the default generator hashes the title or draws a random id, and neither identifies an item
    let parser = Builder::new().base_uri(base.as_ref()).id_generator(|_, _, _| String::new()).build();
    let feed = parser.parse(document.as_bytes()).map_err(|error| match error {
        ParseFeedError::ParseError(ParseErrorKind::NoFeedRoot) => FeedError::NotAFeed,
        ParseFeedError::JsonSerde(_) if !document.contains("jsonfeed.org") => FeedError::NotAFeed,
        other => FeedError::Broken { detail: one_line(&other.to_string(), 160) },
    })?;
    Ok(item::read(feed, base.as_ref()))
}
