//! Edits a post's body or a comment. Reddit never changes a title.

use domain::job::{Outcome, Remote};
use domain::text::markdown::{Dialect, unescape};
use domain::text::rulebook::first_line;
use serde_json::{Value, json};

use super::Reddit;
use crate::editor::{EditInput, FrozenEdit};
use crate::error::{CallError, PrepareError};
use crate::platform::{Client, Editing, Frozen};
use crate::reader::{Fields as _, unexpected};

#[boxed::async_impl]
impl Editing for Reddit {
    async fn edit_body(&self, _: &Client<'_>, input: &EditInput<'_>, _: &Frozen) -> Result<Value, PrepareError> {
        let text = if input.remote.id.starts_with("t3_") { first_line(input.text).1 } else { input.text };
        Ok(json!({ "api_type": "json", "thing_id": input.remote.id, "text": Dialect::Reddit.write(text) }))
    }

    async fn send_edit(&self, api: &Client<'_>, edit: &FrozenEdit) -> Outcome {
        let request = api.form("/api/editusertext", &edit.update);
        api.publish(request, |body, _| body.pointer("/json/data").map(|_| edit.edits.clone())).await
    }

    async fn read_text(&self, api: &Client<'_>, remote: &Remote) -> Result<Option<String>, CallError> {
        let found = api.json(api.get("/api/info").query("id", &remote.id).query("raw_json", "1")).await?;
        let things = found.pointer("/data/children").ok_or_else(|| unexpected("listing"))?;
        let fields = ["/0/data/title", "/0/data/selftext", "/0/data/body"];
        Ok(Some(fields.into_iter().filter_map(|field| things.text(field)).map(unescape).collect::<Vec<_>>().join("\n")))
    }
}
