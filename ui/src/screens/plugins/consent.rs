//! Asks before a plug-in is installed or updated.

use contract::plugins::{InstallPlugin, PluginInstalled, PluginView};
use yew::prelude::*;

use crate::backend::use_action;
use crate::components::{Button, Dialog, Look, Notice, NoticeTone};
use crate::frame::context::use_frame;
use crate::screens::backup::error_notice;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub request: InstallPlugin,
    /// The reply to the request's dry run.
    pub checked: PluginInstalled,
    pub for_organisation: bool,
    pub onsetup: Callback<PluginView>,
    pub onclose: Callback<()>,
}

pub fn permissions(sentences: &[String]) -> Html {
    html! { <ul class="plugin-points">{ for sentences.iter().map(|sentence| html! { <li>{ sentence }</li> }) }</ul> }
}

#[component]
pub fn Consent(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, action) = (texts.catalogue, use_action());
    let PluginInstalled { plugin, sha256, previous, new_permissions, warnings } = &props.checked;
    let onclick = {
        let request = InstallPlugin { accept: true, sha256: Some(sha256.clone()), ..props.request.clone() };
        let (action, onsetup, onclose) = (action.clone(), props.onsetup.clone(), props.onclose.clone());
        let done = Callback::from(move |plugin: PluginView| {
            toaster.say(t.done(&plugin.name, &plugin.version));
            onclose.emit(());
            if plugin.enabled && !plugin.configured {
                onsetup.emit(plugin);
            } else {
                // its row has moved to the top
                crate::platform::after_dialog(|| crate::platform::focus_id("plugin-search"));
            }
        });
        move |_: MouseEvent| {
            let done = done.clone();
            action.run(request.clone(), move |installed| done.emit(installed.plugin));
        }
    };
    let (title, confirm) = match previous {
        Some(_) => (t.update_title(&plugin.name), t.allow_and_update()),
        None => (t.install_title(&plugin.name), t.allow_and_install()),
    };
    let footer = html! {
        <>
            <Button look={Look::Quiet} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
            <Button id="confirm-plugin" look={Look::Go} busy={action.is_busy()} {onclick}>{ confirm }</Button>
        </>
    };
    html! {
        <Dialog open=true {title} onclose={props.onclose.clone()} {footer}>
            <div class="stack">
                <div class="plugin-text"><p dir="auto">{ &plugin.description }</p><p class="sm muted">{ t.origin(plugin) }</p></div>
                if !warnings.is_empty() { <Notice tone={NoticeTone::Warn}>{ warnings.join(" ") }</Notice> }
                if !new_permissions.is_empty() {
                    <Notice tone={NoticeTone::Warn}><b>{ t.wants_more() }</b>{ permissions(new_permissions) }</Notice>
                }
                <div><b>{ t.permissions() }</b>{ permissions(&plugin.permissions) }</div>
                <p class="sm muted">{ t.sandbox() }</p>
                if !plugin.checked_against.is_empty() { <p class="sm muted">{ t.checked_against(&plugin.checked_against) }</p> }
                if props.for_organisation && !plugin.allowed { <p>{ t.allows_for_everyone() }</p> }
                { error_notice(&action, texts) }
            </div>
        </Dialog>
    }
}
