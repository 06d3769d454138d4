//! The site and keys of a plug-in that has no accounts.

use std::collections::BTreeMap;

use contract::plugins::{ConfigurePlugin, PluginView, SetupField};
use yew::prelude::*;

use crate::backend::use_action;
use crate::components::{Field, FormDialog, Select, Switch, TextInput};
use crate::frame::context::use_frame;
use crate::screens::backup::error_notice;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub plugin: PluginView,
    pub onclose: Callback<()>,
}

/// One of a plug-in's own fields. Its id is `prefix` and its key.
pub fn field(
    prefix: &str,
    field: &SetupField,
    values: &BTreeMap<String, String>,
    onchange: &Callback<BTreeMap<String, String>>,
) -> Html {
    let SetupField { key, label, hint, secret, flag, choices, optional } = field.clone();
    let (id, value, values) =
        (format!("{prefix}-{key}"), values.get(&key).cloned().unwrap_or_default(), values.clone());
    let set = onchange.reform(move |value: String| {
        let mut values = values.clone();
        values.insert(key.clone(), value);
        values
    });
    if flag {
        let onchange = set.reform(|on: bool| if on { on.to_string() } else { String::new() });
        return html! { <Switch {id} {label} {hint} on={value == "true"} {onchange} /> };
    }
    let control = if choices.is_empty() {
        html! { <TextInput id={id.clone()} kind={if secret { "password" } else { "text" }} {value} oninput={set} /> }
    } else {
        let choices = std::iter::once((String::new(), String::new())).chain(choices);
        let options: Vec<(AttrValue, AttrValue)> = choices.map(|(value, label)| (value.into(), label.into())).collect();
        html! { <Select id={id.clone()} {options} {value} onchange={set.reform(|value: AttrValue| value.to_string())} /> }
    };
    html! { <Field {id} {label} {hint} {optional}>{ control }</Field> }
}

#[component]
pub fn SetupDialog(Props { plugin, onclose }: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, action, values) = (texts.catalogue, use_action(), use_state_eq(BTreeMap::<String, String>::new));
    let onsave = {
        let (action, command) =
            (action.clone(), ConfigurePlugin { plugin: plugin.id.clone(), values: (*values).clone() });
        let ready = t.ready(&plugin.name);
        let done = onclose.reform(move |()| toaster.say(ready.clone()));
        move |()| {
            let done = done.clone();
            action.run(command.clone(), move |()| done.emit(()));
        }
    };
    let onchange = values.setter().to_callback();
    html! {
        <FormDialog title={t.set_up_title(&plugin.name)} save_id="save-plugin" changed={!values.is_empty()} {onsave} onclose={onclose.clone()}>
            if !plugin.guide.is_empty() {
                <ol class="plugin-points">{ for plugin.guide.iter().map(|step| html! { <li>{ step }</li> }) }</ol>
            }
            { for plugin.settings.iter().map(|setting| field("plugin-setting", setting, &values, &onchange)) }
            <p class="sm muted">{ t.kept_in_vault() }</p>
            { error_notice(&action, texts) }
        </FormDialog>
    }
}
