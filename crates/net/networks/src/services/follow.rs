//! Finds a request's post at the service: by its id or, after a lost answer, by its text and time.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};

use domain::job::{Claims, plus};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Client, ServicePost, State};
use crate::error::CallError;

/// Postiz rounds "now" down to the minute.
const EARLY_S: i64 = 70;
const LATE_S: i64 = 10 * 60;
/// How far back posts are listed, in case the clocks differ.
const LIST_MARGIN_S: i64 = 60 * 60;

/// A request as it is stored and synced. It holds no key.
#[derive(Serialize, Deserialize)]
pub(super) struct Frozen {
    pub service_body: Value,
    pub text: String,
    /// `None` if it is published at once.
    pub due_at: Option<Timestamp>,
}

/// The ids of recently accepted posts, by channel and delivery key. They tell equal posts apart. Losing them is safe.
#[derive(Debug, Default)]
pub(super) struct Accepted(Mutex<VecDeque<[String; 3]>>);

impl Accepted {
    const KEPT: usize = 1_000;

    /// Replaces what an earlier attempt left.
    pub fn set(&self, channel: &str, key: &str, id: Option<&str>) {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|[of, under, _]| of != channel || under != key);
        if let Some(id) = id {
            all.push_front([channel, key, id].map(str::to_owned));
            all.truncate(Self::KEPT);
        }
    }

    pub fn get(&self, channel: &str, key: &str) -> Option<String> {
        let all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.iter().find(|[of, under, _]| of == channel && under == key).map(|[_, _, id]| id.clone())
    }
}

/// # Errors
/// The service can't be asked, or the post can't be told from another one.
pub(super) async fn find(
    api: &Client<'_>,
    request: &str,
    id: Option<&str>,
    sent_at: Timestamp,
    claims: &Claims,
) -> Result<Option<ServicePost>, CallError> {
    let since = plus(sent_at, -LIST_MARGIN_S);
    if let Some(id) = id {
        return api.provider.post(api, id, since).await;
    }
    let frozen: Frozen = serde_json::from_str(request)
        .map_err(|_| CallError::Refused { status: 400, detail: api.detail("This post was sent another way.") })?;
    let mut posts = api.provider.posts(api, since).await?;
    let (sent_at, words) = (api.service_time(sent_at), gist(&frozen.text));
    let times =
        frozen.due_at.map_or_else(|| plus(sent_at, -EARLY_S)..plus(sent_at, LATE_S), |at| plus(at, -59)..plus(at, 1));
    posts.retain(|post| {
        times.contains(&post.at)
            && gist(&post.text) == words
            && !claims.taken.contains(&api.login.service.stored_id(&post.id))
    });
    // a failed post may be left from an earlier attempt, so it proves nothing about this one
    let (mut failed, mut others) = (None, Vec::new());
    for post in posts {
        match post.state {
            State::Failed { detail } | State::Unconfirmed { detail } => {
                failed = Some(ServicePost { state: State::Unconfirmed { detail }, ..post });
            }
            _ => others.push(post),
        }
    }
    let mut pending = claims.pending.iter().filter_map(|other| serde_json::from_str::<Frozen>(other).ok());
    let has_twin = pending.any(|other| other.due_at == frozen.due_at && gist(&other.text) == words);
    if others.len() + usize::from(has_twin) > 1 {
        return Err(CallError::NoAnswer { detail: api.detail("Another post has the same text and time.") });
    }
    Ok(others.pop().or(failed))
}

/// Services shorten or remove links and change white space, so only the rest is compared.
pub(super) fn gist(text: &str) -> String {
    let links = domain::text::x::urls(text);
    let is_kept = |(at, c): &(usize, char)| !c.is_whitespace() && !links.iter().any(|link| link.contains(at));
    text.char_indices().filter(is_kept).map(|(_, c)| c).collect()
}
