//! Edits a message. Its files stay, because the request names no `attachments`.

use domain::job::{Outcome, Remote};
use domain::text::markdown::{Dialect, unescape};
use egress::{Method, Request};
use serde_json::{Value, json};

use super::{Discord, home, in_thread, is_webhook, messages};
use crate::editor::{EditInput, FrozenEdit};
use crate::error::{CallError, PrepareError};
use crate::platform::{Client, Editing, Frozen, segment};
use crate::reader::{Fields as _, unexpected};
use crate::wire;

fn request(api: &Client<'_>, method: Method, remote: &Remote) -> Request {
    let of = |list: String| Request::new(method, api.url(&format!("{list}/{}", segment(&remote.id))));
    if is_webhook(api) { in_thread(of(home(api, "/messages")), &remote.cid) } else { of(messages(api, &remote.cid)) }
}

#[boxed::async_impl]
impl Editing for Discord {
    async fn edit_body(
        &self,
        _: &Client<'_>,
        input: &EditInput<'_>,
        published: &Frozen,
    ) -> Result<Value, PrepareError> {
        // without this, Discord would allow every mention, including @everyone
        let allowed = published.body.get("message").unwrap_or(&published.body).get("allowed_mentions");
        let allowed = allowed.cloned().unwrap_or_else(|| json!({ "parse": ["users"] }));
        Ok(json!({ "content": Dialect::Discord.write(input.text), "allowed_mentions": allowed }))
    }

    async fn send_edit(&self, api: &Client<'_>, edit: &FrozenEdit) -> Outcome {
        let request = request(api, Method::PATCH, &edit.edits).json(&edit.update).timeout(wire::SEND_TIMEOUT);
        api.publish(request, |body, _| body.get("id").map(|_| edit.edits.clone())).await
    }

    async fn read_text(&self, api: &Client<'_>, remote: &Remote) -> Result<Option<String>, CallError> {
        let message = api.json(request(api, Method::GET, remote)).await?;
        Ok(Some(unescape(message.text("/content").ok_or_else(|| unexpected("message"))?)))
    }
}
