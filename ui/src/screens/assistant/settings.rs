//! Settings, "AI": the chosen model, its test and the monthly limit.

use std::rc::Rc;

use contract::ApiError;
use contract::models::{Assistant, ChangeAssistant, ForgetModel, GetAssistant, ModelTested, ModelView};
use yew::prelude::*;

use super::local::Advanced;
use super::privacy::Privacy;
use super::rating::{RunningTest, test_result};
use super::setup::{ModelChoices, ModelSetup};
use super::suggestion::destination;
use super::text_models::TextModels;
use crate::backend::use_query;
use crate::components::{Button, Field, Look, Notice, Skeleton, TextInput, view};
use crate::frame::context::{use_frame, use_program};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub assistant: Rc<Assistant>,
}

#[component]
pub fn AiSettings() -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.assistant;
    let query = use_query(GetAssistant {});
    let is_sample = use_program().sample;
    let stop = Callback::from(move |_: MouseEvent| {
        toaster.run(ChangeAssistant { in_sample: Some(false), ..ChangeAssistant::default() }, t.turned_off())
    });
    view(&query, html! { <div class="setting"><Skeleton /></div> }, |assistant| {
        let assistant = Rc::new(assistant.clone());
        html! {
            <>
                if assistant.off_in_sample {
                    <div class="setting"><ModelSetup /></div>
                } else {
                    if is_sample {
                        <div class="setting">
                            <Notice actions={html! { <Button onclick={stop.clone()}>{ t.stop_in_sample() }</Button> }}>{ t.shared_with_sample() }</Notice>
                        </div>
                    }
                    if let Some(model) = assistant.model.clone() {
                        <Chosen key={format!("{} {}", model.url, model.name)} model={model.clone()} assistant={assistant.clone()} />
                    } else {
                        <div class="setting"><ModelSetup /></div>
                    }
                    <TextModels assistant={assistant.clone()} />
                    <crate::screens::video_editor::SpeechSettings />
                    <Limit assistant={assistant.clone()} />
                }
                <Privacy assistant={assistant.clone()} />
                if !assistant.off_in_sample { <Advanced assistant={assistant.clone()} /> }
            </>
        }
    })
}

#[derive(Properties, PartialEq)]
struct ChosenProps {
    model: ModelView,
    assistant: Rc<Assistant>,
}

#[component]
fn Chosen(props: &ChosenProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.assistant;
    // in the sample, nobody expects "Turn off" to delete their real key
    let can_forget = !use_program().sample;
    let testing = use_state_eq(|| false);
    let tested = use_state(|| None::<Result<ModelTested, ApiError>>);
    let toggle = {
        let (testing, tested) = (testing.clone(), tested.setter());
        move |_: MouseEvent| {
            tested.set(None);
            testing.set(!*testing);
        }
    };
    let ondone = {
        let (testing, tested) = (testing.setter(), tested.setter());
        Callback::from(move |result| {
            tested.set(Some(result));
            testing.set(false);
        })
    };
    let changing = use_state_eq(|| false);
    let change = {
        let changing = changing.clone();
        move |_: MouseEvent| changing.set(!*changing)
    };
    let forget = move |_: MouseEvent| toaster.run(ForgetModel {}, t.turned_off());
    html! {
        <div class="setting stack">
            <div class="row wrap">
                <div class="grow"><p class="label assistant-name"><bdi>{ &props.model.name }</bdi></p><p class="hint">{ destination(&props.model, texts) }</p></div>
                <Button id="test-model" onclick={toggle}>{ if *testing { t.stop() } else { t.test() } }</Button>
                <Button id="change-model" onclick={change}>{ if *changing { texts.frame.cancel() } else { texts.model_setup.change() } }</Button>
                if can_forget { <Button id="forget-model" look={Look::Quiet} onclick={forget}>{ t.turn_off() }</Button> }
            </div>
            if *changing { <ModelChoices assistant={props.assistant.clone()} /> }
            if *testing { <RunningTest {ondone} /> }
            if let Some(result) = &*tested { { test_result(result, texts) } }
        </div>
    }
}

#[component]
fn Limit(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.assistant;
    let Assistant { tokens_used, monthly_tokens, .. } = *props.assistant;
    let typed = use_state_eq(|| monthly_tokens.to_string());
    let limit = typed.replace([',', '.', ' '], "").parse::<u64>().ok();
    let save = Callback::from(move |()| {
        if limit.is_some_and(|limit| limit != monthly_tokens) {
            toaster.run(ChangeAssistant { monthly_tokens: limit, ..ChangeAssistant::default() }, t.saved());
        }
    });
    let (error, used) = (limit.is_none().then(|| AttrValue::from(t.limit_invalid())), t.used(tokens_used));
    let oninput = {
        let typed = typed.setter();
        Callback::from(move |text| typed.set(text))
    };
    html! {
        <div class="setting stack">
            <Field id="token-limit" label={t.limit()} hint={t.limit_hint()} {error}>
                <div class="row" onfocusout={save.reform(|_: FocusEvent| ())}>
                    <TextInput id="token-limit" class="assistant-limit" value={(*typed).clone()} {oninput} onenter={save.clone()} wrong={limit.is_none()} />
                    <span class="sm muted num grow assistant-used">{ used.clone() }</span>
                    if monthly_tokens > 0 { <progress max={monthly_tokens.to_string()} value={tokens_used.to_string()} aria-label={used} /> }
                </div>
            </Field>
        </div>
    }
}
