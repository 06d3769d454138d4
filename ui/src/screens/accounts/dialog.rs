//! The dialog that connects an account: it shows the steps and does what they ask.

use std::cell::RefCell;
use std::rc::Rc;

use contract::accounts::{CancelConnect, ConnectProgress};
use contract::connection_check::{CheckConnection, Status};
use contract::organisation_apps::ListOrganisationApps;
use domain::id::{AccountId, PersonaId};
use domain::network::app::expects_paste;
use gloo_timers::callback::Interval;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::browser::Browser;
use super::by_hand::ByHandForm;
use super::choose::Choose;
use super::connecting::{Action, Connect, Order, Step, Way, needs_app};
use super::form::{ChooseNetwork, SignInForm};
use super::join::{use_join, use_only_persona};
use super::plugin::PluginForm;
use super::service::ServiceForm;
use super::ways::{ChooseWay, ConfirmManual};
use crate::backend::{call, use_query};
use crate::components::{Dialog, use_focus_on_step};
use crate::frame::context::{Toaster, use_frame};
use crate::frame::persona::use_persona;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub start: Connect,
    /// With the accounts that were connected, if any.
    pub onclose: Callback<Vec<AccountId>>,
    /// The caller shows the new accounts' connection tests. Otherwise a failed test is reported in a toast.
    #[prop_or_default]
    pub caller_tests: bool,
    /// The persona that new accounts join, if not the switcher's.
    #[prop_or_default]
    pub persona: Option<PersonaId>,
}

/// Of the channels that were connected together, only this many are tested unasked, because each test uses up quota.
pub const TESTED_AT_ONCE: usize = 3;

/// The browser comes back to the program, not to this window: it asks this often.
const ASK_MS: u32 = 700;

#[component]
pub fn ConnectDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.accounts;
    let start = props.start.clone();
    let state = use_memo((), move |()| RefCell::new(start));
    let redraw = use_force_update();
    let act = {
        let state = state.clone();
        Callback::from(move |action: Action| {
            tell(
                &state,
                &Callback::from({
                    let redraw = redraw.clone();
                    move |()| redraw.force_update()
                }),
                action,
            )
        })
    };
    let now = state.borrow().clone();
    let tests = !props.caller_tests && now.form.way != Way::ByHand;
    let chosen = props.persona.or(use_persona());
    let (offer, only) = use_only_persona();
    let join = use_join(chosen.or(only).filter(|_| now.form.reconnect.is_none()));
    // `Choose` reports all of its accounts, and the sign-in's result only the first
    let (on_connected, has_chosen) = (join.clone(), use_mut_ref(|| false));
    if !matches!(now.step, Step::Done { .. } | Step::Browser { .. }) {
        has_chosen.replace(matches!(now.step, Step::Choosing { .. }));
    }
    let finish = props.onclose.reform(move |accounts: Vec<AccountId>| {
        if !*has_chosen.borrow() {
            join.emit(accounts.clone());
        }
        if tests {
            spawn_local(report_failed_test(accounts.clone(), toaster.clone()));
        }
        accounts
    });
    let apps = use_query(ListOrganisationApps {}).data.unwrap_or_default();
    let shared_kinds: Vec<String> =
        apps.iter().filter(|app| app.network == now.form.network).map(|app| app.kind.clone()).collect();
    let has_shared_app = shared_kinds.iter().any(|kind| kind == now.form.kind().unwrap_or_default());
    let app_is_ready = now.form.organisation_app.unwrap_or(has_shared_app);
    {
        let act = act.clone();
        let attempt = now.attempt();
        use_effect_with(now.flow().map(|flow| flow.flow), move |flow| {
            let asking = flow.map(|flow| {
                Interval::new(ASK_MS, move || {
                    let act = act.clone();
                    spawn_local(async move {
                        let answer = call(ConnectProgress { flow }).await;
                        act.emit(Action::Progress { attempt, answer });
                    });
                })
            });
            move || drop(asking)
        });
    }
    {
        let onclose = finish.clone();
        let done = match now.step {
            Step::Done { account } => Some(account),
            _ => None,
        };
        use_effect_with(done, move |done| {
            if let Some(account) = done {
                onclose.emit(vec![*account]);
            }
        });
    }
    let onclose = {
        let (act, onclose) = (act.clone(), finish.clone());
        Callback::from(move |()| {
            act.emit(Action::Cancel);
            onclose.emit(Vec::new());
        })
    };
    let title = match (&now.step, now.form.reconnect) {
        (Step::ChooseNetwork, _) => t.connect().to_owned(),
        (Step::Service { service, .. }, _) => texts.connect.connect_through(service.name()),
        (Step::ChooseWay | Step::ConfirmManual { .. }, Some(_)) => {
            texts.connect.change_way_for(&now.form.handle, now.form.network.name())
        }
        (_, Some(_)) if now.form.way == Way::ByHand => t.change_at(now.form.network.name()),
        (_, Some(_)) if now.form.remote_id.is_some() => t.reconnect_at(now.form.network.name()),
        _ => t.connect_at(now.form.network.name()),
    };
    let on_back = act.reform(|()| Action::Back);
    let body = match &now.step {
        Step::ChooseNetwork => html! { <ChooseNetwork on_act={act} on_leave={onclose.clone()} /> },
        Step::ChooseWay => {
            html! { <ChooseWay network={now.form.network} current={now.current} {shared_kinds} on_act={act} on_leave={onclose.clone()} /> }
        }
        &Step::Service { service, network } => {
            let server = now.server_of(service).to_owned();
            html! { <ServiceForm {service} {network} reconnect={now.form.reconnect} {server} {on_back} onclose={finish.clone()} /> }
        }
        &Step::ConfirmManual { account } => html! { <ConfirmManual {account} {on_back} on_done={onclose.clone()} /> },
        Step::Form { busy, failure, .. } if now.form.network.is_plugin() => html! {
            <PluginForm form={now.form.clone()} busy={*busy} failure={failure.clone()} on_act={act} on_leave={onclose.clone()} />
        },
        Step::Form { busy, fault, failure } if now.form.way == Way::ByHand => html! {
            <ByHandForm form={now.form.clone()} busy={*busy} fault={*fault} failure={failure.clone()} on_act={act} />
        },
        Step::Form { busy, fault, failure } => html! {
            <SignInForm {app_is_ready} form={now.form.clone()} busy={*busy} fault={*fault} failure={failure.clone()} on_act={act} on_leave={onclose.reform(|()| ())} />
        },
        Step::Browser { flow, finishing } => {
            let what = t.browser_open(now.form.network.name());
            let one_way = now.form.network.descriptor().is_none_or(|descriptor| descriptor.ways_back.len() < 2);
            let expects_paste = expects_paste(now.form.network, &flow.url);
            html! {
                <Browser flow={flow.clone()} finishing={*finishing} {what} come_back={now.form.come_back} {one_way} paste=true {expects_paste}
                    on_other={act.reform(Action::Other)} on_cancel={act.reform(|()| Action::Cancel)} />
            }
        }
        Step::Choosing { flow, choices } => {
            html! { <Choose flow={flow.flow} choices={choices.clone()} {on_connected} on_cancel={act.reform(|()| Action::Cancel)} /> }
        }
        Step::Done { .. } => Html::default(),
    };
    let area = use_node_ref();
    use_focus_on_step(area.clone(), std::mem::discriminant(&now.step));
    let is_service = matches!(now.step, Step::Service { .. });
    let has_guide = now.form.way != Way::ByHand && needs_app(now.form.network) && !is_service;
    let wide = has_guide || matches!(now.step, Step::ChooseNetwork | Step::ChooseWay);
    let is_first_step = std::mem::discriminant(&now.step) == std::mem::discriminant(&props.start.step);
    let offers = chosen.is_none() && now.form.reconnect.is_none() && is_first_step;
    let sticky = now.flow().is_some();
    html! { <Dialog open=true {title} {onclose} {sticky} warning={texts.frame.close_running()} {wide} class={classes!("connect")}> if offers { { offer } } <div ref={area}>{ body }</div></Dialog> }
}

async fn report_failed_test(accounts: Vec<AccountId>, toaster: Toaster) {
    for account in accounts.into_iter().take(TESTED_AT_ONCE) {
        let findings = call(CheckConnection { account }).await.map(|check| check.findings).unwrap_or_default();
        if let Some(failed) = findings.into_iter().find(|finding| finding.status == Status::Failed) {
            return toaster.complain(failed.message);
        }
    }
}

/// Takes a step and does what it asks; answers come back as steps.
fn tell(state: &Rc<RefCell<Connect>>, redraw: &Callback<()>, action: Action) {
    let before = state.borrow().clone();
    let (after, orders) = before.step(action);
    state.replace(after);
    redraw.emit(());
    for order in orders {
        let (state, redraw) = (state.clone(), redraw.clone());
        spawn_local(async move {
            match order {
                Order::Start { attempt, request } => {
                    let answer = call(request).await;
                    tell(&state, &redraw, Action::Started { attempt, answer });
                }
                Order::SignIn { attempt, request } => {
                    let answer = call(request).await.map(|connected| connected.account);
                    tell(&state, &redraw, Action::Signed { attempt, answer });
                }
                Order::Plugin { attempt, request } => {
                    let answer = call(request).await;
                    tell(&state, &redraw, Action::PluginAnswered { attempt, answer });
                }
                Order::AddByHand { attempt, request } => {
                    let answer = call(request).await.map(|connected| connected.account);
                    tell(&state, &redraw, Action::Signed { attempt, answer });
                }
                Order::CancelFlow { flow } => {
                    // a flow that is over needs no cancelling
                    let _ = call(CancelConnect { flow }).await;
                }
            }
        });
    }
}
