//! The dialog that connects an account: it shows the steps and does what they ask.

use std::cell::RefCell;
use std::rc::Rc;

use contract::accounts::{CancelConnect, ConnectProgress};
use contract::connection_check::{CheckConnection, Status};
use contract::network::ListNetworks;
use contract::organisation_apps::ListOrganisationApps;
use domain::id::{AccountId, PersonaId};
use domain::network::app::expects_paste;
use gloo_timers::callback::Interval;
use ui_state::screens::accounts::carriers::{Carrier, one_key_service};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::browser::Browser;
use super::by_hand::ByHandForm;
use super::choose::Choose;
use super::connecting::{Action, Connect, Order, Step, Way, needs_app};
use super::form::{ChooseNetwork, SignInForm};
use super::join::{use_join, use_only_persona};
use super::one_key::{OneKey, Target};
use super::plugin::PluginForm;
use super::service::ServiceForm;
use super::ways::{ChooseWay, ConfirmManual};
use crate::backend::{call, use_query};
use crate::components::automatic_publishing::KeptDialog;
use crate::components::{Button, Dialog, Look, use_focus_on_step};
use crate::frame::context::{Toaster, use_frame};
use crate::frame::persona::use_persona;
use crate::i18n::Texts;
use crate::later::OnDemand;

#[derive(Properties, Clone, PartialEq)]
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
pub const ASK_MS: u32 = 700;

/// After an existing account is connected, it asks about the posts that stayed manual.
pub type ConnectDialog = OnDemand<LoadedConnectDialog>;

#[component]
pub fn LoadedConnectDialog(props: &Props) -> Html {
    let connected = use_state_eq(Vec::<AccountId>::new);
    if !connected.is_empty() {
        let accounts = (*connected).clone();
        let onclose = props.onclose.reform(move |()| (*connected).clone());
        return html! { <KeptDialog {accounts} {onclose} /> };
    }
    let is_change = props.start.form.reconnect.is_some();
    let close = props.onclose.clone();
    let onclose = Callback::from(move |accounts: Vec<AccountId>| {
        if is_change && !accounts.is_empty() {
            connected.set(accounts);
        } else {
            close.emit(accounts);
        }
    });
    let steps = Props { onclose, ..props.clone() };
    html! { <Steps ..steps /> }
}

#[component]
fn Steps(props: &Props) -> Html {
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
    // with one key, an account may be connected while the dialog stays open for a second one
    let first_account = use_state_eq(|| None::<AccountId>);
    let earlier = *first_account;
    let is_waiting = use_state_eq(|| false);
    let finish = props.onclose.reform(move |accounts: Vec<AccountId>| {
        let accounts: Vec<AccountId> = earlier.into_iter().chain(accounts).collect();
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
    let networks = use_query(ListNetworks {});
    let view = networks.data.iter().flat_map(|all| all.iter()).find(|view| view.network == now.form.network);
    let has_app = view.and_then(|view| view.app.as_ref()).is_some_and(|app| app.keys_saved);
    let one_key = match now.step {
        Step::ChooseWay if networks.data.is_some() && shared_kinds.is_empty() => {
            one_key_service(now.form.network, has_app, now.current)
        }
        Step::Service { service, network: Some(_) } if service.opens_sign_in() => Some(service),
        _ => None,
    };
    let footer = one_key.map(|_| one_key_footer(&now, earlier.is_some(), &act, &onclose, texts)).unwrap_or_default();
    let title = match (&now.step, now.form.reconnect) {
        _ if one_key.is_some() => texts.automatic_publishing.title(now.form.network.name()),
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
        _ if let Some(service) = one_key => {
            let account = now.form.reconnect;
            let handle = account.map(|_| now.form.handle.clone()).unwrap_or_default();
            let target = Target { network: now.form.network, account, handle };
            let on_other_way = (now.step == Step::ChooseWay).then(|| act.reform(Action::Carrier));
            html! {
                <OneKey {service} {target} {on_other_way} on_waiting={is_waiting.setter().to_callback()} on_first={first_account.setter().to_callback().reform(Some)}
                    on_done={finish.reform(|account: AccountId| vec![account])} on_leave={onclose.clone()} />
            }
        }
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
    let sticky = now.flow().is_some() || *is_waiting;
    let class = classes!("connect", one_key.map(|_| "with-one-key"));
    html! { <Dialog open=true {title} {onclose} {sticky} warning={texts.frame.close_running()} {wide} {class} {footer}> if offers { { offer } } <div ref={area}>{ body }</div></Dialog> }
}

/// The ways out of the one-key steps.
fn one_key_footer(
    now: &Connect,
    has_connected: bool,
    act: &Callback<Action>,
    onclose: &Callback<()>,
    texts: &'static Texts,
) -> Html {
    let t = &texts.automatic_publishing;
    let close = onclose.reform(|_: MouseEvent| ());
    let back = html! { <Button look={Look::Quiet} onclick={act.reform(|_: MouseEvent| Action::Back)}>{ texts.frame.back() }</Button> };
    match (&now.step, now.current) {
        _ if has_connected => html! { <Button id="one-key-done" onclick={close}>{ t.done() }</Button> },
        (Step::ChooseWay, Some(_)) => html! {
            <><Button id="one-key-keep" onclick={close}>{ t.keep_manual_posting() }</Button><p class="muted">{ t.posts_switch_too() }</p></>
        },
        (Step::ChooseWay, None) => {
            let onclick = act.reform(|_: MouseEvent| Action::Carrier(Carrier::Manual));
            html! { <>{ back }<Button id="connect-manually" {onclick}>{ texts.networks.manual_instead() }</Button></> }
        }
        _ => back,
    }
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
