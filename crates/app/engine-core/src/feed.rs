//! Fetches and parses a feed, for trends and automations.

use contract::{ApiError, Code};
use feeds::FeedError;
use locale::Language;
pub use networks::fetch::Validators;
use networks::fetch::{FetchError, Fetched, Get};
use trends::source::SourceError;

use crate::blocking::blocking;
use crate::engine::Engine;
use crate::texts::texts;

const ACCEPT: &str =
    "application/rss+xml, application/atom+xml, application/feed+json, application/xml;q=0.9, */*;q=0.5";

#[derive(Debug)]
pub enum FeedRead {
    Unchanged,
    Read { feed: feeds::Feed, validators: Validators },
}

#[derive(Debug)]
pub enum FeedFailure {
    Fetch(FetchError),
    /// The server answered, but not with a feed.
    Content(FeedError),
    /// The answer is of no use as a source of trends.
    Source(SourceError),
    /// A sentence in the user's language.
    Plugin(String),
    Unreadable,
    Sample,
}

impl FeedFailure {
    /// How long the server asked to be left alone. `now` is in seconds since 1970.
    pub fn retry_after_s(&self, now: i64) -> Option<u32> {
        let Self::Fetch(FetchError::RateLimited { until }) = self else { return None };
        u32::try_from(until.as_second() - now).ok()
    }

    pub fn sentence(&self, language: Language) -> String {
        let t = texts(language).feeds;
        match self {
            Self::Fetch(FetchError::BadUrl) => t.bad_url().into(),
            Self::Fetch(FetchError::Blocked(detail)) => t.blocked(detail),
            Self::Fetch(FetchError::Unreachable(detail)) => t.unreachable(detail),
            Self::Fetch(FetchError::TooLarge { megabytes }) => t.response_too_large(megabytes),
            Self::Fetch(FetchError::RateLimited { .. }) => t.rate_limited().into(),
            Self::Fetch(FetchError::NotFound(status)) => t.not_found(status),
            Self::Fetch(FetchError::Forbidden(status)) => t.forbidden(status),
            Self::Fetch(FetchError::Status(status)) => t.server_error(status),
            Self::Content(FeedError::TooLarge) => t.too_large().into(),
            Self::Content(FeedError::Empty) => t.empty().into(),
            Self::Content(FeedError::WebPage) => t.web_page().into(),
            Self::Content(FeedError::WebPageWithFeed { feed }) => t.web_page_with_feed(feed),
            Self::Content(FeedError::NotAFeed) => t.not_a_feed().into(),
            Self::Content(FeedError::TooDeep) => t.too_deep().into(),
            Self::Content(FeedError::Broken { detail }) => t.broken(detail),
            Self::Source(SourceError::Format) => t.wrong_format().into(),
            Self::Source(SourceError::NoCounts) => t.no_counts().into(),
            Self::Source(SourceError::NoDates) => t.no_dates().into(),
            Self::Plugin(sentence) => sentence.clone(),
            Self::Unreadable => t.unreadable().into(),
            Self::Sample => t.sample().into(),
        }
    }
}

impl From<FeedFailure> for ApiError {
    fn from(failure: FeedFailure) -> Self {
        Self::new(Code::Unreachable, failure.sentence(Language::English))
    }
}

impl Engine {
    /// Pass the validators of the last read, and the server may answer that nothing has changed.
    pub async fn read_feed(&self, url: &str, known: &Validators) -> Result<FeedRead, FeedFailure> {
        let fetched = self.fetch_document(url, ACCEPT, known, "").await?;
        let Fetched::Document { body, content_type, url, validators } = fetched else { return Ok(FeedRead::Unchanged) };
        let parsed = blocking(move || feeds::parse(&body, &content_type, &url)).await;
        let feed = parsed.map_err(|_| FeedFailure::Unreadable)?;
        let feed = feed.map_err(FeedFailure::Content)?;
        Ok(FeedRead::Read { feed, validators })
    }

    pub async fn fetch_document(
        &self,
        url: &str,
        accept: &str,
        known: &Validators,
        contact: &str,
    ) -> Result<Fetched, FeedFailure> {
        if self.sample {
            return Err(FeedFailure::Sample);
        }
        let now = self.now();
        let get = Get { url, accept, known, contact, max_bytes: feeds::BYTES_MAX, now };
        self.ports.networks.fetch(get).await.map_err(FeedFailure::Fetch)
    }
}
