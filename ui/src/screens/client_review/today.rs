//! On Today: what each client stops, and what they still have to see or answer.

use contract::client_reviews::{ClientStanding, ListClientStandings};
use contract::personas::ListPersonas;
use domain::document::client_decisions::{ClientState, Wait};
use domain::id::DocumentId;
use domain::job::{DAY_S, plus};
use domain::people::Persona;
use ui_state::screens::today::to_do::List;
use yew::prelude::*;

use super::answer::AnswerDialog;
use super::stop::{Lift, WithoutAnswer, consequence, explanation, is_awaited, is_rejected};
use super::{Task, use_dialogs};
use crate::backend::use_query;
use crate::components::{Button, Icon, Row, Rows, To, Urgency, use_steady};
use crate::frame::context::{Clock, use_frame};
use crate::frame::persona::use_all_clients;
use crate::i18n::Texts;
use crate::route::Route;
use crate::screens::week_plan::use_pasted_text;

#[hook]
pub fn use_client_rows(list: &mut List) -> Rows {
    let (texts, clock, _) = use_frame();
    let (open, after) = use_dialogs();
    let posts = use_query(ListClientStandings::default()).data.unwrap_or_default();
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let pasted =
        use_pasted_reply(posts.values().filter(|one| is_answerable(one)).filter_map(|one| one.summary.review).max());
    // several clients have their next steps below, so only what is scheduled and in danger is listed for them
    let has_several = use_all_clients();
    // these get a row each, and the others are counted
    let needs_row = |one: &&ClientStanding| {
        let is_next_step = has_several && one.summary.due_at.is_none() && !one.too_late && !one.client_deleted;
        (is_rejected(one) && !is_next_step) || goes_unapproved(one) || (one.client_deleted && is_stopped(one))
    };
    let mut listed: Vec<&ClientStanding> =
        posts.values().filter(needs_row).filter(|one| list.claim(one.summary.post)).collect();
    listed.sort_by_key(|one| (!one.too_late, one.summary.due_at.is_none(), one.summary.due_at));
    let cards = personas.iter().map(|view| &view.persona).filter_map(|persona| {
        let own: Vec<_> = posts.values().filter(|one| one.summary.persona == persona.id).cloned().collect();
        let rows: Vec<_> = listed.iter().filter(|one| one.summary.persona == persona.id).collect();
        let has_news = !rows.is_empty() || own.iter().any(|one| is_waiting(one) || is_unsent(one) || is_stopped(one));
        let details = (!rows.is_empty()).then(|| rows.into_iter().map(|one| row(one, texts)).collect::<Html>());
        let row = has_news.then(|| summary(persona, &own, details, &open, &clock));
        row.filter(|row| !has_several || row.urgency == Urgency::Due)
    });
    let orphans: Vec<Html> = listed.iter().filter(|one| one.client_deleted).map(|one| row(one, texts)).collect();
    let orphans = (!orphans.is_empty()).then(|| Row {
        class: classes!("client-task"),
        children: orphans.into_iter().collect(),
        ..Row::new(texts.client_review.approval(), Urgency::Due, Icon::Thumb)
    });
    Rows { rows: cards.chain(orphans).collect(), after: html! { <>{ after }{ pasted }</> } }
}

/// Opens the answer when a reply is pasted. One in the client's own words starts at the `latest` review.
#[hook]
fn use_pasted_reply(latest: Option<DocumentId>) -> Html {
    let pasted = use_state_eq(|| None::<(Option<DocumentId>, String)>);
    let set = pasted.setter().to_callback();
    let ontext = use_steady(set.reform(move |text: String| Some((latest, text))));
    use_pasted_text(latest.map(|_| ontext));
    html! {
        if let Some((review, reply)) = (*pasted).clone() {
            <AnswerDialog {review} reply={Some(reply)} onclose={set.reform(|()| None)} />
        }
    }
}

/// A rejected post may have been changed and sent again.
fn is_answerable(one: &ClientStanding) -> bool {
    is_waiting(one) || (is_rejected(one) && !one.too_late)
}

fn is_waiting(one: &ClientStanding) -> bool {
    one.summary.state == ClientState::Waiting
}

fn is_unsent(one: &ClientStanding) -> bool {
    let is_unseen = matches!(one.summary.state, ClientState::NotSent | ClientState::Edited);
    let is_lifted = one.summary.state == ClientState::Lifted && one.summary.stopped;
    one.summary.due_at.is_some() && (is_unseen || is_lifted || goes_unapproved(one))
}

/// Scheduled, and it would wait if it were sent today.
fn goes_unapproved(one: &ClientStanding) -> bool {
    one.wait == Some(Wait::SentBeforeUpdate) && one.summary.due_at.is_some()
}

/// Scheduled, but it won't go out.
fn is_stopped(one: &ClientStanding) -> bool {
    one.summary.stopped && one.summary.due_at.is_some()
}

fn row(one: &ClientStanding, texts: &'static Texts) -> Html {
    let post = one.summary.post;
    html! {
        <div class="client-stop client-row" key={post.to_string()}>
            <div class="row">
                { super::marks::badge(&one.summary, texts) }
                <To route={Route::Post { post }} class="attn-title"><bdi>{ super::title(&one.summary.title, texts) }</bdi></To>
            </div>
            { explanation(one, texts) }
            { consequence(one, texts) }
            if is_rejected(one) {
                <div class="row wrap">
                    <To route={Route::Post { post }} class="btn go client-edit">{ texts.facts.edit_post() }</To>
                    <Lift {post} />
                </div>
            }
            if is_awaited(one) { <WithoutAnswer {post} /> }
        </div>
    }
}

/// One client's row. `details` has the posts that get a line each.
fn summary(
    persona: &Persona,
    all: &[ClientStanding],
    details: Option<Html>,
    open: &Callback<Task>,
    clock: &Clock,
) -> Row {
    let texts = clock.texts;
    let t = texts.client_review;
    let count = |is_counted: fn(&ClientStanding) -> bool| all.iter().filter(|one| is_counted(one)).count();
    let waiting = count(is_waiting);
    let unsent = count(is_unsent);
    let stopped = count(is_stopped);
    let is_soon = |one: &&ClientStanding| one.summary.due_at.is_some_and(|at| at <= plus(clock.now, DAY_S));
    let will_go = |one: &&ClientStanding| !one.summary.stopped && one.summary.due_at > Some(clock.now);
    let soon = all.iter().filter(is_soon).filter(|one| is_waiting(one)).filter(will_go).count();
    let times = || all.iter().filter(|one| is_unsent(one)).filter_map(|one| one.summary.due_at);
    let day = |at: Option<jiff::Timestamp>| at.map_or(clock.today(), |at| clock.local(at).date());
    let send = Task::Send(Some(persona.id), day(times().min()), day(times().max()));
    let answerable = all.iter().filter(|one| is_answerable(one));
    let review = answerable.filter_map(|one| one.summary.review).max();
    let rejected = count(is_rejected);
    let counts = [
        (waiting, t.count_waiting(waiting)),
        (unsent, t.count_unsent(unsent)),
        (rejected, texts.to_do.sent_back(rejected)),
    ];
    let counts: Vec<String> = counts.into_iter().filter(|(count, _)| *count > 0).map(|(_, text)| text).collect();
    // waiting for an answer is normal until the post's time is near
    let is_urgent = |one: &ClientStanding| is_stopped(one) && (!is_awaited(one) || !is_waiting(one) || is_soon(&one));
    let is_due = soon > 0 || all.iter().any(is_urgent) || details.is_some();
    let posts: Vec<_> = all
        .iter()
        .filter(|one| is_waiting(one) || is_unsent(one) || is_rejected(one))
        .map(|one| one.summary.post)
        .collect();
    let actions = html! {
        <>
            if unsent > 0 { <Button class="client-send" onclick={open.reform(move |_: MouseEvent| send)}>{ t.send() }</Button> }
            if review.is_some() { <Button class="client-record" onclick={open.reform(move |_: MouseEvent| Task::Answer(review))}>{ t.record() }</Button> }
        </>
    };
    let children = html! {
        <>
            if !counts.is_empty() { <p>{ counts.join(" · ") }</p> }
            if stopped > 0 { <div class="sm client-warning">{ t.count_stopped(stopped) }</div> }
            if soon > 0 { <div class="sm client-warning">{ t.due_soon(soon) }</div> }
        </>
    };
    let urgency = if is_due { Urgency::Due } else { Urgency::Normal };
    let row = Row::new(format!("{}: {}", t.approval(), persona.text.name), urgency, Icon::Thumb);
    let subject = Some(persona.id.to_string().into());
    Row { subject, class: classes!("client-task"), posts, actions, details, children, ..row }
}
