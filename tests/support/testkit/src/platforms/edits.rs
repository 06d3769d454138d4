//! Edits of published posts. Each one that is applied is added to `edits` in the post's fields.

use domain::network::Network::{self, Discord, Facebook, LinkedIn, Reddit, Telegram, YouTube};
use serde_json::{Value, json};

use super::{Post, Route, State, error, fields, ok, text};
use crate::scripted::{Request, Response};

/// By an id with or without a prefix such as `t3_` or `urn:li:share:`.
fn post<'a>(state: &'a mut State, id: &str) -> Option<&'a mut Post> {
    state.posts.get_mut(id.rsplit(['_', ':']).next()?).filter(|post| post.is_public)
}

fn apply(post: &mut Post, new: &Value, body: &Value) -> Option<()> {
    new.as_str()?.clone_into(&mut post.text);
    post.fields["edits"] = post.fields["edits"].as_array().into_iter().flatten().chain([body]).cloned().collect();
    Some(())
}

pub(super) fn answer(network: Network, state: &mut State, request: &Request, route: Route<'_>) -> Option<Response> {
    let body = if request.body.len() < 100_000 { fields(request) } else { return None };
    let (asked, is_snippet) = (request.parameter("fields"), request.parameter("part") == "snippet");
    Some(ok(match (network, route) {
        (Telegram, (_, [_, method @ ("editMessageText" | "editMessageCaption")])) => {
            let (post, is_text) = (post(state, &body["message_id"].to_string())?, *method == "editMessageText");
            let field = if is_text { "text" } else { "caption" };
            if is_text != post.fields["text"].is_string() {
                return Some(error(network, 400, &format!("Bad Request: there is no {field} in the message to edit")));
            }
            if body[field] == *post.text {
                return Some(error(network, 400, "Bad Request: message is not modified"));
            }
            apply(post, &body[field], &body)?;
            json!({ "ok": true, "result": { "message_id": body["message_id"] } })
        }
        (Discord, ("PATCH", [.., "messages", id])) => {
            apply(post(state, id)?, &body["content"], &body)?;
            json!({ "id": id, "content": body["content"] })
        }
        (Discord, ("GET", [_, _, "webhooks", .., "messages", id])) => {
            json!({ "id": id, "content": post(state, id)?.text })
        }
        (Facebook, ("GET", [_, id])) if asked == "message" || asked == "description" => {
            json!({ "id": id, asked: post(state, id)?.text })
        }
        (Facebook, ("POST", [_, id])) => {
            let post = post(state, id)?;
            let field = if post.fields["upload_phase"].is_string() { "description" } else { "message" };
            apply(post, &body[field], &body)?;
            json!({ "success": true })
        }
        (LinkedIn, ("GET", ["rest", "posts", urn])) => json!({ "id": urn, "commentary": post(state, urn)?.text }),
        (LinkedIn, ("POST", ["rest", "posts", urn])) if request.header("x-restli-method") == "PARTIAL_UPDATE" => {
            apply(post(state, urn)?, &body["patch"]["$set"]["commentary"], &body)?;
            let mut empty = Response::file(Vec::new());
            empty.status = 204;
            return Some(empty);
        }
        (Reddit, ("GET", ["api", "info"])) => {
            let sent = &post(state, &request.parameter("id"))?.fields;
            let field = if sent["title"].is_string() { "selftext" } else { "body" };
            json!({ "data": { "children": [{ "data": { "title": sent["title"], field: sent["text"] } }] } })
        }
        (Reddit, ("POST", ["api", "editusertext"])) => {
            let post = post(state, text(&body["thing_id"]))?;
            let listed = post.fields.get("title").unwrap_or(&body["text"]).clone();
            post.fields["text"] = body["text"].clone();
            apply(post, &listed, &body)?;
            json!({ "json": { "errors": [], "data": { "things": [{ "data": { "name": body["thing_id"] } }] } } })
        }
        (YouTube, ("GET", [_, _, kind @ ("videos" | "comments")])) if is_snippet => {
            let post = post(state, &request.parameter("id"))?;
            let snippet =
                if *kind == "videos" { post.fields["snippet"].clone() } else { json!({ "textOriginal": post.text }) };
            json!({ "items": [{ "id": post.id, "snippet": snippet }] })
        }
        (YouTube, ("PUT", [_, _, kind @ ("videos" | "comments")])) if is_snippet => {
            if *kind == "videos" && body["snippet"]["categoryId"].is_null() {
                return Some(error(network, 400, "The category is invalid."));
            }
            let post = post(state, text(&body["id"]))?;
            post.fields["snippet"] = body["snippet"].clone();
            apply(post, &body["snippet"][if *kind == "videos" { "title" } else { "textOriginal" }], &body)?;
            body
        }
        _ => return None,
    }))
}
