//! Approving and rejecting.

use axum::extract::State;
use axum::response::Response;
use domain::Mutation;
use domain::approval::Verdict;
use domain::id::{OrganisationId, PostId};
use domain::mutation::PostsChange;
use serde::Deserialize;
use uuid::Uuid;

use super::view::ContentView;
use super::{change, index, read};
use crate::app::App;
use crate::error::{Error, Problem};
use crate::extract::Path;
use crate::rest::caller::Caller;
use crate::rest::parse::OptionalJson;
use crate::rest::shapes::IfMatch;
use crate::rest::write::{self, Failure};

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
    State(app): State<App>,
    caller: Caller,
    if_match: IfMatch,
    Path(id): Path<PostId>,
    OptionalJson(asked): OptionalJson<ReviewRequest>,
) -> Result<Response, Error> {
    decide(&app, &caller, id, &if_match, Verdict::Approve, &asked.note).await
}

/// Request changes
#[utoipa::path(post, path = "/content/{id}/request-changes", tag = "Content", request_body = ReviewRequest, params(
    ("id" = Uuid, Path), ("If-Match" = Option<String>, Header, description = "Only if it still has this `ETag`"),
), responses((status = 200, body = ContentView), (status = 412, description = "It has changed", body = Problem)))]
pub(crate) async fn request_changes(
    State(app): State<App>,
    caller: Caller,
    if_match: IfMatch,
    Path(id): Path<PostId>,
    OptionalJson(asked): OptionalJson<ReviewRequest>,
) -> Result<Response, Error> {
    decide(&app, &caller, id, &if_match, Verdict::RequestChanges, &asked.note).await
}

/// Reject content
#[utoipa::path(post, path = "/content/{id}/reject", tag = "Content", request_body = Option<ReviewRequest>, params(
    ("id" = Uuid, Path), ("If-Match" = Option<String>, Header, description = "Only if it still has this `ETag`"),
), responses((status = 200, body = ContentView), (status = 412, description = "It has changed", body = Problem)))]
pub(crate) async fn reject_content(
    State(app): State<App>,
    caller: Caller,
    if_match: IfMatch,
    Path(id): Path<PostId>,
    OptionalJson(asked): OptionalJson<ReviewRequest>,
) -> Result<Response, Error> {
    decide(&app, &caller, id, &if_match, Verdict::Reject, &asked.note).await
}

async fn decide(
    app: &App,
    caller: &Caller,
    post: PostId,
    if_match: &IfMatch,
    verdict: Verdict,
    note: &str,
) -> Result<Response, Error> {
    // without If-Match the decision is about the version that was current when the request arrived, never a later one
    let first = read::load(app, caller, post).await?.post;
    let (read, seen) = (first.version, Some(first.seen()));
    change(app, caller, post, if_match, |_| {
        Ok(vec![Mutation::Review { post, read, seen, verdict, note: note.to_owned() }])
    })
    .await?;
    Ok(read::load(app, caller, post).await?.reply_to(caller))
}

/// Updates the status of scheduled posts after chains or members changed, as the app does. Only what is shown depends on this:
/// approvals are counted again when a post is sent.
pub(in crate::rest) async fn recount(app: &App, caller: &Caller, org: OrganisationId) {
    if let Err(error) = recount_all(app, caller, org).await {
        tracing::warn!(error.code = ?error.code, "the statuses of scheduled posts weren't updated");
    }
}

async fn recount_all(app: &App, caller: &Caller, org: OrganisationId) -> Result<(), Error> {
    index::catch_up(app, org).await?;
    let mut tx = app.database.read_in(org).await?;
    let sql = "SELECT post_id FROM content_index WHERE organisation_id = $1 AND deleted = 0 \
               AND status IN ('scheduled', 'held', 'in_review', 'changes_requested', 'rejected')";
    let ids: Vec<Uuid> = tx.scalars(sql, &[&org.uuid()]).await?;
    drop(tx);
    for ids in ids.chunks(PostsChange::POSTS_MAX) {
        let posts = ids.iter().copied().map(PostId::new).collect();
        // a rejection means that no status changed
        if let Err(Failure::Other(error)) = write::apply(app, caller, org, &[Mutation::Recount { posts }]).await {
            return Err(error);
        }
    }
    Ok(())
}
