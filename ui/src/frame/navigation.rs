//! The links between the screens that share a sidebar entry.

use contract::audiences::ListAudiences;
use domain::team::Permission;
use yew::prelude::*;
use yew_router::prelude::*;

use super::context::use_program;
use super::simple_view::use_simple_view;
use super::team::{is_machine, use_has_chains, use_may, use_team};
use crate::components::To;
use crate::deferred::use_deferred;
use crate::i18n::use_texts;
use crate::route::Route;
use crate::screen::{Entry, Place, Workspace};

#[hook]
pub fn use_workspace() -> Workspace {
    let (program, team, has_chains) = (use_program(), use_team(), use_has_chains());
    let may_audit = use_may(Permission::Audit);
    Workspace {
        is_sample: program.sample,
        has_chains,
        may_audit,
        is_organisation: team.as_ref().is_some_and(|team| !team.is_sample()),
        has_server: team.as_ref().is_some_and(|team| !team.is_sample() && !is_machine(&team.server)),
        is_admin: team.is_none_or(|team| team.role.may_manage_personas()),
    }
}

#[derive(Properties, PartialEq)]
pub struct TabsProps {
    pub current: Route,
}

#[component]
pub fn Tabs(props: &TabsProps) -> Html {
    let (t, workspace, section) = (use_texts(), use_workspace(), props.current.section());
    let tabs =
        Entry::offered(workspace).filter(|(route, entry)| *route == section || entry.place == Place::Tab(section));
    let may_hide = use_simple_view().is_some() && section == Route::Personas && props.current != Route::Audiences;
    let has_audiences = use_deferred(may_hide.then_some(ListAudiences {})).data.is_some_and(|all| !all.is_empty());
    let tabs = tabs.filter(|(route, _)| *route != Route::Audiences || !may_hide || has_audiences);
    let links = tabs.map(|(route, entry)| {
        html! { <To key={route.to_path()} {route} here={route == props.current.tab()}>{ (entry.label)(t) }</To> }
    });
    html! { <nav class="screen-tabs" aria-label={Entry::of(section).map(|entry| (entry.title)(t))}>{ for links }</nav> }
}
