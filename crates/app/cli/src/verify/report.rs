//! The report of a run. It never sees a credential, and adapters remove secrets from what a network says.

use std::collections::BTreeMap;
use std::path::PathBuf;

use contract::connection_check::{ConnectionCheck, Status};
use contract::publishing::JobLogEntry;
use contract::{ApiError, Code};
use domain::account::{Account, SignIn};
use domain::id::PostId;
use domain::network::Network;
use domain::publishing_service::Service;
use jiff::Timestamp;
use serde::Serialize;
use serde_json::json;

use super::bad_request;
use super::plan::Kind;
use crate::outcome::{Outcome, warn};
use crate::publish;

#[derive(Debug, Serialize)]
pub struct Report {
    #[serde(skip)]
    path: PathBuf,
    passed: bool,
    version: &'static str,
    system: &'static str,
    started_at: Timestamp,
    network: Network,
    sign_in: SignIn,
    service: Option<&'static str>,
    pub connection: ConnectionCheck,
    pub posts: Vec<Trial>,
    pub skipped: BTreeMap<Kind, String>,
    /// Why the run ended early.
    pub stopped: Option<String>,
    /// A post is listed from before it is sent until it is known to be gone, so the file is right after a crash too.
    pub left_behind: Vec<LeftBehind>,
}

#[derive(Debug, Serialize)]
pub struct Trial {
    pub kind: Kind,
    pub publish: Step,
    pub look_up: Step,
    pub measure: Step,
    pub delete: Step,
    pub log: Vec<JobLogEntry>,
}

#[derive(Debug, Clone, Serialize)]
#[serde(tag = "result", content = "detail", rename_all = "snake_case")]
pub enum Step {
    Passed(String),
    Failed(String),
    Skipped(String),
}

#[derive(Debug, Serialize)]
pub struct LeftBehind {
    pub post: PostId,
    pub text: String,
    pub urls: Vec<String>,
}

impl From<ApiError> for Step {
    fn from(error: ApiError) -> Self {
        Self::Failed(format!("{} {}", error.message, error.detail.unwrap_or_default()).trim_end().to_owned())
    }
}

impl Report {
    pub fn new(
        account: &Account,
        connection: ConnectionCheck,
        now: Timestamp,
        path: Option<PathBuf>,
    ) -> Result<Self, ApiError> {
        let name = format!("sendoff-verify-{}-{}.json", account.network.wire(), now.strftime("%Y%m%d-%H%M%S"));
        let path = path.unwrap_or_else(|| name.into());
        if path.exists() {
            return Err(bad_request(format!("{} already exists. Choose another file with --report.", path.display())));
        }
        Ok(Self {
            path,
            passed: false,
            version: env!("CARGO_PKG_VERSION"),
            system: std::env::consts::OS,
            started_at: now,
            network: account.network,
            sign_in: account.sign_in,
            service: Service::of(account).map(|service| service.name()),
            connection,
            posts: Vec::new(),
            skipped: BTreeMap::new(),
            stopped: None,
            left_behind: Vec::new(),
        })
    }

    pub fn save(&self) -> Result<(), ApiError> {
        std::fs::write(&self.path, format!("{:#}\n", json!(self))).map_err(|error| {
            ApiError::new(Code::Storage, format!("The report couldn't be written to {}: {error}", self.path.display()))
        })
    }

    /// Saves the report, and repeats on standard error what the user must not overlook.
    pub fn finish(mut self) -> Outcome {
        let findings = self.connection.findings.iter().filter(|finding| finding.status >= Status::Warning);
        findings.for_each(|finding| warn(&finding.message));
        let mut failures: Vec<String> = self.posts.iter().flat_map(Trial::failures).collect();
        failures.extend(self.stopped.clone());
        failures.iter().for_each(|failure| warn(failure));
        for LeftBehind { text, urls, .. } in &self.left_behind {
            let (network, urls) = (self.network.name(), urls.join(" "));
            warn(
                format!("A test post may still be on {network}. Delete it there and in Sendoff: “{text}” {urls}")
                    .trim_end(),
            );
        }
        self.passed = failures.is_empty() && !self.posts.is_empty();
        let mut reply = json!(self);
        match self.save() {
            Ok(()) => publish::extend(&mut reply, json!({ "report": self.path.to_string_lossy() })),
            Err(error) => warn(&error.message),
        }
        let reply = reply.to_string();
        if self.passed && self.left_behind.is_empty() { Outcome::Reply(reply) } else { Outcome::Unverified(reply) }
    }
}

impl Trial {
    fn failures(&self) -> impl Iterator<Item = String> {
        let steps = [
            ("publish", &self.publish),
            ("look up", &self.look_up),
            ("measure", &self.measure),
            ("delete", &self.delete),
        ];
        steps.into_iter().filter_map(|(verb, step)| match step {
            Step::Failed(why) => Some(format!("Couldn't {verb} the {} post. {why}", self.kind)),
            _ => None,
        })
    }
}
