//! The shared inbox. Members' computers collect its messages and send its replies. The phone pages use the same code.

mod change;
mod read;
pub(crate) mod view;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use domain::api::ApiScope;
use domain::id::ConversationId;
use http::StatusCode;
use serde::Deserialize;
use uuid::Uuid;

pub(crate) use self::change::{ConversationChange, NewReply};
pub(crate) use self::read::{Inbox, Opened};
use self::view::{Conversation, ConversationDetail, Reply};
use super::caller::Caller;
use super::shapes::{ConversationState, page};
use crate::app::App;
use crate::error::{Code, Error};
use crate::extract::{Json, Path, Query};

page!(ConversationList of Conversation);

#[derive(Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct InboxFilter {
    /// Needed only if you're in several organisations.
    pub organization_id: Option<Uuid>,
    /// Default: every state.
    #[param(value_type = Option<ConversationState>)]
    pub state: Option<domain::inbox::State>,
    pub platform_identity_id: Option<Uuid>,
    /// Only the conversations of this persona's identities.
    pub persona_id: Option<Uuid>,
    /// 1 to 100. Default: 50.
    pub limit: Option<u32>,
    /// The previous page's `next_cursor`.
    pub cursor: Option<String>,
}

#[derive(Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct InboxOf {
    /// Needed only if you're in several organisations.
    organization_id: Option<Uuid>,
}

/// List conversations
///
/// The latest incoming message first.
#[utoipa::path(get, path = "/inbox", tag = "Inbox", params(InboxFilter), responses((status = 200, body = ConversationList)))]
pub(crate) async fn list_conversations(
    State(app): State<App>,
    caller: Caller,
    Query(filter): Query<InboxFilter>,
) -> Result<axum::Json<ConversationList>, Error> {
    let membership = caller.choose(&app, filter.organization_id).await?;
    Inbox::of(&app, &caller, &membership).await?.list(&filter).await.map(axum::Json)
}

/// Get a conversation
///
/// With its messages and the replies that members wrote. It isn't marked as read.
#[utoipa::path(get, path = "/inbox/{id}", tag = "Inbox", params(("id" = Uuid, Path), InboxOf),
    responses((status = 200, body = ConversationDetail)))]
pub(crate) async fn get_conversation(
    State(app): State<App>,
    caller: Caller,
    Path(id): Path<ConversationId>,
    Query(of): Query<InboxOf>,
) -> Result<axum::Json<ConversationDetail>, Error> {
    let membership = caller.choose(&app, of.organization_id).await?;
    Ok(axum::Json(Inbox::of(&app, &caller, &membership).await?.open(id).await?.into()))
}

/// Update a conversation
///
/// A new message reopens it.
#[utoipa::path(patch, path = "/inbox/{id}", tag = "Inbox", params(("id" = Uuid, Path), InboxOf),
    request_body = ConversationChange, responses(
    (status = 200, body = ConversationDetail), (status = 204, description = "Updated, with a token that can't read the inbox"),
))]
pub(crate) async fn update_conversation(
    State(app): State<App>,
    caller: Caller,
    Path(id): Path<ConversationId>,
    Query(of): Query<InboxOf>,
    Json(change): Json<ConversationChange>,
) -> Result<Response, Error> {
    let membership = caller.choose(&app, of.organization_id).await?;
    let inbox = Inbox::of(&app, &caller, &membership).await?;
    inbox.update(&inbox.open(id).await?, &change).await?;
    if !caller.has(ApiScope::InboxRead) {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    Ok(axum::Json(ConversationDetail::from(inbox.open(id).await?)).into_response())
}

/// Reply to a conversation
///
/// Queues the reply. The computer that publishes for the account sends it, once it has any approval that it needs. Repeating
/// a reply returns it and sends nothing more.
#[utoipa::path(post, path = "/inbox/{id}/replies", tag = "Inbox", params(("id" = Uuid, Path), InboxOf),
    request_body = NewReply, responses((status = 202, body = Reply)))]
pub(crate) async fn reply_to_conversation(
    State(app): State<App>,
    caller: Caller,
    Path(id): Path<ConversationId>,
    Query(of): Query<InboxOf>,
    Json(reply): Json<NewReply>,
) -> Result<(StatusCode, axum::Json<Reply>), Error> {
    let membership = caller.choose(&app, of.organization_id).await?;
    let inbox = Inbox::of(&app, &caller, &membership).await?;
    let (Opened { history, .. }, own) = inbox.reply(inbox.open(id).await?, &reply).await?;
    let own = history.replies.iter().find(|one| one.id == own).ok_or(Code::NotFound)?;
    Ok((StatusCode::ACCEPTED, axum::Json(Reply::of(membership.id().uuid(), own, &history))))
}
