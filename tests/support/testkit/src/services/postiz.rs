//! A self-hosted Postiz. Where its source code and its specification differ, this follows the code.

use domain::network::Network;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::{Existing, KEY, PostState, ServicePost, State, items, text};
use crate::prism::Prism;
use crate::scripted::{self, Request, Response};

const BASE: &str = "/api/public/v1";

pub(super) fn error(status: u16, message: &str) -> Response {
    Response::new(status, json!({ "statusCode": status, "message": message }))
}

pub(super) fn answer(state: &mut State, request: &Request) -> Response {
    if let Some(id) = request.path().strip_prefix("/api/public/posts/") {
        let post = state.existing.iter().find(|post| post.id == id);
        return Response::new(200, post.map_or_else(|| json!([]), Existing::in_postiz_preview));
    }
    let Some(path) = request.path().strip_prefix(BASE) else {
        return Response::new(307, Value::Null).with("location", "/auth".to_owned());
    };
    if state.is_revoked || request.header("authorization") != KEY {
        return Response::new(401, json!({ "msg": "Invalid API key" }));
    }
    let segments: Vec<&str> = path.split('/').skip(1).collect();
    let body = match (request.method.as_str(), segments.as_slice()) {
        ("GET", ["integrations"]) => {
            let channel = |network: &Network| {
                let identifier = if *network == Network::LinkedIn { "linkedin-page" } else { network.wire() };
                json!({ "id": network, "name": "bakery", "profile": "bakery", "identifier": identifier, "picture": null,
                    "disabled": state.disabled.contains(network) })
            };
            state.channels.iter().map(channel).collect()
        }
        ("POST", ["upload"]) if request.part("file").is_some() => {
            let id = format!("file{}", state.requests.len());
            json!({ "id": id, "path": format!("https://uploads.example/{id}.jpg") })
        }
        ("POST", ["integration-trigger", "pinterest"]) => json!({ "output": [{ "id": "77", "name": "Bread" }] }),
        ("POST", ["posts"]) => return create(state, &request.json()),
        ("GET", ["posts"]) => {
            let [Ok(start), Ok(end)] =
                ["startDate", "endDate"].map(|name| request.parameter(name).parse::<Timestamp>())
            else {
                return error(400, "Invalid date");
            };
            let posts = state.posts.iter().filter(|post| (start..=end).contains(&post.due_at));
            let existing = state.existing.iter().filter(|post| (start..=end).contains(&post.postiz_date()));
            json!({ "posts": posts.map(shown).chain(existing.map(Existing::in_postiz_list)).collect::<Vec<_>>() })
        }
        ("DELETE", ["posts", id]) if state.delete(id) => json!({ "error": true }),
        ("DELETE", ["posts", _]) => return error(500, "Internal server error"),
        ("GET", ["analytics", "post", _]) => {
            json!([{ "label": "Likes", "data": [{ "total": "7" }] }, { "label": "Impressions", "data": [{ "total": 120 }] }])
        }
        _ => return error(404, "Not found"),
    };
    Response::new(if request.method == "POST" { 201 } else { 200 }, body)
}

fn create(state: &mut State, body: &Value) -> Response {
    if state.is_full {
        return error(402, "You have reached the limit of your plan");
    }
    let post = &body["posts"][0];
    let (channel, value) = (text(&post["integration"]["id"]), &post["value"][0]);
    // the specification calls `image` optional
    let (Ok(date), true) = (text(&body["date"]).parse(), value["image"].is_array()) else {
        return Response::new(400, json!({ "statusCode": 400, "message": ["Invalid post"], "error": "Bad Request" }));
    };
    let minute = Timestamp::from_second(scripted::now().as_second() / 60 * 60).expect("a time");
    let files = items(&value["image"]).map(|file| text(&file["path"]).to_owned()).collect();
    let due_at = if body["type"] == "now" { minute } else { date };
    let id = state.add(channel, text(&value["content"]), files, post["settings"].clone(), due_at);
    Response::new(201, json!([{ "postId": id, "integration": channel }]))
}

fn shown(post: &ServicePost) -> Value {
    let state = match post.state {
        PostState::Queued => "QUEUE",
        PostState::Published => "PUBLISHED",
        PostState::Failed => "ERROR",
    };
    json!({ "id": post.id, "content": post.text, "publishDate": post.due_at, "releaseURL": post.link(), "state": state,
        "intervalInDays": null, "integration": { "id": post.channel } })
}

pub(super) fn objections(requests: &[Request]) -> Option<Vec<String>> {
    let prism = Prism::start("specs/postiz/openapi.json")?;
    let check = |request: &Request| {
        prism.check(&Request { target: request.target.replacen(BASE, "", 1), ..request.clone() }).err()
    };
    Some(requests.iter().filter_map(check).collect())
}
