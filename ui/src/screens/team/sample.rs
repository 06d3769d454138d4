//! Team in the sample: only the parts that work without a server.

use yew::prelude::*;

use super::chains::Chains;
use super::members::Members;
use super::organisation::Props;
use super::roles::Roles;
use crate::components::{Bar, Notice};
use crate::frame::context::use_frame;

#[component]
pub fn SampleTeam(props: &Props) -> Html {
    let (texts, ..) = use_frame();
    let team = &props.team;
    html! {
        <>
            <Bar title={team.name.clone()} />
            <div class="team">
                <Notice>{ texts.team.sample() }</Notice>
                <Members team={team.clone()} />
                <Chains team={team.clone()} />
                <Roles team={team.clone()} />
                <super::apps::Apps />
                <crate::screens::white_label::WhiteLabelRow />
                <super::phone::PhoneRow />
            </div>
        </>
    }
}
