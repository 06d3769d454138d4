//! The name, logo and colour on guest pages, emails and reports.

use contract::ApiError;
use contract::library::{AddMedia, ReadMedia};
use contract::plans::{GetBrand, GetSubscription, SaveBrand};
use domain::Reject;
use domain::document::Body as _;
use domain::document::brand::Brand;
use domain::id::{MediaId, PersonaId};
use domain::plan::{Feature, Need, decide};
use web_sys::{File, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{call_for, use_query};
use crate::components::{Button, Field, FormDialog, Icon, Look, Notice, Picture, TextInput};
use crate::files;
use crate::frame::context::use_frame;
use crate::frame::team::use_team;
use crate::i18n::{Texts, problem};

#[component]
pub fn BrandRow() -> Html {
    let (texts, ..) = use_frame();
    let t = &texts.plan;
    let team = use_team();
    let brand = use_query(GetBrand {}).data;
    let open = use_state_eq(|| false);
    let show = use_callback(open.setter(), |on: bool, open| open.set(on));
    let may = team.as_ref().is_none_or(|team| team.role.may_manage_personas());
    html! {
        <div class="team-row">
            <p class="grow muted">{ if team.is_some() { t.brand_explained() } else { texts.personas.workspace_brand() } }</p>
            <Button id="edit-brand" disabled={!may} title={(!may).then(|| AttrValue::from(t.brand_read_only()))}
                onclick={show.reform(|_: MouseEvent| true)}>{ t.brand() }</Button>
            if let Some(start) = brand.filter(|_| *open) {
                <BrandForm start={(*start).clone()} fallback={team.map(|team| team.name).unwrap_or_default()} onclose={show.reform(|()| false)} />
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    start: Brand,
    /// The organisation's name.
    fallback: AttrValue,
    onclose: Callback<()>,
}

#[component]
fn BrandForm(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.plan;
    let name = use_state_eq(|| props.start.name.clone());
    let colour = use_state_eq(|| props.start.colour.clone());
    let logo = use_state_eq(|| props.start.logo);
    let (tried, preview, in_team) = (use_state_eq(|| false), use_node_ref(), use_team().is_some());
    let subscription = use_query(GetSubscription {}).data;
    let subscription = subscription.as_deref().and_then(Option::as_ref);
    let refusal = decide(subscription, clock.now, Need::Feature(Feature::Branding)).err();

    let brand = Brand { name: (*name).clone(), colour: (*colour).clone(), logo: *logo };
    let checked = brand.clone().checked();
    let error = |field: &str| {
        let wrong = checked.as_ref().err().filter(|wrong| *tried && wrong.field == field)?;
        Some(AttrValue::from(problem(wrong.problem, texts)))
    };
    let onsave = {
        let (checked, tried, onclose) = (checked.clone(), tried.setter(), props.onclose.clone());
        Callback::from(move |()| match checked.clone() {
            Ok(brand) => {
                let onclose = onclose.clone();
                toaster.run_then(SaveBrand { brand }, t.brand_saved(), move |saved| {
                    if saved.is_some() {
                        onclose.emit(());
                    }
                });
            }
            Err(_) => tried.set(true),
        })
    };
    let paint = brand.rgb().map(|_| (brand.colour.clone(), brand.ink()));
    use_effect_with(paint.clone(), {
        let preview = preview.clone();
        move |paint| {
            let (ground, ink) = paint.clone().unwrap_or_default();
            if let Some(element) = preview.cast() {
                crate::platform::set_property(&element, "background", &ground);
                crate::platform::set_property(&element, "color", ink);
            }
        }
    });
    let set_name = use_callback(name.setter(), |text: String, name| name.set(text));
    let set_colour = use_callback(colour.setter(), |text: String, colour| colour.set(text));
    let shown = if brand.name.trim().is_empty() { props.fallback.as_str() } else { brand.name.as_str() };
    html! {
        <FormDialog title={t.brand()} save_id="save-brand" changed={brand != props.start} {onsave} onclose={props.onclose.clone()}>
            if let Some(refusal) = refusal { <Notice>{ texts.error(&ApiError::from(Reject::from(refusal))) }</Notice> }
            <div ref={preview} class="brand-preview" role="img" aria-label={t.brand_preview()}>
                if let Some(media) = *logo { <Picture {media} alt="" /> }
                <bdi class="cut">{ if shown.is_empty() && logo.is_none() { t.brand_preview() } else { shown } }</bdi>
            </div>
            <Field id="brand-name" label={t.brand_name()} optional=true error={error("name")}>
                <TextInput id="brand-name" value={brand.name.clone()} placeholder={props.fallback.clone()} autofocus=true oninput={set_name} />
            </Field>
            <Field id="brand-colour" label={t.colour()} optional=true hint={t.colour_hint()} error={error("colour")}>
                <div class="row">
                    <TextInput id="brand-colour-picker" class="brand-swatch" kind="color" label={t.pick_colour()}
                        value={paint.map_or_else(|| "#ffffff".to_owned(), |(colour, _)| colour)} oninput={set_colour.clone()} />
                    <TextInput id="brand-colour" value={brand.colour.clone()} wrong={error("colour").is_some()} oninput={set_colour} />
                </div>
            </Field>
            <LogoField id="brand-logo" hint={if in_team { t.logo_hint() } else { texts.personas.logo_hint() }} is_set={logo.is_some()} onchange={logo.setter().to_callback()} />
        </FormDialog>
    }
}

#[derive(Properties, PartialEq)]
pub struct LogoProps {
    pub id: &'static str,
    pub hint: &'static str,
    pub is_set: bool,
    /// Who gets the file. Without a persona, it is shared.
    #[prop_or_default]
    pub persona: Option<PersonaId>,
    pub onchange: Callback<Option<MediaId>>,
}

#[component]
pub fn LogoField(props: &LogoProps) -> Html {
    let (texts, ..) = use_frame();
    let (t, id, persona) = (&texts.plan, props.id, props.persona);
    let (input, error) = (use_node_ref(), use_state_eq(|| None::<String>));
    let onchange = {
        let (set, error) = (props.onchange.clone(), error.setter());
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let Some(file) = files::files_of(input.files()).pop() else { return };
            input.set_value("");
            let (set, error) = (set.clone(), error.clone());
            spawn_local(async move {
                error.set(add_logo(file, persona, texts).await.map(|media| set.emit(Some(media))).err());
            });
        })
    };
    let pick = {
        let input = input.clone();
        Callback::from(move |_: MouseEvent| input.cast::<HtmlInputElement>().iter().for_each(|input| input.click()))
    };
    html! {
        <Field {id} label={t.logo()} optional=true hint={props.hint} error={(*error).clone().map(AttrValue::from)}>
            <div class="row">
                <input ref={input} type="file" class="hidden" id={format!("{id}-file")} accept="image/png,image/jpeg,image/webp"
                    tabindex="-1" aria-hidden="true" {onchange} />
                <Button {id} icon={Icon::Image} onclick={pick}>{ t.choose_logo() }</Button>
                if props.is_set { <Button look={Look::Quiet} onclick={props.onchange.reform(|_: MouseEvent| None)}>{ t.remove_logo() }</Button> }
            </div>
        </Field>
    }
}

/// Adds the file to the library.
async fn add_logo(file: File, persona: Option<PersonaId>, texts: &'static Texts) -> Result<MediaId, String> {
    let unfit = || texts.personas.logo_hint().to_owned();
    if file.size() > files::BYTES_MAX {
        return Err(unfit());
    }
    let data = files::read_whole(&file, Callback::noop()).await.ok_or_else(unfit)?;
    let said = |error: ApiError| texts.error(&error);
    let media =
        call_for(persona, ReadMedia { name: file.name(), data, keep_metadata: false }).await.map_err(said)?.media;
    if !Brand::fits(&media) {
        return Err(unfit());
    }
    let command = AddMedia { media: vec![media.id], folder: String::new() };
    call_for(persona, command).await.map_err(said)?;
    Ok(media.id)
}
