//! Covers, captions, LinkedIn's documents and Facebook's stories.

use domain::network::Network::{self, Facebook, LinkedIn, YouTube};
use serde_json::{Value, json};

use super::{Post, Route, State, fields, ok, text};
use crate::scripted::{Request, Response};

/// The metadata and the file of a `multipart/related` upload.
pub(super) fn related(request: &Request) -> Option<(Value, &str)> {
    let boundary = format!("--{}", request.header("content-type").strip_prefix("multipart/related; boundary=")?);
    let parts = std::str::from_utf8(&request.body).ok()?.split(boundary.as_str());
    let mut bodies = parts.filter_map(|part| part.split_once("\r\n\r\n")?.1.strip_suffix("\r\n"));
    Some((serde_json::from_str(bodies.next()?).ok()?, bodies.next()?))
}

/// `None` if the request is about something else, or is wrong.
pub(super) fn answer(network: Network, state: &mut State, request: &Request, route: Route<'_>) -> Option<Response> {
    let (kind, content) = match (network, route) {
        (YouTube, ("POST", ["upload", .., "thumbnails", "set"])) => {
            state.posts.get(&request.parameter("videoId"))?;
            ("cover", request.body.as_slice())
        }
        (YouTube, ("POST", ["upload", .., "captions"])) => {
            let (track, file) = related(request)?;
            let [video, language, name] = ["videoId", "language", "name"].map(|field| track["snippet"][field].as_str());
            state.posts.get(language.and(name).and(video)?)?;
            ("captions", file.as_bytes())
        }
        (Facebook, ("POST", [_, id, "thumbnails"])) if state.posts.get(*id)?.is_public => {
            ("cover", request.part("source")?)
        }
        (Facebook, ("POST", [_, id, "captions"])) if state.posts.get(*id)?.is_public => {
            let name = format!(".{}.srt\"", text(&fields(request)["default_locale"]));
            (
                "captions",
                request.part("captions_file").filter(|_| String::from_utf8_lossy(&request.body).contains(&name))?,
            )
        }
        (Facebook, (method, [_, "5", edge])) => return stories(state, request, (method, edge)).map(ok),
        (LinkedIn, ("POST", ["upload", _, "captions"])) => {
            ("captions", request.part("metadata").and(request.part("file"))?)
        }
        (LinkedIn, ("PUT", ["upload", _, "document"])) if request.body.starts_with(b"%PDF-") => {
            ("document", request.body.as_slice())
        }
        _ => return None,
    };
    state.attachments.push((kind, content.to_vec()));
    Some(ok(json!({ "success": true })))
}

/// Nothing says that a file can only be used once, so a repeated request makes a second story.
fn stories(state: &mut State, request: &Request, route: (&str, &str)) -> Option<Value> {
    Some(match route {
        ("POST", "video_stories") if request.parameter("upload_phase") == "start" => {
            json!({ "video_id": state.add("", "", fields(request), false), "upload_url": state.upload_url("reel") })
        }
        ("POST", "photo_stories" | "video_stories") => {
            json!({ "success": true, "post_id": state.add("", "stories", fields(request), true) })
        }
        ("GET", "stories") => {
            let story = |post: &Post| {
                let file = post.fields.get("photo_id").or(post.fields.get("video_id"));
                json!({ "post_id": post.id, "media_id": file, "url": format!("https://facebook.com/stories/5/{}", post.id) })
            };
            json!({ "data": state.posts.values().filter(|post| post.parent == "stories").map(story).collect::<Value>() })
        }
        _ => return None,
    })
}
