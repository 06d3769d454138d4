//! The ways to a model that need no sign-in: one on this computer, or an API key.

use std::rc::Rc;

use contract::Code;
use contract::model_setup::{ConnectProvider, GetModelOptions, ModelDownload, RunningModel, provider_of_key};
use contract::models::{Assistant, ChooseModel, InstallModel};
use contract::program::OpenLink;
use contract::vault::Secret;
use gloo_events::EventListener;
use yew::prelude::*;

use super::job;
use super::local::{Installing, gigabytes};
use super::suggestion::failure;
use super::writer::Purpose;
use crate::backend::{use_action, use_query};
use crate::components::{Button, Glyph, Icon, Look, Select, Skeleton, TextInput};
use crate::frame::context::use_toaster;
use crate::i18n::use_texts;
use crate::platform;

const OLLAMA: &str = "https://ollama.com/download";

#[derive(Properties, PartialEq)]
pub struct LocalProps {
    pub assistant: Rc<Assistant>,
    pub purpose: Purpose,
    pub is_local_only: bool,
    pub onchosen: Callback<()>,
}

/// The model that runs on this computer, and one to download.
#[component]
pub fn LocalModels(props: &LocalProps) -> Html {
    let texts = use_texts();
    let t = texts.model_setup;
    let toaster = use_toaster();
    let assistant = &props.assistant;
    let vision = props.purpose == Purpose::Image;
    let options = use_query(GetModelOptions { vision });
    let search = options.retry.clone();
    let search_again = search.reform(|_: MouseEvent| ());
    let is_cached = options.data.is_some();
    // the user may have started Ollama since the last search, or left the window to do so
    use_effect_with(vision, move |_| {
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
    let Some(options) = options.data else {
        return options.error.map_or_else(|| html! { <Skeleton rows=2 /> }, |error| failure(&error, texts));
    };
    let is_chosen = |url: &str, name: &str| assistant.model.as_ref().is_some_and(|it| it.url == url && it.name == name);
    let running = options.running.clone().filter(|running| !is_chosen(&running.url, &running.model));
    let is_first = running.is_none();
    // no download is large enough for a week, so it is offered for one only if nothing else is allowed
    let is_useful = props.is_local_only || props.purpose != Purpose::Week;
    let download = options.download.clone().filter(|download| !is_chosen("", &download.model.name));
    let download = download.filter(|download| is_useful && (download.can_run || is_first));
    html! {
        <div class="stack" ref={node}>
            if is_first && download.is_none() {
                <p class="hint">{ if options.running.is_some() { t.no_other_running() } else { t.none_running() } }</p>
                <div class="row wrap">
                    if options.running.is_none() {
                        <Button icon={Icon::Link} onclick={move |_: MouseEvent| toaster.run_quietly(OpenLink { url: OLLAMA.to_owned() })}>{ t.get_ollama() }</Button>
                    }
                    <Button icon={Icon::Search} onclick={search_again}>{ t.search_again() }</Button>
                </div>
            }
            if let Some(running) = running { <Running {running} short_context={options.short_context} onchosen={props.onchosen.clone()} /> }
            if let Some(download) = download {
                <Download {download} {is_first} installing={assistant.installing} onchosen={props.onchosen.clone()} />
            }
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
    short_context: Option<u32>,
    onchosen: Callback<()>,
}

#[component]
fn Running(props: &RunningProps) -> Html {
    let texts = use_texts();
    let (t, action) = (texts.model_setup, use_action());
    let RunningModel { server, url, model } = &props.running;
    let onclick = {
        let (action, command) =
            (action.clone(), ChooseModel { url: url.clone(), model: model.clone(), ..ChooseModel::default() });
        let onchosen = props.onchosen.clone();
        move |_: MouseEvent| {
            let onchosen = onchosen.clone();
            action.run(command.clone(), move |_| onchosen.emit(()));
        }
    };
    // llama-server lists a model by its path
    let name = model.rsplit(['/', '\\']).next().unwrap_or_default().trim_end_matches(".gguf");
    let body = html! {
        <>
            <p class="hint">{ t.running_hint(name, server) }</p>
            if let Some(tokens) = props.short_context { <p id="short-context" class="hint warn">{ t.short_context(tokens) }</p> }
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
    onchosen: Callback<()>,
}

#[component]
fn Download(props: &DownloadProps) -> Html {
    let texts = use_texts();
    let (t, action) = (texts.model_setup, use_action());
    let ModelDownload { model, fits_memory, ollama, can_run } = &props.download;
    let onclick = {
        let command = InstallModel { model: model.id.clone(), ollama: ollama.clone(), ..InstallModel::default() };
        let action = action.clone();
        let onchosen = props.onchosen.clone();
        move |_: MouseEvent| {
            let onchosen = onchosen.clone();
            action.run(command.clone(), move |_| onchosen.emit(()));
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
pub struct KeyProps {
    pub assistant: Rc<Assistant>,
    pub onchosen: Callback<()>,
}

#[component]
pub fn Key(props: &KeyProps) -> Html {
    let texts = use_texts();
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
        let onchosen = props.onchosen.clone();
        Callback::from(move |()| {
            let Some(command) = command.clone() else { return };
            let onchosen = onchosen.clone();
            action.run(command, move |_| onchosen.emit(()));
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
    html! {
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
    }
}
