//! The dialog that chooses a certain model at any OpenAI-compatible endpoint.

use std::rc::Rc;

use contract::ApiError;
use contract::models::{Assistant, ChooseModel, ListModels, ModelFault};
use contract::vault::Secret;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::job;
use super::suggestion::failure;
use crate::backend::call;
use crate::components::{Button, Field, FormDialog, Select, TextInput};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub assistant: Rc<Assistant>,
    pub onclose: Callback<()>,
}

#[component]
pub fn ProviderDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.assistant;
    let current = props.assistant.model.as_ref().filter(|model| !model.url.is_empty());
    let url = use_state_eq(|| current.map(|model| model.url.clone()).unwrap_or_default());
    let model = use_state_eq(|| current.map(|model| model.name.clone()).unwrap_or_default());
    let key = use_state_eq(String::new);
    let offered = use_state_eq(Vec::<String>::new);
    let loading = use_state_eq(|| false);
    let error = use_state_eq(|| None::<ApiError>);
    let saving = use_state_eq(|| false);
    let test_failed = use_state_eq(|| false);
    let job = *use_state(job::fresh_number);
    // closing the dialog ends its test, and nothing is saved
    use_effect_with((), move |()| move || job::cancel(job));
    let typing = |state: &UseStateHandle<String>| {
        let state = state.setter();
        Callback::from(move |text| state.set(text))
    };
    let secret = Some(Secret((*key).clone()));
    let load = {
        let command = ListModels { url: (*url).clone(), key: secret.clone() };
        let (offered, loading, error) = (offered.setter(), loading.setter(), error.setter());
        let model = model.clone();
        move |_: MouseEvent| {
            let model = model.clone();
            let (command, offered, loading, error) = (command.clone(), offered.clone(), loading.clone(), error.clone());
            loading.set(true);
            spawn_local(async move {
                let listed = call(command).await;
                error.set(listed.as_ref().err().cloned());
                let mut names: Vec<String> =
                    listed.unwrap_or_default().models.into_iter().map(|model| model.name).collect();
                // Gemini lists its models with a prefix
                let same =
                    names.iter().find(|name| **name == *model || name.strip_prefix("models/") == Some(model.as_str()));
                match same.or(names.first().filter(|_| model.is_empty())).cloned() {
                    Some(name) => model.set(name),
                    // an alias may work without being listed
                    None if !names.is_empty() => names.push((*model).clone()),
                    None => {}
                }
                offered.set(names);
                loading.set(false);
            });
        }
    };
    let save = {
        let command = ChooseModel {
            url: (*url).clone(),
            model: (*model).clone(),
            key: secret,
            job: Some(job),
            ..ChooseModel::default()
        };
        let (error, onclose, saving, test_failed) =
            (error.setter(), props.onclose.clone(), saving.clone(), test_failed.setter());
        Callback::from(move |test: bool| {
            if *saving {
                return;
            }
            let (error, onclose, toaster) = (error.clone(), onclose.clone(), toaster.clone());
            let (command, saving, test_failed) =
                (ChooseModel { test, ..command.clone() }, saving.setter(), test_failed.clone());
            saving.set(true);
            error.set(None);
            spawn_local(async move {
                let saved = call(command).await;
                saving.set(false);
                let fault = saved.as_ref().err().and_then(|error| error.model);
                test_failed.set(!matches!(fault, None | Some(ModelFault::BadUrl | ModelFault::SampleVault)));
                match saved {
                    Ok(chosen) => {
                        toaster.say(t.chosen(&chosen.name));
                        onclose.emit(());
                    }
                    Err(refused) => error.set(Some(refused)),
                }
            });
        })
    };
    let names = offered.iter().map(|name| (name.clone().into(), name.clone().into()));
    let names: Vec<(AttrValue, AttrValue)> =
        std::iter::once(("".into(), t.choose_model().into())).chain(names).collect();
    let key_hint =
        if current.is_some_and(|model| model.has_key && model.url == *url) { t.key_kept() } else { t.key_hint() };
    let onsave = save.reform(|()| true);
    html! {
        <FormDialog title={t.provider()} save_id="save-provider" changed={!key.is_empty()} {onsave} onclose={props.onclose.clone()}>
            <Field id="provider-url" label={t.url()}>
                <TextInput id="provider-url" value={(*url).clone()} oninput={typing(&url)} placeholder="https://api.example.com/v1" />
            </Field>
            <Field id="provider-key" label={t.key()} hint={key_hint}>
                <TextInput id="provider-key" kind="password" value={(*key).clone()} oninput={typing(&key)} />
            </Field>
            <Field id="provider-model" label={t.model()} hint={t.tested_on_save()}>
                <div class="row">
                    if offered.is_empty() {
                        <TextInput id="provider-model" class="grow" value={(*model).clone()} oninput={typing(&model)} />
                    } else {
                        <Select id="provider-model" options={names} value={(*model).clone()} onchange={typing(&model).reform(|name: AttrValue| name.to_string())} />
                    }
                    <Button id="load-models" busy={*loading} disabled={url.trim().is_empty()} onclick={load}>{ t.load_models() }</Button>
                </div>
            </Field>
            <p class="hint">{ t.what_is_sent() }</p>
            if *saving { <p class="sm" role="status">{ t.testing() }</p> }
            if let Some(error) = &*error {
                { failure(error, texts) }
                if *test_failed { <div><Button id="save-untested" onclick={save.reform(|_: MouseEvent| false)}>{ t.save_untested() }</Button></div> }
            }
        </FormDialog>
    }
}
