//! Who sends a scheduled post: the account's option, the line on a delivery, and the warning above every screen.

use contract::accounts::AccountView;
use contract::remote_scheduling::{
    AbandonRemoteCopy, ListRemoteWarnings, Sender, SetRemoteScheduling, SyncRemoteSchedule,
};
use yew::prelude::*;

use super::{Button, Confirm, Look, Notice, NoticeTone, Select, To};
use crate::backend::{call, use_action, use_query};
use crate::frame::context::use_frame;
use crate::route::Route;

/// Taking a post back usually takes less, and the screen shouldn't jump for that.
const BANNER_DELAY_MS: u32 = 3_000;
const BANNER_ROWS: usize = 2;

#[derive(Properties, PartialEq)]
pub struct ChoiceProps {
    pub view: AccountView,
    pub may_change: bool,
}

#[component]
pub fn RemoteSchedulingChoice(props: &ChoiceProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.remote_scheduling;
    let Some(scheduler) = props.view.scheduler.clone() else { return Html::default() };
    let account = props.view.account.id;
    let id = format!("sender-{account}");
    let options: Vec<(AttrValue, AttrValue)> =
        vec![("local".into(), t.by_sendoff().into()), ("remote".into(), t.by_scheduler(&scheduler).into())];
    let value = if props.view.account.remote_scheduling { "remote" } else { "local" };
    let onchange = Callback::from(move |key: AttrValue| {
        let enabled = key == "remote";
        let done = if enabled { t.turned_on(&scheduler) } else { t.turned_off(&scheduler) };
        toaster.run(SetRemoteScheduling { account, enabled }, done);
    });
    html! {
        <div class="sender-choice">
            <dt><label for={id.clone()}>{ t.choice() }</label></dt>
            <dd><Select {id} {options} {value} {onchange} disabled={!props.may_change} /></dd>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct SenderProps {
    pub sender: Sender,
}

#[component]
pub fn SenderLine(SenderProps { sender }: &SenderProps) -> Html {
    html! {
        if sender.warning.is_some() {
            <Notice tone={NoticeTone::Warn}>{ &sender.sentence }</Notice>
            <div class="row wrap"><WarningActions sender={sender.clone()} /></div>
        } else {
            <p class="sm">{ &sender.sentence }</p>
        }
    }
}

#[component]
fn WarningActions(SenderProps { sender }: &SenderProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, job) = (texts.remote_scheduling, sender.job);
    let (asking, action) = (use_state_eq(|| false), use_action());
    let retry = {
        let (toaster, action) = (toaster.clone(), action.clone());
        Callback::from(move |_: MouseEvent| {
            let toaster = toaster.clone();
            action.spawn(async move {
                match call(SyncRemoteSchedule {}).await {
                    Ok(left) if left.iter().any(|one| one.job == job) => toaster.complain(t.still_unconfirmed()),
                    Ok(_) => {}
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    let ask = |open: bool| {
        let asking = asking.setter();
        Callback::from(move |()| asking.set(open))
    };
    let onyes = ask(false).reform(move |()| toaster.run(AbandonRemoteCopy { job }, t.abandoned()));
    html! {
        <>
            <Button look={Look::Plain} busy={action.is_busy()} onclick={retry}>{ t.check_again() }</Button>
            <Button look={Look::Quiet} onclick={ask(true).reform(|_: MouseEvent| ())}>{ t.abandon() }</Button>
            if *asking {
                <Confirm open=true title={t.abandon_title()} yes={t.abandon()} {onyes} onclose={ask(false)}>
                    <p>{ t.abandon_warning(&sender.name) }</p>
                </Confirm>
            }
        </>
    }
}

#[component]
pub fn RemoteWarnings() -> Html {
    let (texts, _, _) = use_frame();
    let warnings = use_query(ListRemoteWarnings {}).data.unwrap_or_default();
    let shown = use_state_eq(|| false);
    let setter = shown.setter();
    use_effect_with(!warnings.is_empty(), move |any| {
        setter.set(false);
        let timer = any.then(|| gloo_timers::callback::Timeout::new(BANNER_DELAY_MS, move || setter.set(true)));
        move || drop(timer)
    });
    if !*shown || warnings.is_empty() {
        return Html::default();
    }
    let row = |sender: &Sender| {
        let actions = html! { <WarningActions sender={sender.clone()} /> };
        html! {
            <Notice key={sender.job.to_string()} tone={NoticeTone::Warn} {actions}>
                <To route={Route::Post { post: sender.post }} class="text-link"><bdi>{ &sender.title }</bdi></To>
                <p>{ &sender.sentence }</p>
            </Notice>
        }
    };
    html! {
        <div class="remote-warnings">
            { for warnings.iter().take(BANNER_ROWS).map(row) }
            if warnings.len() > BANNER_ROWS {
                <p class="sm">{ texts.remote_scheduling.more(warnings.len() - BANNER_ROWS) }</p>
            }
        </div>
    }
}
