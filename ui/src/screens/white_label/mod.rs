//! What an organisation's clients see: their links, and its brand, domain and email sender.

mod custom_domain;
mod links;

use domain::team::Role;
use yew::prelude::*;

use self::custom_domain::CustomDomain;
use self::links::Links;
use crate::components::{Bar, Button, Icon, Notice, Section};
use crate::frame::context::use_frame;
use crate::frame::team::{is_machine, use_team};
use crate::route::{Route, use_go};
use crate::screens::plan::BrandRow;

/// The entry on the Team screen.
#[component]
pub fn WhiteLabelRow() -> Html {
    let (texts, ..) = use_frame();
    let t = &texts.white_label;
    let onclick = use_go().reform(|_: MouseEvent| Route::WhiteLabel);
    html! {
        <Section title={t.title()}>
            <div class="card team-row">
                <p class="grow muted">{ t.explained() }</p>
                <Button id="white-label" icon={Icon::Link} {onclick}>{ t.open() }</Button>
            </div>
        </Section>
    }
}

#[component]
pub fn WhiteLabelScreen() -> Html {
    let (texts, ..) = use_frame();
    let t = &texts.white_label;
    let role = use_team().filter(|team| !team.is_sample() && !is_machine(&team.server)).map(|team| team.role);
    let back = use_go().reform(|_: MouseEvent| Route::Team);
    let links = match role {
        Some(role) if role.may_manage_members() => html! { <Links /> },
        Some(_) => html! { <Notice>{ t.administrators_only() }</Notice> },
        None => html! { <Notice>{ t.needs_server() }</Notice> },
    };
    html! {
        <>
            <Bar title={t.title()}><Button icon={Icon::Left} onclick={back}>{ texts.api.back() }</Button></Bar>
            <div class="team">
                { links }
                <Section title={texts.plan.brand()}><div class="card list"><BrandRow /></div></Section>
                if role == Some(Role::Owner) { <CustomDomain /> }
            </div>
        </>
    }
}
