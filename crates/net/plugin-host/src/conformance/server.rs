//! A server in memory that plays the author's replies, and fails on demand.

use std::sync::{Mutex, MutexGuard, PoisonError};

use egress::EgressError;
use serde::Deserialize;
use url::Url;

use crate::sdk::{Method, Response, Values};
use crate::{Failure, Session};

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Reply {
    pub request: String,
    when: Option<Stage>,
    status: Option<u16>,
    #[serde(default)]
    headers: Values,
    #[serde(default)]
    body: String,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Stage {
    #[default]
    Empty,
    Published,
    Removed,
}

#[derive(Clone, Copy)]
pub(super) enum Fault {
    LostRequest,
    LostResponse,
    Responds(u16, &'static str),
}

pub(crate) struct Server {
    replies: Vec<Reply>,
    state: Mutex<State>,
}

#[derive(Default)]
pub(super) struct State {
    pub stage: Stage,
    pub fault: Option<Fault>,
    pub requests: usize,
    /// The first request for which there was no reply.
    pub unscripted: Option<String>,
}

impl Server {
    pub(super) fn new(replies: Vec<Reply>) -> Self {
        Self { replies, state: Mutex::default() }
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn respond(&self, session: &Session<'_>, method: Method, url: &Url) -> Result<Response, Failure> {
        let lost = || EgressError::Timeout { host: url.host_str().unwrap_or_default().into(), sent: true }.into();
        let is = |patterns: &[String]| session.scope().lists(patterns, method, url);
        let mut state = self.state();
        state.requests += 1;
        match state.fault {
            Some(Fault::LostRequest) => return Err(lost()),
            Some(Fault::Responds(status, body)) => {
                return Ok(Response { status, body: body.into(), ..Response::default() });
            }
            Some(Fault::LostResponse) | None => {}
        }
        let stage = state.stage;
        let mut replies = self.replies.iter().filter(|reply| reply.when.is_none_or(|when| when == stage));
        let Some(reply) = replies.find(|reply| is(std::slice::from_ref(&reply.request))) else {
            state.unscripted.get_or_insert_with(|| format!("{} {url}", crate::http::method(method)));
            return Err(lost());
        };
        let requests = &session.plugin.manifest().requests;
        if is(&requests.publish) {
            state.stage = Stage::Published;
        } else if is(&requests.take_down) {
            state.stage = Stage::Removed;
        }
        if state.fault.is_some() {
            return Err(lost());
        }
        let headers =
            Values(reply.headers.0.iter().map(|(name, value)| (name.to_lowercase(), value.clone())).collect());
        Ok(Response { status: reply.status.unwrap_or(200), headers, body: reply.body.clone() })
    }
}
