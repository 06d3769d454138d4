//! Edits a post's commentary with a partial update.

use domain::job::{Outcome, Remote};
use serde_json::{Value, json};

use super::{LinkedIn, is_page, mentions, rest, unescape};
use crate::editor::{EditInput, FrozenEdit};
use crate::error::{CallError, PrepareError};
use crate::platform::{Client, Editing, Frozen, segment};
use crate::reader::{Fields as _, unexpected};

fn path(remote: &Remote) -> String {
    format!("/rest/posts/{}", segment(&remote.id))
}

#[boxed::async_impl]
impl Editing for LinkedIn {
    async fn edit_body(&self, _: &Client<'_>, input: &EditInput<'_>, _: &Frozen) -> Result<Value, PrepareError> {
        Ok(json!({ "patch": { "$set": { "commentary": mentions::commentary(input.text, input.mentions) } } }))
    }

    async fn send_edit(&self, api: &Client<'_>, edit: &FrozenEdit) -> Outcome {
        let request = rest(api.post(&path(&edit.edits))).header("x-restli-method", "PARTIAL_UPDATE").json(&edit.update);
        api.publish(request, |_, response| response.body.is_empty().then(|| edit.edits.clone())).await
    }

    async fn read_text(&self, api: &Client<'_>, remote: &Remote) -> Result<Option<String>, CallError> {
        if !is_page(&api.session.id) {
            return Err(api.refusal("LinkedIn doesn't let this kind of app read a member's posts."));
        }
        let post = api.json(rest(api.get(&path(remote)))).await?;
        Ok(Some(unescape(post.text("/commentary").ok_or_else(|| unexpected("post"))?)))
    }
}
