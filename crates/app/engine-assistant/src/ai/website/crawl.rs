//! Reads a site's home page, and what it leads to.

use contract::ApiError;
use contract::facts::SourceProblem;
use contract::website::{ProposedFact, SkippedPage, WebsiteProblem};
use engine_core::blocking::blocking;
use engine_core::engine::Engine;
use futures::FutureExt as _;
use url::Url;
use website::links::{self, Link, Subject};
use website::{Manifest, Page, choice, page_state};

use super::fetch::{File, Visit, Wanted, together};
use crate::ai::jobs::Job;

/// With the home page.
const PAGES_MAX: usize = 10;
/// The pages that are left for links which the home page doesn't have.
const DEEPER_PAGES: usize = 2;
/// More pages that are looked at if their links don't say what they are about. They are kept only in place of others.
const SPARE_PAGES: usize = 8;
/// The pages that are named as unread.
const UNREAD_MAX: usize = 12;
const PDFS_MAX: usize = 3;
const STYLE_SHEETS_MAX: usize = 20;
/// The style sheets that are left for those which others import.
const IMPORTED_SHEETS: usize = 4;

/// A visit that reports its progress.
#[derive(Debug)]
pub(super) struct Reader<'a> {
    pub engine: &'a Engine,
    pub job: &'a Job<'a>,
    pub visit: Visit<'a>,
}

#[derive(Debug, Default)]
pub(super) struct Site {
    /// The home page first.
    pub pages: Vec<Page>,
    pub files: Vec<ProposedFact>,
    pub skipped: Vec<SkippedPage>,
    pub style_sheets: Vec<(Url, String)>,
    pub manifest: Manifest,
    pub feed: Option<Url>,
    /// The links that were followed.
    tried: Vec<Url>,
}

impl Site {
    /// Keeps the best pages, and names the others as skipped, with those that there was no room to read.
    fn choose_pages(&mut self) {
        let unread = links::worth_reading(&self.pages, &self.tried).into_iter().map(|link| link.url);
        let has_price = |line: &str| {
            line.contains(char::is_numeric)
                && meaning::values(line, None).iter().any(|found| found.value.kind() == meaning::Kind::Money)
        };
        let dropped = choice::keep_best(&mut self.pages, PAGES_MAX, &has_price);
        let left_out = dropped.into_iter().chain(unread).take(UNREAD_MAX);
        self.skipped.extend(left_out.map(|url| SkippedPage { url: url.into(), problem: WebsiteProblem::TooLarge }));
    }
}

enum Read {
    Page(Box<Page>),
    File(ProposedFact),
}

/// The most requests of [`Reader::site`], for the progress.
pub(super) const STEPS: usize = PAGES_MAX + SPARE_PAGES + PDFS_MAX + STYLE_SHEETS_MAX + 2;

impl<'a> Reader<'a> {
    /// Reads the home page. As a browser does, it tries HTTPS for `http`, and `www` for a name that doesn't answer.
    pub async fn open(engine: &'a Engine, job: &'a Job<'a>, typed: &Url) -> Result<(Self, Page), WebsiteProblem> {
        let mut url = typed.clone();
        loop {
            let reader = Self { engine, job, visit: Visit::new(engine, Some(&url))? };
            let problem = match reader.home(&url).await {
                Ok(home) => return Ok((reader, home)),
                Err(problem) => problem,
            };
            let bare = url.domain().filter(|name| name.contains('.') && !name.starts_with("www."));
            match (problem, bare.map(|name| format!("www.{name}"))) {
                (WebsiteProblem::NotAllowed, _) if url.scheme() == "http" => {
                    url.set_scheme("https").map_err(|()| problem)?
                }
                (WebsiteProblem::Unreachable, Some(name)) => url.set_host(Some(&name)).map_err(|_| problem)?,
                _ => return Err(problem),
            }
        }
    }

    pub async fn get(&self, url: &Url, wanted: Wanted) -> Result<File, WebsiteProblem> {
        self.job.report(|progress| progress.text = url.to_string());
        let file = self.visit.get(url, wanted).await;
        self.advance();
        file
    }

    pub fn advance(&self) {
        self.job.report(|progress| progress.done = (progress.done + 1).min(progress.total));
    }

    async fn home(&self, url: &Url) -> Result<Page, WebsiteProblem> {
        let page = self.page(url).await?;
        match page.refresh.as_ref().filter(|_| !page.has_text()) {
            Some(next) => self.page(next).await,
            None => Ok(page),
        }
    }

    async fn page(&self, url: &Url) -> Result<Page, WebsiteProblem> {
        let File { url, body, content_type } = self.get(url, Wanted::PAGE).await?;
        if !content_type.contains("html") && !facts::read::is_html(url.path(), &body) {
            return Err(WebsiteProblem::Empty);
        }
        let read = blocking(move || Page::read(&networks::page::decode(&body, &content_type), &url));
        read.await.map_err(|_| WebsiteProblem::Empty)
    }

    async fn read(&self, link: &Link) -> Result<Read, WebsiteProblem> {
        if !link.is_pdf {
            return Ok(Read::Page(Box::new(self.page(&link.url).await?)));
        }
        let File { body, content_type, .. } = self.get(&link.url, Wanted::PDF).await?;
        let (name, language) = (links::file_name(&link.url), self.engine.texts().language);
        let title = link.title();
        match blocking(move || crate::facts::import::extract(&name, &body, &content_type, language)).await {
            Ok(Ok(file)) if page_state::is_blank_form(&file.text) => Err(WebsiteProblem::Empty),
            Ok(Ok(file)) => Ok(Read::File(ProposedFact { title, text: file.text, url: link.url.to_string() })),
            Ok(Err(SourceProblem::TooLarge | SourceProblem::TooLong)) => Err(WebsiteProblem::TooLarge),
            _ => Err(WebsiteProblem::Empty),
        }
    }

    async fn follow(&self, chosen: Vec<Link>, site: &mut Site) {
        let reads = chosen.iter().map(|link| self.read(link).boxed()).collect();
        let results = together(reads).await;
        for (link, read) in chosen.into_iter().zip(results) {
            match read {
                Ok(Read::Page(page)) => {
                    // a link may redirect to a booking service, or to a page that was read
                    let is_own = site.pages.first().is_some_and(|home| links::is_same_site(&page.url, &home.url));
                    let is_new = site.pages.iter().all(|known| known.text != page.text);
                    site.pages.extend((is_own && is_new).then_some(*page));
                }
                Ok(Read::File(file)) => site.files.push(file),
                Err(problem) => site.skipped.push(SkippedPage { url: link.url.to_string(), problem }),
            }
            site.tried.push(link.url);
        }
    }

    pub async fn site(&self, home: Page) -> Result<Site, ApiError> {
        let manifest = home.manifest.clone();
        let mut site = Site { pages: vec![home], ..Site::default() };
        let mut pages = 1;
        let mut pdfs = 0;
        // the last round is for the files that the second round's pages link to
        for pages_max in [PAGES_MAX - DEEPER_PAGES, PAGES_MAX, 0] {
            let mut chosen = links::worth_reading(&site.pages, &site.tried);
            chosen.retain(|link| {
                let (count, most) = if link.is_pdf { (&mut pdfs, PDFS_MAX) } else { (&mut pages, pages_max) };
                let fits = *count < most;
                *count += usize::from(fits);
                fits
            });
            self.follow(chosen, &mut site).await;
        }
        if choice::has_guess(&site.pages) {
            let unread = links::worth_reading(&site.pages, &site.tried).into_iter();
            let spare =
                unread.filter(|link| !link.is_pdf && link.subject == Subject::Other).take(SPARE_PAGES).collect();
            self.follow(spare, &mut site).await;
        }
        let mut site = blocking(move || {
            site.choose_pages();
            site
        })
        .await?;
        site.style_sheets = self.style_sheets(&site.pages).await;
        if let Some(url) = manifest
            && let Ok(file) = self.get(&url, Wanted::TEXT).await
        {
            site.manifest = Manifest::read(&file.body, &file.url);
        }
        let feed = site.pages.iter().find_map(|page| page.feeds.first()).cloned();
        if let Some(url) = feed {
            site.feed = self.feed(&url).await;
        }
        Ok(site)
    }

    /// One that can't be loaded is empty.
    pub async fn style_sheets(&self, pages: &[Page]) -> Vec<(Url, String)> {
        let mut sheets = Vec::new();
        for most in [STYLE_SHEETS_MAX - IMPORTED_SHEETS, STYLE_SHEETS_MAX] {
            let mut urls = website::site::style_sheets(pages, &sheets);
            urls.truncate(most - sheets.len());
            let files = together(urls.iter().map(|url| self.get(url, Wanted::TEXT).boxed()).collect()).await;
            let texts = files.into_iter().map(|file| file.map(|file| String::from_utf8_lossy(&file.body).into_owned()));
            sheets.extend(urls.into_iter().zip(texts.map(Result::unwrap_or_default)));
        }
        sheets
    }

    /// Where the feed is, if it has articles.
    async fn feed(&self, url: &Url) -> Option<Url> {
        let File { url, body, content_type } = self.get(url, Wanted::PAGE).await.ok()?;
        let has_items = move || {
            let feed = feeds::parse(&body, &content_type, url.as_str()).ok()?;
            (!feed.items.is_empty()).then_some(url)
        };
        blocking(has_items).await.ok()?
    }
}
