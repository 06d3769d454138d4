//! A Page's comments, the posts that tag it, and Messenger.

use domain::job::Outcome;
use egress::Request;
use serde_json::{Value, json};

use super::{Facebook, photo};
use crate::adapter::PrepareInput;
use crate::error::{CallError, PrepareError};
use crate::inbox::cursor::List;
use crate::inbox::{Access, Action, Changes, Message, Source, Target, times};
use crate::meta::{inbox as graph, node};
use crate::platform::{Client, Evidence, Frozen, Messaging, Reading, Session, filled, present};
use crate::reader::Fields as _;

const POST_FIELDS: &str = "id,message,created_time,permalink_url,\
    comments.filter(stream).order(reverse_chronological).limit(1).summary(true){id}";
const FIELDS: &str = "id,message,created_time,permalink_url,from";
/// `stream` includes the replies to comments.
const COMMENTS: &str = "comments?filter=stream&order=reverse_chronological";

fn stamp(post: &Value) -> Option<String> {
    let count = post.count("/comments/summary/total_count").unwrap_or_default();
    Some(format!("{count} {}", post.text("/comments/data/0/id")?))
}

#[boxed::async_impl]
impl Messaging for Facebook {
    fn access(&self, session: &Session, source: Source) -> Access {
        session.access_with(if source == Source::Messages { "pages_messaging" } else { "pages_read_user_content" })
    }

    async fn index(&self, reading: &mut Reading<'_>) -> Result<Vec<Message>, CallError> {
        match reading.source {
            Source::Messages => graph::watch_conversations(reading, "messenger").await,
            Source::Mentions => graph::mentions(reading, "tagged", FIELDS).await,
            _ => graph::watch_posts(reading, "published_posts", POST_FIELDS, stamp).await,
        }
    }

    async fn list(&self, reading: &mut Reading<'_>, id: &str, list: &mut List) -> Result<Vec<Message>, CallError> {
        if reading.source == Source::Messages {
            return graph::conversation(reading, id, &mut list.walk).await;
        }
        let fields = format!("{FIELDS},parent{{id}},attachment");
        let (all, next) = graph::page(reading, (id, COMMENTS), &fields, 100, &list.walk).await?;
        let comments: Vec<_> =
            all.iter().filter_map(|one| graph::comment(reading, one, (id, list), one.text("/parent/id"))).collect();
        list.walk.advance(&times(&comments), next, reading.since, 1);
        Ok(comments)
    }

    fn is_gone(&self, error: &CallError) -> bool {
        graph::is_gone(error)
    }

    async fn recheck(&self, reading: &mut Reading<'_>, messages: &[Target]) -> Result<Changes, CallError> {
        graph::recheck(reading, messages, "message", "comments").await
    }

    async fn prepare_reply(
        &self,
        api: &Client<'_>,
        target: &Target,
        input: &PrepareInput<'_>,
    ) -> Result<Frozen, PrepareError> {
        if target.is_direct() {
            return Ok(graph::direct_reply(api, target, input.text));
        }
        let attachment = match input.images.first() {
            Some(file) => Some(photo(api, file, false).await?),
            None => None,
        };
        let parent = filled(&target.thread).unwrap_or(&target.id);
        let body = present(
            json!({ "message": filled(&super::mentions::message(input.text, &[])), "attachment_id": attachment }),
        );
        Ok(Frozen::new(node(api, parent, "comments"), body, input.text).below(parent))
    }

    async fn send_reply(&self, api: &Client<'_>, frozen: &Frozen) -> Outcome {
        graph::send_reply(api, frozen).await
    }

    async fn look_up_reply(&self, api: &Client<'_>, frozen: &Frozen, target: &Target) -> Result<Evidence, CallError> {
        graph::look_up_reply(api, frozen, target, "comments?order=reverse_chronological", FIELDS).await
    }

    async fn act(&self, api: &Client<'_>, target: &Target, action: Action, on: bool) -> Result<(), CallError> {
        let (likes, blocked) = (node(api, &target.id, "likes"), node(api, &api.session.id, "blocked"));
        let request = match action {
            Action::Like if on => api.form(&likes, &json!({})),
            Action::Like => Request::delete(api.url(&likes)),
            Action::Hide => api.form(&node(api, &target.id, ""), &json!({ "is_hidden": on })),
            Action::Block if target.author_id.is_empty() => {
                return Err(api.refusal("Facebook doesn't say who wrote this. Block them on Facebook."));
            }
            Action::Block if on => api.form(&blocked, &json!({ "psid": [target.author_id] })),
            Action::Block => Request::delete(api.url(&blocked)).query("psid", &target.author_id),
        };
        graph::act(api, request).await
    }
}
