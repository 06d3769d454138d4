//! Adding a web page.

use contract::facts::ImportFact;
use domain::document::Problem;
use domain::id::PersonaId;
use yew::prelude::*;

use crate::backend::{call, use_action};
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
    let (url, action, error) = (use_state_eq(String::new), use_action(), use_state_eq(|| None::<AttrValue>));
    let oninput = use_callback(url.setter(), |typed: String, url| url.set(typed));
    let onsave = {
        let (persona, url, action, error, onclose) =
            (props.persona, url.clone(), action.clone(), error.setter(), props.onclose.clone());
        Callback::from(move |()| {
            let is_empty = url.trim().is_empty();
            error.set(is_empty.then(|| problem(Problem::Empty, texts).into()));
            if is_empty || action.is_busy() {
                return;
            }
            let (url, error, onclose, toaster) = ((*url).clone(), error.clone(), onclose.clone(), toaster.clone());
            action.spawn(async move {
                match load(persona, url, &toaster).await {
                    Ok(()) => onclose.emit(()),
                    Err(reason) => error.set(Some(reason.into())),
                }
            });
        })
    };
    html! {
        <FormDialog title={t.add_page()} save_id="save-fact-page" changed={action.is_busy()} onsave={onsave.clone()} onclose={props.onclose.clone()}>
            <Field id="fact-url" label={t.url_label()} hint={if action.is_busy() { t.loading() } else { t.url_hint() }} error={(*error).clone()}>
                <TextInput id="fact-url" value={(*url).clone()} {oninput} onenter={onsave} autofocus=true readonly={action.is_busy()} wrong={error.is_some()} />
            </Field>
        </FormDialog>
    }
}
