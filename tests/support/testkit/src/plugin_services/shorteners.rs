//! Shlink, and Bitly with a plan of two links a month.

use serde_json::{Value, json};

use super::{State, ok, route};
use crate::scripted::{Request, Response};

pub(super) fn shlink(state: &mut State, request: &Request) -> Response {
    let error = |status: u16, title: &str| Response::new(status, json!({ "title": title, "status": status }));
    match route(request, "/rest/v3/")[..] {
        _ if !state.accepts(request.header("x-api-key")) => error(401, "Invalid API key"),
        ["GET", "short-urls"] => ok(json!({ "shortUrls": { "data": state.newest_first() } })),
        ["POST", "short-urls"] => match existing(state, request) {
            Some(link) if request.json()["findIfExists"] == true => ok(link),
            _ => ok(state.add(request, |id| json!({ "shortUrl": format!("https://s.example/{id}") }))),
        },
        _ => error(404, "Not Found"),
    }
}

pub(super) fn bitly(state: &mut State, request: &Request) -> Response {
    const SHORT: &str = "https://bit.example/";
    let error = |status, message: &str| Response::new(status, json!({ "message": message }));
    let is_short = request.json()["long_url"].as_str().is_some_and(|url| url.starts_with(SHORT));
    match route(request, "/v4/")[..] {
        _ if !state.accepts_bearer(request) => error(403, "FORBIDDEN"),
        ["GET", "user"] => ok(json!({ "login": "ada" })),
        ["POST", "shorten"] if is_short => error(400, "ALREADY_A_BITLY_LINK"),
        ["POST", "shorten"] => match existing(state, request) {
            Some(link) => ok(link),
            None if state.posts.len() >= 2 => error(429, "MONTHLY_ENCODE_LIMIT_REACHED"),
            None => Response::new(201, state.add(request, |id| json!({ "link": format!("{SHORT}{id}") }))),
        },
        _ => error(404, "NOT_FOUND"),
    }
}

fn existing(state: &State, request: &Request) -> Option<Value> {
    state.posts.iter().find(|link| link.request == request.json()).map(|link| link.shown.clone())
}
