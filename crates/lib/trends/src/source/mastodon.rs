//! Source: Mastodon's API documentation, `methods/trends` and `methods/tags`.

use std::collections::BTreeMap;

use feeds::{clean_link, normalise_link, one_line, plain_text};
use serde_json::Value;

use super::{ABOUT_MAX, SourceError, TITLE_MAX, list, number, string, text};
use crate::history::{Example, Reading, Topic};
use crate::{DAY_S, words};

pub(super) fn trends(tags: &Value, links: &Value, now: i64) -> Result<Reading, SourceError> {
    let tags = list(Some(tags))?.filter_map(|value| tag(value, now));
    let links = list(Some(links)).into_iter().flatten().filter_map(|value| link(value, now));
    Ok(Reading::Topics(tags.chain(links).filter(|topic| !topic.counts.is_empty()).collect()))
}

pub(super) fn hashtag(answer: &Value, timeline: &Value, now: i64) -> Result<Reading, SourceError> {
    let mut topic = tag(answer, now).ok_or(SourceError::Format)?;
    if topic.counts.is_empty() {
        return Err(SourceError::NoCounts);
    }
    let posts: Vec<Example> = list(Some(timeline)).into_iter().flatten().filter_map(example).take(3).collect();
    if !posts.is_empty() {
        topic.examples = posts;
    }
    Ok(Reading::Topics(vec![topic]))
}

fn tag(value: &Value, now: i64) -> Option<Topic> {
    let title = format!("#{}", text(value, "name", TITLE_MAX)?);
    let link = string(value, "url").and_then(clean_link);
    let examples = link.iter().map(|url| Example { title: title.clone(), url: url.clone() }).collect();
    Some(Topic { key: words::key(&title), title, link, examples, counts: accounts(value, now), ..Topic::default() })
}

fn link(value: &Value, now: i64) -> Option<Topic> {
    let url = clean_link(string(value, "url")?)?;
    let title = text(value, "title", TITLE_MAX)?;
    Some(Topic {
        key: format!("link:{}", normalise_link(&url)?),
        about: text(value, "description", ABOUT_MAX).unwrap_or_default(),
        examples: vec![Example { title: title.clone(), url: url.clone() }],
        link: Some(url),
        counts: accounts(value, now),
        title,
        hot: false,
    })
}

/// Distinct accounts per day, which one busy account can't inflate.
fn accounts(value: &Value, now: i64) -> BTreeMap<i64, u64> {
    let days = list(value.get("history")).into_iter().flatten().filter_map(|entry| {
        let day = number(entry, "day")? as i64;
        Some((day - day % DAY_S, number(entry, "accounts")?))
    });
    days.filter(|(day, _)| *day <= now).collect()
}

/// Posts behind a content warning are not shown.
fn example(status: &Value) -> Option<Example> {
    let is_hidden = status.get("sensitive") == Some(&Value::Bool(true)) || text(status, "spoiler_text", 9).is_some();
    let title = one_line(&plain_text(string(status, "content")?, ABOUT_MAX), TITLE_MAX);
    (!is_hidden && !title.is_empty()).then_some(Example { title, url: clean_link(string(status, "url")?)? })
}
