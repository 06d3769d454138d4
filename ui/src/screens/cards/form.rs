//! A slide's fields and photo, and the card's size and signature.

use std::rc::Rc;

use contract::image_cards::{CardTemplates, FieldKind, FieldView};
use contract::personas::ListPersonas;
use contract::posts::ImageSize;
use domain::id::{MediaId, PersonaId};
use domain::image_cards::{CardSize, Slide, Style};
use gloo_timers::callback::Timeout;
use ui_state::screens::cards::design::{Change, Design};
use yew::prelude::*;

use super::choices;
use crate::backend::use_query;
use crate::components::{Button, Field, Icon, IconButton, Picture, Select, Switch, TextArea, TextInput};
use crate::frame::persona::use_persona;
use crate::i18n::use_texts;
use crate::platform;
use crate::screens::looks::PhotoPicker;

fn field_id(field: &str) -> String {
    format!("card-field-{field}")
}

fn select<T: Copy + PartialEq + 'static>(
    (id, label): (&'static str, &'static str),
    all: &[T],
    chosen: T,
    name: impl Fn(T) -> String,
    onchange: Callback<T>,
) -> Html {
    let (options, value, onchange) = choices(all, chosen, name, onchange);
    html! { <Field {id} {label}><Select {id} {options} {value} {onchange} /></Field> }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub design: Design,
    pub templates: Rc<CardTemplates>,
    /// The required field that is empty.
    pub wrong: Option<String>,
    /// How often saving was refused. Each time, the wrong field gets the focus.
    pub refusals: u32,
    /// Nothing else says whose brand it is.
    pub choose_persona: bool,
    pub onchange: Callback<Change>,
}

#[component]
pub fn Form(Props { design, templates, wrong, refusals, choose_persona, onchange }: &Props) -> Html {
    let texts = use_texts();
    let t = texts.cards;
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let may_choose = use_persona().is_none() && *choose_persona && !personas.is_empty();
    let first = field_id(wrong.as_deref().unwrap_or("headline"));
    // after the dialog has opened, which moves the focus itself
    use_effect_with(*refusals, move |_| {
        let timer = Timeout::new(0, move || platform::focus_id(&first));
        move || drop(timer)
    });
    let slide = design.slide();
    let Some(template) = templates.built_in.iter().find(|template| template.id == slide.template) else {
        return html! { <div class="designer-form" /> };
    };
    let field = |field: &FieldView| {
        let (id, key) = (AttrValue::from(field_id(&field.id)), field.id.clone());
        let value = slide.fields.get(&field.id).cloned().unwrap_or_default();
        let placeholder = if field.required { t.example(&field.id) } else { "" };
        let oninput = onchange.reform(move |text: String| Change::Field(key.clone(), text));
        let wrong = wrong.as_ref() == Some(&field.id);
        let rows: u32 = if field.kind == FieldKind::List { 5 } else { 2 };
        html! {
            <Field key={field.id.clone()} id={id.clone()} label={t.field(&template.id, &field.id).to_owned()} optional={!field.required}
                error={wrong.then(|| AttrValue::from(t.required()))}>
                if field.kind == FieldKind::Line {
                    <TextInput {id} {value} {placeholder} {oninput} {wrong} maxlength={u32::try_from(Slide::TEXT_MAX).ok()} />
                } else {
                    <TextArea {id} {value} {placeholder} {oninput} {wrong} {rows} />
                }
            </Field>
        }
    };
    // each photo, and the next free place
    let places = slide.photos_max().min(slide.photos().count() + 1);
    let photo_field = |place: usize| {
        let label = if slide.photos_max() > 1 { t.photo_number(place + 1) } else { t.photo().to_owned() };
        html! { <PhotoField key={place} persona={design.persona} {place} {label} photo={slide.photos().nth(place)} onchange={onchange.clone()} /> }
    };
    let (style, set_style) = (design.style, onchange.reform(Change::Style));
    let sizes: Vec<Option<CardSize>> = std::iter::once(None).chain(CardSize::ALL.map(Some)).collect();
    let size_name = |size: Option<CardSize>| size.map_or(t.size_auto(), |size| t.size_name(size)).to_owned();
    let ids: Vec<Option<PersonaId>> =
        std::iter::once(None).chain(personas.iter().map(|one| Some(one.persona.id))).collect();
    let persona_name = |id: Option<PersonaId>| {
        let found = personas.iter().find(|one| Some(one.persona.id) == id);
        found.map_or(t.no_persona().to_owned(), |one| one.persona.text.name.clone())
    };
    html! {
        <div class="stack designer-form">
            if may_choose { { select(("card-persona", t.brand()), &ids, design.persona, persona_name, onchange.reform(Change::Persona)) } }
            <>{ for template.fields.iter().map(field) }</>
            <>{ for (0..places).map(photo_field) }</>
            <div class="designer-look">
                { select(("card-size", t.size()), &sizes, design.size, size_name, onchange.reform(Change::Size)) }
                <Switch id="card-logo" label={t.show_logo()} on={!style.hide_logo} onchange={set_style.reform(move |on: bool| Style { hide_logo: !on, ..style })} />
                <Switch id="card-name" label={t.show_name()} on={!style.hide_name} onchange={set_style.reform(move |on: bool| Style { hide_name: !on, ..style })} />
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct PhotoProps {
    persona: Option<PersonaId>,
    place: usize,
    label: String,
    photo: Option<MediaId>,
    onchange: Callback<Change>,
}

#[component]
fn PhotoField(props: &PhotoProps) -> Html {
    let texts = use_texts();
    let t = texts.cards;
    let picking = use_state_eq(|| false);
    let set_picking = picking.setter().to_callback();
    let place = props.place;
    let id = AttrValue::from(if place == 0 { "card-photo".to_owned() } else { format!("card-photo-{place}") });
    let set_photo = props
        .onchange
        .reform(move |photo| if place == 0 { Change::Photo(photo) } else { Change::MorePhoto(place, photo) });
    let onpick = {
        let set_picking = set_picking.clone();
        let set_photo = set_photo.clone();
        Callback::from(move |photo: Option<MediaId>| {
            set_picking.emit(false);
            set_photo.emit(photo);
        })
    };
    let has_photo = props.photo.is_some();
    let label = if has_photo { texts.looks.change_photo() } else { texts.looks.choose_photo() };
    html! {
        <Field id={id.clone()} label={props.label.clone()} optional=true>
            <div class="row wrap designer-photo">
                if let Some(media) = props.photo { <Picture {media} alt="" size={ImageSize::Thumb} /> }
                <Button id={id.clone()} onclick={set_picking.reform(|_: MouseEvent| true)}>{ label }</Button>
                if has_photo {
                    <IconButton icon={Icon::Cross} label={t.remove_photo()} onclick={set_photo.reform(|_: MouseEvent| None)} />
                }
            </div>
            if *picking { <PhotoPicker persona={props.persona} may_remove={has_photo} {onpick} onclose={set_picking.reform(|()| false)} /> }
        </Field>
    }
}
