//! The [`Inbox`] of any platform that implements [`Messaging`].

use async_trait::async_trait;
use domain::job::{Outcome, plus};
use egress::{Request, Response};
use jiff::Timestamp;
use serde_json::Value;

use super::{Api, Client, Evidence, Frozen, Seen, Session, refuse, remote};
use crate::adapter::PrepareInput;
use crate::credential::Credential;
use crate::error::{CallError, PrepareError};
use crate::inbox::cursor::{Cursor, List};
use crate::inbox::{self, Access, Action, Batch, Changes, Inbox, Message, Poll, Source, Target, not_offered};
use crate::reader::{self, Fields as _, Read};

/// Only the sources, actions and replies that the descriptor allows reach these methods.
#[async_trait]
pub(crate) trait Messaging: Send + Sync {
    fn access(&self, _session: &Session, _source: Source) -> Access {
        Access::Granted
    }

    /// Reads a page of the source's index, and advances the cursor.
    async fn index(&self, reading: &mut Reading<'_>) -> Result<Vec<Message>, CallError>;

    /// Reads a page of a list that the index named, and advances it.
    async fn list(&self, _reading: &mut Reading<'_>, _id: &str, _list: &mut List) -> Result<Vec<Message>, CallError> {
        Err(not_offered())
    }

    /// Can mark a list as due before a poll, where the index doesn't show changes.
    fn plan(&self, _cursor: &mut Cursor, _now: Timestamp) {}

    /// Whether the error says that a message or list no longer exists.
    fn is_gone(&self, error: &CallError) -> bool {
        matches!(error, CallError::Refused { status: 404, .. })
    }

    async fn recheck(&self, reading: &mut Reading<'_>, messages: &[Target]) -> Result<Changes, CallError>;

    async fn prepare_reply(
        &self,
        api: &Client<'_>,
        target: &Target,
        input: &PrepareInput<'_>,
    ) -> Result<Frozen, PrepareError>;

    async fn send_reply(&self, api: &Client<'_>, frozen: &Frozen) -> Outcome {
        api.platform.send(api, frozen, &[]).await
    }

    async fn look_up_reply(&self, api: &Client<'_>, frozen: &Frozen, _target: &Target) -> Result<Evidence, CallError> {
        api.platform.look_up(api, frozen).await
    }

    async fn act(&self, _api: &Client<'_>, _target: &Target, _action: Action, _on: bool) -> Result<(), CallError> {
        Err(not_offered())
    }
}

/// One batch in progress.
pub(crate) struct Reading<'a> {
    pub api: Client<'a>,
    pub source: Source,
    pub since: Timestamp,
    pub cursor: Cursor,
    pub deleted: Vec<String>,
    pub pause_until: Option<Timestamp>,
}

impl<'a> Reading<'a> {
    /// Without a cursor, for the newest page of a list.
    pub fn new(api: Client<'a>, source: Source) -> Self {
        Self { api, source, since: api.now, cursor: Cursor::default(), deleted: Vec::new(), pause_until: None }
    }

    pub async fn json(&mut self, request: Request) -> Result<Value, CallError> {
        let response = self.api.call(request).await?;
        self.cursor.requests_today = self.cursor.requests_today.saturating_add(1);
        self.pause_until = self.pause_until.max(pause_s(&response).map(|pause_s| plus(self.api.now, pause_s)));
        reader::json(&response)
    }
}

/// Reading stops at half of a limit that publishing shares. Meta reports percentages, and Reddit counts.
fn pause_s(response: &Response) -> Option<i64> {
    fn is_half_used(usage: &Value) -> bool {
        ["/call_count", "/total_time", "/total_cputime"].iter().any(|share| usage.count(share) >= Some(50))
            || usage.as_object().is_some_and(|owners| owners.values().flat_map(|uses| uses.list("")).any(is_half_used))
    }
    let usage = |name: &str| serde_json::from_str::<Value>(response.header(name)?).ok();
    if ["x-app-usage", "x-business-use-case-usage"].into_iter().filter_map(usage).any(|usage| is_half_used(&usage)) {
        return Some(60 * 60);
    }
    let number = |name: &str| usage(&format!("x-ratelimit-{name}"))?.as_f64();
    (number("used")? >= number("remaining")?).then(|| number("reset").map_or(600, |reset| reset as i64).clamp(1, 600))
}

impl Session {
    /// A login whose scopes aren't known is older than the scopes that only the inbox uses.
    pub fn access_with(&self, scope: &'static str) -> Access {
        if self.has_scope(scope) == Some(true) { Access::Granted } else { Access::NeedsScope(scope) }
    }
}

impl Client<'_> {
    /// Looks for a post or a reply.
    pub async fn look_up(&self, frozen: &Frozen) -> Result<Evidence, CallError> {
        match self.platform.messaging().zip(frozen.answers.as_deref()) {
            Some((messaging, target)) => messaging.look_up_reply(self, frozen, target).await,
            None => self.platform.look_up(self, frozen).await,
        }
    }
}

impl Evidence {
    /// The account's own among these messages.
    pub fn own(messages: impl IntoIterator<Item = Message>) -> Self {
        let seen = |one: Message| Seen { remote: remote(&one.target.id, &one.url), text: one.text, at: one.at };
        Self::Latest(messages.into_iter().filter(|one| one.is_own).map(seen).collect())
    }
}

async fn next_page(messaging: &dyn Messaging, reading: &mut Reading<'_>) -> Result<Vec<Message>, CallError> {
    let Some((id, mut list)) = reading.cursor.due() else { return messaging.index(reading).await };
    let messages = match messaging.list(reading, &id, &mut list).await {
        Err(error) if messaging.is_gone(&error) => {
            list.walk.page = None;
            Vec::new()
        }
        messages => messages?,
    };
    (list.is_due, list.turn) = (list.walk.page.is_some(), reading.cursor.turn);
    reading.cursor.lists.insert(id, list);
    Ok(messages)
}

impl Api {
    fn messaging(&self) -> Result<&dyn Messaging, CallError> {
        self.platform.messaging().ok_or_else(not_offered)
    }
}

#[boxed::async_impl]
impl Inbox for Api {
    fn access(&self, credential: &Credential, source: Source) -> Access {
        match (self.platform.messaging(), self.session(credential)) {
            (Some(messaging), Ok(session)) => messaging.access(&session, source),
            _ => Access::NotOffered,
        }
    }

    async fn read(&self, credential: &Credential, poll: Poll<'_>, now: Timestamp) -> Result<Read<Batch>, CallError> {
        let (messaging, session) = (self.messaging()?, self.session(credential)?);
        session.network.inbox().and_then(|inbox| inbox.source(poll.source)).ok_or_else(not_offered)?;
        let mut reading = Reading::new(self.client(&session, now), poll.source);
        (reading.cursor, reading.since) = (Cursor::of(&poll, now), poll.since);
        messaging.plan(&mut reading.cursor, now);
        let mut page = next_page(messaging, &mut reading).await;
        if matches!(page, Err(CallError::Refused { .. })) && reading.cursor.restart_if_stale(now) {
            page = next_page(messaging, &mut reading).await;
        }
        let messages = page?.into_iter().filter(|message| message.at >= poll.since).collect();
        let value = reading.cursor.into_batch(messages, reading.deleted, now);
        Ok(Read { value, charges: Vec::new(), pause_until: reading.pause_until })
    }

    async fn recheck(
        &self,
        credential: &Credential,
        messages: &[Target],
        now: Timestamp,
    ) -> Result<Read<Changes>, CallError> {
        let session = self.session(credential)?;
        let mut reading = Reading::new(self.client(&session, now), Source::Comments);
        let value = match messages {
            [] => Changes::default(),
            _ => self.messaging()?.recheck(&mut reading, messages).await?,
        };
        Ok(Read { value, charges: Vec::new(), pause_until: reading.pause_until })
    }

    async fn prepare_reply(
        &self,
        credential: &Credential,
        target: &Target,
        input: PrepareInput<'_>,
    ) -> Result<String, PrepareError> {
        let session = self.session(credential)?;
        inbox::check_reply(session.network, target, &input)?;
        let frozen = self.messaging()?.prepare_reply(&self.client(&session, input.now), target, &input).await?;
        serde_json::to_string(&Frozen { answers: Some(Box::new(target.clone())), ..frozen })
            .map_err(|_| refuse("The text cannot be sent."))
    }

    async fn act(
        &self,
        credential: &Credential,
        target: &Target,
        action: Action,
        on: bool,
        now: Timestamp,
    ) -> Result<(), CallError> {
        let session = self.session(credential)?;
        session.network.inbox().filter(|inbox| inbox.allows(action, target.kind)).ok_or_else(not_offered)?;
        self.messaging()?.act(&self.client(&session, now), target, action, on).await
    }
}

#[cfg(test)]
mod tests {
    use egress::{HeaderMap, HeaderValue};

    use super::*;

    #[test]
    fn half_of_a_shared_limit_is_left_for_publishing() {
        let pause = |pairs: &[(&'static str, &'static str)]| {
            let mut headers = HeaderMap::new();
            for (name, value) in pairs {
                headers.insert(*name, HeaderValue::from_static(value));
            }
            pause_s(&Response {
                status: 200,
                headers,
                body: Vec::new(),
                final_url: "https://a.example".parse().unwrap(),
            })
        };
        assert_eq!(pause(&[("x-app-usage", r#"{"call_count":49}"#)]), None);
        assert_eq!(pause(&[("x-business-use-case-usage", r#"{"5":[{"call_count":2,"total_time":50}]}"#)]), Some(3_600));
        let reddit =
            |used| [("x-ratelimit-used", used), ("x-ratelimit-remaining", "500.0"), ("x-ratelimit-reset", "90")];
        assert_eq!((pause(&reddit("499")), pause(&reddit("500"))), (None, Some(90)));
    }
}
