//! The new articles of the persona's feed. Most feeds have only a summary, so each article's page is read too.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use assistant::by_rules::piece::Piece;
use assistant::shortened;
use assistant::topics::Candidate;
use contract::assistant::Source;
use contract::week_plan::{Topic, TopicKind};
use domain::job::plus;
use domain::post::Draft;
use engine_assistant::ai::website::page_text;
use engine_core::blocking::blocking;
use engine_core::feed::{FeedRead, Validators};
use futures::future::join_all;
use jiff::Timestamp;

use super::sources::to_write;
use super::{DAY_S, Planner};

const ARTICLE_AGE_S: i64 = 30 * DAY_S;
const ARTICLES_MAX: usize = 5;
/// The plan doesn't wait longer for a feed, or for its articles.
const FEED_WAIT: Duration = Duration::from_secs(4);
/// The window asks for the brief after every change, so a page is remembered for this long.
const REMEMBERED_S: i64 = 15 * 60;
/// Characters of an article. The brief has room for no more.
const TEXT_MAX: usize = 24_000;

#[derive(Debug)]
struct Page {
    read_at: Timestamp,
    /// Empty if it couldn't be read.
    text: String,
    /// Its first passage, for a summary that is cut off.
    passage: Option<String>,
}

/// By link.
#[derive(Debug, Default)]
struct Pages(Mutex<HashMap<String, Page>>);

impl Planner {
    fn pages(&self) -> MutexGuard<'_, HashMap<String, Page>> {
        self.call.engine.state::<Pages>().0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Newest first. A feed that can't be read leaves the plan to the other sources.
    pub(super) async fn articles(&self) -> Vec<Candidate> {
        let (engine, known) = (&*self.call.engine, Validators::default());
        if self.website.feed.is_empty() {
            return Vec::new();
        }
        let read = tokio::select! {
            read = Box::pin(engine.read_feed(&self.website.feed, &known)) => read.ok(),
            () = engine.ports.clock.sleep(FEED_WAIT) => None,
        };
        let Some(FeedRead::Read { mut feed, .. }) = read else {
            tracing::warn!("the plan leaves out a feed that could not be read");
            return Vec::new();
        };
        let is_new = |at: Timestamp| (plus(self.around, -ARTICLE_AGE_S)..=engine.now()).contains(&at);
        feed.items.retain(|item| item.published.is_some_and(is_new) && !item.title.is_empty());
        feed.items.sort_by_key(|item| std::cmp::Reverse(item.published));
        let (origin, reason) = (shortened(&feed.title, Draft::TITLE_MAX), engine.texts().week_plan.reason_article());
        feed.items.truncate(ARTICLES_MAX);
        let links: Vec<String> = feed.items.iter().filter_map(|item| item.link.clone()).collect();
        join_all(Vec::from_iter(links.into_iter().map(|link| self.read_article(link)))).await;
        let articles = feed.items.into_iter().filter_map(|item| {
            let link = item.link?;
            let is_whole = item.summary.ends_with(['.', '!', '?']) && !item.summary.ends_with("..");
            let passage = self.pages().get(&link).and_then(|page| page.passage.clone()).filter(|_| !is_whole);
            let source = Source { title: item.title, text: passage.unwrap_or(item.summary), link };
            let topic = to_write(TopicKind::Article, source, reason);
            Some(Candidate::new(Topic { origin: origin.clone(), needs_writing: false, ..topic }))
        });
        articles.collect()
    }

    #[boxed::boxed]
    async fn read_article(&self, link: String) {
        let (engine, read_at) = (&*self.call.engine, self.call.engine.now());
        self.pages().retain(|_, page| plus(page.read_at, REMEMBERED_S) > read_at);
        if self.pages().contains_key(&link) {
            return;
        }
        let text = tokio::select! {
            text = page_text(engine, &self.website.url, &link) => text,
            () = engine.ports.clock.sleep(FEED_WAIT) => None,
        };
        let page = blocking(move || {
            let text: String = text.unwrap_or_default().chars().take(TEXT_MAX).collect();
            let passage = Piece::of_page("", &text).points(1).pop().map(|point| point.text);
            Page { read_at, text, passage }
        });
        if let Ok(page) = page.await {
            self.pages().insert(link, page);
        }
    }

    /// An article's topic with all that [`Planner::articles`] has read, which is more than can be stored.
    pub(super) fn with_whole_article(&self, mut topic: Topic) -> Topic {
        if let Some(page) = self.pages().get(&topic.source.link).filter(|_| topic.kind == TopicKind::Article) {
            let summary = if page.text.contains(&topic.source.text) { "" } else { topic.source.text.as_str() };
            topic.source.text = format!("{summary}\n{}", page.text).trim().to_owned();
        }
        topic
    }
}
