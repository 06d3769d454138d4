//! Scheduled statuses. One that goes out gets a new id, and its old one answers 404.

use jiff::tz::Offset;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::{GoToSocial, State, error, text};
use crate::scripted::{self, Request, Response};

const PAGE: usize = 20;
const DAILY_MAX: usize = 25;

#[derive(Debug, Clone)]
pub struct Scheduled {
    pub id: String,
    pub text: String,
    pub at: Timestamp,
    sent: Value,
}

impl Scheduled {
    fn show(&self) -> Value {
        let sent = &self.sent;
        let params = json!({
            "text": self.text, "visibility": sent["visibility"], "spoiler_text": sent["spoiler_text"],
            "language": sent["language"], "media_ids": sent["media_ids"], "scheduled_at": null,
        });
        json!({ "id": self.id, "scheduled_at": format!("{:.3}", self.at), "params": params, "media_attachments": [] })
    }
}

impl GoToSocial {
    /// The statuses that wait, oldest first.
    pub fn scheduled(&self) -> Vec<Scheduled> {
        self.state().scheduled.clone()
    }

    /// Publishes all that wait, each dated at its scheduled time.
    pub fn publish_scheduled(&self) {
        let mut state = self.state();
        let mut due = std::mem::take(&mut state.scheduled);
        due.sort_by_key(|one| one.at);
        for Scheduled { mut sent, at, .. } in due {
            // a reply to a scheduled status is dropped silently
            if sent["in_reply_to_id"].as_str().is_none_or(|id| state.statuses.contains_key(id)) {
                sent["created_at"] = json!(at);
                let id = state.id();
                state.statuses.insert(id, sent);
            }
        }
    }

    /// The owner deletes all that wait, in another app.
    pub fn drop_scheduled(&self) {
        self.state().scheduled.clear();
    }
}

impl State {
    /// `None` if the status has no time or a past one, and so is published at once.
    pub(super) fn schedule(&mut self, sent: &Value) -> Option<Response> {
        let now = self.now.unwrap_or_else(scripted::now);
        let at = text(&sent["scheduled_at"]).parse::<Timestamp>().ok().filter(|at| *at > now)?;
        if at.duration_since(now) < SignedDuration::from_mins(5) {
            return Some(error(422, "Unprocessable Entity: scheduled_at must be at least 5 minutes in the future"));
        }
        let day = |at| Offset::UTC.to_datetime(at).date();
        if self.scheduled.iter().filter(|one| day(one.at) == day(at)).count() >= DAILY_MAX {
            return Some(error(422, "Unprocessable Entity: daily scheduled statuses count limit reached"));
        }
        let one = Scheduled { id: self.id(), text: text(&sent["status"]).to_owned(), at, sent: sent.clone() };
        let shown = one.show();
        self.scheduled.push(one);
        Some(Response::new(200, shown))
    }

    pub(super) fn answer_scheduled(&mut self, request: &Request, id: Option<&str>) -> Response {
        let Some(id) = id else {
            let before = request.parameter("max_id");
            let listed = self.scheduled.iter().rev().filter(|one| before.is_empty() || one.id < before);
            return Response::new(200, listed.take(PAGE).map(Scheduled::show).collect());
        };
        match (request.method.as_str(), self.scheduled.iter().position(|one| one.id == id)) {
            ("GET", Some(index)) => Response::new(200, self.scheduled[index].show()),
            ("DELETE", Some(index)) => {
                self.scheduled.remove(index);
                Response::new(200, json!({}))
            }
            _ => error(404, "Not Found"),
        }
    }
}
