//! Looks for a post on the account's timeline after its answer was lost.
//!
//! X changes a text: it shortens links to t.co, appends a link for media, escapes `&`, `<` and `>`, and may put mentions in front
//! of a reply. A post is only claimed if exactly one matches in spite of that.

use domain::job::{Claims, Lookup, Remote, plus};
use domain::text::x::urls;
use egress::Request;
use jiff::Timestamp;
use serde::Deserialize;

use super::post::{NewPost, remote};
use super::stored::Stored;
use super::{Id, X};
use crate::error::{CallError, Detail};
use crate::link::{LinkError, PostLink};
use crate::wire;

/// X charges for each post that is read, so the first page is small.
const PAGES: [&str; 3] = ["10", "100", "100"];
/// Posts from this long before the first attempt count too, because clocks differ.
const BEFORE_S: i64 = 60;

/// The specification's field names, and the older ones that X's guides still use.
const FIELDS: [&[(&str, &str)]; 2] = [
    &[("post.fields", "created_at,attachments,entities,note_post"), ("expansions", "referenced_posts")],
    &[("tweet.fields", "created_at,attachments,entities,note_tweet,referenced_tweets")],
];

#[derive(Deserialize)]
struct Page {
    #[serde(default)]
    data: Vec<Post>,
    /// Required: a 200 that only lists errors is not an empty timeline.
    meta: Meta,
}

#[derive(Deserialize)]
struct Meta {
    next_token: Option<String>,
}

#[derive(Debug, Deserialize)]
struct Post {
    id: Id,
    #[serde(flatten)]
    body: Body,
    /// The whole of a long post.
    #[serde(alias = "note_tweet")]
    note_post: Option<Body>,
    created_at: Option<Timestamp>,
    attachments: Option<Attachments>,
    #[serde(default, alias = "referenced_tweets")]
    referenced_posts: Vec<Reference>,
}

#[derive(Debug, Deserialize)]
struct Body {
    #[serde(default)]
    text: String,
    entities: Option<Entities>,
}

#[derive(Debug, Deserialize)]
struct Entities {
    urls: Option<Vec<Link>>,
}

#[derive(Debug, Deserialize)]
struct Link {
    url: Option<String>,
    expanded_url: Option<String>,
}

#[derive(Debug, Deserialize)]
struct Attachments {
    /// Such as `3_<media id>`.
    media_keys: Option<Vec<String>>,
}

#[derive(Debug, Deserialize)]
struct Reference {
    #[serde(rename = "type")]
    kind: String,
    id: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Match {
    Ours,
    Resembles,
    Other,
}

impl X {
    pub(super) async fn find_post(
        &self,
        stored: &Stored,
        request: &str,
        claims: &Claims,
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Lookup {
        let unknown = |detail: &str| Lookup::Unknown { detail: detail.to_owned() };
        let Ok(sent) = serde_json::from_str::<NewPost>(request) else {
            return unknown("The stored request cannot be read.");
        };
        let posts = match self.recent_posts(stored, sent_at, now).await {
            Ok(posts) => posts,
            // no credits, a cap, or a plan that can't read
            Err(CallError::Refused { detail, .. }) => return Lookup::Unknowable { detail: detail.into_string() },
            Err(error) => return unknown(&error.detail().map_or_else(|| error.to_string(), Detail::to_string)),
        };
        let ours = posts.iter().filter(|post| compare(post, &sent) == Match::Ours).map(|post| remote(&post.id));
        let fits = |found: &Remote, other: &str| {
            let post = posts.iter().find(|post| post.id.0 == found.id);
            let other = serde_json::from_str::<NewPost>(other).ok();
            post.zip(other).is_some_and(|(post, other)| compare(post, &other) == Match::Ours)
        };
        let resembles = |post: &Post| !claims.taken.contains(&post.id.0) && compare(post, &sent) == Match::Resembles;
        match claims.choose(ours.collect(), fits) {
            Lookup::Absent if posts.iter().any(resembles) => {
                unknown("A post from that time is similar to this one, but not the same.")
            }
            found => found,
        }
    }

    /// X opens a post under any name, so the name in a link counts only if the account's posts can't be read.
    pub(super) async fn linked_post(
        &self,
        stored: &Stored,
        link: &PostLink,
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<Remote, LinkError> {
        let id = Id::try_from(link.id.clone()).map_err(|_| LinkError::NotAPost)?;
        let is_own = match self.recent_posts(stored, sent_at, now).await {
            Err(CallError::Refused { .. }) if !link.owner.is_empty() => true,
            posts => posts?.iter().any(|post| post.id.0 == id.0),
        };
        if is_own { Ok(remote(&id)) } else { Err(LinkError::NotFound) }
    }

    async fn recent_posts(&self, stored: &Stored, sent_at: Timestamp, now: Timestamp) -> Result<Vec<Post>, CallError> {
        let [current, older] = FIELDS;
        match self.posts_since(stored, current, sent_at, now).await {
            Err(CallError::Refused { status: 400, .. }) => self.posts_since(stored, older, sent_at, now).await,
            posts => posts,
        }
    }

    /// Doesn't use `start_time`, which would hide the post if this computer's clock is ahead.
    async fn posts_since(
        &self,
        stored: &Stored,
        fields: &[(&str, &str)],
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<Vec<Post>, CallError> {
        let (mut posts, mut next) = (Vec::new(), None::<String>);
        for size in PAGES {
            let mut request = Request::get(stored.api.at(&format!("/2/users/{}/tweets", stored.user_id)));
            let paging = [("max_results", size), ("exclude", "retweets")];
            for (name, value) in
                fields.iter().copied().chain(paging).chain(next.as_deref().map(|next| ("pagination_token", next)))
            {
                request = request.query(name, value);
            }
            let response = self.call(stored, request, now).await?;
            let page: Page = response.json().map_err(|error| CallError::NoAnswer { detail: Detail::from(&error) })?;
            let since = plus(sent_at, wire::server_ahead_s(&response, now).unwrap_or(0) - BEFORE_S);
            let is_older = |post: &Post| post.created_at.is_some_and(|at| at < since);
            let complete = page.data.iter().any(is_older) || page.meta.next_token.is_none();
            posts.extend(page.data.into_iter().filter(|post| !is_older(post)));
            if complete {
                return Ok(posts);
            }
            next = page.meta.next_token;
        }
        Err(CallError::NoAnswer { detail: Detail::new("There are too many posts since then to check them all.", &[]) })
    }
}

/// Whether a post has this text, apart from the links that X shortens or adds and the mentions that it puts first.
pub(super) fn has_text(post: &serde_json::Value, text: &str) -> bool {
    Post::deserialize(post).is_ok_and(|post| {
        let shown = post.note_post.unwrap_or(post.body).text;
        let shown = shown.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
        let (words, sent) = (split(&shown).0, split(text).0);
        words.strip_suffix(sent.as_slice()).is_some_and(|added| added.iter().all(|word| word.starts_with('@')))
    })
}

fn compare(post: &Post, sent: &NewPost) -> Match {
    let keys = post.attachments.as_ref().and_then(|attached| attached.media_keys.as_deref()).unwrap_or_default();
    let ids = sent.media.as_ref().map(|media| media.media_ids.as_slice()).unwrap_or_default();
    let attached = |id: &String| keys.iter().any(|key| key.rsplit('_').next() == Some(id.as_str()));
    // these were uploaded for this one request
    if !ids.is_empty() && ids.iter().all(attached) {
        return Match::Ours;
    }
    let parent = post.referenced_posts.iter().find(|other| other.kind == "replied_to").map(|other| &other.id);
    let body = post.note_post.as_ref().unwrap_or(&post.body);
    let shown = body.text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
    let ((words, links), (sent_words, sent_links)) = (split(&shown), split(&sent.text));
    let same_place = parent == sent.reply.as_ref().map(|reply| &reply.in_reply_to_tweet_id);
    let added = words.strip_suffix(sent_words.as_slice());
    let same_words = added.is_some_and(|added| added.iter().all(|word| parent.is_some() && word.starts_with('@')));
    let same_links = links.iter().map(|link| bare(body.expand(link))).eq(sent_links.iter().map(|link| bare(link)));
    // without a time it could be an old post with the same text
    if same_place && same_words && same_links && keys.is_empty() && ids.is_empty() && post.created_at.is_some() {
        return Match::Ours;
    }
    let letters = |words: &[&str]| words.concat().chars().filter(char::is_ascii_alphanumeric).collect::<String>();
    if same_words || letters(&words) == letters(&sent_words) { Match::Resembles } else { Match::Other }
}

impl Body {
    /// Where a t.co link leads.
    fn expand<'a>(&'a self, short: &'a str) -> &'a str {
        let mut links = self.entities.iter().flat_map(|entities| entities.urls.iter().flatten());
        links
            .find(|link| link.url.as_deref() == Some(short))
            .and_then(|link| link.expanded_url.as_deref())
            .unwrap_or(short)
    }
}

/// The words around the links, and the links.
fn split(text: &str) -> (Vec<&str>, Vec<&str>) {
    let (mut words, mut links, mut from) = (Vec::new(), Vec::new(), 0);
    for link in urls(text) {
        words.extend(text.get(from..link.start).unwrap_or_default().split_whitespace());
        from = link.end;
        links.extend(text.get(link));
    }
    words.extend(text.get(from..).unwrap_or_default().split_whitespace());
    (words, links)
}

/// X adds a scheme to a link that has none.
fn bare(link: &str) -> &str {
    link.strip_prefix("https://").or_else(|| link.strip_prefix("http://")).unwrap_or(link).trim_end_matches('/')
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn compared(sent: &Value, mut shown: Value) -> Match {
        shown["id"] = json!("1");
        shown["created_at"] = json!("2026-11-22T12:00:00.000Z");
        compare(&serde_json::from_value(shown).unwrap(), &serde_json::from_value(sent.clone()).unwrap())
    }

    #[test]
    fn a_post_is_recognised_through_what_x_changes() {
        let sent = json!({ "text": "Rye & salt <3\nbakery.com/rye" });
        let shown = |to: &str| {
            let urls = json!([{ "url": "https://t.co/a1", "expanded_url": to }]);
            json!({ "text": "Rye &amp; salt &lt;3\nhttps://t.co/a1", "entities": { "urls": urls } })
        };
        assert_eq!(compared(&sent, shown("http://bakery.com/rye")), Match::Ours);
        assert_eq!(compared(&sent, shown("http://bakery.com/spelt")), Match::Resembles);
        assert_eq!(compared(&sent, json!({ "text": "Something else" })), Match::Other);
        for name in ["note_post", "note_tweet"] {
            assert_eq!(compared(&sent, json!({ "text": "Rye…", name: shown("https://bakery.com/rye") })), Match::Ours);
        }
    }

    #[test]
    fn a_reply_must_have_the_right_parent_and_media_the_right_ids() {
        let reply = json!({ "text": "More", "reply": { "in_reply_to_tweet_id": "7" } });
        for name in ["referenced_posts", "referenced_tweets"] {
            let below = |id: &str| json!({ "text": "@ben More", name: [{ "type": "replied_to", "id": id }] });
            assert_eq!((compared(&reply, below("7")), compared(&reply, below("8"))), (Match::Ours, Match::Resembles));
        }
        let pictured = json!({ "text": "Look", "media": { "media_ids": ["55"] } });
        let with = |key: &str| json!({ "text": "Look https://t.co/m", "attachments": { "media_keys": [key] } });
        assert_eq!(
            (compared(&pictured, with("3_55")), compared(&pictured, with("3_155"))),
            (Match::Ours, Match::Resembles)
        );
    }

    #[test]
    fn any_text_matches_its_escaped_self_and_not_a_longer_one() {
        let pieces = ["a", " ", "&", "&amp;", "<", ">", "é", "🍞", "\n", "@ben ", " bakery.com ", "#rye", "."];
        let mut random = fastrand::Rng::with_seed(7);
        for _ in 0..500 {
            let text: String = (0..12).map(|_| pieces[random.usize(..pieces.len())]).collect();
            let escaped = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
            let sent = json!({ "text": text });
            assert_eq!(compared(&sent, json!({ "text": escaped })), Match::Ours, "{text:?}");
            assert_ne!(compared(&sent, json!({ "text": format!("{escaped} more") })), Match::Ours, "{text:?}");
        }
    }
}
