//! The settings that Postiz requires for each network.

use domain::network::Network;
use serde_json::{Value, json};

use crate::platform::{filled, non_empty, present};
use crate::services::NewPost;

/// `thumbnail` is the uploaded cover of a YouTube video.
pub(super) fn of(kind: &str, post: &NewPost<'_>, thumbnail: Option<&Value>) -> Value {
    present(match post.network {
        Network::X => json!({
            "__type": kind,
            "who_can_reply_post": post.option("reply_settings").unwrap_or("everyone"),
            "made_with_ai": post.flag("ai").then_some(true),
            "paid_partnership": post.flag("paid_partnership").then_some(true),
        }),
        Network::Instagram => {
            let people = post.input.options.people(post.network, "collaborators");
            json!({
                "__type": kind,
                "post_type": post.option("placement").unwrap_or("post"),
                "collaborators": non_empty(people.iter().map(|name| json!({ "label": name })).collect()),
            })
        }
        Network::LinkedIn if post.flag("document_from_images") => {
            json!({ "__type": kind, "post_as_images_carousel": true, "carousel_name": post.option("document_title") })
        }
        Network::Facebook if post.flag("story") => json!({ "__type": kind, "post_type": "story" }),
        Network::Facebook => json!({ "__type": kind, "url": post.card_url() }),
        Network::YouTube => json!({
            "__type": kind,
            "title": post.title,
            "type": post.option("privacy").unwrap_or("public"),
            "selfDeclaredMadeForKids": post.option("made_for_kids"),
            "thumbnail": thumbnail,
        }),
        Network::TikTok => json!({
            "__type": kind,
            "content_posting_method": "DIRECT_POST",
            "privacy_level": post.option("privacy"),
            "comment": post.flag("comments"),
            "duet": post.flag("duet"),
            "stitch": post.flag("stitch"),
            "autoAddMusic": "no",
            "brand_content_toggle": post.option("commercial") == Some("paid"),
            "brand_organic_toggle": post.option("commercial") == Some("own_brand"),
            "video_made_with_ai": post.flag("ai"),
        }),
        Network::Pinterest => {
            json!({ "__type": kind, "board": post.board, "title": filled(post.title), "link": post.option("link") })
        }
        Network::Reddit => {
            let name = post.option("subreddit").unwrap_or_default().trim_matches('/').trim_start_matches("r/");
            let value = json!({ "subreddit": format!("/r/{name}"), "title": post.title, "type": "self", "is_flair_required": false });
            json!({ "__type": kind, "subreddit": [{ "value": value }] })
        }
        _ => json!({ "__type": kind }),
    })
}
