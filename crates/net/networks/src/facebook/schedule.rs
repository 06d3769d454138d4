//! A Page's own scheduler: posts, videos and reels with a `scheduled_publish_time`.

use std::ops::RangeInclusive;

use domain::job::{Claims, Lookup, Outcome};
use domain::post::Content;
use domain::text::compare::Likeness;
use egress::Request;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::{Facebook, NETWORK, POST_FIELDS, feed_post, link, video};
use crate::adapter::{MediaHelp, PrepareInput};
use crate::error::{CallError, PrepareError};
use crate::meta::{self, node};
use crate::platform::{
    Client, Evidence, Frozen, Platform as _, Scheduler, ensure_not_imminent, id_at, may_be_ours, remote,
};
use crate::reader::{Fields as _, unexpected};
use crate::scheduler::{Cancellation, ScheduledPost, ScheduledStatus};

/// Marks a video's id. A video has other fields than a post, and asking for a wrong one fails the call.
const VIDEO: &str = "video:";
const PAGES_MAX: usize = 40;

/// A post has it in seconds, and a video as a date.
fn due_at(one: &Value) -> Option<Timestamp> {
    ["/scheduled_publish_time", "/status/publishing_phase/publish_time"]
        .into_iter()
        .find_map(|field| one.time(field).or_else(|| Timestamp::from_second(one.pointer(field)?.as_i64()?).ok()))
}

fn video_id(frozen: &Frozen) -> Option<String> {
    (!frozen.staged.is_empty()).then(|| format!("{VIDEO}{}", frozen.staged))
}

async fn whole_list(api: &Client<'_>, edge: &str, fields: &str) -> Result<Vec<Value>, CallError> {
    let (mut all, mut after) = (Vec::new(), None);
    for _ in 0..PAGES_MAX {
        let (items, next) = meta::list(api, &node(api, &api.session.id, edge), fields, after.as_deref()).await?;
        all.extend(items);
        if next.is_none() {
            return Ok(all);
        }
        after = next;
    }
    Err(unexpected("last page"))
}

/// The status of a post or video, and the time that it is scheduled for.
async fn by_id(api: &Client<'_>, id: &str) -> Result<(ScheduledStatus, Option<Timestamp>), CallError> {
    let video = id.strip_prefix(VIDEO);
    let fields = if video.is_some() { "published,status,post_id" } else { "is_published" };
    let found = match meta::read(api, video.unwrap_or(id), &format!("{fields},scheduled_publish_time")).await {
        Err(CallError::Refused { detail, .. }) if detail.as_str().contains("does not exist") => {
            // the same error stands for a missing permission
            ensure_readable(api).await?;
            return Ok((ScheduledStatus::Absent, None));
        }
        found => found?,
    };
    let flag = found.get("is_published").or(found.get("published")).and_then(Value::as_bool);
    let is_scheduled = found.text("/status/publishing_phase/publish_status") == Some("scheduled");
    let is_published = !is_scheduled && flag.ok_or_else(|| unexpected("status"))?;
    let waiting = ScheduledStatus::Waiting { id: id.to_owned() };
    let status = match video.and_then(|video| video::evidence(api, video, &found)) {
        Some(Evidence::Settled(Lookup::Unknowable { detail })) => ScheduledStatus::Failed { detail },
        Some(Evidence::Settled(Lookup::Found { remote })) if is_published => ScheduledStatus::Published { remote },
        Some(Evidence::Settled(Lookup::Unknown { .. })) => waiting,
        None if is_published && video.is_none() => ScheduledStatus::Published { remote: remote(id, &link(id)) },
        _ if is_scheduled || due_at(&found).is_some() => waiting,
        _ => ScheduledStatus::Absent,
    };
    Ok((status, due_at(&found)))
}

/// A login may be allowed to schedule a post, and not to read it. It could then be neither followed nor cancelled.
async fn ensure_readable(api: &Client<'_>) -> Result<(), CallError> {
    meta::list(api, &node(api, &api.session.id, "scheduled_posts"), "id", None).await.map(drop)
}

/// Looks among the scheduled posts, for a request whose answer named none.
async fn by_request(api: &Client<'_>, frozen: &Frozen, claims: &Claims) -> Result<ScheduledStatus, CallError> {
    if let Some(id) = video_id(frozen) {
        return Ok(by_id(api, &id).await?.0);
    }
    let posts = whole_list(api, "scheduled_posts", "id,message,scheduled_publish_time").await?;
    // Facebook rewrites mentions, so another text at the same time doesn't prove an absence
    let has_mentions = super::mentions::between(frozen.body.text("/message").unwrap_or_default()).len() > 1;
    let mut is_unsure = false;
    for one in &posts {
        let Some(id) = id_at(one, "/id").filter(|id| !claims.taken.contains(id)) else { continue };
        match (frozen.likeness(one.text("/message").unwrap_or_default()), due_at(one) == due_at(&frozen.body)) {
            (Likeness::Same, true) => return Ok(ScheduledStatus::Waiting { id }),
            (Likeness::Same, false) | (Likeness::Unsure, true) => is_unsure = true,
            (_, is_on_time) => is_unsure |= is_on_time && has_mentions,
        }
    }
    if is_unsure {
        Ok(ScheduledStatus::Unsure {
            detail: "A scheduled post with the same time or text may be this one.".to_owned(),
        })
    } else {
        Ok(ScheduledStatus::Absent)
    }
}

#[boxed::async_impl]
impl Scheduler for Facebook {
    /// Meta's pages name 29 days for reels, and 30 days or more for the rest.
    fn lead_s(&self) -> RangeInclusive<i64> {
        10 * 60..=29 * 86_400
    }

    /// A story can't be scheduled, and Sendoff must be running to add a cover or captions when the video goes out.
    fn carries(&self, content: &Content) -> bool {
        ["story", "cover", "captions"].iter().all(|key| content.options.effective(NETWORK, key).is_none())
    }

    async fn prepare_scheduled(
        &self,
        api: &Client<'_>,
        input: &PrepareInput<'_>,
        help: &MediaHelp<'_>,
    ) -> Result<Frozen, PrepareError> {
        ensure_readable(api).await?;
        let mut frozen = match input.images {
            [file] if file.kind.is_video() => self.prepare(api, input, help).await?,
            _ => feed_post(api, input, true).await?,
        };
        let body = frozen.body.as_object_mut().ok_or_else(|| unexpected("post"))?;
        body.insert("scheduled_publish_time".to_owned(), json!(input.created_at.as_second()));
        if let Some(reel_state) = body.get_mut("video_state") {
            *reel_state = json!("SCHEDULED");
        } else {
            body.insert("published".to_owned(), json!(false));
            body.insert("unpublished_content_type".to_owned(), json!("SCHEDULED"));
        }
        Ok(frozen)
    }

    async fn schedule(&self, api: &Client<'_>, frozen: &Frozen) -> Result<String, Outcome> {
        let unclear = || Outcome::Ambiguous { detail: "Facebook didn't confirm the scheduled post.".to_owned() };
        let body: Value = match api.send_once(self.authorize(api.form(&frozen.path, &frozen.body), api.session)).await {
            Ok(response) => response.json().unwrap_or_default(),
            // as in `meta::publish`, an error only counts if there is no trace of the post
            Err(outcome @ (Outcome::Refused { .. } | Outcome::RateLimited { .. })) => {
                return match by_request(api, frozen, &Claims::default()).await {
                    Ok(ScheduledStatus::Absent | ScheduledStatus::Failed { .. }) => Err(outcome),
                    _ => Err(unclear()),
                };
            }
            Err(outcome) => return Err(outcome),
        };
        video_id(frozen).map_or_else(|| id_at(&body, "/id"), |id| succeeded(&body).then_some(id)).ok_or_else(unclear)
    }

    async fn status(
        &self,
        api: &Client<'_>,
        frozen: &Frozen,
        post: ScheduledPost<'_>,
    ) -> Result<ScheduledStatus, CallError> {
        let status = match post.id {
            Some(id) => by_id(api, id).await?.0,
            None => by_request(api, frozen, post.claims).await?,
        };
        if status != ScheduledStatus::Absent {
            return Ok(status);
        }
        // Meta doesn't promise that a post keeps its id when it goes out
        let edge = format!("published_posts?since={}", post.sent_at.as_second() - 60 * 60);
        let posts = whole_list(api, &edge, POST_FIELDS).await?;
        for (since, until) in post.periods(api.now) {
            let seen = posts.iter().filter_map(meta::seen).filter(|seen| seen.at <= until);
            match Evidence::Latest(seen.collect()).decide(frozen, post.claims, since) {
                Lookup::Found { remote } => return Ok(ScheduledStatus::Published { remote }),
                Lookup::Similar { posts } => return Ok(ScheduledStatus::Similar { posts }),
                Lookup::Unknown { detail } => return Ok(ScheduledStatus::Unsure { detail }),
                _ => {}
            }
        }
        let mut free = posts.iter().filter_map(meta::seen).filter(|seen| !post.claims.taken.contains(&seen.remote.id));
        match free.find(|seen| seen.likeness(frozen, post.sent_at) == Likeness::Same) {
            Some(moved) => Ok(ScheduledStatus::Unsure { detail: may_be_ours(&moved.remote) }),
            None => Ok(ScheduledStatus::Absent),
        }
    }

    async fn cancel(&self, api: &Client<'_>, id: &str) -> Result<Cancellation, CallError> {
        let (ScheduledStatus::Waiting { .. }, due_at) = by_id(api, id).await? else {
            return Ok(Cancellation::NotWaiting);
        };
        ensure_not_imminent(api, due_at)?;
        let deleted = api.json(Request::delete(api.url(&node(api, id.trim_start_matches(VIDEO), "")))).await?;
        succeeded(&deleted).then_some(Cancellation::Cancelled).ok_or_else(|| unexpected("confirmation"))
    }
}

fn succeeded(body: &Value) -> bool {
    body.get("success") == Some(&Value::Bool(true))
}
