//! Edits a video's title and description, or a comment.

use domain::job::{Outcome, Remote};
use domain::text::rulebook::first_line;
use egress::Request;
use serde_json::{Value, json};

use super::{YouTube, path};
use crate::editor::{EditInput, FrozenEdit};
use crate::error::{CallError, PrepareError};
use crate::platform::{Client, Editing, Frozen, present, refuse};
use crate::reader::Fields as _;
use crate::wire;

fn is_comment(remote: &Remote) -> bool {
    remote.url.contains("&lc=")
}

fn resource(remote: &Remote) -> String {
    path(if is_comment(remote) { "comments" } else { "videos" })
}

async fn snippet(api: &Client<'_>, remote: &Remote) -> Result<Value, CallError> {
    let mut found = api.json(api.get(&resource(remote)).query("part", "snippet").query("id", &remote.id)).await?;
    found.pointer_mut("/items/0/snippet").map(Value::take).ok_or_else(|| api.refusal("It is no longer on YouTube."))
}

#[boxed::async_impl]
impl Editing for YouTube {
    async fn edit_body(&self, api: &Client<'_>, input: &EditInput<'_>, _: &Frozen) -> Result<Value, PrepareError> {
        if is_comment(input.remote) {
            return Ok(json!({ "id": input.remote.id, "snippet": { "textOriginal": input.text } }));
        }
        if input.text.contains(['<', '>']) {
            return Err(refuse("YouTube doesn't allow < or > in a title or description."));
        }
        // an update replaces the whole snippet, including what was set in YouTube Studio
        let (old, (title, description)) = (snippet(api, input.remote).await?, first_line(input.text));
        let new = present(json!({
            "title": title,
            "description": description,
            "categoryId": old.get("categoryId"),
            "tags": old.get("tags"),
            "defaultLanguage": old.get("defaultLanguage"),
            "defaultAudioLanguage": old.get("defaultAudioLanguage"),
        }));
        Ok(json!({ "id": input.remote.id, "snippet": new }))
    }

    async fn send_edit(&self, api: &Client<'_>, edit: &FrozenEdit) -> Outcome {
        let request = Request::put(api.url(&resource(&edit.edits))).query("part", "snippet").json(&edit.update);
        api.publish(request.timeout(wire::SEND_TIMEOUT), |body, _| body.get("id").map(|_| edit.edits.clone())).await
    }

    async fn read_text(&self, api: &Client<'_>, remote: &Remote) -> Result<Option<String>, CallError> {
        let (snippet, fields) = (snippet(api, remote).await?, ["/title", "/description", "/textOriginal"]);
        Ok(Some(fields.into_iter().filter_map(|field| snippet.text(field)).collect::<Vec<_>>().join("\n")))
    }
}
