//! Buffer's queue and drafts.

use serde_json::{Value, json};

use super::posts_page;
use crate::error::CallError;
use crate::platform::id_at;
use crate::reader::{Fields as _, unexpected};
use crate::services::{Client, Unpublished, UnpublishedPart, string};

const PART: &str = "text assets { source ... on ImageAsset { image { altText } } }";
/// Buffer allows 100 requests in 15 minutes, and a preview and an import each read all pages.
const PAGES_MAX: usize = 40;

pub(super) async fn read(api: &Client<'_>) -> Result<Vec<Unpublished>, CallError> {
    let fields = format!(
        "id channelId status dueAt {PART} metadata {{ \
         ... on InstagramPostMetadata {{ firstComment }} ... on FacebookPostMetadata {{ firstComment }} \
         ... on LinkedInPostMetadata {{ firstComment }} \
         ... on YoutubePostMetadata {{ title }} ... on PinterestPostMetadata {{ title }} \
         ... on TwitterPostMetadata {{ thread {{ {PART} }} }} ... on ThreadsPostMetadata {{ thread {{ {PART} }} }} \
         ... on BlueskyPostMetadata {{ thread {{ {PART} }} }} ... on MastodonPostMetadata {{ spoilerText thread {{ {PART} }} }} }}"
    );
    let filter = json!({ "status": ["draft", "needs_approval", "scheduled"] });
    let (mut posts, mut after) = (Vec::new(), None::<String>);
    for _ in 0..PAGES_MAX {
        let (nodes, next) = posts_page(api, &fields, &filter, after.as_deref()).await?;
        for node in &nodes {
            posts.push(post(node).ok_or_else(|| unexpected("readable post"))?);
        }
        if next.is_none() {
            return Ok(posts);
        }
        after = next;
    }
    Err(CallError::Refused { status: 400, detail: api.detail("Sendoff can't read more than 2,000 unpublished posts.") })
}

fn part(one: &Value) -> UnpublishedPart {
    let files = one.list("/assets").iter().map(|asset| (string(asset, "/source"), string(asset, "/image/altText")));
    UnpublishedPart { text: string(one, "/text"), files: files.collect() }
}

fn post(one: &Value) -> Option<Unpublished> {
    // a thread includes its first post
    let thread = one.list("/metadata/thread");
    Some(Unpublished {
        id: id_at(one, "/id")?,
        channel: id_at(one, "/channelId")?,
        due_at: one.time("/dueAt").filter(|_| one.text("/status") == Some("scheduled")),
        title: string(one, "/metadata/title"),
        parts: if thread.len() > 1 { thread.iter().map(part).collect() } else { vec![part(one)] },
        first_comment: string(one, "/metadata/firstComment"),
        content_warning: string(one, "/metadata/spoilerText"),
        listed_text: string(one, "/text"),
        ..Unpublished::default()
    })
}
