//! The days on which a post is true: a notice if it has any, and their fields beside its time.

use std::rc::Rc;

use contract::posts::GetPost;
use domain::days::Days;
use domain::id::PostId;
use domain::mutation::PostsChange;
use domain::post::PostStatus;
use yew::prelude::*;

use super::desk::{Sheet, use_sheet};
use super::edit::Edit;
use super::save::Act;
use crate::backend::use_query_if;
use crate::components::{Button, DaysFields, Notice, NoticeTone};
use crate::frame::context::use_frame;
use crate::frame::moves::before_move;
use crate::platform;

fn days_of(sheet: &Sheet) -> Days {
    sheet.pipeline().draft().days
}

fn set_days(sheet: &Rc<Sheet>) -> Callback<Days> {
    let sheet = sheet.clone();
    Callback::from(move |days| drop(sheet.edit(Edit::Days(days))))
}

/// Why nobody should post this post manually.
#[hook]
pub fn use_manual_stop(post: Option<PostId>) -> Option<String> {
    let (texts, clock, _) = use_frame();
    let stored = use_query_if(post.map(|post| GetPost { post })).data;
    stored.filter(|_| post.is_some()).and_then(|view| texts.post_days.manual_stop(&view.post, clock.now))
}

/// Like `act`, but asks first if the new time would make the words of the `scheduled` post wrong.
pub fn asking_before_move(scheduled: Option<PostId>, act: &Callback<Act>, cancel: &Callback<()>) -> Callback<Act> {
    let act = act.clone();
    let cancel = cancel.clone();
    Callback::from(move |wanted: Act| {
        let (Some(post), Act::Schedule(when) | Act::Repeat { when, .. }) = (scheduled, &wanted) else {
            return act.emit(wanted);
        };
        let change = PostsChange::MoveTo { when: when.clone() };
        let act = act.clone();
        let cancel = cancel.clone();
        before_move(vec![post], change, move |is_wanted| if is_wanted { act.emit(wanted) } else { cancel.emit(()) });
    })
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub sheet: Rc<Sheet>,
}

#[component]
pub fn PostDays(props: &Props) -> Html {
    let days = *use_sheet(&props.sheet, days_of);
    html! { <DaysFields {days} onchange={set_days(&props.sheet)} /> }
}

#[component]
pub fn DaysNotice(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let t = texts.post_days;
    let days = *use_sheet(&props.sheet, days_of);
    let stored = use_query_if(props.sheet.post().filter(|_| !days.is_all()).map(|post| GetPost { post })).data;
    let post = stored.as_ref().map(|view| &view.post);
    let is_out = post.is_some_and(|post| matches!(post.status, PostStatus::Publishing | PostStatus::Published));
    if days.is_all() || is_out {
        return Html::default();
    }
    let ahead = post.and_then(|post| post.schedule.as_ref()).filter(|time| time.at > clock.now);
    let is_wrong = match ahead {
        Some(time) => !days.contains(time.local.date()),
        None => days.is_empty() || days.is_over(clock.today()),
    };
    let actions = html! {
        <>
            <Button id="change-days" onclick={Callback::from(|_: MouseEvent| platform::click("#pick-time"))}>{ t.change() }</Button>
            <Button id="allow-any-day" onclick={set_days(&props.sheet).reform(|_: MouseEvent| Days::ALL)}>{ t.clear() }</Button>
        </>
    };
    let (tone, text) =
        if is_wrong { (NoticeTone::Warn, t.refusal(days)) } else { (NoticeTone::Info, t.describe(days)) };
    html! { <Notice {tone} {actions}>{ text }</Notice> }
}
