//! The posts that wait for this member's approval.

use axum::response::Response;
use domain::approval::{Approval, Case};
use domain::id::{PersonId, PostId};
use domain::post::PostStatus;
use maud::html;

use super::frame::{PageQuery, Tab, more};
use super::list::{self, PAGE, START, Which};
use super::visit::Visit;
use crate::base::Result;
use crate::base::texts::current;
use crate::usecases::content::review_state::ReviewState;
use crate::usecases::content::{clearance, index};
use crate::usecases::shapes::write_cursor;
use crate::web::kit::Query;

/// Batches of posts in review that one request looks through. Most may be waiting for someone else.
const BATCHES_MAX: usize = 12;

pub(super) fn waits_for(case: &Case<'_>, person: PersonId) -> bool {
    let standing = case.standing();
    standing.approval == Approval::Waiting && standing.lacks(person, &case.open_to(person))
}

/// The posts that wait for the member's approval, the soonest first.
#[utoipa::path(get, path = "/phone/{org}", tag = "phone", params(("org" = Uuid, Path), PageQuery),
    responses((status = 200, content_type = "text/html"), (status = 303, description = "To the sign-in")))]
pub(super) async fn phone_approvals(visit: Visit, Query(query): Query<PageQuery>) -> Result<Response> {
    let organisation = &visit.membership.organisation;
    index::catch_up(&visit.app, visit.org()).await?;
    let (mut waiting, mut next) = (Vec::new(), query.after()?.or(Some(START)));
    for _ in 0..BATCHES_MAX {
        let Some(after) = next.filter(|_| waiting.len() < PAGE / 2) else { break };
        let (ids, rest) = list::find(&visit, Which::Status(PostStatus::InReview), after, PAGE).await?;
        let mut state = ReviewState::load(&visit.app, visit.org(), ids.into_iter().map(PostId::uuid).collect()).await?;
        let posts = std::mem::take(&mut state.posts).into_iter().filter(|post| visit.lists(post.scope()));
        waiting.extend(posts.filter(|post| state.judge(post, |case| waits_for(case, visit.caller.person()))));
        next = rest;
    }
    waiting.sort_by_key(|post| (list::due(post), post.id));
    let known = list::accounts(&visit, &waiting).await?;
    let obstacles = clearance::obstacles(&visit.app, visit.org(), &Vec::from_iter(&waiting)).await?;
    let t = current().phone;
    let body = html! {
        p.sub { bdi { (organisation.name) } }
        (visit.switcher(Tab::Approvals))
        (query.notice())
        @if !waiting.is_empty() { (list::rows(&visit, &waiting, &known, &obstacles, Visit::moment)) }
        @else if next.is_some() { p.empty { (t.no_approvals_yet()) } }
        @else { (visit.empty(t.no_approvals())) }
        (more(next.map(write_cursor)))
        p #push-offer hidden { a href=(visit.url("/settings")) { (t.push_offer()) } }
    };
    Ok(visit.page(Tab::Approvals, t.approvals(), &body))
}
