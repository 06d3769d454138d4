//! A persona's look, logo, colours and fonts. Each change is saved at once.

use contract::personas::{GetPersonaBrand, SavePersona, SavePersonaBrand};
use domain::document::Body as _;
use domain::document::brand::Brand;
use domain::document::persona_brand::PersonaBrand;
use domain::people::{Persona, PersonaText};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::fonts::FontFields;
use crate::backend::use_query;
use crate::components::{Button, Field, Icon, IconButton, Picture, Skeleton, Swatches, TextInput, view};
use crate::frame::context::use_frame;
use crate::frame::persona::use_one_business;
use crate::later::OnDemand;
use crate::platform::set_property;
use crate::screens::looks::PersonaLookPicker;
use crate::screens::plan::LogoField;

/// What each added colour starts as.
const STARTS: [&str; PersonaBrand::COLOURS_MAX] = ["#2b55d9", "#e8a33d", "#2f7d5b", "#b84a31", "#6b4fbb", "#444444"];

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub persona: Persona,
}

pub type BrandTab = OnDemand<LoadedBrandTab>;

#[component]
pub fn LoadedBrandTab(props: &Props) -> Html {
    let brand = use_query(GetPersonaBrand { persona: props.persona.id });
    view(&brand, html! { <Skeleton /> }, |brand| html! { <Form brand={brand.clone()} owner={props.persona.clone()} /> })
}

/// Tells personas apart, so one business doesn't need it.
#[component]
fn CalendarColour(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let is_one_business = use_one_business();
    let t = texts.personas;
    let Persona { id, text: stored, .. } = props.persona.clone();
    let value = stored.color;
    let onchange = Callback::from(move |color| {
        let text = PersonaText { color, ..stored.clone() };
        toaster.run(SavePersona { persona: Some(id), text, base: Some(stored.clone()) }, t.brand_saved());
    });
    html! { if !is_one_business { <Swatches label={t.calendar_colour()} {value} {onchange} /> } }
}

#[derive(Properties, PartialEq)]
struct BrandProps {
    brand: PersonaBrand,
    owner: Persona,
}

#[component]
fn Form(props: &BrandProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.personas;
    let (edited, is_wrong) = (use_state_eq(|| None::<PersonaBrand>), use_state_eq(|| false));
    let form = (*edited).clone().unwrap_or_else(|| props.brand.clone());
    let edit = edited.setter().to_callback();
    // once an edit is stored, the form follows the stored brand again, and so shows an undo
    let is_stored = edited.is_some() && form.clone().checked().is_ok_and(|form| form == props.brand);
    use_effect_with(is_stored, move |is_stored| {
        if *is_stored {
            edited.set(None);
        }
    });
    let save = {
        let (edit, is_wrong, stored) = (edit.clone(), is_wrong.setter(), props.brand.clone());
        Callback::from(move |next: PersonaBrand| {
            edit.emit(Some(next.clone()));
            let checked = next.checked().ok();
            is_wrong.set(checked.is_none());
            if let Some(brand) = checked.filter(|brand| *brand != stored) {
                toaster.run(SavePersonaBrand { brand, base: Some(stored.clone()) }, t.brand_saved());
            }
        })
    };
    // replaces, removes or appends one
    let with_colour = |place: usize| {
        let form = form.clone();
        move |colour: Option<String>| {
            let all = form.colours.iter().cloned();
            PersonaBrand {
                colours: all.clone().take(place).chain(colour).chain(all.skip(place + 1)).collect(),
                ..form.clone()
            }
        }
    };
    let colours = form.colours.iter().enumerate().map(|(place, colour)| {
        let (label, set) = (t.colour_number(place + 1), save.reform(with_colour(place)));
        let oninput = edit.reform(Some).reform(with_colour(place)).reform(Some);
        let onchange = set.reform(|event: Event| {
            let typed = event.target_unchecked_into::<HtmlInputElement>().value();
            Some(format!("#{}", typed.trim().trim_start_matches('#')))
        });
        html! {
            <div class="row persona-colour" {onchange}>
                <TextInput id={format!("persona-swatch-{place}")} class="brand-swatch" kind="color" label={format!("{}: {label}", texts.plan.pick_colour())} value={colour.clone()} oninput={oninput.clone()} />
                <TextInput id={format!("persona-colour-{place}")} class="mono" label={label.clone()} value={colour.clone()} {oninput} />
                <IconButton icon={Icon::Cross} label={format!("{}: {label}", texts.plan.remove_logo())} onclick={set.reform(|_: MouseEvent| None)} />
            </div>
        }
    });
    let count = form.colours.len();
    let add = STARTS
        .get(count)
        .map(|start| save.reform(with_colour(count)).reform(move |_: MouseEvent| Some((*start).to_owned())));
    let (for_logo, for_font) = (form.clone(), form.clone());
    html! {
        <div class="card stack persona-brand">
            <Preview brand={form.clone()} owner={props.owner.clone()} />
            if let Some(persona) = form.persona { <PersonaLookPicker {persona} /> }
            <LogoField id="persona-logo" hint={t.logo_hint()} persona={form.persona} is_set={form.logo.is_some()}
                onchange={save.reform(move |logo| PersonaBrand { logo, ..for_logo.clone() })} />
            <Field id="persona-colour-0" label={t.colours()} hint={t.colours_hint()} error={is_wrong.then(|| AttrValue::from(t.colour_wrong()))}>
                <div class="row wrap">
                    { for colours }
                    if let Some(onclick) = add { <Button id="add-colour" icon={Icon::Plus} {onclick}>{ t.add_colour() }</Button> }
                </div>
            </Field>
            <CalendarColour persona={props.owner.clone()} />
            if let Some(persona) = form.persona {
                <FontFields {persona} text={form.font.clone()} ontext={save.reform(move |font| PersonaBrand { font, ..for_font.clone() })} />
            }
        </div>
    }
}

#[component]
fn Preview(props: &BrandProps) -> Html {
    let (texts, ..) = use_frame();
    let node = use_node_ref();
    let painted = node.clone();
    use_effect_with(props.brand.clone().checked().ok(), move |brand| {
        let (Some(brand), Some(element)) = (brand, painted.cast()) else { return };
        let [main, accent] = [0, 1].map(|place| brand.colours.get(place).map_or("", String::as_str));
        let ink = if main.is_empty() { "" } else { Brand { colour: main.to_owned(), ..Brand::default() }.ink() };
        let font = if brand.font.is_empty() { String::new() } else { format!("\"{}\", var(--font)", brand.font) };
        for (name, value) in [("background", main), ("color", ink), ("--brand-accent", accent), ("font-family", &font)]
        {
            set_property(&element, name, value);
        }
    });
    html! {
        <div class="field">
            <div ref={node} class="brand-preview" role="img" aria-label={texts.plan.brand_preview()}>
                if let Some(media) = props.brand.logo { <Picture {media} alt="" /> }
                <bdi class="cut">{ props.owner.text.name.clone() }</bdi>
            </div>
            <p class="hint">{ texts.personas.brand_hint() }</p>
        </div>
    }
}
