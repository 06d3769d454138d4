//! Approving and rejecting.

use axum::response::Response;
use domain::Mutation;
use domain::approval::Verdict;
use domain::id::PostId;
use serde::Deserialize;

use crate::access::Caller;
use crate::base::{App, Problem, Result};
use crate::usecases::content::view::ContentView;
use crate::usecases::content::{change, read};
use crate::usecases::shapes::IfMatch;
use crate::web::kit::{OptionalJson, Path};

#[derive(Debug, Default, Deserialize, utoipa::ToSchema)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct ReviewRequest {
    /// Up to 2,000 characters. Required when you request changes.
    note: String,
}

/// Approve content
///
/// You must be asked by an open step of its approval chain. Send `If-Match` to approve only the version that you read.
#[utoipa::path(post, path = "/content/{id}/approve", tag = "Content", request_body = Option<ReviewRequest>, params(
    ("id" = Uuid, Path), ("If-Match" = Option<String>, Header, description = "Only if it still has this `ETag`"),
), responses((status = 200, body = ContentView), (status = 412, description = "It has changed", body = Problem)))]
pub(crate) async fn approve_content(
    app: App,
    caller: Caller,
    if_match: IfMatch,
    Path(id): Path<PostId>,
    OptionalJson(asked): OptionalJson<ReviewRequest>,
) -> Result<Response> {
    decide(&app, &caller, id, &if_match, Verdict::Approve, &asked.note).await
}

/// Request changes
#[utoipa::path(post, path = "/content/{id}/request-changes", tag = "Content", request_body = ReviewRequest, params(
    ("id" = Uuid, Path), ("If-Match" = Option<String>, Header, description = "Only if it still has this `ETag`"),
), responses((status = 200, body = ContentView), (status = 412, description = "It has changed", body = Problem)))]
pub(crate) async fn request_changes(
    app: App,
    caller: Caller,
    if_match: IfMatch,
    Path(id): Path<PostId>,
    OptionalJson(asked): OptionalJson<ReviewRequest>,
) -> Result<Response> {
    decide(&app, &caller, id, &if_match, Verdict::RequestChanges, &asked.note).await
}

/// Reject content
#[utoipa::path(post, path = "/content/{id}/reject", tag = "Content", request_body = Option<ReviewRequest>, params(
    ("id" = Uuid, Path), ("If-Match" = Option<String>, Header, description = "Only if it still has this `ETag`"),
), responses((status = 200, body = ContentView), (status = 412, description = "It has changed", body = Problem)))]
pub(crate) async fn reject_content(
    app: App,
    caller: Caller,
    if_match: IfMatch,
    Path(id): Path<PostId>,
    OptionalJson(asked): OptionalJson<ReviewRequest>,
) -> Result<Response> {
    decide(&app, &caller, id, &if_match, Verdict::Reject, &asked.note).await
}

async fn decide(
    app: &App,
    caller: &Caller,
    post: PostId,
    if_match: &IfMatch,
    verdict: Verdict,
    note: &str,
) -> Result<Response> {
    // without If-Match the decision is about the version that was current when the request arrived, never a later one
    let first = read::load(app, caller, post).await?.post;
    let (read, seen) = (first.version, Some(first.seen()));
    change(app, caller, post, if_match, |_| {
        Ok(vec![Mutation::Review { post, read, seen, verdict, note: note.to_owned() }])
    })
    .await?;
    read::load(app, caller, post).await?.reply_to(app, caller).await
}
