//! From a model's raw answer to the text that is offered.

use domain::assist::Task;
use domain::post::Content;
use domain::text::{Room, fix};

use crate::facts::is_hashtag;
use crate::prompt::FENCE;
use crate::thinking::without_thinking;
use crate::words::visible;
use crate::{Brief, Target};

const HASHTAGS_MAX: usize = 3;

/// Removes what models wrap around an answer: thinking, a preface, our label and fence, code fences and quotation marks.
pub(crate) fn unwrapped(raw: &str) -> String {
    let mut text = visible(without_thinking(raw)).replace("**", "");
    if let Some((first, rest)) = text.trim().split_once('\n') {
        let first = first.trim().to_lowercase();
        let opens = ["here is", "here's", "here’s", "here are", "sure", "certainly"]
            .iter()
            .any(|start| first.starts_with(start));
        let is_about_task =
            ["post", "version", "thread", "translat", "summary", "hashtag"].iter().any(|word| first.contains(word));
        if opens && is_about_task && first.ends_with(':') {
            text = rest.to_owned();
        }
    }
    let text = text.trim();
    let mut text = text.strip_prefix("Post:").unwrap_or(text).trim_start();
    text = text.trim_start_matches(FENCE).trim_end_matches(FENCE).trim();
    for (open, close) in [("```", "```"), ("<p>", "</p>"), ("\"", "\""), ("“", "”"), ("„", "“")] {
        let inside = text.strip_prefix(open).and_then(|rest| rest.strip_suffix(close));
        text = inside.filter(|inside| !inside.contains(close)).map_or(text, str::trim);
    }
    text.to_owned()
}

/// The posts that an unwrapped answer stands for: one, unless it is a thread, and none if it has nothing to use.
pub(crate) fn parts(brief: &Brief, target: &Target<'_>, answer: &str) -> Vec<String> {
    if !answer.chars().any(char::is_alphanumeric) {
        return Vec::new();
    }
    let tail = brief.body_and_tail().1;
    match brief.task {
        Task::Hashtags => with_hashtags(&brief.text, answer).into_iter().collect(),
        Task::Thread => {
            let (content_warning, tags) = (brief.content_warning.as_str(), brief.link_tags.as_ref());
            let room = Room { rules: &target.rules, content_warning, tags, images: &[], is_reply: false };
            let whole = with_tail(&answer.replace("\n---", "\n\n"), &tail.replace("\n\n", "\n"));
            let posts = whole.split("\n\n").map(|post| unnumbered(post.trim())).filter(|post| !post.is_empty());
            let fitted = |post: &str| {
                fix::thread(post, room, false, Content::PARTS_MAX).unwrap_or_else(|| vec![post.to_owned()])
            };
            posts.flat_map(fitted).collect()
        }
        _ => vec![with_tail(answer, &tail)],
    }
}

/// Appends the links and hashtags that the answer doesn't have already.
fn with_tail(answer: &str, tail: &str) -> String {
    let has = |token: &str| {
        answer.split_whitespace().any(|own| own.trim_end_matches(['.', ',', '!']).eq_ignore_ascii_case(token))
    };
    let missing: String = tail.split_inclusive(char::is_whitespace).filter(|token| !has(token.trim())).collect();
    format!("{answer}{missing}").trim_end().to_owned()
}

fn with_hashtags(text: &str, answer: &str) -> Option<String> {
    let tags = |text: &str| -> Vec<String> {
        let tokens = text.split(|letter: char| letter.is_whitespace() || ",.;!\"".contains(letter));
        tokens.filter(|token| is_hashtag(token)).map(str::to_owned).collect()
    };
    let mut all = tags(text);
    let own = all.len();
    for tag in tags(answer) {
        if all.len() < own + HASHTAGS_MAX && !all.iter().any(|known| known.to_lowercase() == tag.to_lowercase()) {
            all.push(tag);
        }
    }
    let added = all.get(own..).filter(|added| !added.is_empty())?;
    let gap = if text.split_whitespace().next_back().is_some_and(is_hashtag) { " " } else { "\n\n" };
    Some(format!("{text}{gap}{}", added.join(" ")))
}

/// Without a leading `1/`, `2/5` or `3)`. Compose numbers a thread itself.
fn unnumbered(post: &str) -> &str {
    let Some((first, rest)) = post.split_once(char::is_whitespace) else { return post };
    let is_number = first.len() <= 5
        && first.starts_with(|letter: char| letter.is_ascii_digit())
        && first.contains(['/', ')'])
        && first.chars().all(|letter| letter.is_ascii_digit() || "/):".contains(letter));
    if is_number { rest.trim_start() } else { post }
}
