//! Items, and the keys by which they are recognised.

use std::collections::{HashMap, HashSet};

use feed_rs::model::{self, Entry, FeedType};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use url::Url;

use crate::{Feed, Fingerprint, ITEMS_MAX, footer, link, text};

const TITLE_MAX: usize = 300;
const SUMMARY_MAX: usize = 2_000;
const NAME_MAX: usize = 100;
const CATEGORIES_MAX: usize = 20;

/// One entry of a feed, as plain text.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Item {
    /// Hashes of its id and its normalised link, or of its text if it has neither.
    /// An id or link that several items share is not a key, and neither is a date.
    pub keys: Vec<String>,
    /// One line. Microblogs leave it empty.
    pub title: String,
    pub summary: String,
    /// Without tracking parameters.
    pub link: Option<String>,
    /// For an item without a link: its audio or video file, or else the feed's site.
    pub fallback_link: Option<String>,
    pub image: Option<String>,
    pub author: String,
    pub categories: Vec<String>,
    pub published: Option<Timestamp>,
    pub fingerprint: Fingerprint,
}

impl Item {
    /// The most stable of its keys.
    pub fn key(&self) -> &str {
        self.keys.first().map_or("", String::as_str)
    }

    /// A key for when its own keys belong to an earlier item. If it has a date, an edit of its text keeps this key.
    pub fn edition_key(&self) -> String {
        let when = self.published.map_or_else(|| text_key(self), |at| at.to_string());
        key("edition", &format!("{} {when}", self.keys.join(" ")))
    }

    /// A key for its line in a log of repeats. It ignores ids, links and times, which some feeds change with every request.
    pub fn repeat_key(&self) -> String {
        let day = self.published.map_or(0, |at| at.as_second().div_euclid(24 * 60 * 60));
        key("repeat", &format!("{} {day}", text_key(self)))
    }
}

pub(crate) fn read(feed: model::Feed, base: Option<&Url>) -> Feed {
    let is_rss = !matches!(feed.feed_type, FeedType::Atom | FeedType::JSON);
    let reader = Reader { is_rss, base, site: page(&feed.links, base) };
    let mut items: Vec<Item> = newest(feed.entries).iter().filter_map(|entry| reader.item(entry)).collect();
    let mut seen = HashSet::new();
    // of two that differ only in their date, the newer one counts
    let mut latest = HashMap::new();
    for item in &items {
        let date = latest.entry((item.keys.clone(), text_key(item))).or_insert(item.published);
        *date = item.published.max(*date);
    }
    items.retain(|item| {
        let identity = (item.keys.clone(), text_key(item));
        latest.get(&identity) == Some(&item.published) && seen.insert(identity)
    });
    let mut uses: HashMap<String, usize> = HashMap::new();
    for key in items.iter().flat_map(|item| &item.keys) {
        *uses.entry(key.clone()).or_default() += 1;
    }
    for item in &mut items {
        item.keys.retain(|key| uses.get(key) == Some(&1));
        if item.keys.is_empty() {
            item.keys.push(text_key(item));
        }
    }
    let mut seen = HashSet::new();
    items.retain(|item| seen.insert(item.key().to_owned()));
    let title = reader.title(feed.title.as_ref());
    // only now, because a key may be made of the whole summary
    for item in &mut items {
        item.summary = footer::strip(&item.summary, &item.title, &title);
        item.fingerprint.set_words(&item.title, &item.summary);
    }
    Feed { title, items }
}

fn page(links: &[model::Link], base: Option<&Url>) -> Option<String> {
    let pages = links.iter().filter(|link| link.target.is_none());
    let mut pages = pages.filter(|link| link.rel.as_deref().is_none_or(|rel| rel == "alternate"));
    pages.find_map(|link| link::resolve(&link.href, base))
}

/// At most [`ITEMS_MAX`], in their order. Some feeds list their oldest item first.
fn newest(entries: Vec<Entry>) -> Vec<Entry> {
    let mut entries: Vec<(usize, Entry)> = entries.into_iter().enumerate().collect();
    entries.sort_by_key(|(_, entry)| std::cmp::Reverse(entry.published.or(entry.updated)));
    entries.truncate(ITEMS_MAX);
    entries.sort_by_key(|(index, _)| *index);
    entries.into_iter().map(|(_, entry)| entry).collect()
}

struct Reader<'a> {
    is_rss: bool,
    base: Option<&'a Url>,
    site: Option<String>,
}

impl Reader<'_> {
    /// `None` if it has neither text nor a link.
    fn item(&self, entry: &Entry) -> Option<Item> {
        let author = entry.authors.iter().find_map(|person| person.name.as_deref());
        let categories = entry.categories.iter().map(|category| category.label.as_ref().unwrap_or(&category.term));
        let date = entry.published.or(entry.updated);
        let mut item = Item {
            keys: Vec::new(),
            title: self.title(entry.title.as_ref()),
            summary: self.summary(entry),
            link: self.link(entry),
            fallback_link: self.enclosure(entry).or_else(|| self.site.clone()),
            fingerprint: Fingerprint::default(),
            image: self.image(entry),
            author: text::one_line(author.unwrap_or_default(), NAME_MAX),
            categories: categories
                .map(|name| text::one_line(name, NAME_MAX))
                .filter(|name| !name.is_empty())
                .take(CATEGORIES_MAX)
                .collect(),
            published: date.and_then(|date| Timestamp::from_second(date.timestamp()).ok()),
        };
        let id = Some(entry.id.trim()).filter(|id| !id.is_empty()).map(|id| key("id", id));
        let link = item.link.as_deref().and_then(link::normalise_link).map(|link| key("link", &link));
        item.fingerprint = Fingerprint::new(id.clone(), link.clone(), date.map(|date| date.timestamp()));
        item.keys.extend(id.into_iter().chain(link));
        (item.link.is_some() || !item.title.is_empty() || !item.summary.is_empty()).then_some(item)
    }

    fn text(&self, media_type: &str, content: &str, max_chars: usize) -> String {
        if media_type.contains("html") {
            text::plain_text(content, max_chars)
        } else if self.is_rss {
            text::maybe_html(content, max_chars)
        } else if media_type.starts_with("text/") {
            text::lines(content, max_chars)
        } else {
            String::new()
        }
    }

    fn title(&self, title: Option<&model::Text>) -> String {
        let title = title.map(|title| self.text(title.content_type.as_str(), &title.content, TITLE_MAX));
        title.unwrap_or_default().replace('\n', " ")
    }

    fn summary(&self, entry: &Entry) -> String {
        let summary = entry.summary.iter().map(|text| (text.content_type.as_str(), text.content.as_str()));
        let content = entry.content.iter().filter_map(|it| Some((it.content_type.as_str(), it.body.as_deref()?)));
        let media = entry.media.iter().filter_map(|media| media.description.as_ref());
        let media = media.map(|text| (text.content_type.as_str(), text.content.as_str()));
        let mut texts = summary.chain(content).chain(media).map(|(kind, text)| self.text(kind, text, SUMMARY_MAX));
        texts.find(|text| !text.is_empty()).unwrap_or_default()
    }

    fn link(&self, entry: &Entry) -> Option<String> {
        // an RSS guid is a permalink by default
        page(&entry.links, self.base).or_else(|| link::clean_link(&entry.id).filter(|_| self.is_rss))
    }

    fn enclosure(&self, entry: &Entry) -> Option<String> {
        let files = entry.media.iter().flat_map(|media| &media.content);
        let files = files
            .filter_map(|file| Some((file.url.as_ref()?.as_str(), file.content_type.as_ref().map(|it| it.as_str()))));
        let links = entry.links.iter().filter(|link| link.rel.as_deref() == Some("enclosure"));
        let all = files.chain(links.map(|link| (link.href.as_str(), link.media_type.as_deref())));
        all.filter(|(_, kind)| kind.is_none_or(|kind| !kind.starts_with("image/")))
            .find_map(|(url, _)| link::resolve(url, self.base))
    }

    fn image(&self, entry: &Entry) -> Option<String> {
        let files = entry.media.iter().flat_map(|media| &media.content);
        let images =
            files.filter(|file| file.content_type.as_ref().is_some_and(|it| it.as_str().starts_with("image/")));
        let thumbnails = entry.media.iter().flat_map(|media| &media.thumbnails).map(|it| it.image.uri.as_str());
        let mut urls = images.filter_map(|file| file.url.as_ref().map(Url::as_str)).chain(thumbnails);
        urls.find_map(|url| link::resolve(url, self.base))
    }
}

fn text_key(item: &Item) -> String {
    let text = [&item.title, &item.summary].into_iter().chain(&item.link).find(|text| !text.is_empty());
    key("text", &text.map(|text| text.to_lowercase()).unwrap_or_default())
}

/// Keys are stored and synced, so this must never change.
pub(crate) fn key(kind: &str, value: &str) -> String {
    let hash: String = Sha256::digest(value.as_bytes()).iter().take(12).map(|byte| format!("{byte:02x}")).collect();
    format!("{kind}:{hash}")
}
