//! A brand's two fonts, chosen from the installed ones or read from a website.

use contract::personas::{GetHeadlineFont, ListFonts, SaveHeadlineFont};
use contract::website::{FindWebsiteFonts, WebsiteFonts};
use domain::document::headline_font::HeadlineFont;
use domain::id::PersonaId;
use yew::prelude::*;

use crate::backend::{use_action, use_query};
use crate::components::{Button, Field, Select, TextInput};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    /// The text font, which is saved with the rest of the brand.
    pub text: String,
    pub ontext: Callback<String>,
}

#[component]
pub fn FontFields(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, persona) = (texts.personas, props.persona);
    let installed = use_query(ListFonts {}).data;
    let headline = use_query(GetHeadlineFont { persona }).data.unwrap_or_default();
    let (url, has_none, reading) = (use_state_eq(String::new), use_state_eq(|| false), use_action());
    let onheadline =
        Callback::from(move |family: String| toaster.run(SaveHeadlineFont { persona, family }, t.brand_saved()));
    let field = |[id, label, default]: [&'static str; 3],
                 value: &str,
                 bundled: Option<&str>,
                 save: &Callback<String>| {
        let mut names: Vec<&str> = installed.iter().flat_map(|all| all.iter()).map(String::as_str).collect();
        if let Some(name) = bundled.filter(|name| !names.contains(name)) {
            names.insert(0, name);
        }
        let missing = Some(value).filter(|value| !value.is_empty() && !names.contains(value));
        let named = missing.into_iter().chain(names).map(|name| (name.to_owned().into(), name.to_owned().into()));
        let options: Vec<(AttrValue, AttrValue)> =
            [(AttrValue::default(), default.into())].into_iter().chain(named).collect();
        let hint = if missing.is_some() && installed.is_some() { t.font_missing() } else { "" };
        html! {
            <Field {id} {label} {hint}>
                <Select {id} {options} value={value.to_owned()} onchange={save.reform(|font: AttrValue| font.to_string())} />
            </Field>
        }
    };
    let error = reading.error().map(|error| AttrValue::from(texts.error(error)));
    let (error, busy) = (error.or(has_none.then(|| t.no_website_fonts().into())), reading.is_busy());
    let read = {
        let (url, saves) = ((*url).clone(), [onheadline.clone(), props.ontext.clone()]);
        Callback::from(move |()| {
            let (saves, has_none) = (saves.clone(), has_none.setter());
            reading.run(FindWebsiteFonts { url: url.clone() }, move |fonts: WebsiteFonts| {
                has_none.set(fonts.headline.is_empty() && fonts.text.is_empty());
                for (save, family) in
                    saves.iter().zip([fonts.headline, fonts.text]).filter(|(_, name)| !name.is_empty())
                {
                    save.emit(family);
                }
            });
        })
    };
    html! {
        <>
            <div class="persona-fonts">
                { field(["persona-headline-font", t.headline_font(), t.same_font()], &headline, Some(HeadlineFont::BUNDLED), &onheadline) }
                { field(["persona-font", t.font(), t.default_font()], &props.text, None, &props.ontext) }
                <p class="hint">{ t.font_hint() }</p>
            </div>
            <Field id="persona-font-site" label={t.website_fonts()} {error}>
                <div class="row">
                    <TextInput id="persona-font-site" placeholder={texts.website.url_example()} value={(*url).clone()} oninput={url.setter().to_callback()} onenter={read.clone()} />
                    <Button id="read-fonts" {busy} onclick={read.reform(|_: MouseEvent| ())}>{ t.use_website_fonts() }</Button>
                </div>
            </Field>
        </>
    }
}
