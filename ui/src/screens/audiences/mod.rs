//! Audiences: who the personas write for.

mod form;
mod general;

use contract::audiences::{DeleteAudience, ListAudiences};
use contract::personas::{ListPersonas, PersonaView};
use domain::document::Typed;
use domain::document::audience::Audience;
use domain::id::{DocumentId, PersonaId};
use ui_state::screens::audiences::{DELETE, EDIT, NEW, NEXT, PREVIOUS};
use yew::prelude::*;

use self::form::AudienceForm;
use self::general::GeneralAudience;
use crate::backend::{use_query, use_query_for};
use crate::components::{Button, Dot, Empty, Icon, IconButton, Look, Skeleton, view};
use crate::frame::context::{Bound, Clock, use_commands, use_frame};
use crate::frame::team::use_team;
use crate::later::OnDemand;
use crate::platform;
use crate::state::keys::Cmd;
use crate::state::time;

/// What the form edits: a stored audience, or a new one.
type Editing = (Option<DocumentId>, Audience);

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub persona: Option<PersonaId>,
}

/// A persona's audiences, and the shared ones.
pub type Audiences = OnDemand<LoadedAudiences>;

#[component]
pub fn LoadedAudiences(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.audiences;
    let persona = props.persona;
    let audiences = use_query_for(persona, ListAudiences {});
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let editing = use_state_eq(|| None::<Editing>);
    let chosen = use_state_eq(|| None::<DocumentId>);
    let may = use_team().is_none_or(|team| team.role.may_manage_personas());

    let list = audiences.data.clone().unwrap_or_default();
    let at = list.iter().position(|audience| Some(audience.id) == *chosen).unwrap_or(0);
    let edit = {
        let editing = editing.setter();
        Callback::from(move |next: Option<Editing>| editing.set(next))
    };
    let add = edit
        .reform(move |()| Some((None, Audience { personas: persona.into_iter().collect(), ..Audience::default() })));
    let open = edit.reform(|audience: Typed<Audience>| Some((Some(audience.id), audience.text)));
    let delete = Callback::from(move |audience: Typed<Audience>| {
        toaster.run(DeleteAudience { audience: audience.id }, t.deleted(&audience.text.name));
    });

    let mut bound = Vec::new();
    for (shortcut, place) in [(&NEXT, at + 1), (&PREVIOUS, at.saturating_sub(1))] {
        let target = list.get(place).or(list.get(at)).map(|audience| audience.id);
        bound.extend(target.map(|id| Bound::new(Cmd::Own(shortcut), move || platform::focus_id(&card_id(id)))));
    }
    if may {
        bound.push(Bound { cmd: Cmd::Own(&NEW), run: add.clone(), title: None });
        for (shortcut, action) in [(&EDIT, &open), (&DELETE, &delete)] {
            let run = list.get(at).cloned().map(|current| action.reform(move |()| current.clone()));
            bound.extend(run.map(|run| Bound { cmd: Cmd::Own(shortcut), run, title: None }));
        }
    }
    use_commands(bound);

    let add_button = html! {
        if may {
            <Button id="new-audience" look={Look::Go} icon={Icon::Plus} keys={Cmd::Own(&NEW)} onclick={add.reform(|_: MouseEvent| ())}>{ texts.audiences.new_audience() }</Button>
        } else {
            <p class="muted">{ t.read_only() }</p>
        }
    };
    let owner = personas.iter().map(|view| &view.persona).find(|one| Some(one.id) == persona);
    let general = owner.filter(|owner| !owner.text.audience.trim().is_empty());
    let body = view(&audiences, html! { <Skeleton rows=4 /> }, |list| {
        if list.is_empty() && general.is_none() {
            return html! { <Empty icon={Icon::Target} title={t.empty()} text={t.empty_text()}>{ add_button.clone() }</Empty> };
        }
        let cards = list.iter().enumerate().map(|(place, audience)| {
            let (id, name) = (audience.id, &audience.text.name);
            let with = |action: &Callback<Typed<Audience>>| {
                let audience = audience.clone();
                action.reform(move |_: MouseEvent| audience.clone())
            };
            let onfocusin = {
                let chosen = chosen.setter();
                move |_: FocusEvent| chosen.set(Some(id))
            };
            html! {
                <li key={id.to_string()} id={card_id(id)} class={classes!("card", "audience", (place == at).then_some("on"))} tabindex="-1" {onfocusin}>
                    <div class="row">
                        <h2 class="grow cut" title={name.clone()}><bdi>{ name }</bdi></h2>
                        if may {
                            <IconButton icon={Icon::Compose} label={format!("{}: {name}", t.edit())} onclick={with(&open)} />
                            <IconButton icon={Icon::Trash} label={format!("{}: {name}", texts.frame.delete())} onclick={with(&delete)} />
                        }
                    </div>
                    { details(&audience.text, &personas, &clock) }
                </li>
            }
        });
        html! {
            <ul class="audiences" aria-label={texts.audiences.title()}>
                { for cards }
                if let Some(owner) = general { <GeneralAudience persona={owner.clone()} may_edit={may} /> }
            </ul>
        }
    });
    let has_any = !list.is_empty() || general.is_some();
    html! {
        <>
            if has_any { <div>{ add_button }</div> }
            { body }
            if let Some((audience, start)) = (*editing).clone() {
                <AudienceForm {audience} {start} {personas} onclose={edit.reform(|()| None)} />
            }
        </>
    }
}

fn card_id(audience: DocumentId) -> String {
    format!("audience-{audience}")
}

fn details(audience: &Audience, personas: &[PersonaView], clock: &Clock) -> Html {
    let t = &clock.texts.audiences;
    let local = (!audience.zone.is_empty()).then(|| {
        let now = time::zone(&audience.zone).to_datetime(clock.now);
        t.local_time(&time::time(now), &time::city(&audience.zone))
    });
    let name = platform::language_names(clock.texts.language.code());
    let language = (!audience.language.is_empty()).then(|| name(&audience.language));
    let facts = [audience.region.clone(), language.unwrap_or_default(), local.unwrap_or_default()];
    let facts: Vec<String> = facts.into_iter().filter(|fact| !fact.is_empty()).collect();
    let tags = |label: &'static str, items: &[String]| {
        let tags = items.iter().map(|item| html! { <span class="tag"><bdi>{ item }</bdi></span> });
        html! { if !items.is_empty() { <div><dt>{ label }</dt><dd class="row wrap">{ for tags }</dd></div> } }
    };
    let writers = personas.iter().map(|view| &view.persona).filter(|persona| audience.personas.contains(&persona.id));
    let writers: Vec<Html> = writers
        .map(|persona| html! { <span class="row writer"><Dot color={persona.text.color} /><bdi class="cut">{ &persona.text.name }</bdi></span> })
        .collect();
    html! {
        <>
            if !facts.is_empty() { <p class="sm muted">{ facts.join(" · ") }</p> }
            if !audience.description.is_empty() { <p class="description" dir="auto">{ &audience.description }</p> }
            <dl class="sm">
                { tags(t.topics(), &audience.topics) }
                { tags(t.avoid(), &audience.avoid) }
                <div>
                    <dt>{ t.personas() }</dt>
                    <dd class="row wrap">if writers.is_empty() { { t.no_personas() } } else { { for writers } }</dd>
                </div>
            </dl>
        </>
    }
}
