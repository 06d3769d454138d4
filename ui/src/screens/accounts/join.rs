//! Adds newly connected accounts to a persona.

use contract::ApiError;
use contract::personas::{ListPersonas, SavePersona};
use domain::id::{AccountId, PersonaId};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{call, use_query};
use crate::frame::context::use_toaster;
use crate::frame::team::use_team;
use crate::i18n::use_texts;

/// If the workspace has only one persona: a checkbox that offers it, and the persona while that is ticked.
#[hook]
pub fn use_only_persona() -> (Html, Option<PersonaId>) {
    let (texts, team, is_ticked) = (use_texts(), use_team(), use_state_eq(|| true));
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let only = match personas.as_slice() {
        [only] if team.is_none_or(|team| team.role.may_manage_personas()) => &only.persona,
        _ => return (Html::default(), None),
    };
    let checked = *is_ticked;
    let onchange = move |_: Event| is_ticked.set(!checked);
    let offer = html! {
        <label class="row connect-persona">
            <input id="connect-persona" type="checkbox" {checked} {onchange} />
            { texts.accounts.join_persona(&only.text.name) }
        </label>
    };
    (offer, checked.then_some(only.id))
}

/// The callback takes the accounts that the dialog connected.
#[hook]
pub fn use_join(persona: Option<PersonaId>) -> Callback<Vec<AccountId>> {
    let toaster = use_toaster();
    Callback::from(move |connected: Vec<AccountId>| {
        let Some(persona) = persona.filter(|_| !connected.is_empty()) else { return };
        let toaster = toaster.clone();
        spawn_local(async move {
            if let Err(error) = join(persona, &connected).await {
                toaster.complain_of(toaster.texts.personas.not_joined(), toaster.texts.error(&error));
            }
        });
    })
}

async fn join(persona: PersonaId, connected: &[AccountId]) -> Result<(), ApiError> {
    let personas = call(ListPersonas {}).await?;
    let Some(view) = personas.iter().find(|view| view.persona.id == persona) else { return Ok(()) };
    let (base, mut text) = (&view.persona.text, view.persona.text.clone());
    text.accounts.extend(connected.iter().filter(|account| !base.accounts.contains(account)));
    if text != *base {
        call(SavePersona { persona: Some(persona), text, base: Some(base.clone()) }).await?;
    }
    Ok(())
}
