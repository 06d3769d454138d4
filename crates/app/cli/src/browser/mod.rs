//! `sendoff serve --browser`: the window's interface over HTTP on loopback, for the profile's owner (ADR 194).
//!
//! `GET` serves the interface's files, which hold no data. Everything else needs the secret: `POST /call/NAME` is the window's
//! `invoke`, and `POST /notice/N` is a click on a notification. `bridge.js` is the page's half.

mod calls;
mod downloads;
mod guard;
pub mod interface;
mod links;
mod notices;

use std::collections::VecDeque;
use std::convert::Infallible;
use std::io;
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use bridge::{Happened, Program};
use bytes::Bytes;
use contract::{ApiError, Code};
use engine::ports::{Clock, Place};
use http_body_util::combinators::UnsyncBoxBody;
use http_body_util::{BodyExt as _, Full};
use hyper::body::Incoming;
use hyper::header::{self, HeaderValue};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Method, Request, StatusCode};
use hyper_util::rt::{TokioIo, TokioTimer};
use serde_json::json;
use tokio::net::TcpListener;
use tokio::sync::Semaphore;
use tokio::task::JoinHandle;

use self::guard::Secret;
use self::interface::Interface;
use self::notices::Notices;
use crate::session;

/// A browser keeps its preferences, bookmarks and permissions by port, so the same one is tried first. "SEND" on a keypad.
const USUAL_PORT: u16 = 7363;
/// A browser opens six. Idle ones must not use up the publisher's file handles.
const CONNECTIONS_MAX: usize = 64;
const AFTER_FAILED_ACCEPT: Duration = Duration::from_millis(100);

type Response = hyper::Response<UnsyncBoxBody<Bytes, io::Error>>;

/// A server that answers until the process ends.
pub struct Listening {
    /// Not started yet.
    pub program: Arc<Program>,
    pub port: u16,
    /// With the secret in its fragment, which a browser never sends, not even as the referrer.
    pub url: String,
}

struct Server {
    program: Arc<Program>,
    happened: Happened,
    notices: Notices,
    interface: Interface,
    secret: Secret,
    place: Place,
    clock: Arc<dyn Clock>,
}

/// # Errors
/// The interface isn't installed, or the port is taken.
pub async fn listen(place: Place, port: Option<u16>) -> Result<Listening, ApiError> {
    let interface = Interface::find()?;
    let (listener, port) = bind(port).await?;
    let mut ports = session::ports(&place)?;
    let (secret, clock) = (Secret::new(ports.entropy.as_ref())?, Arc::clone(&ports.clock));
    let notices = Notices::new(Arc::clone(&ports.notifier), Arc::clone(&clock));
    ports.notifier = Arc::new(notices.clone());
    ports.opener = Arc::new(links::InPage::unless_program_is_named(Arc::clone(&ports.opener)));
    let program = Program::new(place.clone(), ports);
    let url = format!("http://127.0.0.1:{port}/#secret={}", secret.expose());
    let happened = Happened::default();
    let server = Arc::new(Server { program: Arc::clone(&program), happened, notices, interface, secret, place, clock });
    tokio::spawn(Arc::clone(&server).keep_events());
    tokio::spawn(server.accept(listener));
    Ok(Listening { program, port, url })
}

async fn bind(port: Option<u16>) -> Result<(TcpListener, u16), ApiError> {
    let wanted = port.unwrap_or(USUAL_PORT);
    let mut bound = TcpListener::bind((Ipv4Addr::LOCALHOST, wanted)).await;
    if bound.is_err() && port.is_none() {
        bound = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await;
    }
    bound.and_then(|listener| listener.local_addr().map(|address| (listener, address.port()))).map_err(|error| {
        let sentence = format!("Port {wanted} is in use or not allowed. Choose another one with --port.");
        ApiError::new(Code::PortInUse, sentence).with_detail(error.to_string())
    })
}

impl Server {
    async fn keep_events(self: Arc<Self>) {
        let mut events = self.program.opened().await.events();
        // a page may have been told that the workspace is locked or damaged
        self.happened.add(bridge::everything_changed());
        while let Some(event) = bridge::next_event(&mut events).await {
            self.happened.add(event);
        }
    }

    async fn accept(self: Arc<Self>, listener: TcpListener) {
        let places = Arc::new(Semaphore::new(CONNECTIONS_MAX));
        // connections that haven't shown the secret, oldest first. They give way, so that no other program can lock the owner out
        let mut anonymous = VecDeque::<(Arc<AtomicBool>, JoinHandle<()>)>::new();
        loop {
            let Ok((stream, _)) = listener.accept().await else {
                self.clock.sleep(AFTER_FAILED_ACCEPT).await;
                continue;
            };
            anonymous.retain(|(has_secret, task)| !has_secret.load(Ordering::Relaxed) && !task.is_finished());
            if places.available_permits() == 0
                && let Some((_, oldest)) = anonymous.pop_front()
            {
                oldest.abort();
            }
            let Ok(place) = Arc::clone(&places).acquire_owned().await else { return };
            // only a matter of speed
            let _ = stream.set_nodelay(true);
            let has_secret = Arc::new(AtomicBool::new(false));
            let (server, shown) = (Arc::clone(&self), Arc::clone(&has_secret));
            let service = service_fn(move |request: Request<Incoming>| {
                shown.fetch_or(server.secret.is_in(request.headers()), Ordering::Relaxed);
                Arc::clone(&server).answer(request)
            });
            // with a timer, a connection that sends no request is closed after 30 seconds
            let connection =
                http1::Builder::new().timer(TokioTimer::new()).serve_connection(TokioIo::new(stream), service);
            let task = tokio::spawn(async move {
                // a closed tab ends its connections with an error
                let _ = connection.await;
                drop(place);
            });
            anonymous.push_back((has_secret, task));
        }
    }

    async fn answer(self: Arc<Self>, request: Request<Incoming>) -> Result<Response, Infallible> {
        let mut response = self.route(request).await;
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_SECURITY_POLICY, self.interface.policy());
        for (name, value) in [
            ("cache-control", "no-store"),
            ("cross-origin-opener-policy", "same-origin"),
            ("cross-origin-resource-policy", "same-origin"),
            ("referrer-policy", "no-referrer"),
            ("x-content-type-options", "nosniff"),
        ] {
            headers.entry(name).or_insert(HeaderValue::from_static(value));
        }
        Ok(response)
    }

    async fn route(self: &Arc<Self>, request: Request<Incoming>) -> Response {
        if let Err(sentence) = guard::check_address(request.headers()) {
            return refuse(StatusCode::FORBIDDEN, sentence);
        }
        let path = request.uri().path().to_owned();
        if request.method() == Method::GET {
            let file = self.interface.file(&path, request.headers().get(header::IF_NONE_MATCH)).await;
            return file.unwrap_or_else(not_found);
        }
        if !self.secret.is_in(request.headers()) {
            return refuse(StatusCode::UNAUTHORIZED, "Open the link that `sendoff serve --browser` printed.");
        }
        if request.method() != Method::POST {
            return not_found();
        }
        if let Some(name) = path.strip_prefix("/call/") {
            return self.call(name, request).await.unwrap_or_else(|error| fail(StatusCode::BAD_REQUEST, &error));
        }
        let clicked = path.strip_prefix("/notice/").and_then(|number| self.notices.opens(number.parse().ok()?));
        let Some((opens, host)) = clicked.zip(self.program.running()) else { return not_found() };
        host.lead_to(opens).await;
        as_json(&json!(null))
    }
}

fn respond(kind: &'static str, body: impl Into<Bytes>) -> Response {
    let mut response = Response::new(Full::<Bytes>::new(body.into()).map_err(|never| match never {}).boxed_unsync());
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(kind));
    response
}

fn as_json(value: &serde_json::Value) -> Response {
    respond("application/json", value.to_string())
}

fn fail(status: StatusCode, error: &ApiError) -> Response {
    let mut response = as_json(&json!(error));
    *response.status_mut() = status;
    response
}

fn refuse(status: StatusCode, sentence: &str) -> Response {
    fail(status, &ApiError::new(Code::BadRequest, sentence))
}

fn not_found() -> Response {
    fail(StatusCode::NOT_FOUND, &ApiError::new(Code::NotFound, "There is nothing at this address."))
}
