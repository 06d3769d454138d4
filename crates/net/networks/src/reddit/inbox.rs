//! Reddit's own inbox: replies, mentions and private messages. Reading it marks nothing as read.

use domain::job::plus;
use domain::text::markdown::{Dialect, unescape};
use jiff::Timestamp;
use serde_json::{Value, json};

use super::{Reddit, listing, own, seen};
use crate::adapter::PrepareInput;
use crate::error::{CallError, PrepareError};
use crate::inbox::cursor::List;
use crate::inbox::{Access, Changes, Message, MessageKind, Source, Target, paged, text_at, times};
use crate::platform::{Client, Evidence, Frozen, Messaging, Reading, Session, remote, segment};
use crate::reader::{Fields as _, unexpected};

/// The account's own answers are in two other lists. They are read after new messages, and otherwise this often.
const ANSWERS_S: i64 = 10 * 60;
const SENT: &str = "sent";
const COMMENTS: &str = "comments";

fn message(api: &Client<'_>, one: &Value) -> Option<Message> {
    let (seen, author) = (seen(one)?, text_at(one, &["/author", "/subreddit"]));
    let kind = match one.text("/type") {
        _ if seen.remote.id.starts_with("t4_") => MessageKind::Direct,
        Some("username_mention") => MessageKind::Mention,
        _ => MessageKind::Reply,
    };
    // only the link names the post
    let context = one.text("/context").filter(|path| path.starts_with('/'));
    let post = context.and_then(|path| path.split('/').nth(4));
    Some(Message {
        parent: text_at(one, &["/parent_id"]),
        post_text: text_at(one, &["/link_title"]),
        is_own: author.eq_ignore_ascii_case(&api.session.place),
        text: seen.text,
        url: context.map(|path| format!("https://www.reddit.com{path}")).unwrap_or_default(),
        at: seen.at,
        target: Target {
            kind,
            id: seen.remote.id,
            root: post
                .map(|id| remote(&format!("t3_{id}"), &format!("https://www.reddit.com/comments/{}", segment(id)))),
            thread: if kind == MessageKind::Direct {
                text_at(one, &["/first_message_name", "/name"])
            } else {
                String::new()
            },
            author_id: author.clone(),
            author_handle: author,
            ..Target::default()
        },
        ..Message::default()
    })
}

#[boxed::async_impl]
impl Messaging for Reddit {
    fn access(&self, session: &Session, _: Source) -> Access {
        session.access_with("privatemessages")
    }

    /// `before` isn't used: it lists nothing once the message that it names is deleted.
    async fn index(&self, reading: &mut Reading<'_>) -> Result<Vec<Message>, CallError> {
        let api = reading.api;
        let request = paged(api.get("/message/inbox?mark=false&limit=100&raw_json=1"), "after", &reading.cursor.index);
        let body = reading.json(request).await?;
        let children = body.pointer("/data/children").and_then(Value::as_array).ok_or_else(|| unexpected("listing"))?;
        let messages: Vec<_> = children.iter().filter_map(|child| message(&api, child.get("data")?)).collect();
        let (read_to, cursor) = (reading.cursor.index.read_to, &mut reading.cursor);
        cursor.index.advance(&times(&messages), body.text("/data/after").map(str::to_owned), reading.since, 1);
        // only after the last page, because an answer is kept only if the message that it answers is
        let answers_at: Timestamp = cursor.note("answers_at").parse().unwrap_or_default();
        let is_due = cursor.index.read_to != read_to || !(answers_at..plus(answers_at, ANSWERS_S)).contains(&api.now);
        if cursor.index.page.is_none() && is_due {
            cursor.set_note("answers_at", &api.now.to_string());
            for name in [SENT, COMMENTS] {
                cursor.lists.entry(name.to_owned()).or_default().is_due = true;
            }
        }
        Ok(messages)
    }

    async fn list(&self, reading: &mut Reading<'_>, id: &str, list: &mut List) -> Result<Vec<Message>, CallError> {
        let api = reading.api;
        let path = if id == SENT { "/message/sent".to_owned() } else { own(&api, COMMENTS) };
        let request = paged(api.get(&path).query("limit", "100").query("raw_json", "1"), "after", &list.walk);
        let body = match reading.json(request).await {
            // other people's messages matter more
            Err(CallError::Refused { .. }) => Value::Null,
            body => body?,
        };
        let children = body.list("/data/children").iter();
        let mut answers: Vec<_> = children.filter_map(|child| message(&api, child.get("data")?)).collect();
        list.walk.advance(&times(&answers), body.text("/data/after").map(str::to_owned), reading.since, 1);
        answers.retain(|one| one.is_own && !one.parent.is_empty());
        Ok(answers)
    }

    async fn recheck(&self, reading: &mut Reading<'_>, messages: &[Target]) -> Result<Changes, CallError> {
        let ids: Vec<&str> = messages.iter().filter(|target| !target.is_direct()).map(|target| &*target.id).collect();
        let mut changes = Changes::default();
        if ids.is_empty() {
            return Ok(changes);
        }
        let request = reading.api.get("/api/info?raw_json=1").query("id", &ids.join(","));
        for child in reading.json(request).await?.list("/data/children") {
            let id = text_at(child, &["/data/name"]);
            match (child.text("/data/author"), child.text("/data/body")) {
                (Some("[deleted]"), Some("[deleted]" | "[removed]")) => changes.deleted.push(id),
                (_, text) => changes.texts.extend(text.map(|text| (id, unescape(text)))),
            }
        }
        Ok(changes)
    }

    /// A comment on a private message is a private message.
    async fn prepare_reply(
        &self,
        _: &Client<'_>,
        target: &Target,
        input: &PrepareInput<'_>,
    ) -> Result<Frozen, PrepareError> {
        let body = json!({ "api_type": "json", "thing_id": target.id, "text": Dialect::Reddit.write(input.text) });
        Ok(Frozen::new("/api/comment", body, input.text).below(&target.id))
    }

    async fn look_up_reply(&self, api: &Client<'_>, frozen: &Frozen, target: &Target) -> Result<Evidence, CallError> {
        if !target.is_direct() {
            return api.platform.look_up(api, frozen).await;
        }
        let (sent, _) = listing(api, "/message/sent", None).await?;
        let answers = sent.iter().filter(|one| one.text("/parent_id") == Some(&target.id));
        Ok(Evidence::Latest(answers.filter_map(seen).collect()))
    }
}
