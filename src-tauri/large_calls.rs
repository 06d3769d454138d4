//! The payloads of large calls, which the page posts before it makes the call (ADR 206).

use std::borrow::Cow;
use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use serde_json::Value;
use tauri::http::{Method, Request, Response, StatusCode};

/// Followed by a name that the page chooses.
const PATH: &str = "/large-calls/";
/// Room for three images of the largest size.
const BYTES_MAX: usize = 128 * 1024 * 1024;
const PAYLOADS_MAX: usize = 64;

/// Payloads that wait for their calls, by name.
#[derive(Default)]
pub struct LargeCalls(Mutex<HashMap<String, Vec<u8>>>);

impl LargeCalls {
    /// Keeps the payload if the request posts one. Any other request keeps its response.
    pub fn receive(&self, request: Request<Vec<u8>>, response: &mut Response<Cow<'static, [u8]>>) {
        let (head, payload) = request.into_parts();
        let Some(name) = head.uri.path().strip_prefix(PATH).filter(|_| head.method == Method::POST) else { return };
        let mut waiting = self.waiting();
        let bytes = waiting.values().map(Vec::len).sum::<usize>() + payload.len();
        // a web view that doesn't pass bodies on must hear a refusal
        let fits = !payload.is_empty() && bytes <= BYTES_MAX && waiting.len() < PAYLOADS_MAX;
        if fits {
            waiting.insert(name.to_owned(), payload);
        }
        *response.status_mut() = if fits { StatusCode::CREATED } else { StatusCode::PAYLOAD_TOO_LARGE };
        *response.body_mut() = Cow::default();
    }

    /// The posted payload if the call names one, or else the call's own. `None` if nothing readable was posted under that name.
    pub fn resolve<'a>(&self, payload: &'a Value) -> Option<Cow<'a, Value>> {
        let Some(name) = payload.get("posted") else { return Some(Cow::Borrowed(payload)) };
        let posted = self.waiting().remove(name.as_str()?)?;
        serde_json::from_slice(&posted).ok().map(Cow::Owned)
    }

    /// For a new page, which won't make the calls of the one before.
    pub fn clear(&self) {
        self.waiting().clear();
    }

    fn waiting(&self) -> MutexGuard<'_, HashMap<String, Vec<u8>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn status(calls: &LargeCalls, method: Method, path: &str, body: impl Into<Vec<u8>>) -> u16 {
        let request = Request::builder().method(method).uri(format!("tauri://localhost{path}")).body(body.into());
        let mut response = Response::new(Cow::default());
        calls.receive(request.unwrap(), &mut response);
        response.status().as_u16()
    }

    #[test]
    fn a_posted_payload_serves_one_call() {
        let (calls, call) = (LargeCalls::default(), json!({ "posted": "7-1" }));
        assert_eq!(status(&calls, Method::GET, "/large-calls/7-1", "{}"), 200);
        assert_eq!(status(&calls, Method::POST, "/7-1", "{}"), 200);
        assert_eq!(calls.resolve(&call), None);

        let payload = json!({ "body": { "name": "Café" }, "caller": 7 });
        assert_eq!(status(&calls, Method::POST, "/large-calls/7-1", payload.to_string()), 201);
        assert_eq!(calls.resolve(&payload).as_deref(), Some(&payload), "a small call carries its own");
        assert_eq!(calls.resolve(&call).as_deref(), Some(&payload));
        assert_eq!(calls.resolve(&call), None);

        assert_eq!(status(&calls, Method::POST, "/large-calls/7-1", "[".repeat(100_000)), 201);
        assert_eq!(calls.resolve(&call), None);
    }

    #[test]
    fn payloads_that_nobody_calls_for_are_limited() {
        let calls = LargeCalls::default();
        assert_eq!(status(&calls, Method::POST, "/large-calls/empty", ""), 413);
        assert_eq!(status(&calls, Method::POST, "/large-calls/all", vec![0; BYTES_MAX]), 201);
        assert_eq!(status(&calls, Method::POST, "/large-calls/more", "1"), 413);
        calls.clear();
        for number in 0..PAYLOADS_MAX {
            assert_eq!(status(&calls, Method::POST, &format!("/large-calls/{number}"), "1"), 201);
        }
        assert_eq!(status(&calls, Method::POST, "/large-calls/more", "1"), 413);
    }
}
