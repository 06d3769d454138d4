//! An edit is a new version with its own id, and the timeline shows only the latest.

use jiff::SignedDuration;
use serde_json::{Value, json};

use super::api::shown;
use super::{Post, State, problem};
use crate::scripted::{Response, now};

const EDITS_MAX: usize = 5;
const WINDOW: SignedDuration = SignedDuration::from_mins(30);

/// All versions of a post, oldest first.
fn versions<'a>(state: &'a State, id: &str) -> Option<Vec<&'a Post>> {
    let of = |latest: &'a Post| state.earlier.get(&latest.id).into_iter().flatten().chain([latest]).collect::<Vec<_>>();
    state.posts.iter().map(of).find(|all| all.iter().any(|post| post.id == id))
}

pub(super) fn read(state: &State, id: &str) -> Option<Response> {
    let all = versions(state, id)?;
    let mut post = shown(all.iter().find(|post| post.id == id)?);
    post["edit_history_post_ids"] = all.iter().map(|post| post.id.clone()).collect();
    post["edit_controls"] = json!({
        "is_edit_eligible": all[0].sent["poll"].is_null(),
        "editable_until": all[0].created_at + WINDOW,
        "edits_remaining": EDITS_MAX + 1 - all.len(),
    });
    Some(Response::new(200, json!({ "data": post })))
}

pub(super) fn edit(state: &mut State, sent: Value) -> Option<Response> {
    let previous = sent["edit_options"]["previous_post_id"].as_str()?.to_owned();
    let all: Vec<Post> = versions(state, &previous)?.into_iter().cloned().collect();
    if !state.is_premium || all.last()?.id != previous || all.len() > EDITS_MAX || now() > all[0].created_at + WINDOW {
        return Some(problem(403, "Forbidden", "You are not permitted to perform this action.", "about:blank"));
    }
    let post = Post { id: state.next_id(), sent, created_at: now() };
    let created = json!({ "data": { "id": post.id, "text": shown(&post)["text"] } });
    state.earlier.insert(post.id.clone(), all);
    state.posts.retain(|post| post.id != previous);
    state.posts.push(post);
    Some(Response::new(201, created))
}
