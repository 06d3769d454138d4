//! Adding a web page.

use contract::facts::ImportFact;
use domain::document::Problem;
use domain::id::PersonaId;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::call;
use crate::components::{Field, FormDialog, TextInput};
use crate::frame::context::{Toaster, use_frame};
use crate::i18n::problem;

/// Adds the page or reads it again. The error is a text for the user.
pub async fn load(persona: PersonaId, url: String, toaster: &Toaster) -> Result<(), String> {
    let saved = call(ImportFact { persona, name: String::new(), data: String::new(), url }).await;
    let saved = saved.map_err(|error| [toaster.texts.error(&error), error.detail.unwrap_or_default()].join(" "))?;
    toaster.done(toaster.texts.facts.outcome(&saved), &saved);
    Ok(())
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub onclose: Callback<()>,
}

#[component]
pub fn PageForm(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.facts;
    let (url, busy, error) = (use_state_eq(String::new), use_state_eq(|| false), use_state_eq(|| None::<AttrValue>));
    let oninput = use_callback(url.setter(), |typed: String, url| url.set(typed));
    let onsave = {
        let (persona, url, busy, error, onclose) =
            (props.persona, url.clone(), busy.clone(), error.setter(), props.onclose.clone());
        Callback::from(move |()| {
            let is_empty = url.trim().is_empty();
            error.set(is_empty.then(|| problem(Problem::Empty, texts).into()));
            if is_empty || *busy {
                return;
            }
            busy.set(true);
            let (url, busy, error, onclose, toaster) =
                ((*url).clone(), busy.clone(), error.clone(), onclose.clone(), toaster.clone());
            spawn_local(async move {
                match load(persona, url, &toaster).await {
                    Ok(()) => onclose.emit(()),
                    Err(reason) => error.set(Some(reason.into())),
                }
                busy.set(false);
            });
        })
    };
    html! {
        <FormDialog title={t.add_page()} save_id="save-fact-page" changed={*busy} onsave={onsave.clone()} onclose={props.onclose.clone()}>
            <Field id="fact-url" label={t.url_label()} hint={if *busy { t.loading() } else { t.url_hint() }} error={(*error).clone()}>
                <TextInput id="fact-url" value={(*url).clone()} {oninput} onenter={onsave} autofocus=true readonly={*busy} wrong={error.is_some()} />
            </Field>
        </FormDialog>
    }
}
