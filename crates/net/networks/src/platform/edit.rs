//! The [`Editor`] of any platform that has [`Editing`].

use async_trait::async_trait;
use domain::job::{Lookup, Outcome, Remote};
use jiff::Timestamp;
use serde_json::Value;

use super::{Api, Client, Frozen};
use crate::credential::Credential;
use crate::editor::{EditInput, Editor, FrozenEdit};
use crate::error::{CallError, PrepareError};

#[async_trait]
pub(crate) trait Editing: Send + Sync {
    /// The request's body. `published` is the request that created the post.
    async fn edit_body(
        &self,
        api: &Client<'_>,
        input: &EditInput<'_>,
        published: &Frozen,
    ) -> Result<Value, PrepareError>;

    async fn send_edit(&self, api: &Client<'_>, edit: &FrozenEdit) -> Outcome;

    /// The post's text. `None` if a repeat needs no look-up, because the network itself ignores it.
    async fn read_text(&self, api: &Client<'_>, remote: &Remote) -> Result<Option<String>, CallError>;
}

impl Client<'_> {
    fn editing(&self) -> Result<&dyn Editing, CallError> {
        self.platform.editing().ok_or_else(|| self.refusal("This network doesn't let apps edit posts."))
    }
}

#[boxed::async_impl]
impl Editor for Api {
    async fn prepare_edit(&self, credential: &Credential, input: &EditInput<'_>) -> Result<FrozenEdit, PrepareError> {
        let session = self.session(credential)?;
        let api = self.client(&session, input.now);
        let published: Frozen = serde_json::from_str(input.published_with).unwrap_or_default();
        let editing = api.editing()?;
        let update = editing.edit_body(&api, input, &published).await?;
        let old_text = match editing.read_text(&api, input.remote).await {
            // some logins may write but not read
            Err(CallError::Refused { .. }) => None,
            read => read?,
        };
        Ok(FrozenEdit::new(input, update, old_text))
    }

    async fn send_edit(&self, credential: &Credential, edit: &FrozenEdit, now: Timestamp) -> Outcome {
        match (self.session(credential), self.platform.editing()) {
            (Ok(session), Some(editing)) => editing.send_edit(&self.client(&session, now), edit).await,
            _ => Outcome::SignInRefused,
        }
    }

    async fn look_up_edit(
        &self,
        credential: &Credential,
        edit: &FrozenEdit,
        now: Timestamp,
    ) -> Result<Lookup, CallError> {
        let session = self.session(credential)?;
        let api = self.client(&session, now);
        let editing = api.editing()?;
        let shown = editing.read_text(&api, &edit.edits).await?;
        Ok(shown.map_or(Lookup::Absent, |shown| edit.compare(&shown)))
    }
}
