//! Edits a status. The server removes the files, poll, warning and language that an edit leaves out, so they are read and sent again.

use domain::job::{Lookup, Outcome, Remote};
use egress::{Request, Response};
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::{Value, json};

use super::media::escaped;
use super::status::{Status, published};
use super::stored::Stored;
use super::{Mastodon, judge, read};
use crate::credential::Credential;
use crate::editor::{EditInput, Editor, FrozenEdit};
use crate::error::{CallError, PrepareError};
use crate::platform::{present, refuse};
use crate::reader::Fields as _;
use crate::wire;

/// Mastodon's shortest poll.
const POLL_MIN_S: i64 = 5 * 60;

/// A status as it was typed.
#[derive(Deserialize)]
struct Source {
    text: String,
    spoiler_text: Option<String>,
    /// On servers that also take Markdown.
    content_type: Option<String>,
}

fn url(stored: &Stored, remote: &Remote, rest: &str) -> String {
    stored.server.at(&format!("/api/v1/statuses/{}{rest}", escaped(&remote.id)))
}

/// The same choices keep their votes. The poll's clock restarts, so it gets the time that it has left.
fn same_poll(poll: &Value, server_now_s: i64) -> Result<Value, PrepareError> {
    let left_s = poll.time("/expires_at").map(|at| at.as_second() - server_now_s);
    if left_s.is_some_and(|left_s| left_s < POLL_MIN_S) {
        return Err(refuse("This post's poll has ended or is about to end. An edit would reopen or remove it."));
    }
    Ok(present(json!({
        "options": poll.list("/options").iter().filter_map(|option| option.text("/title")).collect::<Vec<_>>(),
        "multiple": poll.get("multiple"),
        "hide_totals": poll.count("/options/0/votes_count").is_none(),
        "expires_in": left_s,
    })))
}

impl Mastodon {
    async fn read_status(
        &self,
        stored: &Stored,
        remote: &Remote,
        rest: &str,
        now: Timestamp,
    ) -> Result<Response, CallError> {
        let response = self.egress.send(Request::get(url(stored, remote, rest)).bearer(stored.token.expose())).await?;
        judge(&response, now, stored).call().map(|()| response)
    }
}

#[boxed::async_impl]
impl Editor for Mastodon {
    async fn prepare_edit(&self, credential: &Credential, input: &EditInput<'_>) -> Result<FrozenEdit, PrepareError> {
        let (stored, now) = (Stored::read(credential)?, input.now);
        let source: Source = read(&self.read_status(&stored, input.remote, "/source", now).await?)?;
        let response = self.read_status(&stored, input.remote, "", now).await?;
        let status: Status = read(&response)?;
        let server_now_s = now.as_second() + wire::server_ahead_s(&response, now).unwrap_or(0);
        let poll = status.poll.as_ref().map(|poll| same_poll(poll, server_now_s)).transpose()?;
        let update = present(json!({
            "status": input.text,
            "spoiler_text": source.spoiler_text,
            "content_type": source.content_type,
            "sensitive": status.sensitive,
            "language": status.language,
            "media_ids": status.media_attachments.iter().map(|file| &file.id).collect::<Vec<_>>(),
            "poll": poll,
        }));
        Ok(FrozenEdit::new(input, update, Some(source.text)))
    }

    async fn send_edit(&self, credential: &Credential, edit: &FrozenEdit, now: Timestamp) -> Outcome {
        let Ok(stored) = Stored::read(credential) else { return Outcome::SignInRefused };
        // GoToSocial refuses an edit that changes nothing
        if edit.old_text.as_ref() == Some(&edit.new_text) {
            return edit.applied();
        }
        let request = Request::put(url(&stored, &edit.edits, "")).json(&edit.update).bearer(stored.token.expose());
        match self.send_once(&stored, request.timeout(wire::SEND_TIMEOUT).fresh_connection(), now).await {
            Ok(response) => published(&stored, &response),
            Err(outcome) => outcome,
        }
    }

    async fn look_up_edit(
        &self,
        credential: &Credential,
        edit: &FrozenEdit,
        now: Timestamp,
    ) -> Result<Lookup, CallError> {
        let stored = Stored::read(credential)?;
        let source: Source = read(&self.read_status(&stored, &edit.edits, "/source", now).await?)?;
        Ok(edit.compare(&source.text))
    }
}
