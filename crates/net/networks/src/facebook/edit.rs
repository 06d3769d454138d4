//! Edits the message of a post or comment, or a video's description.

use domain::job::{Outcome, Remote};
use serde_json::{Value, json};

use super::{Facebook, mentions};
use crate::editor::{EditInput, FrozenEdit};
use crate::error::{CallError, PrepareError};
use crate::meta::{self, node};
use crate::platform::{Client, Editing, Frozen, filled};
use crate::reader::Fields as _;

/// The object that holds the text, and its field.
fn holder(remote: &Remote) -> (&str, &'static str) {
    filled(&remote.cid).map_or((&remote.id, "message"), |video| (video, "description"))
}

#[boxed::async_impl]
impl Editing for Facebook {
    async fn edit_body(
        &self,
        _: &Client<'_>,
        input: &EditInput<'_>,
        published: &Frozen,
    ) -> Result<Value, PrepareError> {
        // version 0.2.0 stored a video's id as the post's
        let field = if published.staged == input.remote.id { "description" } else { holder(input.remote).1 };
        // a comment loses its image unless the update names it again
        let image = published.body.get("attachment_id");
        Ok(json!({ field: mentions::message(input.text, input.mentions), "attachment_id": image }))
    }

    async fn send_edit(&self, api: &Client<'_>, edit: &FrozenEdit) -> Outcome {
        let request = api.form(&node(api, holder(&edit.edits).0, ""), &edit.update);
        let is_accepted = |body: &Value| body.get("success") == Some(&Value::Bool(true)) || body.get("id").is_some();
        api.publish(request, |body, _| is_accepted(body).then(|| edit.edits.clone())).await
    }

    async fn read_text(&self, api: &Client<'_>, remote: &Remote) -> Result<Option<String>, CallError> {
        let (id, field) = holder(remote);
        Ok(Some(meta::read(api, id, field).await?.text(&format!("/{field}")).unwrap_or_default().to_owned()))
    }
}
