//! Feed items, and the cleaning of other outside text.

use domain::automation::Item;
use engine_core::engine::Engine;
use engine_core::feed::{FeedFailure, FeedRead, Validators};
use serde_json::{Value, json};

use crate::cut;
use crate::sources::{Failure, Found};

pub(crate) async fn read(engine: &Engine, url: &str, cursor: &Value) -> Result<Option<Found>, Failure> {
    let known: Validators = serde_json::from_value(cursor.clone()).unwrap_or_default();
    let asked_at = engine.now().as_second();
    let read = Box::pin(engine.read_feed(url, &known)).await;
    let read = read.map_err(|failure| Failure {
        sentence: failure.sentence(engine.settings().language),
        retry_after_s: failure.retry_after_s(asked_at).unwrap_or(0),
        content: if let FeedFailure::Content(error) = failure { Some(error) } else { None },
    })?;
    let FeedRead::Read { feed, validators } = read else { return Ok(None) };
    let now = engine.now();
    // feeds list their newest item first
    let mut entries: Vec<feeds::Item> = feed.items.into_iter().rev().collect();
    let at = |entry: &feeds::Item| entry.published.map_or(now, |published| published.min(now));
    entries.sort_by_key(at);
    let item = |entry: &feeds::Item| Item {
        keys: entry.keys.clone(),
        title: cut(&entry.title, Item::TITLE_MAX),
        summary: cut(&entry.summary, Item::SUMMARY_MAX),
        link: entry
            .link
            .iter()
            .chain(&entry.fallback_link)
            .find(|link| link.len() <= Item::LINK_MAX)
            .cloned()
            .unwrap_or_default(),
        at: at(entry),
        labels: entry.categories.iter().take(Item::LABELS_MAX).map(|label| cut(label, Item::TITLE_MAX)).collect(),
        ..Item::default()
    };
    Ok(Some(Found { items: entries.iter().map(item).collect(), entries, cursor: json!(validators) }))
}

/// One line without invisible characters.
pub(crate) fn line(text: &str, limit: usize) -> String {
    cut(&feeds::one_line(text, limit), limit)
}

/// As [`line`], keeping the line breaks.
pub(crate) fn prose(text: &str, limit: usize) -> String {
    cut(text.lines().map(|one| feeds::one_line(one, limit)).collect::<Vec<_>>().join("\n").trim(), limit)
}

/// Empty unless it is a web link.
pub(crate) fn link(text: &str) -> String {
    feeds::clean_link(text).filter(|link| link.len() <= Item::LINK_MAX).unwrap_or_default()
}
