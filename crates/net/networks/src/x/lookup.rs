//! Looks for a post on the account's timeline after its answer was lost.
//!
//! X changes a text: it shortens links to t.co, appends a link for media, escapes `&`, `<` and `>`, and may put mentions in front
//! of a reply. A post is only claimed if exactly one matches in spite of that.

use domain::job::{Claims, Lookup, Remote, SimilarPost, plus};
use domain::text::compare::{self, Likeness};
use domain::text::x::urls;
use egress::Request;
use jiff::Timestamp;
use serde::Deserialize;

use super::post::{NewPost, remote};
use super::stored::Stored;
use super::{Id, X};
use crate::error::{CallError, Detail};
use crate::link::{LinkError, PostLink};
use crate::platform::{choose, dated};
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

const WITHOUT_REPOSTS: &[(&str, &str)] = &[("exclude", "retweets")];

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
        let posts = match self.recent_posts(stored, WITHOUT_REPOSTS, sent_at, now).await {
            Ok(posts) => posts,
            // no credits, a cap, or a plan that can't read
            Err(CallError::Refused { detail, .. }) => return Lookup::Unknowable { detail: detail.into_string() },
            Err(error) => return unknown(&error.detail().map_or_else(|| error.to_string(), Detail::to_string)),
        };
        let judged = posts.iter().map(|post| {
            let shown = SimilarPost::new(remote(&post.id), &compare::unescape(&post.body.text));
            (shown, dated(compare(post, &sent), post.created_at, sent_at))
        });
        let fits = |found: &Remote, other: &str| {
            let post = posts.iter().find(|post| post.id.0 == found.id);
            let other = serde_json::from_str::<NewPost>(other).ok();
            post.zip(other).is_some_and(|(post, other)| compare(post, &other) == Likeness::Same)
        };
        choose(claims, judged.collect(), fits)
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
        let is_own = match self.recent_posts(stored, WITHOUT_REPOSTS, sent_at, now).await {
            Err(CallError::Refused { .. }) if !link.owner.is_empty() => true,
            posts => posts?.iter().any(|post| post.id.0 == id.0),
        };
        if is_own { Ok(remote(&id)) } else { Err(LinkError::NotFound) }
    }

    /// Whether the account has reposted this post since then.
    pub(super) async fn has_reposted(
        &self,
        stored: &Stored,
        id: &str,
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<bool, CallError> {
        let is_repost = |of: &Reference| matches!(of.kind.as_str(), "retweeted" | "reposted") && of.id == id;
        let posts = self.recent_posts(stored, &[], sent_at, now).await?;
        Ok(posts.iter().flat_map(|post| &post.referenced_posts).any(is_repost))
    }

    async fn recent_posts(
        &self,
        stored: &Stored,
        filter: &[(&str, &str)],
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<Vec<Post>, CallError> {
        let [current, older] = FIELDS.map(|fields| [fields, filter].concat());
        match self.posts_since(stored, &current, sent_at, now).await {
            Err(CallError::Refused { status: 400, .. }) => self.posts_since(stored, &older, sent_at, now).await,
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
            let paging = [("max_results", size)];
            for (name, value) in
                fields.iter().copied().chain(paging).chain(next.as_deref().map(|next| ("pagination_token", next)))
            {
                request = request.query(name, value);
            }
            let response = self.call(stored, request, now).await?;
            let page: Page = wire::read(&response)?;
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
        let last_link = urls(&shown).pop().filter(|link| link.end == shown.len());
        let without_media = last_link.and_then(|link| shown.get(..link.start));
        let mut forms = without_mentions(&shown).chain(without_media.into_iter().flat_map(without_mentions));
        forms.any(|shown| compare::compare_shortened(text, shown) == Likeness::Same)
    })
}

/// The text, and what is left after each of the mentions that it starts with.
fn without_mentions(text: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(text), |text| Some(text.strip_prefix('@')?.split_once(' ')?.1))
}

fn compare(post: &Post, sent: &NewPost) -> Likeness {
    let keys = post.attachments.as_ref().and_then(|attached| attached.media_keys.as_deref()).unwrap_or_default();
    let ids = sent.media.as_ref().map(|media| media.media_ids.as_slice()).unwrap_or_default();
    let attached = |id: &String| keys.iter().any(|key| key.rsplit('_').next() == Some(id.as_str()));
    // these were uploaded for this one request
    if !ids.is_empty() && ids.iter().all(attached) {
        return Likeness::Same;
    }
    let parent = post.referenced_posts.iter().find(|other| other.kind == "replied_to").map(|other| &other.id);
    let body = post.note_post.as_ref().unwrap_or(&post.body);
    let shown = body.expanded();
    let forms = without_mentions(&shown).take(if parent.is_some() { usize::MAX } else { 1 });
    let text = forms.map(|shown| compare::compare(&sent.text, shown)).max().unwrap_or(Likeness::Unsure);
    let same_place = parent == sent.reply.as_ref().map(|reply| &reply.in_reply_to_tweet_id);
    // without a time it could be an old post with the same text
    text.with_details(same_place && keys.is_empty() && ids.is_empty() && post.created_at.is_some())
}

impl Body {
    /// The text with each t.co link replaced by its target.
    fn expanded(&self) -> String {
        let links = self.entities.iter().flat_map(|entities| entities.urls.iter().flatten());
        let links = links.filter_map(|link| link.url.as_deref().zip(link.expanded_url.as_deref()));
        links.fold(self.text.clone(), |text, (short, target)| text.replacen(short, target, 1))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn compared(sent: &Value, mut shown: Value) -> Likeness {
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
        assert_eq!(compared(&sent, shown("http://bakery.com/rye")), Likeness::Same);
        assert_eq!(compared(&sent, shown("http://bakery.com/spelt")), Likeness::Unsure);
        assert_eq!(compared(&sent, json!({ "text": "Something else" })), Likeness::Different);
        let japanese = json!({ "text": "明日は六時まで営業します" });
        assert_eq!(compared(&japanese, json!({ "text": "明日は七時まで営業します" })), Likeness::Unsure);
        assert_eq!(compared(&japanese, json!({ "text": "新しいパンが焼けました" })), Likeness::Different);
        for name in ["note_post", "note_tweet"] {
            assert_eq!(
                compared(&sent, json!({ "text": "Rye…", name: shown("https://bakery.com/rye") })),
                Likeness::Same
            );
        }
    }

    #[test]
    fn a_reply_must_have_the_right_parent_and_media_the_right_ids() {
        let reply = json!({ "text": "More", "reply": { "in_reply_to_tweet_id": "7" } });
        for name in ["referenced_posts", "referenced_tweets"] {
            let below = |id: &str| json!({ "text": "@ben More", name: [{ "type": "replied_to", "id": id }] });
            assert_eq!(
                (compared(&reply, below("7")), compared(&reply, below("8"))),
                (Likeness::Same, Likeness::Unsure)
            );
        }
        let pictured = json!({ "text": "Look", "media": { "media_ids": ["55"] } });
        let with = |key: &str| json!({ "text": "Look https://t.co/m", "attachments": { "media_keys": [key] } });
        assert_eq!(
            (compared(&pictured, with("3_55")), compared(&pictured, with("3_155"))),
            (Likeness::Same, Likeness::Unsure)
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
            assert_eq!(compared(&sent, json!({ "text": escaped })), Likeness::Same, "{text:?}");
            assert_ne!(compared(&sent, json!({ "text": format!("{escaped} more") })), Likeness::Same, "{text:?}");
        }
    }
}
