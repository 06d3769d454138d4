use std::collections::BTreeSet;

use domain::network::Network;
use domain::post::PostStatus;
use yew::prelude::*;

use crate::components::{Dialog, Glyph, Icon, NetworkIcon, StatusSign};
use crate::frame::context::use_frame;
use crate::frame::persona::use_accounts;
use crate::frame::team::use_team;

#[derive(Properties, PartialEq)]
pub struct LegendProps {
    pub open: bool,
    pub onclose: Callback<()>,
}

/// What the signs, colours and icons of the calendar mean.
#[component]
pub fn Legend(props: &LegendProps) -> Html {
    let (t, ..) = use_frame();
    let accounts = use_accounts();
    let in_team = use_team().is_some();
    let accounts = accounts.data.as_deref().map(Vec::as_slice).unwrap_or_default();
    let used: BTreeSet<Network> = accounts.iter().map(|view| view.account.network).collect();
    html! {
        <Dialog open={props.open} title={t.calendar.legend()} onclose={props.onclose.clone()} reading=true>
            <dl class="legend">
                { for PostStatus::ALL.into_iter().map(|status| html! {
                    <div key={status.wire()}>
                        <dt><StatusSign {status} />{ t.status_for(status, in_team) }</dt>
                        <dd>{ t.calendar.meaning(status) }</dd>
                    </div>
                }) }
                <div>
                    <dt><span class="st-sign draft"><Glyph icon={Icon::Sparkle} /></span>{ t.week_plan.planned() }</dt>
                    <dd>{ t.week_plan.planned_meaning() }</dd>
                </div>
                { for used.into_iter().map(|network| html! {
                    <div key={network.key()}>
                        <dt><NetworkIcon {network} />{ network.name() }</dt>
                        <dd>{ t.calendar.goes_to(network.name()) }</dd>
                    </div>
                }) }
            </dl>
        </Dialog>
    }
}
