//! The page of one post.

use axum::response::{IntoResponse, Response};
use domain::approval::{Review, Verdict};
use domain::clearance::Obstacle;
use domain::comment::Comment;
use domain::id::PersonId;
use domain::job::Job;
use domain::post::{Post, PostStatus};
use domain::team::{Member, Right};
use domain::{Key, Record};
use http::StatusCode;
use maud::{Html, html};

use super::approvals::waits_for;
use super::frame::{Tab, badge, history};
use super::visit::Visit;
use super::{list, manual, stops};
use crate::base::ledgers::stored;
use crate::base::texts::current;
use crate::base::{Result, id};
use crate::usecases::content::clearance;
use crate::usecases::content::review_state::ReviewState;
use crate::web::guests::page::background;
use crate::web::kit::preview::Preview;

/// A notification can outlive its post, and an installed app has no back button, so this page keeps the tab bar.
pub(super) fn gone(visit: &Visit) -> Response {
    let t = current().phone;
    (StatusCode::NOT_FOUND, visit.page(Tab::Approvals, t.post(), &html! { p.empty { (t.post_gone()) } }))
        .into_response()
}

/// `note` is what the member typed before a form was refused.
pub(super) async fn show(visit: &Visit, post: &Post, notice: &Html, note: &str) -> Result<Response> {
    let (membership, me) = (&visit.membership, visit.caller.person());
    let mut keys: Vec<Key> = post.draft.targets.iter().map(|target| Key::Account(target.account)).collect();
    keys.extend(post.draft.images().into_iter().map(Key::Media));
    let known = visit.records(&keys).await?;
    let (jobs, comments) = attached(visit, post).await?;
    let state = ReviewState::load(&visit.app, visit.org(), vec![post.id.uuid()]).await?;
    let obstacles = clearance::obstacles(&visit.app, visit.org(), &[post]).await?;
    let standings = stops::standings(visit, post, &known).await?;
    let (is_asked, is_reviewer) = state.judge(post, |case| (waits_for(case, me), !case.open_to(me).is_empty()));
    let has_decided = post.votes().iter().any(|vote| vote.by == me && Some(vote.hash) == post.current_hash());
    let may_review = is_asked || (post.is_planned() && (is_reviewer || has_decided));
    let may_change = state.may_change(&membership.member, post) && post.id.is_listed();
    let may_comment = membership.may(Right::Comments);
    let preview = Preview { post, known: &known, media: &visit.url("/media") }.for_review(true);
    let comment = id::fresh(&*visit.app.clock)?;
    let (t, action) = (current(), visit.url(&format!("/posts/{}", post.id)));
    let body = html! {
        p.sub.line {
            span {
                bdi { (name(&state.members, post.author)) }
                @if let Some(schedule) = &post.schedule { " · " (visit.moment(schedule.at)) }
            }
            (stops::badge(post, &obstacles))
        }
        (visit.owners(post.scope().personas(), &[]))
        (notice)
        (stops::reasons(post, &obstacles, &known))
        (stops::answers(visit, &standings, &state.members))
        @if post.held && post.status.is_in_review() { p.said { (t.phone.also_held()) } }
        @if post.status != PostStatus::Scheduled && post.status.is_ahead() && jobs.iter().any(|job| job.remote_copy.is_some()) {
            p.wrong { (t.phone.remote_copies()) }
        }
        @if let Some(to) = post.draft.reply_to.as_ref().filter(|_| membership.may(Right::Inbox)) {
            p { a href=(visit.url(&format!("/inbox/{}", to.conversation))) { (t.phone.open_conversation()) } }
        }
        @for job in &jobs {
            @let obstacle = obstacles.of(post.id, job.account);
            @if may_change && obstacle.is_none() { (manual::panel(visit, post, job, &known)) }
            @if may_change && matches!(obstacle, Some(Obstacle::OutsideDays(_))) { (manual::expired(visit, post, job, &known)) }
        }
        (background(post, me))
        (preview)
        @if may_change && post.status.is_ahead() {
            form method="post" action=(action) {
                @if post.held { button.second name="action" value="resume" { (t.phone.resume()) } }
                @else if post.is_planned() { button.second name="action" value="hold" { (t.phone.hold()) } }
            }
        }
        (discussion(visit, post, &comments, &state.members))
        @if may_review || may_comment {
            form method="post" action=(action) {
                @if is_asked { h2 { (t.guests.decide()) } } @else if may_review && has_decided { h2 { (t.guests.decide_again()) } }
                input type="hidden" name="seen" value=(post.seen());
                input type="hidden" name="comment" value=(comment);
                label for="note" { @if may_review { (t.guests.note()) } @else { (t.phone.your_comment()) } }
                textarea #note name="note" rows="3" dir="auto" maxlength=(Review::NOTE_MAX) { (note) }
                @if may_review { button name="action" value="approve" { (t.guests.approve()) } }
                div.buttons {
                    @if may_review {
                        button.second name="action" value="request_changes" { (t.guests.request_changes()) }
                        button.second.danger name="action" value="reject" { (t.guests.reject()) }
                        @if !may_change { button.second name="action" value="hold_review" { (t.guests.hold()) } }
                    }
                    @if may_comment { button.second name="action" value="comment" { (t.phone.add_comment()) } }
                }
            }
        }
    };
    let title = Some(post.draft.title.trim()).filter(|title| !title.is_empty()).unwrap_or(list::noun(post));
    Ok(visit.page(if is_asked { Tab::Approvals } else { Tab::Schedule }, title, &body))
}

async fn attached(visit: &Visit, post: &Post) -> Result<(Vec<Job>, Vec<Comment>)> {
    let mut tx = visit.app.ledger.store().read(visit.org()).await.map_err(stored)?;
    let (mut jobs, mut comments) = (Vec::new(), Vec::new());
    for row in tx.with_posts(&[post.id]).await.map_err(stored)? {
        match row.record().map_err(stored)? {
            Record::Job(job) => jobs.push(job),
            Record::Comment(comment) if !comment.deleted => comments.push(comment),
            _ => {}
        }
    }
    Ok((jobs, comments))
}

pub(super) fn name(members: &[Member], person: PersonId) -> &str {
    members.iter().find(|member| member.person == person).map_or(current().guests.someone(), |member| &member.name)
}

/// The decisions and comments.
fn discussion(visit: &Visit, post: &Post, comments: &[Comment], members: &[Member]) -> Html {
    let (t, me, mut entries) = (current().phone, visit.caller.person(), Vec::new());
    for vote in post.votes() {
        let verdict = html! {
            @match vote.verdict {
                Verdict::Approve | Verdict::Override => span.badge.good { (t.status_approved()) }
                Verdict::RequestChanges => (badge(PostStatus::ChangesRequested)),
                Verdict::Reject => (badge(PostStatus::Rejected)),
                Verdict::Hold => (badge(PostStatus::Held)),
            }
            @if Some(vote.hash) != post.current_hash() { " " span.hint { (t.earlier_version()) } }
        };
        entries.push(visit.entry(name(members, vote.by), vote.at, vote.by == me, &vote.note, &verdict));
    }
    for one in comments {
        entries.push(visit.entry(name(members, one.author), one.created_at, one.author == me, &one.text, &html! {}));
    }
    html! { @if !entries.is_empty() { h2 { (t.activity()) } (history(entries)) } }
}
