//! A planned draft's day and time, and the days on which it is true. A click changes them.

use contract::posts::{EditDraft, GetPost};
use contract::week_plan::MovePlannedDraft;
use domain::days::Days;
use domain::id::PostId;
use domain::mutation::{PostsChange, When};
use domain::post::Draft;
use jiff::Timestamp;
use jiff::civil::{Date, Time};
use yew::prelude::*;

use super::popover::{Popover, Side};
use crate::backend::{use_action, use_query};
use crate::components::{Button, DateField, DaysFields, Field, Look, TimeField};
use crate::frame::context::use_frame;
use crate::frame::moves::before_move;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub post: PostId,
    pub title: AttrValue,
    pub at: Timestamp,
    pub may_edit: bool,
    /// Opens the editor for a scheduled post, because its new time is a sign-off.
    pub onreschedule: Option<Callback<()>>,
}

#[component]
pub fn PostTime(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let anchor = use_node_ref();
    let is_open = use_state_eq(|| false);
    let show = is_open.setter().to_callback();
    let day = texts.time.short_day(clock.local(props.at).date(), clock.today());
    let time = clock.time(props.at);
    let label = texts.post_tile.change_time(&format!("{day} {time}"));
    let shown =
        html! { <time datetime={props.at.to_string()}><b>{ day }</b>{ " " }<span class="muted">{ time }</span></time> };
    if let Some(onreschedule) = &props.onreschedule {
        let onclick = onreschedule.reform(|_: MouseEvent| ());
        return html! { <button type="button" class="planned-time" title={label.clone()} aria-label={label} {onclick}>{ shown }</button> };
    }
    if !props.may_edit {
        return html! { <span class="planned-time" title={clock.full(props.at)}>{ shown }</span> };
    }
    let onclose = show.reform(|()| false);
    html! {
        <>
            <button ref={anchor.clone()} type="button" class="planned-time" title={label.clone()} aria-label={label.clone()} aria-haspopup="dialog"
                aria-expanded={is_open.to_string()} onclick={show.reform(|_: MouseEvent| true)}>{ shown }</button>
            if *is_open {
                <Popover {label} {anchor} side={Side::Below} onclose={onclose.clone()}><Form post={props.clone()} {onclose} /></Popover>
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct FormProps {
    post: Props,
    onclose: Callback<()>,
}

#[component]
fn Form(props: &FormProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = texts.post_tile;
    let now = clock.local(props.post.at);
    let day = use_state_eq(|| now.date().to_string());
    let time = use_state_eq(|| now.time().strftime("%H:%M").to_string());
    let action = use_action();
    let local = day.parse::<Date>().ok().zip(time.parse::<Time>().ok()).map(|(day, time)| day.to_datetime(time));
    let Props { post, title, .. } = props.post.clone();
    let stored = use_query(GetPost { post }).data;
    let typed_days = use_state_eq(|| None::<Days>);
    let stored_days = stored.as_ref().map_or(Days::ALL, |view| view.post.draft.days);
    let days = typed_days.unwrap_or(stored_days);
    let is_moved = local != Some(now);
    let is_outside = is_moved && local.is_some_and(|local| !days.contains(local.date()));
    let move_it = {
        let action = action.clone();
        let onclose = props.onclose.clone();
        let toaster = toaster.clone();
        Callback::from(move |()| {
            let Some(local) = local.filter(|_| is_moved) else { return onclose.emit(()) };
            let when = When { local, zone: clock.zone_name.to_string(), fold: domain::schedule::Fold::default() };
            let said = texts.calendar.moved(&title, &texts.time.moment(local, clock.today()));
            let action = action.clone();
            let toaster = toaster.clone();
            let onclose = onclose.clone();
            before_move(vec![post], PostsChange::MoveTo { when: when.clone() }, move |is_wanted| {
                if !is_wanted {
                    return onclose.emit(());
                }
                action.run(MovePlannedDraft { post, when }, move |moved| {
                    toaster.done(said, &moved);
                    onclose.emit(());
                });
            });
        })
    };
    let onsubmit = {
        let action = action.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            if local.is_none() || is_outside {
                return;
            }
            let Some(view) = stored.as_ref().filter(|_| days != stored_days) else { return move_it.emit(()) };
            let base = view.post.draft.clone();
            let draft = Draft { days, ..base.clone() };
            let edit = EditDraft { post, read: view.post.version, draft, base: Some(Box::new(base)) };
            let toaster = toaster.clone();
            let move_it = move_it.clone();
            action.run(edit, move |written| {
                toaster.done(texts.post_days.changed(), &written);
                move_it.emit(());
            });
        }
    };
    let label = if !is_moved && days != stored_days { texts.post_days.save() } else { t.move_post() };
    html! {
        <form class="stack" {onsubmit}>
            <div class="planned-when">
                <Field id="planned-day" label={t.day()}>
                    <DateField id="planned-day" value={(*day).clone()} onchange={day.setter().to_callback()} ontime={time.setter().to_callback()} />
                </Field>
                <Field id="planned-clock" label={t.time()}>
                    <TimeField id="planned-clock" value={(*time).clone()} onchange={time.setter().to_callback()} />
                </Field>
            </div>
            <DaysFields {days} onchange={typed_days.setter().to_callback().reform(Some)} />
            if is_outside { <p class="field-error" role="alert">{ texts.post_days.refusal(days) }</p> }
            if let Some(error) = action.error() { <p class="field-error" role="alert">{ texts.error(error) }</p> }
            <div class="row">
                <Button id="planned-move" look={Look::Go} submit=true disabled={local.is_none() || is_outside} busy={action.is_busy()}>{ label }</Button>
                <Button look={Look::Quiet} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
            </div>
        </form>
    }
}
