//! The ways to publish to a network, easiest first, and what each one costs.

use contract::accounts::Connected;
use contract::network::ListNetworks;
use contract::services::SwitchToManual;
use domain::id::AccountId;
use domain::network::Network;
pub use ui_state::screens::accounts::carriers::Carrier;
use ui_state::screens::accounts::carriers::{easiest_first, summary};
use yew::prelude::*;

use super::connecting::{Action, Way, needs_app};
use crate::backend::use_query;
use crate::components::policies::closing_dates;
use crate::components::{Button, Glyph, Icon, Look, Skeleton};
use crate::frame::context::use_frame;
use crate::i18n::use_texts;
use crate::screens::team::use_attempt;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub network: Network,
    /// Set for an existing account.
    pub current: Option<Carrier>,
    /// The kinds of app that the organisation has for this network.
    pub shared_kinds: Vec<String>,
    pub on_act: Callback<Action>,
    pub on_leave: Callback<()>,
}

#[component]
pub fn ChooseWay(props: &Props) -> Html {
    let texts = use_texts();
    let (t, network) = (&texts.connect, props.network);
    let query = use_query(ListNetworks {});
    let is_loading = query.data.is_none() && query.error.is_none();
    let list = use_node_ref();
    // a dialog that opens on this step has nothing to focus until the list is there
    use_effect_with((is_loading, list.clone()), |(_, list)| {
        if let Some(list) = list.cast::<web_sys::Element>() {
            crate::platform::focus_first_in(&list);
        }
    });
    if is_loading {
        return html! { <Skeleton rows=3 /> };
    }
    let view = query.data.iter().flat_map(|all| all.iter()).find(|view| view.network == network);
    let has_app = view.and_then(|view| view.app.as_ref()).is_some_and(|app| app.keys_saved);
    let ways = easiest_first(network, has_app).into_iter().enumerate().map(|(at, carrier)| {
        let (id, name) = match carrier {
            Carrier::Direct if needs_app(network) => ("directly".to_owned(), t.own_app().to_owned()),
            Carrier::Direct => ("directly".to_owned(), t.direct().to_owned()),
            Carrier::Service(service) => (service.name().to_lowercase(), t.through(service.name())),
            Carrier::Manual => ("manually".to_owned(), texts.networks.manual_instead().to_owned()),
        };
        // an account doesn't say whose app it signed in with
        let is_current =
            props.current == Some(carrier) && (carrier != Carrier::Direct || props.shared_kinds.is_empty());
        let badge =
            if is_current { Some(t.current()) } else { (at + props.shared_kinds.len() == 0).then(|| t.easiest()) };
        let on_act = props.on_act.clone();
        way(
            &id,
            &name,
            badge,
            &summary(t, carrier, network, has_app),
            Callback::from(move |_| {
                on_act.emit(Action::Carrier(carrier));
                // saved keys are for the browser, also where a token would come first
                if has_app && carrier == Carrier::Direct {
                    on_act.emit(Action::Way(Way::Browser));
                }
            }),
        )
    });
    let shared = props.shared_kinds.iter().cloned().map(|kind| {
        let guide = network.descriptor().and_then(|descriptor| descriptor.app.as_ref());
        let name = match guide.and_then(|guide| guide.kinds.iter().find(|(key, _)| *key == kind)) {
            Some((_, label)) => format!("{} · {}", t.organisation_app(), texts.network_guides.get(label.0)),
            None => t.organisation_app().to_owned(),
        };
        let id = format!("{kind}-organisation-app");
        let onclick = props.on_act.reform(move |_| Action::OrganisationApp(kind.clone()));
        way(id.trim_start_matches('-'), &name, Some(t.easiest()), t.organisation_app_terms(), onclick)
    });
    html! {
        <div class="stack">
            <p class="sm muted">{ if props.current.is_some() { t.keeps_everything() } else { t.choose_way() } }</p>
            { closing_dates(network, texts) }
            <ul class="connect-ways" ref={list}>{ for shared }{ for ways }</ul>
            <div class="row form-foot">
                if props.current.is_some() {
                    <Button look={Look::Quiet} onclick={props.on_leave.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
                } else {
                    <Button look={Look::Quiet} onclick={props.on_act.reform(|_: MouseEvent| Action::Back)}>{ texts.frame.back() }</Button>
                }
            </div>
        </div>
    }
}

fn way(id: &str, name: &str, badge: Option<&'static str>, terms: &str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <li><button type="button" class="network-choice" id={format!("connect-{id}")} {onclick}>
            <span class="grow">
                <span class="row wrap"><b>{ name }</b>if let Some(badge) = badge { <span class="way-badge">{ badge }</span> }</span>
                <span class="sm muted">{ terms }</span>
            </span>
            <Glyph icon={Icon::Right} />
        </button></li>
    }
}

#[derive(Properties, PartialEq)]
pub struct ManualProps {
    pub account: AccountId,
    pub on_back: Callback<()>,
    pub on_done: Callback<()>,
}

/// Asks before a connected account's login is forgotten.
#[component]
pub fn ConfirmManual(props: &ManualProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.connect;
    let attempt = use_attempt();
    let onclick = {
        let (attempt, account, on_done) = (attempt.clone(), props.account, props.on_done.clone());
        Callback::from(move |_: MouseEvent| {
            let (toaster, on_done) = (toaster.clone(), on_done.clone());
            attempt.run(SwitchToManual { account }, move |_: Connected| {
                toaster.say(t.switched_to_manual());
                on_done.emit(());
            });
        })
    };
    html! {
        <div class="stack">
            { attempt.notice(texts, None) }
            <p>{ t.manual_consequences() }</p>
            <div class="row form-foot">
                <Button look={Look::Quiet} onclick={props.on_back.reform(|_: MouseEvent| ())}>{ texts.frame.back() }</Button>
                <span class="grow" />
                <Button id="connect-go" look={Look::Go} busy={attempt.is_busy()} {onclick}>{ t.switch_to_manual() }</Button>
            </div>
        </div>
    }
}
