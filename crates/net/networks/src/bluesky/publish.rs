//! Writes a frozen record once, looks whether it is there, and deletes it.

use domain::job::{Lookup, Outcome, Remote, plus};
use domain::text::tid;
use egress::Request;
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::json;

use super::Bluesky;
use super::record::COLLECTION;
use super::repost::REPOST;
use super::stored::Stored;
use super::{threadgate, xrpc};
use crate::error::{CallError, Detail, TakeDownError};
use crate::link::LinkError;
use crate::reader::Fields as _;
use crate::wire::{self, Verdict};

/// The parts of a frozen request that name the record.
#[derive(Deserialize)]
struct Address {
    repo: String,
    collection: String,
    rkey: String,
}

impl Address {
    /// `None` if the request does not belong to this account and key: then something is mixed up, and nothing is sent.
    fn read(request: &str, key: &str, stored: &Stored) -> Option<Self> {
        let address: Self = serde_json::from_str(request).ok()?;
        let is_known = [COLLECTION, REPOST].contains(&address.collection.as_str());
        (address.repo == stored.did && is_known && address.rkey == key).then_some(address)
    }

    fn get(&self, stored: &Stored) -> Request {
        Request::get(stored.pds.at("/xrpc/com.atproto.repo.getRecord"))
            .query("repo", &self.repo)
            .query("collection", &self.collection)
            .query("rkey", &self.rkey)
    }

    fn uri(&self) -> String {
        format!("at://{}/{}/{}", self.repo, self.collection, self.rkey)
    }
}

#[derive(Deserialize)]
struct Written {
    uri: String,
    cid: String,
}

const MIXED_UP: &str = "The stored request does not belong to this account.";

impl Bluesky {
    pub(super) async fn put(&self, stored: &Stored, request: &str, key: &str, now: Timestamp) -> Outcome {
        let Some(address) = Address::read(request, key, stored) else {
            return Outcome::Refused { status: 0, detail: MIXED_UP.to_owned() };
        };
        let (method, body, result) = match threadgate::writes(request) {
            Some(writes) => (threadgate::APPLY_WRITES, writes, "/results/0"),
            None => ("com.atproto.repo.putRecord", request.to_owned(), ""),
        };
        let Ok(url) = xrpc::method(&stored.pds, method, &[]) else {
            return Outcome::SignInRefused;
        };
        let put = Request::post(&url)
            .body("application/json", body.into_bytes())
            .timeout(wire::SEND_TIMEOUT)
            .fresh_connection();
        let response = match self.send_as(stored, ("POST", &url), put, now).await {
            Ok(response) => response,
            Err(failed) => return failed.into(),
        };
        let written = |body: serde_json::Value| Written::deserialize(body.pointer(result)?).ok();
        match xrpc::judge(&response, now, stored) {
            Verdict::Success => match response.json().map(written) {
                Ok(Some(written)) if written.uri == address.uri() && !written.cid.is_empty() => {
                    Outcome::Published { remote: self.remote(&address, written.cid) }
                }
                Ok(_) => ambiguous(&Detail::new("the server answered for another record", &[])),
                Err(error) => ambiguous(&Detail::from(&error)),
            },
            // something else is already there under our own key: look at it
            Verdict::Refused { detail, .. }
                if wire::platform_error(&response).is_some_and(|error| error.code == "InvalidSwap") =>
            {
                ambiguous(&detail)
            }
            Verdict::Refused { status, detail } => Outcome::Refused { status, detail: detail.into_string() },
            Verdict::SignInRefused => Outcome::SignInRefused,
            Verdict::RateLimited { until } => Outcome::RateLimited { until },
            Verdict::Unclear { detail } => ambiguous(&detail),
        }
    }

    /// Needs no sign-in, so it works after the tokens have ended.
    pub(super) async fn find_record(
        &self,
        stored: &Stored,
        request: &str,
        key: &str,
        ticket: Timestamp,
        now: Timestamp,
    ) -> Lookup {
        let Some(address) = Address::read(request, key, stored) else {
            return Lookup::Unknown { detail: MIXED_UP.to_owned() };
        };
        let request = address.get(stored);
        let unknown = |detail: Detail| Lookup::Unknown { detail: detail.into_string() };
        let response = match self.egress.send(request).await {
            Ok(response) => response,
            Err(error) => return unknown(Detail::from(&error)),
        };
        let absent = wire::platform_error(&response).is_some_and(|error| error.code == "RecordNotFound");
        match wire::judge(&response, now, &[]) {
            Verdict::Refused { status: 400 | 404, .. } if absent => {
                // only ever towards "earlier": a person is asked once too often rather than once too seldom
                let behind_s = wire::server_ahead_s(&response, now).unwrap_or(0).min(0);
                self.never_written(stored, plus(ticket, behind_s), now)
                    .await
                    .unwrap_or_else(|error| unknown(error.detail().cloned().unwrap_or_default()))
            }
            Verdict::Success => match response.json::<Written>() {
                Ok(found) if found.uri == address.uri() && !found.cid.is_empty() => {
                    Lookup::Found { remote: self.remote(&address, found.cid) }
                }
                Ok(_) => unknown(Detail::new("the server answered for another record", &[])),
                Err(error) => unknown(Detail::from(&error)),
            },
            verdict => match verdict.call() {
                Err(CallError::RateLimited { until }) => {
                    unknown(Detail::new(&format!("asked to wait until {until}"), &[]))
                }
                Err(error) => unknown(error.detail().cloned().unwrap_or_default()),
                Ok(()) => Lookup::Absent,
            },
        }
    }

    /// The record may have another key than the request, if the user posted it themselves.
    pub(super) async fn linked_record(
        &self,
        stored: &Stored,
        rkey: &str,
        request: &str,
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<Remote, LinkError> {
        let address = Address { repo: stored.did.clone(), collection: COLLECTION.to_owned(), rkey: rkey.to_owned() };
        let response = self.egress.send(address.get(stored)).await.map_err(CallError::from)?;
        if wire::platform_error(&response).is_some_and(|error| error.code == "RecordNotFound") {
            return Err(LinkError::NotFound);
        }
        wire::judge(&response, now, &[]).call()?;
        let found: serde_json::Value = wire::read(&response)?;
        let since = plus(sent_at, wire::server_ahead_s(&response, now).unwrap_or(0) - 60);
        if let Ok(sent) = serde_json::from_str::<serde_json::Value>(request)
            && sent.text("/rkey") != Some(rkey)
            && (sent.text("/record/reply/parent/uri") != found.text("/value/reply/parent/uri")
                || found.time("/value/createdAt").is_some_and(|at| at < since))
        {
            return Err(LinkError::OtherPost);
        }
        Ok(self.remote(&address, found.text("/cid").ok_or(LinkError::NotFound)?.to_owned()))
    }

    pub(super) fn remote_of(&self, stored: &Stored, rkey: &str, cid: &str) -> Remote {
        let address = Address { repo: stored.did.clone(), collection: COLLECTION.to_owned(), rkey: rkey.to_owned() };
        self.remote(&address, cid.to_owned())
    }

    /// A deleted record leaves its key free, so a repeat would bring the post back. A missing record was never written only if the
    /// repository has not changed since the ticket. Its revision is the time of its last change (atproto.com/specs/repository).
    async fn never_written(&self, stored: &Stored, ticket: Timestamp, now: Timestamp) -> Result<Lookup, CallError> {
        #[derive(Deserialize)]
        struct Commit {
            rev: String,
        }
        let request = Request::get(stored.pds.at("/xrpc/com.atproto.sync.getLatestCommit")).query("did", &stored.did);
        let response = self.egress.send(request).await?;
        wire::judge(&response, now, &[]).call()?;
        let commit: Commit = wire::read(&response)?;
        let changed = tid::parse(&commit.rev).and_then(|(micros, _)| i64::try_from(micros).ok());
        let unchanged = changed.is_some_and(|micros| micros < ticket.as_microsecond());
        Ok(if unchanged { Lookup::Absent } else { Lookup::MaybeDeleted })
    }

    /// Deleting a record that is not there succeeds (packages/pds/src/api/com/atproto/repo/deleteRecord.ts, read 2026-12).
    pub(super) async fn delete(
        &self,
        stored: &Stored,
        collection: &str,
        remote: &Remote,
        now: Timestamp,
    ) -> Result<(), TakeDownError> {
        let ours = format!("at://{}/{collection}/", stored.did);
        let rkey = remote.id.strip_prefix(&ours).ok_or(TakeDownError::NotIdentified)?;
        let url = xrpc::method(&stored.pds, "com.atproto.repo.deleteRecord", &[])?;
        let request = Request::post(&url).json(&json!({ "repo": stored.did, "collection": collection, "rkey": rkey }));
        let response = self.send_as(stored, ("POST", &url), request, now).await.map_err(CallError::from)?;
        if wire::platform_error(&response).is_some_and(|error| error.message.starts_with("Missing required scope")) {
            return Err(TakeDownError::NotPermitted);
        }
        xrpc::judge(&response, now, stored).call()?;
        // a captive portal answers 200 too, but not with JSON
        if !response.body.is_empty() {
            wire::read::<serde_json::Map<_, _>>(&response)?;
        }
        Ok(())
    }

    /// The address in the browser names the DID and not the handle: it stays right when the handle changes.
    fn remote(&self, address: &Address, cid: String) -> Remote {
        let url = self.web_address(&["profile", &address.repo, "post", &address.rkey]);
        Remote { id: address.uri(), url, cid }
    }
}

fn ambiguous(detail: &Detail) -> Outcome {
    Outcome::Ambiguous { detail: detail.as_str().to_owned() }
}
