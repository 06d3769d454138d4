//! Edits a post. On X that creates a new version with its own id (docs.x.com/x-api/fundamentals/edit-posts).

use domain::job::{Lookup, Outcome};
use egress::Request;
use jiff::Timestamp;
use serde::Deserialize as _;
use serde_json::{Map, Value, json};

use super::post::remote;
use super::stored::Stored;
use super::{Id, X, data, lookup};
use crate::credential::Credential;
use crate::editor::{EditInput, Editor, FrozenEdit};
use crate::error::{CallError, Detail, PrepareError};
use crate::platform::{refuse, segment};
use crate::reader::{Fields as _, unexpected};

/// Oldest first.
fn versions(post: &Value) -> Vec<Id> {
    let ids = post.list("/edit_history_post_ids").iter().chain(post.list("/edit_history_tweet_ids"));
    ids.filter_map(|id| Id::deserialize(id).ok()).collect()
}

impl X {
    /// Tries the specification's field names, then the older ones that X's guides still use.
    async fn read_version(&self, stored: &Stored, id: &str, now: Timestamp) -> Result<Value, CallError> {
        let get = || Request::get(stored.api.at(&format!("/2/tweets/{}", segment(id))));
        let response = match self.call(stored, get().query("post.fields", "edit_controls,note_post"), now).await {
            Err(CallError::Refused { status: 400, .. }) => {
                self.call(stored, get().query("tweet.fields", "edit_controls,note_tweet"), now).await?
            }
            response => response?,
        };
        match data(&response) {
            Err(_) if response.text().contains("/resource-not-found") => {
                Err(CallError::Refused { status: 404, detail: Detail::new("The post is no longer on X.", &[]) })
            }
            post => post,
        }
    }
}

#[boxed::async_impl]
impl Editor for X {
    async fn prepare_edit(&self, credential: &Credential, input: &EditInput<'_>) -> Result<FrozenEdit, PrepareError> {
        let stored = credential.read::<Stored>()?;
        let post = match self.read_version(&stored, &input.remote.id, input.now).await {
            // a plan that can't read can still edit
            Err(CallError::Refused { status: 403, .. }) => Value::Null,
            post => post?,
        };
        if post.pointer("/edit_controls/is_edit_eligible") == Some(&Value::Bool(false)) {
            return Err(refuse("X doesn't allow this post to be edited."));
        }
        if post.time("/edit_controls/editable_until").is_some_and(|until| until < input.now) {
            return Err(refuse("X's time for editing this post is over."));
        }
        if post.count("/edit_controls/edits_remaining") == Some(0) {
            return Err(refuse("X allows no more edits of this post."));
        }
        // only the latest version can be edited, and the new one has only what this request gives it
        let edits = versions(&post).last().map_or_else(|| input.remote.clone(), remote);
        let mut update: Map<String, Value> = serde_json::from_str(input.published_with).map_err(|_| {
            refuse("Sendoff no longer knows this post's files and settings, which an edit would remove.")
        })?;
        update.insert("text".to_owned(), json!(input.text));
        update.insert("edit_options".to_owned(), json!({ "previous_post_id": edits.id }));
        Ok(FrozenEdit { edits, ..FrozenEdit::new(input, update.into(), None) })
    }

    async fn send_edit(&self, credential: &Credential, edit: &FrozenEdit, now: Timestamp) -> Outcome {
        let Ok(stored) = credential.read::<Stored>() else { return Outcome::SignInRefused };
        self.create(&stored, "/2/tweets", &edit.update.to_string(), now).await
    }

    async fn look_up_edit(
        &self,
        credential: &Credential,
        edit: &FrozenEdit,
        now: Timestamp,
    ) -> Result<Lookup, CallError> {
        let stored = credential.read::<Stored>()?;
        let all = versions(&self.read_version(&stored, &edit.edits.id, now).await?);
        let latest = all.last().ok_or_else(|| unexpected("edit history"))?;
        if latest.0 == edit.edits.id {
            return Ok(Lookup::Absent);
        }
        let is_ours = lookup::has_text(&self.read_version(&stored, &latest.0, now).await?, &edit.new_text);
        Ok(if is_ours { Lookup::Found { remote: remote(latest) } } else { Lookup::MaybeDeleted })
    }
}
