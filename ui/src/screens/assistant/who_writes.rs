//! The dialog "Who writes?". Each way says what it costs and who sees the text.

use std::rc::Rc;

use contract::claude_bundle::SaveClaudeBundle;
use contract::models::{Assistant, ChangeAssistant};
use contract::writers::{ChoosePasting, WriterService};
use yew::prelude::*;

use super::setup::{Key, LocalModels};
use super::sign_in::SignIn;
use super::suggestion::failure;
use super::writer::{Purpose, Who};
use crate::backend::use_action;
use crate::components::{Button, Dialog, Glyph, Icon, Look, Notice};
use crate::frame::context::use_frame;
use crate::i18n::use_texts;
use crate::later::OnDemand;
use crate::platform;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub assistant: Rc<Assistant>,
    pub purpose: Purpose,
    pub is_local_only: bool,
    /// The engine has stored a writer.
    pub onchosen: Callback<()>,
    /// The user pastes this once, in the sample, which mustn't change this computer's writer unasked.
    pub onpaste: Callback<()>,
    pub onclose: Callback<()>,
}

pub type WhoWrites = OnDemand<LoadedWhoWrites>;

#[component]
pub fn LoadedWhoWrites(props: &Props) -> Html {
    let (texts, ..) = use_frame();
    let t = texts.model_setup;
    let Props { assistant, purpose, is_local_only, onchosen, .. } = props;
    let choosing = use_action();
    let onpaste = (*purpose != Purpose::Connected && !is_local_only).then(|| {
        if assistant.off_in_sample {
            return props.onpaste.clone();
        }
        let choosing = choosing.clone();
        let onchosen = onchosen.clone();
        Callback::from(move |()| {
            let onchosen = onchosen.clone();
            choosing.run(ChoosePasting {}, move |()| onchosen.emit(()));
        })
    });
    let who = Who::chosen(assistant);
    let replaced = who.connected().filter(|writer| !writer.model.local);
    let paste = html! {
        if let Some(onpaste) = &onpaste {
            <div class="writer-way">
                <Button id="writer-paste" busy={choosing.is_busy()} onclick={onpaste.reform(|_: MouseEvent| ())}>{ t.paste() }</Button>
                if let Some(error) = choosing.error() { { failure(error, texts) } }
                { truths(t.paste_cost(), t.paste_sees()) }
            </div>
        }
    };
    let local = html! {
        <LocalModels assistant={assistant.clone()} purpose={*purpose} is_local_only={*is_local_only} onchosen={onchosen.clone()} />
    };
    let lead = match purpose {
        _ if *is_local_only => t.local_only(),
        Purpose::Connected => t.needs_connected(),
        Purpose::Text | Purpose::Image | Purpose::Week => t.lead(),
    };
    let footer = html! {
        <details class="grow sm writer-sent">
            <summary>{ t.gets() }{ " " }<span class="text-link">{ t.see_sent() }</span></summary>
            <p>{ texts.assistant.what_is_sent() }</p>
        </details>
    };
    html! {
        <Dialog open=true title={t.title()} class="who-writes" onclose={props.onclose.clone()} {footer}>
            <p id="who-writes" class="writer-lead">{ lead }if let Some(writer) = replaced { { " " }{ t.replaces(writer.name()) } }</p>
            if assistant.off_in_sample {
                <TryInSample />
                { paste }
            } else if *is_local_only {
                { local }
            } else {
                <div class="writer-way">
                    <SignIn id="writer-chatgpt" service={WriterService::Chatgpt} label={t.chatgpt()} look={Look::Go} ondone={onchosen.clone()} onpaste={onpaste.clone()} />
                    { truths(t.chatgpt_cost(), t.chatgpt_sees()) }
                </div>
                <div class="writer-way">
                    <SignIn id="writer-openrouter" service={WriterService::Openrouter} label={t.openrouter()} ondone={onchosen.clone()} onpaste={onpaste.clone()} />
                    { truths(t.openrouter_cost(), t.openrouter_sees()) }
                </div>
                { paste }
                <details class="writer-others">
                    <summary id="writer-others"><Glyph icon={Icon::Right} /><b>{ t.others() }</b><span class="sm muted">{ t.others_hint() }</span></summary>
                    if *purpose != Purpose::Connected {
                        <OtherWay id="writer-claude" title={t.claude()} cost={t.claude_cost()} sees={t.claude_sees()}><ClaudeBundle /></OtherWay>
                    }
                    <OtherWay id="writer-key" title={t.key()} cost={t.key_cost()} sees={t.key_sees()}>
                        <Key assistant={assistant.clone()} onchosen={onchosen.clone()} />
                    </OtherWay>
                    <OtherWay id="writer-local" title={t.local()} cost={t.local_cost()} sees={t.local_sees()}>{ local }</OtherWay>
                </details>
            }
        </Dialog>
    }
}

fn truths(cost: &'static str, sees: &'static str) -> Html {
    html! {
        <span class="writer-truths">
            <Glyph icon={Icon::Tag} /><span>{ cost }</span>
            <Glyph icon={Icon::Eye} /><span>{ sees }</span>
        </span>
    }
}

#[derive(Properties, PartialEq)]
struct OtherProps {
    id: &'static str,
    title: &'static str,
    cost: &'static str,
    sees: &'static str,
    /// Drawn once it is unfolded, so nothing is searched for or saved before.
    children: Html,
}

#[component]
fn OtherWay(props: &OtherProps) -> Html {
    let is_open = use_state_eq(|| false);
    let toggle = {
        let is_open = is_open.clone();
        move |_: MouseEvent| is_open.set(!*is_open)
    };
    html! {
        <div class="stack writer-other">
            <button type="button" id={props.id} class="row" aria-expanded={is_open.to_string()} onclick={toggle}>
                <span class="grow"><b>{ props.title }</b>{ truths(props.cost, props.sees) }</span>
                <Glyph icon={if *is_open { Icon::Down } else { Icon::Right }} />
            </button>
            if *is_open { { props.children.clone() } }
        </div>
    }
}

#[component]
fn ClaudeBundle() -> Html {
    let texts = use_texts();
    let t = texts.model_setup;
    let saving = use_action();
    let path = use_state_eq(|| None::<String>);
    let onclick = {
        let saving = saving.clone();
        let path = path.setter();
        move |_: MouseEvent| {
            let path = path.clone();
            saving.run(SaveClaudeBundle {}, move |saved| path.set(Some(saved.path)));
        }
    };
    html! {
        <>
            <div><Button id="save-claude-bundle" icon={Icon::Download} busy={saving.is_busy()} {onclick}>{ t.claude_save() }</Button></div>
            if let Some(error) = saving.error() { { failure(error, texts) } }
            <div class="sm" role="status">
                if let Some(path) = &*path { <p>{ t.claude_saved() }</p><p id="claude-bundle" class="assistant-prompt">{ path }</p> }
            </div>
        </>
    }
}

/// The sample leaves this computer's writer alone until this is pressed.
#[component]
pub fn TryInSample() -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.assistant;
    let onclick = move |_: MouseEvent| {
        let command = ChangeAssistant { in_sample: Some(true), ..ChangeAssistant::default() };
        toaster.run_then(command, t.on_in_sample(), |_| platform::focus_when_drawn("writer-chatgpt"));
    };
    let actions = html! { <Button id="try-assistant" {onclick}>{ t.try_in_sample() }</Button> };
    html! { <Notice {actions}>{ t.sample() }</Notice> }
}
