//! Helpers for reading figures.

use domain::metrics::{Demographic, Figures, Format, PostReading};

use super::Seen;
use crate::reader::{Ask, Page};

pub(crate) fn reading(post: Seen, format: Format, figures: Figures) -> PostReading {
    let Seen { remote, text, at } = post;
    let has_link = text.contains("https://") || text.contains("http://");
    PostReading {
        remote_id: remote.id,
        url: remote.url,
        published_at: at,
        has_time: true,
        text,
        format,
        has_link,
        figures,
    }
}

/// `posts` are newest first, with `None` for one that couldn't be read.
pub(crate) fn page(posts: impl IntoIterator<Item = Option<PostReading>>, next: Option<String>, ask: Ask<'_>) -> Page {
    let mut page = Page { next, ..Page::default() };
    for post in posts {
        match post {
            Some(post) if post.published_at < ask.since => page.next = None,
            Some(post) => page.posts.push(post),
            None => page.has_gaps = true,
        }
    }
    page
}

/// Each group's share of the listed followers. Networks list only the largest groups, so `total` counts if it is larger.
pub(crate) fn shares(dimension: &str, counts: Vec<(String, u64)>, total: Option<u64>) -> Vec<Demographic> {
    let total = counts.iter().fold(0_u64, |sum, (_, count)| sum.saturating_add(*count)).max(total.unwrap_or(0));
    let group = |(value, count): (String, u64)| Demographic {
        dimension: dimension.to_owned(),
        value,
        share: count as f64 / total as f64,
        is_upper_bound: false,
    };
    counts.into_iter().filter(|(_, count)| *count > 0).map(group).collect()
}
