//! A persona's page: its accounts, voice, audiences, facts, queues and brand. With all personas chosen, a list picks one.

mod brand;
mod editor;
mod fonts;
mod shared;
mod voice;

use contract::accounts::ListAccounts;
use contract::personas::{DeletePersona, ListPersonas, PersonaView};
use domain::id::PersonaId;
use domain::people::{Persona, PersonaColor, PersonaText};
use ui_state::screens::personas::editing;
use yew::prelude::*;

pub use self::brand::BrandTab;
use self::editor::PersonaEditor;
use crate::backend::{PersonaScope, use_query};
use crate::components::{Bar, Button, Dot, Empty, Glyph, Icon, Skeleton, To, view};
use crate::frame::context::{Bound, use_commands, use_frame};
use crate::frame::navigation::use_title;
use crate::frame::persona::{use_persona, use_switch};
use crate::frame::team::use_team;
use crate::frame::unassigned::use_is_unassigned;
use crate::route::{Route, use_go};
use crate::screens::audiences::Audiences;
use crate::screens::facts::PersonaFacts;
use crate::screens::looks::RedrawQuestion;
use crate::screens::plan::BrandRow;
use crate::screens::queues::Queues;
use crate::state::keys::Cmd;

/// What the editor shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Chosen {
    Persona(PersonaId),
    /// One that was begun here, and its id once it is stored; the number tells it from the next one.
    New {
        number: u32,
        made: Option<PersonaId>,
    },
}

impl Chosen {
    const fn persona(self) -> Option<PersonaId> {
        match self {
            Self::Persona(id) => Some(id),
            Self::New { made, .. } => made,
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub tab: Route,
}

#[component]
pub fn PersonasScreen(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.personas;
    let personas = use_query(ListPersonas {});
    let accounts = use_query(ListAccounts {});
    let chosen = use_state_eq(|| None::<Chosen>);
    // who may not change the personas of an organisation reads them
    let may = use_team().is_none_or(|team| team.role.may_manage_personas());
    let news = use_mut_ref(|| 0_u32);
    let (only, switch, go, is_unassigned) = (use_persona(), use_switch(), use_go(), use_is_unassigned());
    let section = use_title().emit(Route::Personas);
    let (tab, is_first_tab) = (props.tab, props.tab == Route::Personas);
    {
        let chosen = chosen.clone();
        use_effect_with(only, move |only| {
            if only.is_some() && chosen.and_then(Chosen::persona) != *only {
                chosen.set(only.map(Chosen::Persona));
            }
        });
    }
    {
        // only the first tab can show a persona that isn't stored yet
        let chosen = chosen.clone();
        use_effect_with(is_first_tab, move |is_first_tab| {
            if !is_first_tab {
                chosen.set(chosen.and_then(Chosen::persona).map(Chosen::Persona));
            }
        });
    }

    let list: Vec<PersonaView> =
        personas.data.iter().flat_map(|list| list.iter().cloned()).filter(|view| !view.persona.deleted).collect();
    let ids: Vec<PersonaId> = list.iter().map(|view| view.persona.id).collect();
    // the first one is shown until another is chosen
    let shown = match *chosen {
        None | Some(Chosen::Persona(_)) if only.is_some_and(|id| ids.contains(&id)) => only.map(Chosen::Persona),
        Some(Chosen::Persona(id) | Chosen::New { made: Some(id), .. }) if !ids.contains(&id) => {
            ids.first().copied().map(Chosen::Persona)
        }
        None => ids.first().copied().map(Chosen::Persona),
        other => other,
    };
    use_effect_with(shown, |_| {
        if let Some(line) = crate::platform::document().and_then(|page| page.query_selector(".persona-line.on").ok()?) {
            crate::platform::scroll_near(&line);
        }
    });
    let add = {
        let (chosen, news) = (chosen.clone(), news.clone());
        Callback::from(move |()| {
            *news.borrow_mut() += 1;
            chosen.set(Some(Chosen::New { number: *news.borrow(), made: None }));
            if !is_first_tab {
                go.emit(Route::Personas);
            }
        })
    };
    let delete = {
        let (toaster, chosen) = (toaster, chosen.clone());
        Callback::from(move |(persona, name): (PersonaId, String)| {
            toaster.run(DeletePersona { persona }, t.said_deleted(&name));
            chosen.set(None);
        })
    };
    let mut bound = Vec::new();
    if may {
        let add = add.clone();
        bound.push(Bound::new(Cmd::PersonaNew, move || add.emit(())));
    }
    if !ids.is_empty() && only.is_none() {
        let at = ids.iter().position(|id| shown.and_then(Chosen::persona) == Some(*id));
        let last = ids.len() - 1;
        let next = at.map_or(0, |at| (at + 1).min(last));
        let previous = at.map_or(last, |at| at.saturating_sub(1));
        for (cmd, place) in [(Cmd::PersonaNext, next), (Cmd::PersonaPrevious, previous)] {
            let (chosen, id) = (chosen.clone(), ids.get(place).copied());
            bound.push(Bound::new(cmd, move || chosen.set(id.map(Chosen::Persona))));
        }
    }
    if shown.is_some() {
        bound.push(Bound::new(Cmd::PersonaEdit, || crate::platform::focus_id("persona-name")));
    }
    if let Some(id) = shown.and_then(Chosen::persona).filter(|_| may)
        && let Some(found) = list.iter().find(|view| view.persona.id == id)
    {
        let (delete, name) = (delete.clone(), found.persona.text.name.clone());
        bound.push(
            Bound::new(Cmd::PersonaDelete, {
                let name = name.clone();
                move || delete.emit((id, name.clone()))
            })
            .titled(t.delete_named(&name)),
        );
    }
    // the other tabs use the same keys
    use_commands(if is_first_tab { bound } else { Vec::new() });

    let add_button = html! {
        if may {
            <To id="persona-from-website" route={Route::Website} class={classes!("btn", list.is_empty().then_some("go"))}><Glyph icon={Icon::Sparkle} />{ texts.website.title() }</To>
            <Button id="new-persona" icon={Icon::Plus} keys={is_first_tab.then_some(Cmd::PersonaNew)} onclick={add.reform(|_: MouseEvent| ())}>{ t.add() }</Button>
        } else {
            <p class="muted">{ texts.team.no_personas_role() }</p>
        }
    };
    let rows = list.iter().map(|view| {
        let id = view.persona.id;
        let on = shown.and_then(Chosen::persona) == Some(id);
        let onclick = { let chosen = chosen.clone(); Callback::from(move |_: MouseEvent| chosen.set(Some(Chosen::Persona(id)))) };
        html! {
            <li key={id.to_string()}>
                <button type="button" class={classes!("persona-line", on.then_some("on"))} aria-current={on.then_some("true")} {onclick}>
                    <Dot color={view.persona.text.color} />
                    <span class="grow"><b class="cut" title={view.persona.text.name.clone()}><bdi>{ &view.persona.text.name }</bdi></b>
                        <span class="sm muted">{ t.line(view.persona.text.accounts.len(), view.open_posts) }</span></span>
                </button>
            </li>
        }
    });
    // its place in the list, so that nothing moves when it is stored for the first time
    let begun = matches!(shown, Some(Chosen::New { made: None, .. })).then(|| {
        html! { <li class="persona-line on" aria-current="true"><span class="grow"><b>{ t.new_persona() }</b></span></li> }
    });
    let everyone: Vec<Persona> = list.iter().map(|view| view.persona.clone()).collect();
    let on_made = {
        let (chosen, news) = (chosen.clone(), news.clone());
        Callback::from(move |id: PersonaId| {
            chosen.set(Some(Chosen::New { number: *news.borrow(), made: Some(id) }));
            if only.is_some() {
                switch.emit(Some(id));
            }
        })
    };
    let on_cancel = {
        let chosen = chosen.clone();
        Callback::from(move |()| chosen.set(None))
    };
    let known = accounts.data.clone();
    let editor = shown.map(|which| {
        let (key, start) = match which {
            Chosen::Persona(id) => (id.to_string(), everyone.iter().find(|persona| persona.id == id).cloned()),
            Chosen::New { number, .. } => (format!("new-{number}"), None),
        };
        let all = known.iter().flat_map(|all| all.iter()).filter(|view| !view.account.removed);
        let all: Vec<_> = all.map(|view| view.account.id).collect();
        let accounts = if all.len() == 1 && everyone.is_empty() { all } else { Vec::new() };
        let blank = PersonaText { color: free_color(&everyone), accounts, ..PersonaText::default() };
        html! {
            <fieldset class="whole" disabled={!may} key={key.clone()}><PersonaEditor {key} {start} {blank} personas={everyone.clone()} accounts={known.clone()} on_made={on_made} on_delete={delete} on_cancel={on_cancel} /></fieldset>
        }
    });
    let current = everyone.iter().find(|persona| Some(persona.id) == shown.and_then(Chosen::persona));
    let (persona, name) = (current.map(|persona| persona.id), current.map(|persona| persona.text.name.clone()));
    let key = persona.map(|id| id.to_string()).unwrap_or_default();
    let has_list = only.is_none() && shown.is_some();
    let body = view(&personas, html! { <Skeleton rows=4 /> }, |_| {
        let content = match (tab, current, editor) {
            _ if is_unassigned => {
                html! { <Empty icon={Icon::Personas} title={t.unassigned()} text={t.unassigned_text()} /> }
            }
            (Route::Shared, ..) => return html! { <shared::SharedTab /> },
            (Route::Audiences, ..) => html! { <Audiences {key} {persona} /> },
            (Route::Queues, ..) => html! { <Queues {key} {persona} /> },
            (Route::Facts, Some(current), _) => html! { <PersonaFacts {key} persona={current.id} /> },
            (Route::Brand, Some(current), _) => html! {
                <fieldset {key} class="whole" disabled={!may}><BrandTab persona={current.clone()} /></fieldset>
            },
            (Route::Personas, _, Some(editor)) => editor,
            _ if shown.is_some() => Html::default(),
            _ => {
                html! { <Empty icon={Icon::Personas} title={t.empty_title()} text={t.empty_text()}>{ add_button.clone() }</Empty> }
            }
        };
        html! {
            <div class={classes!("personas", has_list.then_some("with-list"))}>
                if has_list { <ul class="persona-list" aria-label={texts.frame.personas()}>{ for rows }{ for begun }</ul> }
                <div class="persona-tab">
                    <ContextProvider<PersonaScope> context={PersonaScope(persona)}>{ content }</ContextProvider<PersonaScope>>
                    if tab == Route::Brand && only.is_none() && may { <div class="card"><BrandRow /></div> }
                    if let Some(persona) = persona.filter(|_| may && (is_first_tab || tab == Route::Brand)) {
                        <RedrawQuestion key={persona.to_string()} {persona} at_once={tab == Route::Brand} />
                    }
                </div>
            </div>
        }
    });
    let title = name.filter(|_| only.is_some() && tab != Route::Shared).unwrap_or_else(|| section.to_owned());
    html! {
        <>
            <Bar {title}>if shown.is_some() { { add_button } }</Bar>
            <div class="personas-screen">{ body }</div>
        </>
    }
}

/// The colour that the fewest have, the first of equals.
fn free_color(personas: &[Persona]) -> PersonaColor {
    let used = |color: &PersonaColor| personas.iter().filter(|persona| persona.text.color == *color).count();
    PersonaColor::ALL.into_iter().min_by_key(used).unwrap_or_default()
}
