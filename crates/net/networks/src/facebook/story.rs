//! Page stories (developers.facebook.com/docs/page-stories-api). A story has no text, so it is recognised by its file's id.

use domain::job::{Lookup, Outcome, Remote};
use serde_json::{Value, json};

use super::{all, photo, video};
use crate::adapter::PrepareInput;
use crate::error::{CallError, PrepareError};
use crate::meta::{self, node};
use crate::platform::{Client, Evidence, Frozen, id_at, refuse, remote, segment};
use crate::reader::Fields as _;

const PHOTOS: &str = "photo_stories";
const VIDEOS: &str = "video_stories";

pub(super) fn is_story(frozen: &Frozen) -> bool {
    frozen.path.ends_with(PHOTOS) || frozen.path.ends_with(VIDEOS)
}

pub(super) async fn prepare(api: &Client<'_>, input: &PrepareInput<'_>) -> Result<Frozen, PrepareError> {
    let (None, [file]) = (input.reply, input.images) else {
        return Err(refuse("A Facebook story has exactly one image or video, and no comments."));
    };
    let path = node(api, &api.session.id, if file.kind.is_video() { VIDEOS } else { PHOTOS });
    let (body, staged) = if file.kind.is_video() {
        let id = video::upload_whole(api, &path, file).await?;
        (json!({ "upload_phase": "finish", "video_id": id }), id)
    } else {
        let id = photo(api, file, false).await?;
        (json!({ "photo_id": id }), id)
    };
    Ok(Frozen { staged, ..Frozen::new(path, body, "") })
}

/// Its `cid` is the file, by which it is deleted.
fn story(frozen: &Frozen, found: &Value) -> Option<Remote> {
    let id = id_at(found, "/post_id")?;
    let url =
        found.text("/url").map_or_else(|| format!("https://www.facebook.com/stories/{}", segment(&id)), str::to_owned);
    Some(Remote { cid: frozen.staged.clone(), ..remote(&id, &url) })
}

pub(super) async fn publish(api: &Client<'_>, frozen: &Frozen) -> Outcome {
    let outcome = meta::publish(api, frozen, |body| story(frozen, body)).await;
    let Outcome::Published { remote: created } = &outcome else { return outcome };
    // only the list has the story's own link, and a video can still fail
    match look_up(api, frozen).await {
        Ok(Evidence::Settled(Lookup::Found { remote })) if remote.id == created.id => Outcome::Published { remote },
        Ok(Evidence::Settled(Lookup::Unknowable { detail })) => Outcome::Refused { status: 400, detail },
        Ok(Evidence::Settled(Lookup::Unknown { detail })) => Outcome::Ambiguous { detail },
        _ => outcome,
    }
}

pub(super) async fn look_up(api: &Client<'_>, frozen: &Frozen) -> Result<Evidence, CallError> {
    // the list includes the Page's archive
    let edge = format!("stories?since={}", api.now.as_second() - 7 * 86_400);
    let stories = all(api, &api.session.id, &edge, "post_id,media_id,url").await?;
    let ours = stories.iter().find(|one| id_at(one, "/media_id").as_ref() == Some(&frozen.staged));
    if let Some(remote) = ours.and_then(|found| story(frozen, found)) {
        return Ok(Evidence::Settled(Lookup::Found { remote }));
    }
    let by_video = if frozen.path.ends_with(VIDEOS) { video::look_up(api, &frozen.staged).await? } else { None };
    // the list may lag behind, so an absence never allows a repeat
    Ok(by_video.unwrap_or(Evidence::Settled(Lookup::MaybeDeleted)))
}
