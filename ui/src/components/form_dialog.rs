use yew::prelude::*;

use super::{Button, Dialog, Look};
use crate::i18n::use_texts;

#[derive(Properties, PartialEq)]
pub struct FormDialogProps {
    pub title: AttrValue,
    pub save_id: AttrValue,
    /// Replaces "Save" on the button.
    #[prop_or_default]
    pub save_label: Option<AttrValue>,
    /// There are unsaved changes, so a click outside doesn't close it.
    pub changed: bool,
    /// The button, Ctrl+Enter or Ctrl+S.
    pub onsave: Callback<()>,
    pub onclose: Callback<()>,
    #[prop_or_default]
    pub children: Html,
}

/// A dialog with fields that are saved together.
#[component]
pub fn FormDialog(props: &FormDialogProps) -> Html {
    let t = use_texts();
    let onkeydown = save_keys(props.onsave.clone());
    let save_label = props.save_label.clone().unwrap_or_else(|| t.frame.save().into());
    let footer = html! {
        <>
            <Button look={Look::Quiet} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ t.frame.cancel() }</Button>
            <Button id={props.save_id.clone()} look={Look::Go} onclick={props.onsave.reform(|_: MouseEvent| ())}>{ save_label }</Button>
        </>
    };
    html! {
        <Dialog open=true title={props.title.clone()} wide=true sticky={props.changed} onclose={props.onclose.clone()} {footer}>
            <div class="stack queue-form" {onkeydown}>{ props.children.clone() }</div>
        </Dialog>
    }
}

/// A key handler that saves on Ctrl+Enter or Ctrl+S.
pub fn save_keys(onsave: Callback<()>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if (event.ctrl_key() || event.meta_key())
            && matches!(crate::platform::press(&event).printed(false), "Enter" | "s" | "S")
        {
            event.prevent_default();
            event.stop_propagation();
            onsave.emit(());
        }
    })
}

/// A list typed one item per line. Blank lines are kept, so joining the items gives back exactly what was typed.
pub fn lines(text: &str) -> Vec<String> {
    if text.is_empty() { Vec::new() } else { text.split('\n').map(str::to_owned).collect() }
}
