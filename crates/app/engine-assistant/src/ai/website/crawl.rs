//! Reads a site's home page, and what it leads to.

use std::collections::HashSet;

use contract::ApiError;
use contract::facts::SourceProblem;
use contract::website::{ProposedFact, SkippedPage, WebsiteProblem};
use domain::document::website_reading::{UnreadPage, UnreadReason};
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
/// The pages that are named as not chosen.
const NOT_CHOSEN_MAX: usize = 40;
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
    pub passed_over: Vec<UnreadPage>,
    pub style_sheets: Vec<(Url, String)>,
    pub manifest: Manifest,
    pub feed: Option<Url>,
    /// The links that were followed.
    tried: Vec<Url>,
    /// What the user asked for. It is read whatever Sendoff would choose.
    wanted: Vec<Url>,
}

impl Site {
    /// Applies the style sheets, and drops repeated text and translated pages. Blocks.
    pub fn refine(&mut self) {
        let mut dropped: Vec<Url> = self.pages.iter().map(|page| page.url.clone()).collect();
        let detect = |text: &str| networks::language::detect(text).map(|language| language.to_string());
        website::site::refine(&mut self.pages, &std::mem::take(&mut self.style_sheets), &detect);
        dropped.retain(|url| self.pages.iter().all(|page| page.url != *url));
        for url in &dropped {
            self.pass_over(url, UnreadReason::OtherLanguage);
        }
    }

    fn pass_over(&mut self, url: &Url, reason: UnreadReason) {
        self.passed_over.push(UnreadPage { url: url.to_string(), reason });
    }

    fn is_wanted(&self, url: &Url) -> bool {
        let identity = links::identity(url);
        self.wanted.iter().any(|wanted| links::identity(wanted) == identity)
    }

    /// Keeps the best pages, and names the others, with those that there was no room to read.
    fn choose_pages(&mut self) {
        let unread = links::worth_reading(&self.pages, &self.tried).into_iter().map(|link| link.url);
        let has_price = |line: &str| {
            line.contains(char::is_numeric)
                && meaning::values(line, None).iter().any(|found| found.value.kind() == meaning::Kind::Money)
        };
        let mut others = choice::keep_best(&mut self.pages, PAGES_MAX, &has_price);
        others.extend(unread);
        others.retain(|url| !self.is_wanted(url));
        for url in others.iter().take(NOT_CHOSEN_MAX) {
            self.pass_over(url, UnreadReason::NotChosen);
        }
    }

    /// The wanted pages that have neither been kept nor failed.
    fn missing(&self) -> Vec<Link> {
        let pages = self.pages.iter().map(|page| page.url.as_str());
        let files = self.files.iter().map(|file| file.url.as_str());
        let skipped = self.skipped.iter().map(|page| page.url.as_str());
        let passed_over = self.passed_over.iter().map(|page| page.url.as_str());
        let settled = pages.chain(files).chain(skipped).chain(passed_over).filter_map(|url| Url::parse(url).ok());
        let mut seen: HashSet<String> = settled.map(|url| links::identity(&url)).collect();
        let missing = self.wanted.iter().filter(|url| seen.insert(links::identity(url)));
        missing.map(|url| choice::link_to(url, &self.pages)).collect()
    }
}

enum Read {
    Page(Box<Page>),
    File(ProposedFact),
    Form(ProposedFact),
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
            Ok(Ok(file)) => {
                let fact = ProposedFact { title, text: file.text, url: link.url.to_string() };
                Ok(if page_state::is_blank_form(&fact.text) { Read::Form(fact) } else { Read::File(fact) })
            }
            Ok(Err(SourceProblem::TooLarge | SourceProblem::TooLong)) => Err(WebsiteProblem::TooLarge),
            _ => Err(WebsiteProblem::Empty),
        }
    }

    async fn follow(&self, chosen: Vec<Link>, site: &mut Site) {
        let reads = chosen.iter().map(|link| self.read(link).boxed()).collect();
        let results = together(reads).await;
        for (link, read) in chosen.into_iter().zip(results) {
            match read {
                Ok(Read::Page(page)) if page_state::is_blank_form(&page.text) && !site.is_wanted(&link.url) => {
                    site.pass_over(&link.url, UnreadReason::BlankForm);
                }
                Ok(Read::Page(page)) => {
                    // a link may redirect to a booking service, or to a page that was read
                    let is_own = site.pages.first().is_some_and(|home| links::is_same_site(&page.url, &home.url));
                    let is_new = site.pages.iter().all(|known| known.text != page.text);
                    if is_own && is_new {
                        site.pages.push(*page);
                    } else if site.is_wanted(&link.url) {
                        site.pass_over(&link.url, UnreadReason::NoText);
                    }
                }
                Ok(Read::Form(_)) if !site.is_wanted(&link.url) => site.pass_over(&link.url, UnreadReason::BlankForm),
                Ok(Read::File(file) | Read::Form(file)) => site.files.push(file),
                Err(problem) => site.skipped.push(SkippedPage { url: link.url.to_string(), problem }),
            }
            site.tried.push(link.url);
        }
    }

    /// The `wanted` pages that aren't chosen anyway come last, so that they change little in the others' text.
    pub async fn site(&self, home: Page, wanted: Vec<Url>) -> Result<Site, ApiError> {
        let manifest = home.manifest.clone();
        let mut site = Site { pages: vec![home], wanted, ..Site::default() };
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
        self.follow(site.missing(), &mut site).await;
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
