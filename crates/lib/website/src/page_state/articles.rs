//! Whether a page is an article and from when, and which of its boxes only lead to articles.

use std::collections::HashSet;

use jiff::civil::Date;
use serde_json::Value;
use url::Url;

use super::Card;
use crate::dom::{BODY, Dom, Node};
use crate::page::meta;
use crate::words::{self, NEWS};
use crate::{links, structured};

/// The characters by which a link is known to hold a heading.
const HEADING_START: usize = 20;

/// Plugins give every page a date of publication, so it only counts on a page that is an article by other signs.
pub(super) fn published(dom: &Dom, json_ld: &[Value], url: &Url) -> Option<Date> {
    let is_dateline = |node: &Node| node.has("pubdate") || node.is_called("published entry_date");
    let datelines = dom.named("time").filter(|(_, node)| !node.unseen && is_dateline(node));
    let mut shown: Vec<Date> = datelines.filter_map(|(_, node)| day(node.get("datetime"))).collect();
    shown.dedup();
    let is_blog_post = structured::types(json_ld).iter().any(|name| ["BlogPosting", "NewsArticle"].contains(name));
    let declared = day(&meta(dom, &["article:published_time"])).or_else(|| day(&structured::published(json_ld)));
    let is_article = is_article_url(url)
        || dom.node(BODY).is_called("single_post")
        || (is_blog_post && shown.len() <= 1)
        || shown.first().is_some_and(|first| declared == Some(*first));
    declared.or(shown.first().copied()).or_else(|| day_in_path(url)).filter(|_| is_article)
}

fn day(timestamp: &str) -> Option<Date> {
    timestamp.get(..10)?.parse().ok()
}

/// Of `/2021/05/04/title` or `/2021/05/title`.
fn day_in_path(url: &Url) -> Option<Date> {
    let parts: Vec<&str> = url.path_segments()?.collect();
    parts.windows(3).find_map(|parts| {
        let [year, month, next] = parts else { return None };
        day(&format!("{year}-{month}-{next}")).or_else(|| day(&format!("{year}-{month}-01")))
    })
}

/// It has a date, or is in the folder of a blog.
fn is_article_url(url: &Url) -> bool {
    let folder = url.path().trim_end_matches('/').rsplit_once('/').map_or("", |(folder, _)| folder);
    day_in_path(url).is_some() || words::has(&words::spaced(folder), NEWS)
}

/// A card that stands for another page. That may be an article, but also a service or a product.
#[derive(Debug, Clone)]
pub(super) struct Preview {
    heading: String,
    target: Url,
    /// The day that it shows.
    day: Option<Date>,
    is_called_post: bool,
    /// The element whose `article` it is.
    list: Option<usize>,
}

impl Preview {
    pub fn read(dom: &Dom, card: &Card<'_>, base: &Url) -> Option<Self> {
        let nodes = || dom.within(card.nodes.clone());
        let anchors = || nodes().filter(|(_, node)| node.name == "a" && !node.get("href").starts_with('#'));
        let start: String = card.heading.text.chars().take(HEADING_START).collect();
        let around_heading = anchors().find(|(at, _)| dom.text(dom.span(*at), 200).contains(&start));
        let root = dom.node(card.nodes.start);
        let day = nodes().filter(|(_, node)| node.name == "time").find_map(|(_, node)| day(node.get("datetime")));
        let is_called_post = nodes().take(3).any(|(_, node)| node.is_called("type_post"));
        // any section may end with a link to the blog
        let is_entry = root.name == "article" || day.is_some() || is_called_post;
        let (_, link) = around_heading.or_else(|| anchors().next().filter(|_| is_entry))?;
        Some(Self {
            heading: card.heading.text.clone(),
            target: links::resolve(link.get("href"), Some(base))?,
            day,
            is_called_post,
            list: root.parent.filter(|_| root.name == "article"),
        })
    }
}

/// The headings of the previews that lead to articles. `articles` are the identities of those that were read.
pub(super) fn teasers(previews: &[Preview], page: &Url, articles: &HashSet<String>, today: Date) -> Vec<String> {
    let own = links::identity(page);
    // an article's own heading often links to it
    let others = || previews.iter().filter(|preview| links::identity(&preview.target) != own);
    let leads_to_article = |preview: &Preview| {
        // a coming day is an event's
        preview.day.is_some_and(|day| day < today)
            || preview.is_called_post
            || is_article_url(&preview.target)
            || articles.contains(&links::identity(&preview.target))
    };
    let lists: HashSet<usize> = others().filter(|one| leads_to_article(one)).filter_map(|one| one.list).collect();
    let is_listed = |preview: &Preview| preview.day.is_none() && preview.list.is_some_and(|list| lists.contains(&list));
    others().filter(|one| leads_to_article(one) || is_listed(one)).map(|one| one.heading.clone()).collect()
}
