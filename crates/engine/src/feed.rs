//! Fetches and parses a feed, for trends and automations.

use contract::{ApiError, Code};
use feeds::FeedError;
use jiff::Timestamp;
pub(crate) use networks::fetch::Validators;
use networks::fetch::{FetchError, Fetched, Get};

use crate::engine::Engine;

const ACCEPT: &str =
    "application/rss+xml, application/atom+xml, application/feed+json, application/xml;q=0.9, */*;q=0.5";

#[derive(Debug)]
pub(crate) enum FeedRead {
    Unchanged,
    Read { feed: feeds::Feed, validators: Validators },
}

#[derive(Debug, Clone)]
pub(crate) struct FeedFailure {
    pub sentence: String,
    /// The same in German, without technical details.
    pub german: &'static str,
    /// How long the server asked to be left alone.
    pub retry_after_s: Option<u32>,
    /// The server answered, but not with a feed.
    pub content: Option<FeedError>,
}

impl FeedFailure {
    pub(crate) fn new(sentence: impl ToString) -> Self {
        Self {
            sentence: sentence.to_string(),
            german: "Die Antwort ließ sich nicht lesen.",
            retry_after_s: None,
            content: None,
        }
    }

    fn of_feed(error: &FeedError) -> Self {
        let german = match error {
            FeedError::TooLarge => "Der Feed ist größer als 5 MB.",
            FeedError::Empty => "Der Server hat statt eines Feeds ein leeres Dokument gesendet.",
            FeedError::WebPage | FeedError::WebPageWithFeed { .. } => "Das ist eine Webseite, kein Feed.",
            FeedError::NotAFeed => "Das ist kein RSS-, Atom- oder JSON-Feed.",
            FeedError::TooDeep | FeedError::Broken { .. } => "Der Feed ist fehlerhaft.",
        };
        Self { german, content: Some(error.clone()), ..Self::new(error) }
    }

    fn of_fetch(error: &FetchError, now: Timestamp) -> Self {
        let german = match error {
            FetchError::BadUrl => "Geben Sie eine vollständige URL ein, die mit https:// beginnt.",
            FetchError::Blocked(_) => {
                "Sendoff verbindet sich nicht mit diesem Server. Ihren eigenen Server können Sie in den Einstellungen erlauben."
            }
            FetchError::Unreachable(_) => "Der Server war nicht erreichbar.",
            FetchError::TooLarge { .. } => "Die Antwort ist größer als 5 MB.",
            FetchError::RateLimited { .. } => "Der Server bittet um eine Pause vor der nächsten Abfrage.",
            FetchError::NotFound(_) => "Unter dieser URL hat der Server nichts.",
            FetchError::Forbidden(_) => "Der Server erlaubt keinen Zugriff ohne Anmeldung.",
            FetchError::Status(_) => "Der Server hat mit einem Fehler geantwortet.",
        };
        let retry_after_s = match error {
            FetchError::RateLimited { until } => u32::try_from(until.duration_since(now).as_secs()).ok(),
            _ => None,
        };
        Self { sentence: error.to_string(), german, retry_after_s, content: None }
    }
}

impl From<FeedFailure> for ApiError {
    fn from(failure: FeedFailure) -> Self {
        Self::new(Code::Unreachable, failure.sentence)
    }
}

impl Engine {
    /// Pass the validators of the last read, and the server may answer that nothing has changed.
    pub(crate) async fn read_feed(&self, url: &str, known: &Validators) -> Result<FeedRead, FeedFailure> {
        let fetched = self.fetch_document(url, ACCEPT, known, "").await?;
        let Fetched::Document { body, content_type, url, validators } = fetched else { return Ok(FeedRead::Unchanged) };
        let parsed = tokio::task::spawn_blocking(move || feeds::parse(&body, &content_type, &url)).await;
        let feed = parsed.map_err(|_| FeedFailure::new("The feed couldn’t be read."))?;
        let feed = feed.map_err(|error| FeedFailure::of_feed(&error))?;
        Ok(FeedRead::Read { feed, validators })
    }

    pub(crate) async fn fetch_document(
        &self,
        url: &str,
        accept: &str,
        known: &Validators,
        contact: &str,
    ) -> Result<Fetched, FeedFailure> {
        if self.sample {
            return Err(FeedFailure::new("The sample workspace doesn’t connect to the internet."));
        }
        let now = self.now();
        let get = Get { url, accept, known, contact, max_bytes: feeds::BYTES_MAX, now };
        self.ports.networks.fetch(get).await.map_err(|error| FeedFailure::of_fetch(&error, now))
    }
}
