//! Keeps the open post and the chosen persona in step, without ever changing the post.

use std::rc::Rc;

use contract::personas::PersonaView;
use domain::id::{AccountId, PersonaId};
use yew::prelude::*;

use super::desk::{Sheet, use_sheet};
use crate::backend::PersonaScope;
use crate::frame::context::use_toaster;
use crate::frame::persona::{name_of, use_persona, use_reveal};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub sheet: Rc<Sheet>,
    pub personas: Rc<Vec<PersonaView>>,
    /// The user switched to a persona that the post doesn't belong to.
    pub onleave: Callback<()>,
}

fn destination(sheet: &Sheet) -> (Option<PersonaId>, Vec<AccountId>) {
    let pipeline = sheet.pipeline();
    (pipeline.draft().persona, pipeline.draft().targets.iter().map(|target| target.account).collect())
}

/// Opening another persona's post, or giving this one to another persona, switches to that persona.
#[component]
pub fn FollowPersona(props: &Props) -> Html {
    let (chosen, reveal, toaster) = (use_persona(), use_reveal(), use_toaster());
    let seen = use_sheet(&props.sheet, destination);
    let (named, accounts) = &*seen;
    let owners = props.personas.iter().map(|view| &view.persona).filter(|persona| match named {
        Some(named) => persona.id == *named,
        None => accounts.iter().any(|account| persona.text.accounts.contains(account)),
    });
    let owners: Vec<PersonaId> = owners.map(|persona| persona.id).collect();
    let before = use_mut_ref(|| chosen);
    let (sheet, personas, onleave) = (props.sheet.clone(), props.personas.clone(), props.onleave.clone());
    use_effect_with((chosen, owners), move |(chosen, owners)| {
        if before.replace(*chosen) == *chosen {
            reveal.emit(owners.clone());
        } else if chosen.is_some_and(|chosen| !owners.contains(&chosen)) {
            if sheet.post().is_some() || !sheet.pipeline().is_settled() {
                let name = name_of(owners.first().copied(), &personas, toaster.texts);
                toaster.say(toaster.texts.switcher.post_stays(name));
            }
            onleave.emit(());
        }
    });
    Html::default()
}

#[derive(Properties, PartialEq)]
pub struct ScopeProps {
    pub sheet: Rc<Sheet>,
    pub children: Html,
}

/// Limits the files, snippets and audiences that the editor offers to the post's persona, even while the window shows all.
#[component]
pub fn PostScope(props: &ScopeProps) -> Html {
    let (chosen, named) = (use_persona(), use_sheet(&props.sheet, |sheet| sheet.pipeline().draft().persona));
    html! {
        <ContextProvider<PersonaScope> context={PersonaScope(chosen.or(*named))}>{ props.children.clone() }</ContextProvider<PersonaScope>>
    }
}
