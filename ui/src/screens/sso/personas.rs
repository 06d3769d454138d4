//! Mapping a provider's claims or SCIM groups to personas.

use contract::personas::{ListPersonas, PersonaView};
use domain::sso::PersonaMapping;
use domain::team::Personas;
use yew::prelude::*;

use super::form::{key_of, numbered};
use crate::backend::use_query;
use crate::components::{Button, Choices, Icon, IconButton, Select, TextInput};
use crate::frame::context::use_frame;
use crate::i18n::Texts;

pub fn persona_names(personas: &Personas, known: &[PersonaView], texts: &Texts) -> String {
    let name = |id| {
        let view = known.iter().find(|view| view.persona.id == id && !view.persona.deleted);
        view.map_or(texts.sso.deleted_persona(), |view| view.persona.text.name.as_str())
    };
    match personas {
        Personas::All => texts.team.all_personas().to_owned(),
        Personas::Only(these) if these.is_empty() => texts.sso.choose_persona().to_owned(),
        Personas::Only(_) => personas.listed().map(name).collect::<Vec<_>>().join(", "),
    }
}

/// One row for each persona of a mapping. Saving merges a group's rows again.
fn rows_of(mapping: &PersonaMapping) -> Vec<PersonaMapping> {
    let row = |id| PersonaMapping { value: mapping.value.clone(), personas: Personas::Only([id].into()) };
    let rows: Vec<PersonaMapping> = mapping.personas.listed().map(row).collect();
    if rows.is_empty() { vec![mapping.clone()] } else { rows }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Of the button that adds one.
    pub id: AttrValue,
    pub mappings: Vec<PersonaMapping>,
    pub value_label: AttrValue,
    pub hint: AttrValue,
    pub wrong: bool,
    pub onchange: Callback<Vec<PersonaMapping>>,
}

#[component]
pub fn PersonaMappings(props: &Props) -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.sso;
    let known = use_query(ListPersonas {}).data.unwrap_or_default();
    let mappings: Vec<PersonaMapping> = props.mappings.iter().flat_map(rows_of).collect();
    let replace = |at: usize| {
        let all = mappings.clone();
        props.onchange.reform(move |new: Option<PersonaMapping>| {
            all.iter().take(at).chain(&new).chain(all.iter().skip(at + 1)).cloned().collect()
        })
    };
    let add = replace(mappings.len())
        .reform(|_: MouseEvent| Some(PersonaMapping { value: String::new(), personas: Personas::NONE }));
    let rows = mappings.iter().enumerate().map(|(at, mapping)| {
        let (PersonaMapping { value, personas }, replace) = (mapping.clone(), replace(at));
        let each = known.iter().filter(|view| !view.persona.deleted).map(|view| Personas::Only([view.persona.id].into()));
        let mut choices: Vec<Personas> = each.chain([Personas::All]).collect();
        if !choices.contains(&personas) {
            choices.push(personas.clone());
        }
        let options = numbered(choices.iter().map(|choice| persona_names(choice, &known, texts)));
        let selected = key_of(&choices, &personas);
        let on_value = replace.reform(move |value: String| Some(PersonaMapping { value, personas: personas.clone() }));
        let on_persona = replace.reform(move |key: AttrValue| {
            let chosen = key.parse::<usize>().ok().and_then(|index| choices.get(index).cloned());
            Some(PersonaMapping { value: value.clone(), personas: chosen.unwrap_or(Personas::NONE) })
        });
        html! {
            <div class="row sso-mapping" key={format!("{at}/{}", mappings.len())}>
                <TextInput id={format!("persona-group-{at}")} label={props.value_label.clone()} placeholder={props.value_label.clone()} value={mapping.value.clone()} oninput={on_value} />
                <Select id={format!("persona-choice-{at}")} label={AttrValue::from(t.mapping_persona())} {options} value={selected} onchange={on_persona} />
                <IconButton icon={Icon::Trash} label={format!("{}: {}", t.remove(), mapping.value)} onclick={replace.reform(|_: MouseEvent| None)} />
            </div>
        }
    });
    html! {
        <Choices class="field" label={t.persona_mappings()}>
            <div class="stack sso-mappings">{ for rows }</div>
            if props.wrong { <p class="field-error" role="alert">{ t.bad_persona_mappings() }</p> }
            <div class="row sso-add-mapping"><p class="hint">{ props.hint.clone() }</p><Button id={props.id.clone()} icon={Icon::Plus} onclick={add}>{ t.add_persona_mapping() }</Button></div>
            <p class="hint">{ t.unmapped_hint() }</p>
        </Choices>
    }
}
