//! Google Business Profile. Its consent page agrees at once.

use serde_json::json;

use super::{PASSWORD, State, TOKEN, ok, route, with};
use crate::scripted::{Request, Response, now};

pub(super) fn answer(state: &mut State, request: &Request) -> Response {
    let error = |code: u16, status: &str| Response::new(code, json!({ "error": { "code": code, "status": status } }));
    match route(request, "/")[..] {
        ["POST", "token"] if request.parameter("client_secret") != PASSWORD => {
            Response::new(401, json!({ "error": "invalid_client" }))
        }
        ["POST", "token"] if state.revoked => Response::new(400, json!({ "error": "invalid_grant" })),
        ["POST", "token"] => {
            let refresh = (request.parameter("grant_type") == "authorization_code").then_some("plugin-service-refresh");
            ok(json!({ "access_token": TOKEN, "expires_in": 3599, "refresh_token": refresh }))
        }
        _ if !state.accepts_bearer(request) => error(401, "UNAUTHENTICATED"),
        ["GET", "v1", "accounts"] => ok(json!({ "accounts": [{ "name": "accounts/1" }, { "name": "accounts/9" }] })),
        ["GET", "v1", "accounts", _, "locations"] if !request.parameter("readMask").is_empty() => {
            ok(json!({ "locations": [{ "name": "locations/2", "title": "Bakery" }] }))
        }
        ["GET", "v4", "accounts", "1", "locations", "2", "localPosts"] => {
            ok(json!({ "localPosts": state.newest_first() }))
        }
        ["POST", "v4", "accounts", "1", "locations", "2", "localPosts"] => ok(state.add(request, |id| {
            let (name, url) = (format!("accounts/1/locations/2/localPosts/{id}"), format!("https://maps.example/{id}"));
            with(
                &request.json(),
                &json!({ "name": name, "state": "PROCESSING", "createTime": now(), "searchUrl": url }),
            )
        })),
        ["DELETE", "v4", "accounts", "1", "locations", "2", "localPosts", id] if state.remove(id) => ok(json!({})),
        _ => error(404, "NOT_FOUND"),
    }
}
