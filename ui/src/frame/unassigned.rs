//! A member who has not been given a persona yet.

use contract::personas::ListPersonas;
use contract::teams::GetTeam;
use domain::team::Personas;
use yew::prelude::*;

use super::team::use_team;
use crate::backend::use_query_if;
use crate::components::Notice;
use crate::deferred::use_deferred;
use crate::i18n::use_texts;

#[hook]
pub fn use_is_unassigned() -> bool {
    let is_member = use_team().is_some_and(|team| !team.role.may_manage_personas());
    let personas = use_query_if(is_member.then_some(ListPersonas {})).data;
    let has_none = is_member && personas.is_some_and(|personas| personas.is_empty());
    let team = use_deferred(has_none.then_some(GetTeam {})).data.filter(|_| has_none);
    team.as_deref().and_then(Option::as_ref).is_some_and(|team| {
        team.members.iter().any(|member| member.person == team.me && member.personas != Personas::All)
    })
}

/// Says why the screen below is empty.
#[component]
pub fn UnassignedNotice() -> Html {
    let (t, is_unassigned) = (use_texts().personas, use_is_unassigned());
    html! {
        if is_unassigned {
            <div class="unassigned"><Notice><b>{ t.unassigned() }</b><p>{ t.unassigned_text() }</p></Notice></div>
        }
    }
}
