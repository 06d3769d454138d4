//! Finds out whether a status that may have been sent is there.
//!
//! "Absent" is only said when every listed status of the time in question was looked at and none can be ours. It proves nothing,
//! because a list may hide statuses: only the server's own key makes a repeat safe. What only resembles ours is left to the user.

use domain::job::{Claims, Lookup, Remote, SimilarPost, plus};
use domain::text::compare::{Likeness, compare};
use egress::{Request, Response};
use jiff::Timestamp;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::media::escaped;
use super::status::{Attachment, NewStatus, Status, is_same_field};
use super::stored::Stored;
use super::{APP_NAME, Mastodon, html, read};
use crate::error::{CallError, Detail};
use crate::link::LinkError;
use crate::platform::{choose, dated};
use crate::reader::Fields as _;
use crate::wire;

/// Statuses on one page (the most that servers give) and pages: together far more than one person posts in an hour.
const PAGE: usize = 40;
const PAGES: usize = 5;
/// A scheduled status may have gone out weeks ago.
const PAGES_SCHEDULED: usize = 50;
/// Seconds before the first ticket from which statuses are looked at: clocks differ, and a server stamps when it begins.
const BEFORE_S: i64 = 60;
/// A status that is older than the ticket by more than this is not taken for ours, however equal it is.
const EARLY_S: i64 = 5;
/// How many sources of statuses are read at most.
const SOURCES: usize = 10;

/// A status that could be ours.
struct Candidate {
    status: Status,
    /// It seems older than the ticket.
    early: bool,
    /// When the period begins, by the server's clock.
    since: Timestamp,
}

/// A status as it was sent. GoToSocial formats the warning too, so only this has it unchanged.
#[derive(Deserialize)]
struct Source {
    text: String,
    #[serde(default)]
    spoiler_text: String,
}

/// What an edit can change (docs.joinmastodon.org/entities/StatusEdit).
#[derive(Deserialize)]
struct Version {
    content: String,
    #[serde(default)]
    spoiler_text: String,
    sensitive: Option<bool>,
    poll: Option<serde_json::Value>,
    media_attachments: Option<Vec<Attachment>>,
}

impl Mastodon {
    /// Asks by id, which also finds a status that a filter hides from the account's list.
    pub(super) async fn linked_status(
        &self,
        stored: &Stored,
        id: &str,
        request: &str,
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<Remote, LinkError> {
        let by_id = Request::get(stored.server.at(&format!("/api/v1/statuses/{}", escaped(id))));
        let response = match self.answer_to(stored, by_id, now).await {
            Err(CallError::Refused { status: 400 | 404, .. }) => return Err(LinkError::NotFound),
            response => response?,
        };
        let status: Status = read(&response)?;
        if !status.is_by(stored) || status.reblog.is_some() {
            return Err(LinkError::OtherAccount);
        }
        let since = plus(sent_at, wire::server_ahead_s(&response, now).unwrap_or(0) - BEFORE_S);
        let is_elsewhere =
            serde_json::from_str(request).is_ok_and(|sent: NewStatus| sent.in_reply_to_id != status.in_reply_to_id);
        if is_elsewhere || status.created_at().is_some_and(|at| at < since) {
            return Err(LinkError::OtherPost);
        }
        Ok(status.remote(stored))
    }

    pub(super) async fn find_status(
        &self,
        stored: &Stored,
        request: &str,
        claims: &Claims,
        first_ticket_at: Timestamp,
        now: Timestamp,
    ) -> Lookup {
        let Ok(sent) = serde_json::from_str::<NewStatus>(request) else {
            return Lookup::Unknown { detail: "The stored request cannot be read.".to_owned() };
        };
        match self.published(stored, &sent, claims, (first_ticket_at, None), now).await {
            Ok(statuses) => recognise(&sent, claims, statuses),
            Err(error) => unknown(&error),
        }
    }

    /// Compares the request with each status of this period that belongs to no other delivery.
    pub(super) async fn published(
        &self,
        stored: &Stored,
        sent: &NewStatus,
        claims: &Claims,
        (since, until): (Timestamp, Option<Timestamp>),
        now: Timestamp,
    ) -> Result<Vec<(SimilarPost, Likeness)>, CallError> {
        let mut candidates = self.candidates(stored, sent, since, until, now).await?;
        candidates.retain(|candidate| !claims.taken.contains(&candidate.status.id));
        let mut judged = Vec::new();
        // oldest first: days later, ours is behind many others
        for (number, Candidate { status, early, since }) in candidates.into_iter().rev().enumerate() {
            let mut likeness = judge(&status, sent, None);
            if likeness != Likeness::Same && status.edited_at.is_some() {
                // without its history, an edited status may have been anything
                let first = self.first_version(stored, &status, now).await;
                likeness = likeness.max(first.map_or(Likeness::Unsure, |first| judge(&first, sent, None)));
            } else if likeness != Likeness::Same && sent.media_ids.is_empty() && number < SOURCES {
                let source: Option<Source> = self.about(stored, &status, "source", now).await;
                likeness = likeness.max(judge(&status, sent, source.as_ref()));
            }
            let likeness = likeness.with_details(!early || !sent.media_ids.is_empty());
            let post = SimilarPost::new(status.remote(stored), &html::text(&status.content));
            judged.push((post, dated(likeness, status.created_at(), since)));
        }
        Ok(judged)
    }

    /// All statuses since the ticket that could be ours, newest first.
    async fn candidates(
        &self,
        stored: &Stored,
        sent: &NewStatus,
        first_ticket_at: Timestamp,
        until: Option<Timestamp>,
        now: Timestamp,
    ) -> Result<Vec<Candidate>, CallError> {
        let mut candidates = Vec::new();
        let mut before: Option<String> = None;
        for _ in 0..until.map_or(PAGES, |_| PAGES_SCHEDULED) {
            let path = format!("/api/v1/accounts/{}/statuses", escaped(&stored.account_id));
            let mut request = Request::get(stored.server.at(&path)).query("limit", &PAGE.to_string());
            request = request.query("exclude_reblogs", "true");
            if let Some(id) = &before {
                request = request.query("max_id", id);
            }
            let response = self.answer_to(stored, request, now).await?;
            let page: Vec<Status> = read(&response)?;
            // the ticket was stamped by our clock, the statuses by the server's
            let ahead_s = wire::server_ahead_s(&response, now).unwrap_or(0);
            let since = plus(first_ticket_at, ahead_s - BEFORE_S);
            let reached = page.iter().any(|status| status.created_at().is_some_and(|at| at < since)) || page.is_empty();
            before = page.last().map(|status| status.id.clone());
            let until = until.map_or(Timestamp::MAX, |until| plus(until, ahead_s));
            let recent = |status: &Status| status.created_at().is_none_or(|at| (since..=until).contains(&at));
            let early = |status: &Status| status.created_at().is_some_and(|at| at < plus(since, BEFORE_S - EARLY_S));
            let page = page.into_iter().filter(|status| recent(status) && could_be(status, sent));
            candidates.extend(page.map(|status| Candidate { early: early(&status), status, since }));
            if reached {
                return Ok(candidates);
            }
        }
        Err(CallError::NoAnswer { detail: Detail::new("too many statuses since then to look at all of them", &[]) })
    }

    /// The status as it was published, before any edit.
    async fn first_version(&self, stored: &Stored, status: &Status, now: Timestamp) -> Option<Status> {
        let history: Vec<Version> = self.about(stored, status, "history", now).await?;
        let (version, mut first) = (history.into_iter().next()?, status.clone());
        (first.content, first.spoiler_text, first.poll) = (version.content, version.spoiler_text, version.poll);
        (first.sensitive, first.media_attachments) = (version.sensitive, version.media_attachments.unwrap_or_default());
        Some(first)
    }

    /// A status's source or history, from servers that tell them (Mastodon 3.5 and later).
    async fn about<T: DeserializeOwned>(
        &self,
        stored: &Stored,
        status: &Status,
        what: &str,
        now: Timestamp,
    ) -> Option<T> {
        let request = Request::get(stored.server.at(&format!("/api/v1/statuses/{}/{what}", escaped(&status.id))));
        self.answer_to(stored, request, now).await.ok()?.json().ok()
    }

    pub(super) async fn answer_to(
        &self,
        stored: &Stored,
        request: Request,
        now: Timestamp,
    ) -> Result<Response, CallError> {
        let response = self.egress.send(request.bearer(stored.token.expose())).await?;
        super::judge(&response, now, stored).call()?;
        Ok(response)
    }
}

pub(super) fn recognise(sent: &NewStatus, claims: &Claims, statuses: Vec<(SimilarPost, Likeness)>) -> Lookup {
    choose(claims, statuses, |_, other| serde_json::from_str(other).is_ok_and(|other| look_alike(sent, &other)))
}

fn is_from_other_app(status: &Status) -> bool {
    status.application.as_ref().is_some_and(|app| !app.name.is_empty() && app.name != APP_NAME)
}

/// What needs no look at the text. A server may drop a poll or a file, but only an edit adds one.
fn could_be(status: &Status, sent: &NewStatus) -> bool {
    // "delete and redraft" replaces a status with one from that app
    let may_be_redrafted = sent.scheduled_at.is_some_and(|due| status.created_at().is_none_or(|at| at >= due));
    let has_more =
        (status.poll.is_some() && sent.poll.is_none()) || status.media_attachments.len() > sent.media_ids.len();
    status.reblog.is_none()
        && (may_be_redrafted || !is_from_other_app(status))
        && (status.edited_at.is_some() || !has_more)
        && status.visibility.as_deref().is_none_or(|shown| may_show_as(&sent.visibility, shown))
        && status.in_reply_to_id == sent.in_reply_to_id
}

/// A server may take a public status out of its timelines (Mastodon does for a limited account), and changes no other audience.
fn may_show_as(sent: &str, shown: &str) -> bool {
    sent == shown || (sent, shown) == ("public", "unlisted")
}

/// Whether all that was sent beside the text is there unchanged, as far as the server shows it.
fn same_settings(status: &Status, sent: &NewStatus) -> bool {
    // a server replaces a language that it doesn't know, so it only counts where another app could have posted
    let is_from_here = status.application.as_ref().is_some_and(|app| app.name == APP_NAME);
    let languages = status.language.as_deref().zip(sent.language.as_deref()).filter(|_| !is_from_here);
    status.visibility.as_ref().is_none_or(|shown| *shown == sent.visibility)
        && languages.is_none_or(|(shown, sent)| primary(shown) == primary(sent))
        && !is_from_other_app(status)
        && status.media_attachments.len() == sent.media_ids.len()
        && status.poll.as_ref().map_or(sent.poll.is_none(), |poll| sent.has_choices(poll.list("/options")))
        && (!sent.sensitive || status.sensitive != Some(false))
}

/// A language without its region, under one of the codes that servers exchange for each other.
fn primary(tag: &str) -> String {
    match tag.split(['-', '_']).next().unwrap_or_default().to_ascii_lowercase().as_str() {
        "tl" => "fil",
        "iw" => "he",
        "in" => "id",
        "ji" => "yi",
        "jw" => "jv",
        "mo" => "ro",
        "no" => "nb",
        "sh" => "sr",
        "bh" => "bho",
        "tw" => "ak",
        other => other,
    }
    .to_owned()
}

/// Whether two requests make statuses that cannot be told apart.
fn look_alike(one: &NewStatus, other: &NewStatus) -> bool {
    compare(&one.status, &other.status) == Likeness::Same
        && compare(&one.spoiler_text, &other.spoiler_text) == Likeness::Same
        && (may_show_as(&one.visibility, &other.visibility) || may_show_as(&other.visibility, &one.visibility))
        && one.poll.is_some() == other.poll.is_some()
        && (&one.in_reply_to_id, &one.media_ids) == (&other.in_reply_to_id, &other.media_ids)
}

/// With `source`, a text that the server formatted is compared as it was typed.
fn judge(status: &Status, sent: &NewStatus, source: Option<&Source>) -> Likeness {
    let attached = |id: &String| status.media_attachments.iter().any(|attachment| attachment.id == *id);
    // an attachment belongs to one status only
    if !sent.media_ids.is_empty() && sent.media_ids.iter().all(attached) {
        return Likeness::Same;
    }
    let text = source.map_or_else(|| html::text(&status.content), |source| source.text.clone());
    // only an edit gives a post without text a caption and other files
    if sent.status.trim().is_empty() && !text.trim().is_empty() && status.edited_at.is_none() {
        return Likeness::Different;
    }
    let has_warning = is_same_field(&sent.spoiler_text, &status.spoiler_text)
        || source.is_some_and(|source| is_same_field(&sent.spoiler_text, &source.spoiler_text));
    compare(&sent.status, &text).with_details(sent.media_ids.is_empty() && has_warning && same_settings(status, sent))
}

fn unknown(error: &CallError) -> Lookup {
    let detail = error.detail().map(Detail::as_str).filter(|detail| !detail.is_empty());
    Lookup::Unknown { detail: detail.map_or_else(|| error.to_string(), str::to_owned) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sent(text: &str) -> NewStatus {
        NewStatus {
            language: None,
            status: text.to_owned(),
            media_ids: Vec::new(),
            spoiler_text: String::new(),
            sensitive: false,
            visibility: "public".to_owned(),
            in_reply_to_id: None,
            scheduled_at: None,
            poll: None,
        }
    }

    fn status(json: &str) -> Status {
        let mut value: serde_json::Value = serde_json::from_str(json).unwrap();
        value["id"] = "1".into();
        value["created_at"] = "2026-11-22T12:00:00.000Z".into();
        serde_json::from_value(value).unwrap()
    }

    #[test]
    fn a_status_is_recognised_by_its_text() {
        let post = sent("Hello @ben@b.example: https://example.com");
        let ours = status(r#"{"content":"<p>Hello <a>@<span>ben</span></a>: <a>https://example.com</a></p>"}"#);
        assert_eq!(judge(&ours, &post, None), Likeness::Same);
        let formatted = status(r#"{"content":"<p>Hello @ben: https://example.com!</p>"}"#);
        assert_eq!(judge(&formatted, &post, None), Likeness::Unsure);
        assert_eq!(judge(&status(r#"{"content":"<p>Something else</p>"}"#), &post, None), Likeness::Different);
        let warned = status(r#"{"content":"<p>Hello @ben: https://example.com</p>","spoiler_text":"x"}"#);
        assert_eq!(judge(&warned, &post, None), Likeness::Unsure);
    }

    #[test]
    fn what_can_be_excluded_without_the_text() {
        let mut reply = sent("x");
        reply.in_reply_to_id = Some("7".to_owned());
        assert!(could_be(&status(r#"{"in_reply_to_id":"7"}"#), &reply));
        assert!(!could_be(&status(r#"{"in_reply_to_id":"8"}"#), &reply));
        assert!(!could_be(&status(r#"{"in_reply_to_id":"7","media_attachments":[{"id":"1"}]}"#), &reply));
        assert!(!could_be(&status(r#"{"in_reply_to_id":"7","application":{"name":"Tusky"}}"#), &reply));
        assert!(could_be(&status(r#"{"in_reply_to_id":"7","application":{"name":"Sendoff"}}"#), &reply));
        assert!(!could_be(&status(r#"{"in_reply_to_id":"7","reblog":{"id":"3"}}"#), &reply));
        let mut picture = sent("other text");
        picture.media_ids = vec!["5".to_owned(), "6".to_owned()];
        assert_eq!(judge(&status(r#"{"media_attachments":[{"id":"6"},{"id":"5"}]}"#), &picture, None), Likeness::Same);
        assert_eq!(
            judge(&status(r#"{"media_attachments":[{"id":"6"},{"id":"9"}]}"#), &picture, None),
            Likeness::Different
        );
    }
}
