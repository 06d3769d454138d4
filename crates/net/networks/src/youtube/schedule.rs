//! YouTube's own scheduler: a private video with `status.publishAt` becomes public at that time.

use std::ops::RangeInclusive;

use domain::job::{Outcome, plus};
use domain::post::Content;
use egress::Request;
use serde_json::{Value, json};

use super::{KEPT_PRIVATE, NETWORK, YouTube, path, rejection, update, video};
use crate::adapter::{MediaHelp, PrepareInput};
use crate::error::{CallError, PrepareError};
use crate::platform::{Client, Frozen, Platform as _, Scheduler, ensure_not_imminent, option};
use crate::reader::{Fields as _, unexpected};
use crate::scheduler::{Cancellation, ScheduledPost, ScheduledStatus};

/// A processed video that is still private this many seconds after its time counts as locked.
const OVERDUE_S: i64 = 60 * 60;

/// `None` if the video was deleted.
async fn read(api: &Client<'_>, id: &str) -> Result<Option<Value>, CallError> {
    let found = api.json(api.get(&path("videos")).query("part", "status").query("id", id)).await?;
    Ok(found.get("items").and_then(Value::as_array).ok_or_else(|| unexpected("list"))?.first().cloned())
}

fn status_of(api: &Client<'_>, id: &str, found: &Value) -> Result<ScheduledStatus, CallError> {
    let privacy = found.text("/status/privacyStatus").ok_or_else(|| unexpected("visibility"))?;
    let is_processing = found.text("/status/uploadStatus") == Some("uploaded");
    Ok(match found.time("/status/publishAt") {
        _ if let Some(why) = rejection(found) => ScheduledStatus::Failed { detail: api.detail(&why).into_string() },
        _ if privacy != "private" => ScheduledStatus::Published { remote: video(id) },
        Some(at) if is_processing || api.now < plus(at, OVERDUE_S) => ScheduledStatus::Waiting { id: id.to_owned() },
        Some(_) => ScheduledStatus::Failed { detail: KEPT_PRIVATE.to_owned() },
        None => ScheduledStatus::Absent,
    })
}

#[boxed::async_impl]
impl Scheduler for YouTube {
    /// YouTube documents no limits, but it publishes at once if the time has passed when the upload ends.
    fn lead_s(&self) -> RangeInclusive<i64> {
        15 * 60..=365 * 86_400
    }

    /// A scheduled video always becomes public.
    fn carries(&self, content: &Content) -> bool {
        option(&content.options, NETWORK, "privacy").is_none_or(|privacy| privacy == "public")
    }

    async fn prepare_scheduled(
        &self,
        api: &Client<'_>,
        input: &PrepareInput<'_>,
        help: &MediaHelp<'_>,
    ) -> Result<Frozen, PrepareError> {
        let mut frozen = self.prepare(api, input, help).await?;
        let status = frozen.body.get_mut("status").and_then(Value::as_object_mut).ok_or_else(|| unexpected("video"))?;
        status.insert("privacyStatus".to_owned(), json!("private"));
        status.insert("publishAt".to_owned(), json!(input.created_at));
        Ok(frozen)
    }

    async fn schedule(&self, api: &Client<'_>, frozen: &Frozen) -> Result<String, Outcome> {
        match status_of(api, &frozen.staged, &update(api, frozen).await?) {
            Ok(ScheduledStatus::Waiting { id }) => Ok(id),
            Ok(ScheduledStatus::Published { remote }) => Err(Outcome::Published { remote }),
            Ok(ScheduledStatus::Failed { detail }) => Err(Outcome::Refused { status: 400, detail }),
            _ => Err(Outcome::Ambiguous {
                detail: "The response doesn't say whether the video is scheduled.".to_owned(),
            }),
        }
    }

    async fn status(
        &self,
        api: &Client<'_>,
        frozen: &Frozen,
        _: ScheduledPost<'_>,
    ) -> Result<ScheduledStatus, CallError> {
        read(api, &frozen.staged)
            .await?
            .map_or(Ok(ScheduledStatus::Absent), |found| status_of(api, &frozen.staged, &found))
    }

    /// The private video is deleted, because YouTube may reject its next upload as a duplicate.
    async fn cancel(&self, api: &Client<'_>, id: &str) -> Result<Cancellation, CallError> {
        let Some(found) = read(api, id).await? else { return Ok(Cancellation::NotWaiting) };
        if !matches!(status_of(api, id, &found)?, ScheduledStatus::Waiting { .. }) {
            return Ok(Cancellation::NotWaiting);
        }
        ensure_not_imminent(api, found.time("/status/publishAt"))?;
        let deleted = api.call(Request::delete(api.url(&path("videos"))).query("id", id)).await?;
        (deleted.status == 204).then_some(Cancellation::Cancelled).ok_or_else(|| unexpected("confirmation"))
    }
}
