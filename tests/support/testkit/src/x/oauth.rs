//! X's OAuth 2.0: an exact callback URL, PKCE, and codes and refresh tokens that work once.

use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use url::Url;

use super::{CLIENT_ID, State};
use crate::scripted::{Request, Response};

/// Without a mailbox, only those of version 0.2.0 are granted, so the other tests show that they are enough.
const SCOPES: &str = "tweet.read tweet.write users.read media.write offline.access";

fn refused(status: u16, error: &str, description: &str) -> Response {
    Response::new(status, json!({ "error": error, "error_description": description }))
}

/// GET shows the page, and POST is the user's consent.
pub(super) fn consent(state: &mut State, request: &Request) -> Response {
    // the app was set up as the guide says
    let guide = domain::network::Network::X.descriptor().and_then(|descriptor| descriptor.app.as_ref());
    let scopes = guide.map(|guide| guide.permissions_for("").join(" ")).unwrap_or_default();
    state.asked_scopes = request.parameter("scope");
    let scopes = if state.asked_scopes.contains("dm.") { scopes } else { scopes.replace(" dm.read dm.write", "") };
    let wanted = [
        ("response_type", "code"),
        ("client_id", CLIENT_ID),
        ("redirect_uri", state.callback.as_str()),
        ("code_challenge_method", "S256"),
        ("scope", scopes.as_str()),
    ];
    if let Some((name, _)) = wanted.iter().find(|(name, value)| request.parameter(name) != *value) {
        return refused(400, "invalid_request", name);
    }
    if request.method == "GET" {
        return Response::new(200, Value::Null);
    }
    let code = format!("x-code-{}", state.next_id());
    state.codes.insert(code.clone(), request.parameter("code_challenge"));
    let back = Url::parse_with_params(&state.callback, [("state", request.parameter("state")), ("code", code)]);
    Response::new(302, Value::Null).with("location", back.expect("a URL").into())
}

fn is_the_app(state: &State, request: &Request) -> bool {
    match &state.client_secret {
        Some(secret) => {
            request.header("authorization") == format!("Basic {}", STANDARD.encode(format!("{CLIENT_ID}:{secret}")))
        }
        None => request.parameter("client_id") == CLIENT_ID,
    }
}

pub(super) fn token(state: &mut State, request: &Request) -> Response {
    if !is_the_app(state, request) {
        return refused(401, "unauthorized_client", "Missing valid authorization header");
    }
    if request.parameter("grant_type") == "refresh_token" {
        let token = request.parameter("refresh_token");
        if !state.refresh.contains(&token) {
            state.replays += 1;
            return refused(400, "invalid_request", "Value passed for the token was invalid.");
        }
        state.refresh.retain(|other| *other != token);
        state.access.clear();
    } else {
        let challenge = URL_SAFE_NO_PAD.encode(Sha256::digest(request.parameter("code_verifier")));
        if state.codes.remove(&request.parameter("code")) != Some(challenge)
            || request.parameter("redirect_uri") != state.callback
        {
            return refused(400, "invalid_request", "Value passed for the authorization code was invalid.");
        }
    }
    let (access, refresh) = (format!("x-access-{}", state.next_id()), format!("x-refresh-{}", state.next_id()));
    state.issued.extend([access.clone(), refresh.clone()]);
    let scope = if state.mailbox.is_some() { state.asked_scopes.as_str() } else { SCOPES };
    let body = json!({ "token_type": "bearer", "expires_in": 7_200, "scope": scope, "access_token": access, "refresh_token": refresh });
    state.access.push(access);
    state.refresh.push(refresh);
    Response::new(200, body)
}

pub(super) fn revoke(state: &mut State, request: &Request) -> Response {
    if !is_the_app(state, request) {
        return refused(401, "unauthorized_client", "Missing valid authorization header");
    }
    let token = request.parameter("token");
    state.refresh.retain(|other| *other != token);
    Response::new(200, json!({ "revoked": true }))
}
