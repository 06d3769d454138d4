//! The schedulers of Facebook and YouTube. A scheduled post keeps its id.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::{Platform, Post, Route, State, fields, ok, text};
use crate::scripted::{self, Request, Response};

const PAGE: usize = 25;

impl Platform {
    /// The posts that wait, with their times.
    pub fn scheduled(&self) -> Vec<(Post, Timestamp)> {
        self.state().waiting().map(|(post, at)| (post.clone(), at)).collect()
    }

    /// Publishes all that wait, each dated at its scheduled time.
    pub fn publish_scheduled(&self) {
        let mut state = self.state();
        for (id, at) in std::mem::take(&mut state.due) {
            state.posts.entry(id).and_modify(|post| (post.is_public, post.at) = (true, at));
        }
    }
}

impl State {
    fn waiting(&self) -> impl Iterator<Item = (&Post, Timestamp)> {
        self.due.iter().filter_map(|(id, at)| Some((self.posts.get(id)?, *at)))
    }
}

fn refusal(code: u32, message: &str) -> Response {
    Response::new(400, json!({ "error": { "code": code, "message": message } }))
}

/// `None` if the request isn't about scheduling.
pub(super) fn facebook(state: &mut State, request: &Request, (method, path): Route<'_>) -> Option<Response> {
    let asked = request.parameter("fields");
    Some(match (method, path.get(1..)?) {
        ("GET", [_, "scheduled_posts"]) if !state.allows("pages_read_engagement") => {
            refusal(10, "This endpoint requires the 'pages_read_engagement' permission")
        }
        ("GET", [_, "scheduled_posts"]) => {
            let start: usize = request.parameter("after").parse().unwrap_or(0);
            let page = state.waiting().skip(start).take(PAGE);
            let data: Value = page.map(|(post, at)| json!({ "id": post.id, "message": post.text, "scheduled_publish_time": at.as_second() })).collect();
            let next = state.waiting().nth(start + PAGE).map(|_| &state.url);
            ok(json!({ "data": data, "paging": { "cursors": { "after": (start + PAGE).to_string() }, "next": next } }))
        }
        ("GET", [id]) if asked.contains("scheduled_publish_time") => read(state, id, &asked),
        ("POST", [_, edge @ ("feed" | "videos" | "video_reels")]) => return schedule(state, edge, &fields(request)),
        _ => return None,
    })
}

fn read(state: &State, id: &str, asked: &str) -> Response {
    let Some(post) = state.posts.get(id).filter(|_| state.allows("pages_read_engagement")) else {
        return refusal(100, "Object does not exist, or cannot be loaded due to missing permissions");
    };
    let due = state.due.get(id);
    match (post.fields["upload_phase"].is_string(), asked.contains("is_published")) {
        (false, true) => {
            ok(json!({ "is_published": post.is_public, "scheduled_publish_time": due.map(|at| at.as_second()) }))
        }
        (true, false) => {
            // a scheduled video is ready long before it is published
            let own =
                json!({ "video_status": if post.is_public || due.is_some() { "ready" } else { "upload_complete" } });
            ok(json!({
                "published": post.is_public, "status": state.video_status.clone().unwrap_or(own), "post_id": format!("7{id}"),
                "scheduled_publish_time": due.map(|at| at.strftime("%Y-%m-%dT%H:%M:%S+0000").to_string()),
            }))
        }
        _ => refusal(100, "Tried accessing nonexisting field"),
    }
}

fn schedule(state: &mut State, edge: &str, body: &Value) -> Option<Response> {
    let at = Timestamp::from_second(text(&body["scheduled_publish_time"]).parse().ok()?).ok()?;
    let (is_unpublished, days) = match edge {
        "video_reels" => (body["video_state"] == "SCHEDULED", 29),
        _ => (body["published"] == "false", 30),
    };
    if !is_unpublished || !(600..=days * 86_400).contains(&at.duration_since(scripted::now()).as_secs()) {
        return Some(refusal(100, "The specified scheduled publish time is invalid."));
    }
    let photos: Vec<Value> = serde_json::from_str(text(&body["attached_media"])).unwrap_or_default();
    let is_temporary = |photo: &Value| state.temporary_photos.iter().any(|id| photo["media_fbid"] == *id);
    if !photos.iter().all(|photo| is_temporary(photo) && body["unpublished_content_type"] == "SCHEDULED") {
        return Some(refusal(100, "Invalid parameter"));
    }
    if edge == "feed" {
        let id = state.add(text(&body["message"]), "", body.clone(), false);
        state.due.insert(id.clone(), at);
        return Some(ok(json!({ "id": id })));
    }
    let id = [&body["upload_session_id"], &body["video_id"]].map(text).concat();
    text(&body["description"]).clone_into(&mut state.posts.get_mut(&id)?.text);
    state.due.insert(id, at);
    Some(ok(json!({ "success": true })))
}
