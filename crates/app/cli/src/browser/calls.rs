//! `POST /call/NAME`, answered as the window answers `invoke`.

use std::sync::Arc;

use bridge::Call;
use contract::accounts::{ComeBack, StartConnect};
use contract::teams::StartTeamSignIn;
use contract::updates::UpdateStatus;
use contract::{ApiError, Code, Command as _};
use http_body_util::BodyExt as _;
use hyper::Request;
use hyper::body::Incoming;
use hyper::header::HeaderValue;
use serde_json::{Value, json};

use super::{Response, Server, as_json, downloads, links, respond};

/// The limits count a text's own bytes, and JSON's escapes add to those.
const ROOM_FOR_ESCAPES: usize = 1024 * 1024;

impl Server {
    pub(super) async fn call(self: &Arc<Self>, name: &str, request: Request<Incoming>) -> Result<Response, ApiError> {
        let has = |flag: &str| request.uri().query().is_some_and(|query| query.split('&').any(|part| part == flag));
        let (waits, notifies) = (!has("at_once"), has("notify"));
        let payload = read(request.into_body(), bridge::largest_request(name) + ROOM_FOR_ESCAPES).await?;
        let server = Arc::clone(self);
        let reply = match Call::read(name, &payload)? {
            // a closed tab drops this future, which must not stop a command halfway
            Call::Contract { name, body, caller } => {
                return tokio::spawn(server.run(name, body, caller)).await.map_err(stopped)?;
            }
            Call::RepairProfile(how) => {
                tokio::spawn(async move { server.program.remedy(how).await }).await.map_err(stopped)??;
                Value::Null
            }
            Call::NextEvents { after } => self.next_events(after, waits, notifies).await,
            Call::StartError => json!(self.program.host().await.err()),
            Call::GetUpdate => json!(UpdateStatus::default()),
            Call::Quit | Call::Stay | Call::AdvanceUpdate(_) => {
                return Err(ApiError::new(Code::BadRequest, "This needs the desktop app."));
            }
        };
        Ok(as_json(&reply))
    }

    async fn run(self: Arc<Self>, name: &'static str, mut body: Value, caller: u64) -> Result<Response, ApiError> {
        // a `sendoff://` link would go to the desktop app
        if let (StartConnect::NAME | StartTeamSignIn::NAME, Some(fields)) = (name, body.as_object_mut()) {
            fields.insert("come_back".to_owned(), json!(ComeBack::Loopback));
        }
        let (reply, link) = links::opened_by(self.program.call(name, body, caller)).await;
        let reply = reply?;
        let mut response = match downloads::field_of(name) {
            Some(field) => {
                let attach = move || downloads::attach(&reply, field, &self.place.documents);
                tokio::task::spawn_blocking(attach).await.map_err(stopped)??
            }
            None => respond("application/octet-stream", reply),
        };
        if let Some(link) = link.and_then(|link| HeaderValue::from_str(link.as_str()).ok()) {
            response.headers_mut().insert("sendoff-open", link);
        }
        Ok(response)
    }

    async fn next_events(&self, after: Option<u64>, waits: bool, notifies: bool) -> Value {
        if waits {
            tokio::select! {
                _ = self.happened.after(after) => {}
                () = self.notices.wait(), if notifies => {}
            }
        }
        let news = self.happened.so_far(after);
        let notices = if notifies { self.notices.take() } else { Vec::new() };
        json!({ "newest": news.newest, "events": news.events, "notices": notices })
    }
}

/// Keeps at most `limit` bytes. The rest is read too, because a browser that is still sending doesn't see the refusal.
async fn read(mut body: Incoming, limit: usize) -> Result<Value, ApiError> {
    let (mut bytes, mut size) = (Vec::new(), 0_usize);
    while let Some(frame) = body.frame().await {
        let data = frame.map_err(|_| bridge::malformed())?.into_data().unwrap_or_default();
        size = size.saturating_add(data.len());
        if size <= limit {
            bytes.extend_from_slice(&data);
        }
    }
    if size > limit {
        return Err(bridge::too_large());
    }
    serde_json::from_slice(&bytes).map_err(|_| bridge::malformed())
}

fn stopped(error: tokio::task::JoinError) -> ApiError {
    ApiError::new(Code::Internal, "The command didn't finish.").with_detail(error.to_string())
}
