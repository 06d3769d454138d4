//! Telegram, Discord and Reddit.

use serde_json::{Value, json};

use super::{Post, Route, State, fields, ok, text};
use crate::scripted::{Request, Response};

/// A multipart field holds JSON as text.
fn unpacked(value: &Value) -> Value {
    value.as_str().and_then(|text| serde_json::from_str(text).ok()).unwrap_or_else(|| value.clone())
}

pub(super) fn telegram(state: &mut State, request: &Request, (_, path): Route<'_>) -> Option<Response> {
    let (body, kind) = (fields(request), if state.is_forum { "supergroup" } else { "channel" });
    let chat =
        json!({ "id": -100_123, "type": kind, "is_forum": state.is_forum, "title": "Bakery", "username": "bakery" });
    let parent =
        unpacked(&body["reply_parameters"])["message_id"].as_u64().map(|id| id.to_string()).unwrap_or_default();
    let mut message = |words: &str| json!({ "message_id": state.add(words, &parent, body.clone(), true).parse::<u64>().ok(), "chat": chat });
    let result = match *path.last()? {
        "getMe" => json!({ "id": 4711 }),
        "getChat" if ["@bakery", "-100123"].contains(&text(&body["chat_id"])) => chat.clone(),
        "getChatMember" => json!({ "status": "administrator", "can_post_messages": state.allows("can_post_messages") }),
        "getChatMemberCount" => json!(120),
        "sendMessage" => message(text(&body["text"])),
        "sendPhoto" | "sendVideo" => message(text(&body["caption"])),
        "sendMediaGroup" => {
            unpacked(&body["media"]).as_array()?.iter().map(|item| message(text(&item["caption"]))).collect()
        }
        "deleteMessages" => {
            body["message_ids"].as_array()?.iter().for_each(|id| drop(state.posts.remove(&id.to_string())));
            json!(true)
        }
        _ => return None,
    };
    Some(ok(json!({ "ok": true, "result": result })))
}

pub(super) fn discord(state: &mut State, request: &Request, (method, path): Route<'_>) -> Option<Response> {
    let is_forum = state.is_forum;
    let show = |post: &Post| {
        let mut message = json!({ "id": post.id, "channel_id": "11", "content": post.text, "timestamp": post.at, "author": { "id": "12" }, "reactions": [{ "count": 7 }] });
        if is_forum {
            message["channel_id"] = json!(if post.parent.is_empty() { &post.id } else { &post.parent });
        }
        if !post.parent.is_empty() {
            message["message_reference"] = json!({ "message_id": post.parent });
        }
        message
    };
    Some(ok(match (method, path.get(2..)?) {
        ("GET", ["users", "@me"]) => json!({ "id": "12" }),
        ("GET", ["guilds", "10"]) => json!({ "approximate_member_count": 120 }),
        ("GET", ["guilds", "10", "members", "12"]) => json!({ "roles": ["20"] }),
        ("GET", ["guilds", "10", "roles"]) => {
            json!([{ "id": "10", "permissions": "66560" }, { "id": "20", "permissions": "34816" }, { "id": "21", "permissions": "8" }])
        }
        ("GET", ["channels", "11"]) => {
            json!({ "id": "11", "name": "news", "guild_id": "10", "type": if is_forum { 15 } else { 0 }, "permission_overwrites": state.overwrites })
        }
        (_, ["channels", "11", "messages", ..]) if is_forum => {
            let refusal = json!({ "code": 50_008, "message": "Cannot send messages in a non-text channel" });
            return Some(Response::new(400, refusal));
        }
        ("POST", _) if is_too_large(request) => {
            return Some(Response::new(413, json!({ "code": 40_005, "message": "Request entity too large" })));
        }
        ("POST", ["channels", "11", "threads"]) if is_forum && request.json()["name"].is_string() => {
            let id = state.add(text(&request.json()["message"]["content"]), "", request.json(), true);
            return Some(Response::new(201, json!({ "id": id })));
        }
        ("GET", ["guilds", "10", "threads", "active"]) => {
            json!({ "threads": state.list(false, |post| json!({ "id": post.id, "parent_id": "11", "owner_id": "12" })) })
        }
        ("GET", ["channels", _, "messages", id]) => show(state.posts.get(*id)?),
        ("GET", ["webhooks", "13", _]) => json!({ "id": "13", "name": "Bakery", "guild_id": "10", "channel_id": "11" }),
        ("GET", ["channels", "11", "messages"]) => state.posts.values().rev().map(show).collect(),
        ("POST", ["channels", _, "messages"] | ["webhooks", "13", _]) => {
            let body = fields(request);
            let body = body.get("payload_json").map_or_else(|| body.clone(), unpacked);
            let id =
                state.add(text(&body["content"]), text(&body["message_reference"]["message_id"]), body.clone(), true);
            show(&state.posts[&id])
        }
        ("DELETE", [.., "messages", id]) => {
            state.posts.remove(*id);
            return Some(Response::new(204, Value::Null));
        }
        _ => return None,
    }))
}

pub(super) fn reddit(state: &mut State, request: &Request, route: Route<'_>) -> Option<Response> {
    let body = fields(request);
    let thing = |post: &Post| {
        let (name, field) = if post.parent.is_empty() {
            (format!("t3_{}", post.id), "title")
        } else {
            (format!("t1_{}", post.id), "body")
        };
        json!({ "data": {
            "name": name, field: post.text, "permalink": format!("/r/Breadit/comments/{}/", post.id), "subreddit": post.fields["sr"],
            "parent_id": post.parent, "created_utc": post.at.as_second() as f64, "score": 7, "num_comments": 1,
        } })
    };
    let listing = |children: Vec<Value>| json!({ "data": { "children": children, "after": null } });
    let accepted = |data: Value| json!({ "json": { "errors": [], "data": data } });
    Some(ok(match route {
        ("GET", ["api", "v1", "me"]) => {
            let me = json!({ "id": "ada1", "name": "ada", "subreddit": { "subscribers": 120 } });
            return Some(ok(me).with("x-ratelimit-remaining", "996.0".to_owned()));
        }
        ("GET", ["r", "Breadit", "api", "link_flair_v2"]) => {
            let text = if request.parameter("raw_json") == "1" { "Q&A" } else { "Q&amp;A" };
            json!([{ "id": "flair-1", "text": "Recipe" }, { "id": "flair-2", "text": text }])
        }
        ("GET", ["subreddits", "mine", "subscriber"]) => {
            listing(vec![json!({ "data": { "display_name": "Breadit" } })])
        }
        ("GET", ["user", "ada", list]) => listing(state.list(*list == "comments", thing)),
        ("POST", ["api", "media", "asset.json"]) => {
            json!({ "asset": { "asset_id": state.id() }, "args": { "action": state.upload_url("s3"), "fields": [{ "name": "key", "value": "k" }] } })
        }
        ("POST", ["upload", ..]) => json!({}),
        ("POST", ["api", "submit"]) if body["flair_id"].is_null() => {
            json!({ "json": { "errors": [["SUBMIT_VALIDATION_FLAIR_REQUIRED", "Your post must contain post flair.", "flair"]] } })
        }
        ("POST", ["api", "submit" | "submit_gallery_post.json"]) => {
            let id = state.add(text(&body["title"]), "", body.clone(), true);
            let url = format!("https://www.reddit.com/r/Breadit/comments/{id}/");
            accepted(match text(&body["kind"]) {
                "image" | "video" => json!({ "websocket_url": "wss://reddit.example/1" }),
                "" => json!({ "id": format!("t3_{id}"), "url": url }),
                _ => json!({ "id": id, "name": format!("t3_{id}"), "url": url }),
            })
        }
        ("POST", ["api", "comment"]) => {
            let id = state.add(text(&body["text"]), text(&body["thing_id"]), body.clone(), true);
            accepted(json!({ "things": [thing(&state.posts[&id])] }))
        }
        ("POST", ["api", "del"]) => json!({ "removed": state.posts.remove(text(&body["id"]).get(3..)?).is_some() }),
        _ => return None,
    }))
}

/// Discord takes 25 MiB in a request, and 20 MiB in a file.
fn is_too_large(request: &Request) -> bool {
    let mut files = (0..10).map_while(|at| request.part(&format!("files[{at}]")));
    request.body.len() > 25 << 20 || (request.body.len() > 20 << 20 && files.any(|file| file.len() > 20 << 20))
}
