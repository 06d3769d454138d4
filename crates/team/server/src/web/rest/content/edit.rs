//! Creating, updating and deleting posts.

use axum::response::Response;
use domain::Mutation;
use domain::hash::ContentHash;
use domain::id::PostId;
use domain::post::Draft;
use domain::team::Right;
use http::StatusCode;

use crate::access::Caller;
use crate::base::{App, Code, Error, Problem, Result};
use crate::usecases::content::input::{ContentInput, edits, may_publish};
use crate::usecases::content::view::ContentView;
use crate::usecases::content::{change, part_keys, read, when};
use crate::usecases::shapes::{IfMatch, created};
use crate::usecases::write::{self, Failure};
use crate::web::kit::idempotency::NewId;
use crate::web::kit::{Json, Path};

/// Create content
///
/// Without `scheduled_at` it is a draft.
#[utoipa::path(post, path = "/content", tag = "Content", request_body = ContentInput,
    responses((status = 201, body = ContentView)))]
pub(crate) async fn create_content(
    app: App,
    caller: Caller,
    new_id: NewId,
    Json(input): Json<ContentInput>,
) -> Result<Response> {
    let membership = caller.choose(&app, input.organization_id).await?;
    let (org, post) = (membership.id(), PostId::new(new_id.0));
    // an earlier attempt with the same Idempotency-Key may have got this far
    if read::find(&app, &caller, org, post).await?.is_none() {
        membership.require(&app, Right::Content, "create_post").await?;
        let draft = input.applied_to(&Draft::default(), &input.check(&app, &membership).await?)?;
        if draft.base.is_blank() {
            return Err(Error::field("text", "Content needs text or media."));
        }
        let seen = Some(ContentHash::of_seen(&draft, None));
        let mut mutations = vec![Mutation::CreatePost { post, draft }];
        if let Some(Some(at)) = input.scheduled_at {
            may_publish(&caller)?;
            let when = when(at.0, input.timezone.as_deref())?;
            mutations.push(Mutation::SchedulePost { post, read: 1, seen, when, keys: part_keys(&app)? });
        }
        if let Err(failure) = write::apply(&app, &caller, org, &mutations).await {
            // something changed between the rehearsal and the write, and only the draft was saved
            if matches!(failure, Failure::Rejected(_)) && read::find(&app, &caller, org, post).await?.is_some() {
                write::apply(&app, &caller, org, &[Mutation::DeletePost { post }]).await?;
            }
            return Err(failure.into());
        }
    }
    let loaded = read::find(&app, &caller, org, post).await?.ok_or(Code::NotFound)?;
    Ok(created(format!("/content/{post}"), loaded.reply(&app).await?))
}

/// Update content
///
/// Fields that you leave out stay as they are. Scheduled content stays scheduled, and needs approval again if what is sent
/// changes. If a token without `content:publish` changes it, it waits until someone publishes it again.
#[utoipa::path(put, path = "/content/{id}", tag = "Content", request_body = ContentInput, params(
    ("id" = Uuid, Path), ("If-Match" = Option<String>, Header, description = "Only if it still has this `ETag`"),
), responses((status = 200, body = ContentView), (status = 412, description = "It has changed", body = Problem)))]
pub(crate) async fn update_content(
    app: App,
    caller: Caller,
    if_match: IfMatch,
    Path(id): Path<PostId>,
    Json(input): Json<ContentInput>,
) -> Result<Response> {
    let membership = caller.member_of(&app, read::load(&app, &caller, id).await?.org).await?;
    membership.require(&app, Right::Content, "edit_draft").await?;
    let alts = input.check(&app, &membership).await?;
    change(&app, &caller, id, &if_match, |loaded| {
        let draft = input.applied_to(&loaded.post.draft, &alts)?;
        edits(&app, &caller, &loaded.post, draft, &input)
    })
    .await?;
    read::load(&app, &caller, id).await?.reply_to(&app, &caller).await
}

/// Delete content
///
/// Moves it to the trash and cancels what hasn't been sent. Published posts stay on their networks.
#[utoipa::path(delete, path = "/content/{id}", tag = "Content", params(
    ("id" = Uuid, Path), ("If-Match" = Option<String>, Header, description = "Only if it still has this `ETag`"),
), responses((status = 204, description = "Deleted"), (status = 412, description = "It has changed", body = Problem)))]
pub(crate) async fn delete_content(
    app: App,
    caller: Caller,
    if_match: IfMatch,
    Path(id): Path<PostId>,
) -> Result<StatusCode> {
    change(&app, &caller, id, &if_match, |_| Ok(vec![Mutation::DeletePost { post: id }])).await?;
    Ok(StatusCode::NO_CONTENT)
}
