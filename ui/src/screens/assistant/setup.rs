//! One step to a model, shown where a request needs one.

use std::rc::Rc;

use contract::Code;
use contract::model_setup::{ConnectProvider, GetModelOptions, ModelDownload, RunningModel, provider_of_key};
use contract::models::{Assistant, ChangeAssistant, ChooseModel, GetAssistant, InstallModel, ModelView};
use contract::vault::Secret;
use gloo_events::EventListener;
use yew::prelude::*;

use super::job;
use super::local::{Installing, gigabytes};
use super::suggestion::failure;
use crate::backend::{use_action, use_query};
use crate::components::{Button, Glyph, Icon, Look, Notice, Select, Skeleton, TextInput};
use crate::frame::context::use_frame;
use crate::frame::persona::use_persona;
use crate::platform;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Emitted as soon as there is a model, and at once if there already is one.
    #[prop_or_default]
    pub onready: Callback<()>,
    /// The request is about an image.
    #[prop_or_default]
    pub vision: bool,
    /// It is for planning a week, which takes a large model. So it has no heading, the key comes first, and the small
    /// download is offered only if nothing else is allowed.
    #[prop_or_default]
    pub for_week: bool,
    /// Only local models are allowed, whichever persona is chosen.
    #[prop_or_default]
    pub local_only: bool,
    /// This model can't do what was asked, so it doesn't count.
    #[prop_or_default]
    pub unfit: Option<ModelView>,
    /// Shown once there is a model.
    #[prop_or_default]
    pub children: Html,
}

/// Keep this mounted while a request waits, and run the request in `onready`.
#[component]
pub fn ModelSetup(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let query = use_query(GetAssistant {});
    let onready = props.onready.clone();
    let is_ready = query.data.as_ref().is_some_and(|it| it.model.is_some() && it.model != props.unfit);
    use_effect_with(is_ready, move |is_ready| {
        if *is_ready {
            onready.emit(());
        }
    });
    match query.data {
        None => query.error.map(|error| failure(&error, texts)).unwrap_or_default(),
        Some(_) if is_ready => props.children.clone(),
        Some(assistant) if assistant.off_in_sample => {
            let t = texts.assistant;
            let onclick = move |_: MouseEvent| {
                toaster.run(ChangeAssistant { in_sample: Some(true), ..ChangeAssistant::default() }, t.on_in_sample());
            };
            let actions = html! { <Button id="try-assistant" {onclick}>{ t.try_in_sample() }</Button> };
            html! { <Notice {actions}>{ t.sample() }</Notice> }
        }
        Some(assistant) => html! {
            <div id="model-setup" class="model-setup" role="group" aria-label={texts.model_setup.title()}>
                if !props.for_week {
                    <div><p class="label">{ texts.model_setup.title() }</p>if props.unfit.is_none() { <p class="hint">{ texts.model_setup.lead() }</p> }</div>
                }
                <ModelChoices {assistant} vision={props.vision} for_week={props.for_week} local_only={props.local_only} />
            </div>
        },
    }
}

#[derive(Properties, PartialEq)]
pub struct ChoicesProps {
    pub assistant: Rc<Assistant>,
    #[prop_or_default]
    pub vision: bool,
    /// As in [`Props`], like `local_only`.
    #[prop_or_default]
    pub for_week: bool,
    #[prop_or_default]
    pub local_only: bool,
}

/// The three ways to a model.
#[component]
pub fn ModelChoices(props: &ChoicesProps) -> Html {
    let assistant = &props.assistant;
    let options = use_query(GetModelOptions { vision: props.vision });
    let search = options.retry.clone();
    let is_cached = options.data.is_some();
    // the user may have started Ollama since the last search, or left the window to do so
    use_effect_with(props.vision, move |_| {
        if is_cached {
            search.emit(());
        }
        let listener = platform::window().map(|window| EventListener::new(&window, "focus", move |_| search.emit(())));
        move || drop(listener)
    });
    let node = use_node_ref();
    use_effect_with((options.data.is_some(), node.clone()), |(_, node)| {
        if let Some(ways) = node.cast() {
            platform::scroll_near(&ways);
        }
    });
    let persona = use_persona();
    let is_local_only = props.local_only
        || assistant.local_only
        || persona.is_some_and(|id| assistant.local_only_personas.contains(&id));
    if options.data.is_none() && options.error.is_none() {
        return html! { <Skeleton rows=2 /> };
    }
    let (running, download) = options.data.map(|all| (all.running.clone(), all.download.clone())).unwrap_or_default();
    let is_chosen = |url: &str, name: &str| assistant.model.as_ref().is_some_and(|it| it.url == url && it.name == name);
    let running = running.filter(|running| !is_chosen(&running.url, &running.model));
    let download = download.filter(|download| !is_chosen("", &download.model.name));
    let is_first = running.is_none();
    let download = download.filter(|download| (download.can_run || is_first) && (is_local_only || !props.for_week));
    let key = html! { if !is_local_only { <Key assistant={assistant.clone()} /> } };
    let (first, last) = if props.for_week { (key, Html::default()) } else { (Html::default(), key) };
    html! {
        <div class="model-ways" ref={node}>
            { first }
            if let Some(running) = running { <Running {running} /> }
            if let Some(download) = download { <Download {download} {is_first} installing={assistant.installing} /> }
            { last }
        </div>
    }
}

fn way(icon: Icon, title: &str, body: Html) -> Html {
    html! {
        <div class="model-way">
            <p class="row label"><Glyph {icon} /><bdi>{ title }</bdi></p>
            { body }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct RunningProps {
    running: RunningModel,
}

#[component]
fn Running(props: &RunningProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, action) = (texts.model_setup, use_action());
    let RunningModel { server, url, model } = &props.running;
    let onclick = {
        let (action, command) =
            (action.clone(), ChooseModel { url: url.clone(), model: model.clone(), ..ChooseModel::default() });
        move |_: MouseEvent| {
            let toaster = toaster.clone();
            action.run(command.clone(), move |model| toaster.say(texts.assistant.chosen(&model.name)));
        }
    };
    // llama-server lists a model by its path
    let name = model.rsplit(['/', '\\']).next().unwrap_or_default().trim_end_matches(".gguf");
    let body = html! {
        <>
            <p class="hint">{ t.running_hint(name, server) }</p>
            if let Some(error) = action.error() { { failure(error, texts) } }
            <Button id="use-running-model" look={Look::Go} busy={action.is_busy()} {onclick}>{ t.use_running() }</Button>
        </>
    };
    way(Icon::Bolt, t.running(), body)
}

#[derive(Properties, PartialEq)]
struct DownloadProps {
    download: ModelDownload,
    installing: bool,
    /// No model is running, so this is the way to recommend.
    is_first: bool,
}

#[component]
fn Download(props: &DownloadProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, action) = (texts.model_setup, use_action());
    let ModelDownload { model, fits_memory, ollama, can_run } = &props.download;
    let onclick = {
        let command = InstallModel { model: model.id.clone(), ollama: ollama.clone(), ..InstallModel::default() };
        let action = action.clone();
        move |_: MouseEvent| {
            let toaster = toaster.clone();
            action.run(command.clone(), move |model| toaster.say(texts.assistant.chosen(&model.name)));
        }
    };
    let label = match (model.installed, model.downloaded_bytes) {
        (true, _) => t.use_running().to_owned(),
        (false, 0) => t.download_size(&gigabytes(model.bytes, texts)),
        (false, done) => t.resume(&gigabytes(model.bytes.saturating_sub(done), texts)),
    };
    let look = if props.is_first && *fits_memory { Look::Go } else { Look::Plain };
    let body = html! {
        <>
            <p class="hint">{ t.download_hint(&model.name) }</p>
            if !*fits_memory { <p class="hint warn">{ t.little_memory() }</p> }
            if let Some(error) = action.error().filter(|error| error.code != Code::Stopped) { { failure(error, texts) } }
            if props.installing {
                <Installing />
            } else if *can_run {
                <Button id="download-model" {look} busy={action.is_busy()} {onclick}>{ label }</Button>
            } else {
                <p class="hint warn">{ t.no_runtime() }</p>
            }
        </>
    };
    way(Icon::Download, t.download(), body)
}

#[derive(Properties, PartialEq)]
struct KeyProps {
    assistant: Rc<Assistant>,
}

#[component]
fn Key(props: &KeyProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, action) = (texts.model_setup, use_action());
    let (key, picked) = (use_state_eq(String::new), use_state_eq(AttrValue::default));
    let job = *use_state(job::fresh_number);
    let presets = &props.assistant.presets;
    let (has_key, issuer) = (!key.trim().is_empty(), provider_of_key(&key));
    let provider = presets.iter().find(|preset| has_key && preset.name == issuer.unwrap_or(picked.as_str()));
    let connect = {
        let command = provider.map(|preset| ConnectProvider {
            key: Some(Secret((*key).clone())),
            url: preset.url.clone(),
            job: Some(job),
        });
        let action = action.clone();
        Callback::from(move |()| {
            let (Some(command), toaster) = (command.clone(), toaster.clone()) else { return };
            action.run(command, move |model| toaster.say(texts.assistant.chosen(&model.name)));
        })
    };
    let oninput = {
        let (key, picked) = (key.setter(), picked.setter());
        Callback::from(move |typed: String| {
            key.set(typed);
            // the provider of one key says nothing about the next
            picked.set(AttrValue::default());
        })
    };
    let names = presets.iter().map(|preset| (AttrValue::from(preset.name.clone()), preset.name.clone().into()));
    let options: Vec<(AttrValue, AttrValue)> =
        std::iter::once((AttrValue::default(), t.choose_provider().into())).chain(names).collect();
    let body = html! {
        <>
            <p class="hint" aria-live="polite">{ provider.map_or_else(|| t.key_hint().to_owned(), |preset| t.leaves(&preset.name)) }</p>
            <TextInput id="model-key" kind="password" label={texts.assistant.key()} placeholder={texts.assistant.key()}
                value={(*key).clone()} {oninput} onenter={connect.clone()} readonly={action.is_busy()} />
            if has_key && issuer.is_none() {
                <Select id="model-key-provider" label={t.choose_provider()} {options} value={(*picked).clone()} onchange={picked.setter().to_callback()} />
            }
            if let Some(error) = action.error().filter(|error| error.code != Code::Stopped) { { failure(error, texts) } }
            if let Some(preset) = provider {
                <div class="row">
                    <Button id="use-model-key" look={Look::Go} busy={action.is_busy()} onclick={connect.reform(|_: MouseEvent| ())}>{ t.use_provider(&preset.name) }</Button>
                    if action.is_busy() { <Button look={Look::Quiet} onclick={move |_: MouseEvent| job::cancel(job)}>{ texts.frame.cancel() }</Button> }
                </div>
            }
        </>
    };
    way(Icon::Key, t.key(), body)
}
