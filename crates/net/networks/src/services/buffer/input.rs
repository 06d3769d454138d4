//! A post as Buffer's `CreatePostInput`.

use domain::network::Network;
use serde_json::{Value, json};

use crate::error::PrepareError;
use crate::instagram::tags;
use crate::platform::{filled, present, refuse};
use crate::services::{NewPost, date_time};

/// People & Blogs, as when publishing directly.
const YOUTUBE_CATEGORY: &str = "22";

pub(super) fn of(channel: &str, post: &NewPost<'_>) -> Result<Value, PrepareError> {
    if post.help.public_urls.len() != post.input.images.len() {
        return Err(refuse("Buffer downloads files from a public URL, and this post's files have none."));
    }
    let assets = post.input.images.iter().zip(&post.help.public_urls).enumerate().map(|(at, (file, url))| {
        if file.kind.is_video() {
            let metadata = post.input.options.cover_ms(post.network).map(|ms| json!({ "thumbnailOffset": ms }));
            return json!({ "video": present(json!({ "url": url, "metadata": metadata })) });
        }
        let tags = tags::on_file(post.input, at, "handle").filter(|_| post.network == Network::Instagram);
        let metadata = (tags.is_some() || filled(&file.alt).is_some())
            .then(|| present(json!({ "altText": file.alt, "userTags": tags })));
        json!({ "image": present(json!({ "url": url, "metadata": metadata })) })
    });
    let service = if post.network == Network::X { "twitter" } else { post.network.wire() };
    Ok(present(json!({
        "channelId": channel,
        "text": post.text,
        "assets": assets.collect::<Vec<_>>(),
        "schedulingType": "automatic",
        "mode": if post.due_at.is_some() { "customScheduled" } else { "shareNow" },
        "dueAt": post.due_at.map(date_time),
        "metadata": super::annotations::added_to(metadata(post), post).map(|fields| json!({ service: present(fields) })),
    })))
}

fn metadata(post: &NewPost<'_>) -> Option<Value> {
    let link = post.card_url().map(|url| json!({ "url": url }));
    Some(match post.network {
        Network::Instagram => {
            let placement = post.option("placement");
            let kind = match placement {
                Some("story") => "story",
                _ if post.has_video() && post.input.images.len() == 1 => "reel",
                _ => "post",
            };
            json!({
                "type": kind,
                "shouldShareToFeed": placement.is_none(),
                "geolocation": post.input.options.location(post.network).map(|id| json!({ "id": id })),
                "isAiGenerated": post.flag("ai").then_some(true),
            })
        }
        Network::Facebook if post.flag("story") => json!({ "type": "story" }),
        Network::Facebook => {
            json!({ "type": if post.flag("reel") && post.has_video() { "reel" } else { "post" }, "linkAttachment": link })
        }
        Network::LinkedIn | Network::Threads => json!({ "linkAttachment": link? }),
        Network::Pinterest => {
            json!({ "title": filled(post.title), "url": post.option("link"), "boardServiceId": post.board })
        }
        Network::YouTube => json!({
            "title": post.title,
            "categoryId": YOUTUBE_CATEGORY,
            "privacy": post.option("privacy").unwrap_or("public"),
            "madeForKids": post.flag("made_for_kids"),
            "isAiGenerated": post.flag("synthetic"),
        }),
        Network::TikTok | Network::X if post.flag("ai") => json!({ "isAiGenerated": true }),
        _ => return None,
    })
}
