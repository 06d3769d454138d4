//! The dialog that records a pasted reply, or answers by number.

use std::collections::BTreeMap;

use contract::ApiError;
use contract::client_reviews::{
    ClientStanding, ListClientReviews, ListClientStandings, RecordReview, RecordedReview, SentPost, SentReview,
};
use contract::week_schedule::{GetWeekSchedule, Hold};
use domain::document::client_decisions::ClientState;
use domain::id::{DocumentId, PostId};
use domain::post::PostStatus;
use yew::prelude::*;

use super::follow_up::{keep_note, schedule_approved};
use super::pasted::Pasted;
use super::stop::{comment, is_rejected};
use super::title;
use crate::backend::{call, use_action, use_query, use_query_if};
use crate::components::{
    Button, Dialog, Empty, Field, Glyph, Icon, Look, Segmented, Select, Skeleton, TextArea, thumbnail_of, view,
};
use crate::frame::context::use_frame;
use crate::i18n::Texts;
use crate::later::OnDemand;

/// Text that grows by so many bytes at once was pasted.
const PASTED_FROM: usize = 20;

/// Answers by number that aren't saved yet. They are saved together, so that "all except 3" never lets 3 go.
type Ticks = BTreeMap<u32, Option<bool>>;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub review: Option<DocumentId>,
    /// What was pasted before it opened.
    #[prop_or_default]
    pub reply: Option<String>,
    pub onclose: Callback<()>,
}

pub type AnswerDialog = OnDemand<LoadedAnswerDialog>;

#[component]
pub fn LoadedAnswerDialog(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = texts.client_review;
    let reviews = use_query(ListClientReviews {});
    let action = use_action();
    let chosen = use_state_eq(|| props.review);
    let reply = use_state_eq(|| props.reply.clone().unwrap_or_default());
    let ticks = use_state_eq(Ticks::new);
    let open = use_query(ListClientStandings::default()).data.unwrap_or_default();
    let redraw = use_force_update();
    let pasted = use_state_eq(Pasted::default);
    let mut all = reviews.data.as_deref().cloned().unwrap_or_default();
    // a reply may answer an older review, or another persona's
    let unlisted: Vec<_> =
        pasted.reviews.iter().filter(|one| all.iter().all(|listed| listed.id != one.id)).cloned().collect();
    all.extend(unlisted);
    let review = all.iter().find(|one| Some(one.id) == *chosen).or(all.first());
    let choose = {
        let chosen = chosen.setter();
        let ticks = ticks.setter();
        Callback::from(move |id: Option<DocumentId>| {
            chosen.set(id);
            ticks.set(Ticks::new());
        })
    };
    // the posts are scheduled once the answers count
    let record_and_schedule = {
        let toaster = toaster.clone();
        let action = action.clone();
        let choose = choose.clone();
        let reply = reply.setter();
        let pasted = pasted.clone();
        let onclose = props.onclose.clone();
        Callback::from(move |(request, posts): (RecordReview, Vec<PostId>)| {
            if action.is_busy() {
                return;
            }
            let toaster = toaster.clone();
            let choose = choose.clone();
            let reply = reply.clone();
            let pasted = pasted.clone();
            let onclose = onclose.clone();
            let about = request.review;
            let is_unread = request.confirmed && !about.is_some_and(|review| pasted.has_words_for(review));
            action.try_spawn(async move {
                let (done, new_text) = send(request, is_unread).await?;
                let left_ticks_unsaved = is_unread && new_text.is_some();
                let awaits_ticks = done.in_own_words && new_text.is_some();
                let now = new_text.map_or_else(|| (*pasted).clone().after(&done), |text| Pasted::new(text, &done));
                if done.unconfirmed.is_empty() && done.undo.is_some() {
                    toaster.done_in_steps(t.recorded(&done.review.client), &done.undo_steps);
                } else if done.unconfirmed.is_empty() && done.still_rejected.is_empty() && !awaits_ticks {
                    toaster.say(t.nothing_new());
                }
                if !posts.is_empty() && !left_ticks_unsaved {
                    schedule_approved(done.review.persona, posts, &toaster);
                    if now.next_unconfirmed().is_none()
                        && done.still_rejected.is_empty()
                        && done.stopped_again.is_empty()
                    {
                        onclose.emit(());
                    }
                }
                let next = now.next_unconfirmed().or(Some(done.review.id));
                let keeps_ticks = awaits_ticks || (left_ticks_unsaved && next == about);
                if !keeps_ticks {
                    choose.emit(next);
                }
                pasted.set(now);
                reply.set(String::new());
                Ok(())
            });
        })
    };
    let record = record_and_schedule.reform(|request: RecordReview| (request, Vec::new()));
    let shown = review.map(|review| review.id);
    use_effect_with(props.reply.as_deref().map(|text| with_reply(text, props.review)), {
        let record = record.clone();
        move |request: &Option<RecordReview>| request.iter().for_each(|request| record.emit(request.clone()))
    });
    let persona = review.map(|review| review.persona);
    let week = use_query_if(persona.map(|_| GetWeekSchedule { persona, ..GetWeekSchedule::default() }));
    let week = week.data.unwrap_or_default();
    // an answer that isn't saved yet may end the client's own stop
    let obstacle = |post: PostId| {
        let held = week.held.iter().find(|held| held.post == post && held.hold != Hold::Client);
        held.filter(|_| !week.new_times.contains_key(&post))
    };
    let oninput = {
        let reply = reply.clone();
        let record = record.clone();
        Callback::from(move |text: String| {
            if text.len() >= reply.len() + PASTED_FROM {
                record.emit(with_reply(&text, shown));
            }
            reply.set(text);
        })
    };
    let held = review.map_or(&[][..], |review| pasted.unconfirmed(review.id));
    let request = match review.filter(|_| !ticks.is_empty() || !held.is_empty()) {
        Some(review) if pasted.has_words_for(review.id) => with_numbers(review.id, &ticks, &pasted.text),
        // a reply that is too short to be taken for a paste is still in its field
        Some(review) if action.error().is_none() => with_numbers(review.id, &ticks, &reply),
        Some(review) => with_numbers(review.id, &ticks, ""),
        None if reply.trim().is_empty() => RecordReview::default(),
        None => with_reply(&reply, shown),
    };
    let is_changed = request != RecordReview::default() || pasted.next_unconfirmed().is_some();
    let close = props.onclose.reform(|_: MouseEvent| ());
    let listed = review.iter().flat_map(|review| &review.posts);
    let listed = listed.map(|post| held.iter().find(|one| one.number == post.number).unwrap_or(post));
    let approved = listed.filter(|post| post.status == PostStatus::Draft && answer(post, &ticks) == Some(true));
    let is_current = |post: &&SentPost| !post.lapsed || held.iter().any(|one| one.number == post.number);
    let approved: Vec<PostId> =
        approved.filter(is_current).map(|post| post.post).filter(|post| obstacle(*post).is_none()).collect();
    let count = approved.len();
    let is_saved = request == RecordReview::default();
    let schedule = if is_saved {
        props.onclose.reform(move |_: MouseEvent| {
            if let Some(persona) = persona {
                schedule_approved(persona, approved.clone(), &toaster);
            }
        })
    } else {
        let request = request.clone();
        record_and_schedule.reform(move |_: MouseEvent| (request.clone(), approved.clone()))
    };
    let footer = html! {
        <>
            <span class="grow sm muted">{ t.as_reported() }</span>
            <Button id="client-close" onclick={close}>{ if is_changed { texts.frame.cancel() } else { texts.frame.done() } }</Button>
            <Button id="client-save" look={if count > 0 { Look::Plain } else { Look::Go }} disabled={is_saved} busy={action.is_busy()} onclick={record.reform(move |_: MouseEvent| request.clone())}>{ t.save() }</Button>
            if count > 0 {
                <Button id="client-schedule" look={Look::Go} disabled={action.is_busy()} onclick={schedule}>
                    { if is_saved { texts.next_steps.schedule(count) } else { texts.next_steps.save_and_schedule(count) } }
                </Button>
            }
        </>
    };
    let due = |post: &SentPost| open.get(&post.post).and_then(|one| one.summary.due_at);
    let name = |review: &SentReview| {
        let days = || review.posts.iter().filter_map(due).map(|at| clock.local(at).date());
        let period = days().min().zip(days().max()).map(|(first, last)| texts.time.days(first, last));
        let parts = [Some(review.client.clone()), period, Some(t.sent_at(&clock.moment(review.sent_at)))];
        parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
    };
    let about = |post: &SentPost| {
        html! {
            <>
                if let Some(src) = thumbnail_of(post.post, 0, &redraw) { <img {src} alt="" /> }
                <bdi class="grow">{ title(&post.title, texts) }</bdi>
                if let Some(at) = due(post) { <time class="sm muted num">{ clock.moment(at) }</time> }
            </>
        }
    };
    let options: Vec<(AttrValue, AttrValue)> =
        all.iter().map(|one| (one.id.to_string().into(), name(one).into())).collect();
    let error = action.error().map(|error| match error.path.as_deref() {
        Some("reply.numbers") => AttrValue::from(t.numbers_edited()),
        _ => AttrValue::from(error.message.clone()),
    });
    let outlook = |post: &SentPost| {
        let moves = week.new_times.get(&post.post).map(|to| texts.next_steps.moves_to(&clock.day_and_time(to.at)));
        let said = moves.or_else(|| Some(texts.next_steps.stays_draft(&obstacle(post.post)?.why.message)));
        let said = said.filter(|_| answer(post, &ticks) == Some(true));
        html! { if let Some(said) = said { <p class="sm client-warning">{ said }</p> } }
    };
    let by_number = |review: &SentReview| {
        let posts =
            || review.posts.iter().map(|post| held.iter().find(|one| one.number == post.number).unwrap_or(post));
        let mut rest = (*ticks).clone();
        rest.extend(posts().filter(|post| answer(post, &ticks).is_none()).map(|post| (post.number, Some(true))));
        let disabled = rest == *ticks;
        // an approval that doesn't count yet may still end the stop
        let standing =
            |post: &SentPost| open.get(&post.post).filter(|_| held.iter().all(|one| one.number != post.number));
        html! {
            <>
                <Field id="client-sent" label={t.by_number()}>
                    <div class="row">
                        <div class="grow"><Select id="client-sent" {options} value={review.id.to_string()} onchange={choose.reform(|key: AttrValue| key.parse().ok())} /></div>
                        <Button id="client-all" icon={Icon::Check} {disabled} onclick={ticks.setter().to_callback().reform(move |_: MouseEvent| rest.clone())}>{ t.approve_rest() }</Button>
                    </div>
                </Field>
                <div class="client-posts">{ for posts().map(|post| row(review, post, about(post), outlook(post), standing(post), &ticks, texts)) }</div>
            </>
        }
    };
    html! {
        <Dialog open=true title={t.record()} wide=true sticky={is_changed} onclose={props.onclose.clone()} {footer}>
            <div class="stack">
                <Field id="client-reply" label={t.paste()} error={error.clone()}>
                    <TextArea id="client-reply" rows={2} placeholder={t.paste_hint()} wrong={error.is_some()} value={(*reply).clone()} {oninput} />
                </Field>
                { pasted.words(review, texts) }
                { pasted.renewed_stops(&open, texts) }
                { pasted.rejections(&open, texts) }
                { pasted.other_reviews(shown, name, &choose, texts) }
                { view(&reviews, html! { <Skeleton /> }, |_| review.map_or_else(|| html! { <Empty icon={Icon::Thumb} title={t.none_sent()} /> }, by_number)) }
            </div>
        </Dialog>
    }
}

/// Also returns the reply, if it was read for the first time. One that is still unread is saved with the ticks only if it is in
/// the client's own words, because nobody has seen the approvals in a reply from the page.
async fn send(request: RecordReview, is_unread: bool) -> Result<(RecordedReview, Option<String>), ApiError> {
    if is_unread {
        let read = call(with_reply(&request.reply, request.review)).await?;
        if !read.in_own_words {
            return Ok((read, Some(request.reply)));
        }
    }
    let new_text = (!request.confirmed && !request.reply.is_empty()).then(|| request.reply.clone());
    Ok((call(request).await?, new_text))
}

fn with_reply(text: &str, review: Option<DocumentId>) -> RecordReview {
    let mut request = RecordReview { review, ..RecordReview::default() };
    text.clone_into(&mut request.reply);
    request
}

/// Saving also confirms the pasted approvals that the rows show.
fn with_numbers(review: DocumentId, ticks: &Ticks, message: &str) -> RecordReview {
    let numbers = |answer: Option<bool>| -> Vec<u32> {
        ticks.iter().filter(|(_, one)| **one == answer).map(|(number, _)| *number).collect()
    };
    let mut request = with_reply(message, Some(review));
    request.confirmed = !message.is_empty();
    request.approved = numbers(Some(true));
    request.changes_requested = numbers(Some(false));
    request.unanswered = numbers(None);
    request
}

fn answer(post: &SentPost, ticks: &Ticks) -> Option<bool> {
    ticks.get(&post.number).copied().unwrap_or(post.approved)
}

fn row(
    review: &SentReview,
    post: &SentPost,
    about: Html,
    outlook: Html,
    standing: Option<&ClientStanding>,
    ticks: &UseStateHandle<Ticks>,
    texts: &'static Texts,
) -> Html {
    let t = texts.client_review;
    let number = post.number;
    let is_stopped = standing.is_some_and(|one| is_rejected(one) && one.summary.stopped);
    let is_lifted =
        post.approved == Some(false) && standing.is_some_and(|one| one.summary.state == ClientState::Lifted);
    let is_ticked_again = ticks.get(&number) == Some(&Some(false));
    let ticks = ticks.clone();
    let options: Vec<(AttrValue, AttrValue)> =
        [("true", t.approved()), ("false", t.changes()), ("open", t.unanswered())]
            .map(|(key, label)| (key.into(), label.into()))
            .into();
    let value = answer(post, &ticks).map_or_else(|| "open".to_owned(), |approved| approved.to_string());
    let onchange = Callback::from(move |key: AttrValue| {
        let mut changed = (*ticks).clone();
        changed.insert(number, key.parse().ok());
        ticks.set(changed);
    });
    let stop_again = onchange.reform(|_: MouseEvent| AttrValue::from("false"));
    let warning = match (post.status, post.approved) {
        (PostStatus::Published, Some(false)) => Some(t.already_out()),
        (PostStatus::Published, _) => None,
        (_, Some(true)) if is_stopped => Some(t.rejection_stays()),
        _ if post.lapsed => Some(t.lapsed()),
        (PostStatus::Missed, Some(true)) => Some(t.too_late()),
        _ => None,
    };
    html! {
        <div key={number} data-answer={value.clone()}>
            <div class="row">
                <b class="num client-number">{ number }</b>
                { about }
                <Segmented label={format!("{number}. {}", post.title)} {options} value={value.clone()} {onchange} />
            </div>
            { comment(&post.comment) }
            { keep_note(review, &post.comment) }
            if is_lifted {
                <div class="row">
                    <span class="grow sm client-warning">{ t.lifted() }</span>
                    <button type="button" class="btn" aria-pressed={is_ticked_again.to_string()} onclick={stop_again}>
                        if is_ticked_again { <Glyph icon={Icon::Check} /> }
                        { t.stop_again() }
                    </button>
                </div>
            }
            { outlook }
            if let Some(warning) = warning { <p class="sm client-warning">{ warning }</p> }
        </div>
    }
}
