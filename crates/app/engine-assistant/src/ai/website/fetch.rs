//! The requests of one visit to a site: within a budget of bytes and time, and as `robots.txt` allows.

use std::collections::HashMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use contract::website::WebsiteProblem;
use engine_core::engine::Engine;
use futures::StreamExt as _;
use futures::future::BoxFuture;
use networks::Egress;
use networks::fetch::{FetchError, GetOnce, Hop, fetch_once};
use tokio::sync::OnceCell;
use url::{Origin, Url};
use website::Robots;

const MEGABYTE: usize = 1024 * 1024;
const VISIT_BYTES: usize = 80 * MEGABYTE;
const VISIT_TIME: Duration = Duration::from_secs(60);
const REQUEST_TIME: Duration = Duration::from_secs(15);
/// RFC 9309 asks for at least five.
const REDIRECTS_MAX: usize = 5;
/// Fewer than a browser opens to one server.
pub(super) const AT_ONCE: usize = 4;

/// What is asked for, and how large it may be.
#[derive(Debug, Clone, Copy)]
pub(super) struct Wanted(&'static str, usize);

impl Wanted {
    pub const PAGE: Self = Self("text/html,application/xhtml+xml,*/*;q=0.8", 5 * MEGABYTE);
    pub const PDF: Self = Self("application/pdf,*/*;q=0.8", 20 * MEGABYTE);
    /// Image hosts answer with AVIF if they may.
    pub const IMAGE: Self = Self("image/jpeg,image/png,image/webp;q=0.8,image/svg+xml;q=0.5", 10 * MEGABYTE);
    pub const TEXT: Self = Self("*/*", 2 * MEGABYTE);
}

#[derive(Debug)]
pub(super) struct File {
    /// After redirects.
    pub url: Url,
    pub body: Vec<u8>,
    pub content_type: String,
}

type Rules = Arc<OnceCell<Result<Robots, WebsiteProblem>>>;

#[derive(Debug)]
pub(super) struct Visit<'a> {
    egress: &'a Egress,
    /// That of the URL which the user gave. Only it may be a private server, so no page can lead to another one.
    trusted: Option<Origin>,
    robots: Mutex<HashMap<Origin, Rules>>,
    bytes: AtomicUsize,
    deadline: Instant,
}

impl<'a> Visit<'a> {
    pub fn new(engine: &'a Engine, start: Option<&Url>) -> Result<Self, WebsiteProblem> {
        if engine.sample {
            return Err(WebsiteProblem::Sample);
        }
        Ok(Self {
            egress: engine.ports.networks.egress().ok_or(WebsiteProblem::Unreachable)?,
            trusted: start.map(Url::origin),
            robots: Mutex::default(),
            bytes: AtomicUsize::new(0),
            deadline: Instant::now() + VISIT_TIME,
        })
    }

    #[boxed::boxed]
    pub async fn get(&self, url: &Url, wanted: Wanted) -> Result<File, WebsiteProblem> {
        let mut url = url.clone();
        for _ in 0..=REDIRECTS_MAX {
            url = self.secured(url);
            self.check_robots(&url).await?;
            match self.request(&url, wanted).await.map_err(|error| problem(&error))? {
                Hop::Redirect(next) => {
                    url = website::links::resolve(next.as_str(), None).ok_or(WebsiteProblem::NotAllowed)?
                }
                Hop::Document { body, content_type } => return Ok(File { url, body, content_type }),
            }
        }
        Err(WebsiteProblem::Unreachable)
    }

    fn is_trusted(&self, url: &Url) -> bool {
        self.trusted.as_ref() == Some(&url.origin())
    }

    /// Many sites still link to themselves with `http`, which only a private server may use.
    fn secured(&self, mut url: Url) -> Url {
        if url.scheme() == "http" && !self.is_trusted(&url) {
            let _ = url.set_scheme("https");
        }
        url
    }

    async fn request(&self, url: &Url, Wanted(accept, most): Wanted) -> Result<Hop, FetchError> {
        let timeout = self.deadline.saturating_duration_since(Instant::now()).min(REQUEST_TIME);
        let max_bytes = VISIT_BYTES.saturating_sub(self.bytes.load(Ordering::Relaxed)).min(most);
        if timeout.is_zero() || max_bytes == 0 {
            return Err(FetchError::Unreachable("the visit has reached its limit".to_owned()));
        }
        let hop =
            fetch_once(self.egress, GetOnce { url, accept, max_bytes, timeout, is_trusted: self.is_trusted(url) })
                .await;
        let read = match &hop {
            Ok(Hop::Document { body, .. }) => body.len(),
            Err(FetchError::TooLarge { .. }) => max_bytes,
            _ => 0,
        };
        self.bytes.fetch_add(read, Ordering::Relaxed);
        hop
    }

    async fn check_robots(&self, url: &Url) -> Result<(), WebsiteProblem> {
        let rules =
            Arc::clone(self.robots.lock().unwrap_or_else(PoisonError::into_inner).entry(url.origin()).or_default());
        match rules.get_or_init(|| self.read_robots(url)).await {
            Ok(robots) if robots.allows(url) => Ok(()),
            Ok(_) => Err(WebsiteProblem::Robots),
            Err(problem) => Err(*problem),
        }
    }

    /// A missing file allows everything, and a server's failure nothing (RFC 9309 section 2.3.1).
    async fn read_robots(&self, site: &Url) -> Result<Robots, WebsiteProblem> {
        let mut url = site.join("/robots.txt").map_err(|_| WebsiteProblem::BadUrl)?;
        for _ in 0..=REDIRECTS_MAX {
            match self.request(&url, Wanted::TEXT).await {
                Ok(Hop::Redirect(next)) => url = self.secured(next),
                Ok(Hop::Document { body, .. }) => return Ok(Robots::parse(&body)),
                Err(FetchError::NotFound(_) | FetchError::Forbidden(_)) => break,
                Err(FetchError::Status(status)) if status < 500 && status != 429 => break,
                Err(error) => return Err(problem(&error)),
            }
        }
        Ok(Robots::default())
    }
}

fn problem(error: &FetchError) -> WebsiteProblem {
    match error {
        FetchError::BadUrl => WebsiteProblem::BadUrl,
        FetchError::Blocked(_) => WebsiteProblem::NotAllowed,
        FetchError::TooLarge { .. } => WebsiteProblem::TooLarge,
        FetchError::NotFound(_) => WebsiteProblem::NotFound,
        FetchError::Forbidden(_) | FetchError::RateLimited { .. } | FetchError::Status(406 | 429 | 451) => {
            WebsiteProblem::Blocked
        }
        FetchError::Unreachable(_) | FetchError::Status(_) => WebsiteProblem::Unreachable,
    }
}

/// Runs a few at a time, and keeps their order.
pub(super) fn together<'a, T: Send + 'a>(work: Vec<BoxFuture<'a, T>>) -> BoxFuture<'a, Vec<T>> {
    Box::pin(futures::stream::iter(work).buffered(AT_ONCE).collect::<Vec<T>>())
}
