//! Where each network names an account's profile picture, and the file itself.

use domain::network::Network;
use serde_json::json;

use super::{State, ok};
use crate::scripted::{Request, Response};

pub(super) fn answer(network: Network, state: &State, request: &Request, path: &[&str]) -> Option<Response> {
    let file = state.avatar.as_ref()?;
    let url = format!("{}/cdn/me.png?size=96&signed=yes", state.url);
    let fields = request.parameter("fields");
    Some(ok(match (network, path) {
        (_, ["cdn", "me.png"]) if request.parameter("signed") == "yes" => return Some(Response::file(file.clone())),
        (Network::Telegram, ["file", _, "photos", "1.jpg"]) | (Network::Discord, ["avatars", "13", "a1b2.png"]) => {
            return Some(Response::file(file.clone()));
        }
        (Network::Telegram, [_, "getChat"]) => {
            json!({ "ok": true, "result": { "photo": { "small_file_id": "small" } } })
        }
        (Network::Telegram, [_, "getFile"]) if request.json()["file_id"] == "small" => {
            json!({ "ok": true, "result": { "file_path": "photos/1.jpg" } })
        }
        (Network::Discord, [_, _, "webhooks", "13", _]) => json!({ "id": "13", "avatar": "a1b2" }),
        (Network::Reddit, ["api", "v1", "me"]) => json!({ "icon_img": url.replace('&', "&amp;") }),
        (Network::LinkedIn, ["v2", "organizations", "5"]) => {
            json!({ "logoV2": { "original~": { "elements": [{ "identifiers": [{ "identifier": url }] }] } } })
        }
        (Network::Pinterest, ["v5", "user_account"]) => json!({ "profile_image": url }),
        (Network::YouTube, [.., "channels"]) if request.parameter("part") == "snippet" => {
            json!({ "items": [{ "snippet": { "thumbnails": { "default": { "url": url } } } }] })
        }
        (Network::TikTok, _) if fields == "avatar_url" => {
            json!({ "data": { "user": { "avatar_url": url } }, "error": { "code": "ok" } })
        }
        (Network::Facebook, [_, "5"]) if fields.starts_with("picture") => {
            json!({ "picture": { "data": { "url": url } } })
        }
        (Network::Instagram, [_, "me"]) if fields == "profile_picture_url" => json!({ "profile_picture_url": url }),
        (Network::Instagram, [_, id]) if fields.contains("thumbnail_url") => {
            let video = format!("{}/cdn/reel.mp4", state.url);
            json!({ "id": id, "media_type": "VIDEO", "media_url": video, "thumbnail_url": url })
        }
        (Network::Threads, [_, "me"]) if fields == "threads_profile_picture_url" => {
            json!({ "threads_profile_picture_url": url })
        }
        _ => return None,
    }))
}
