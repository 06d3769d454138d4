use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlDialogElement, HtmlInputElement, Node};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::close_warning::CloseWarning;
use super::{Icon, IconButton, use_steady};
use crate::i18n::use_texts;
use crate::platform;

#[derive(Properties, PartialEq)]
pub struct DialogProps {
    pub open: bool,
    pub title: AttrValue,
    /// Escape, the cross and a press on the backdrop.
    pub onclose: Callback<()>,
    #[prop_or_default]
    pub children: Html,
    /// Buttons.
    #[prop_or_default]
    pub footer: Html,
    #[prop_or_default]
    pub wide: bool,
    #[prop_or_default]
    pub class: Classes,
    /// There is something to read and nothing to press: the keys scroll it.
    #[prop_or_default]
    pub reading: bool,
    /// Closing it would lose something, so Escape and the cross ask first, and the backdrop does nothing.
    #[prop_or_default]
    pub sticky: bool,
    /// It becomes sticky with the first input in any of its fields.
    #[prop_or_default]
    pub form: bool,
    /// What a sticky dialog asks, if it isn't about unsaved changes.
    #[prop_or_default]
    pub warning: Option<AttrValue>,
    /// One field that is opened all day: it lies above the page without a veil, for which the web view would style and paint all of
    /// that anew. It keeps the focus like any other.
    #[prop_or_default]
    pub light: bool,
}

/// A modal dialog: the native element, so the focus is kept in it. It goes back to where it came from.
#[component]
pub fn Dialog(props: &DialogProps) -> Html {
    let t = use_texts();
    let node = use_node_ref();
    let onclose = use_steady(props.onclose.clone());
    {
        let (node, light) = (node.clone(), props.light);
        use_effect_with(props.open, move |open| {
            let opener = open.then(|| platform::document()?.active_element()).flatten();
            let dialog = node.cast::<HtmlDialogElement>().filter(|_| *open);
            let mut guards = None;
            if let Some(dialog) = dialog.as_ref().filter(|dialog| !dialog.open()) {
                // only a modal one gets above another
                if light && !platform::dialog_is_open() {
                    dialog.show();
                    guards = guard(dialog, onclose);
                } else {
                    dialog.show_modal().ok();
                }
                begin(dialog);
            }
            move || {
                drop(guards);
                if let Some(dialog) = dialog.filter(HtmlDialogElement::open) {
                    close_and_keep_caret(&dialog, opener.as_ref());
                }
                // one that was taken out of the page with its screen gives nothing back by itself
                if let Some(opener) = opener {
                    platform::focus_back(&opener);
                }
            }
        });
    }
    let (edited, asking) = (use_state_eq(|| false), use_state_eq(|| false));
    let sticky = props.open && (props.sticky || *edited);
    {
        let (edited, asking) = (edited.setter(), asking.setter());
        use_effect_with(sticky, move |sticky| {
            if !sticky {
                edited.set(false);
                asking.set(false);
            }
        });
    }
    let oninput = props.form.then(|| Callback::from(move |_: InputEvent| edited.set(true)));
    let is_asking = sticky && *asking;
    let ask = asking.setter().to_callback();
    // a second Escape goes back, so that pressing it twice discards nothing
    let dismiss = if sticky { ask.reform(move |()| !is_asking) } else { props.onclose.clone() };
    let oncancel = {
        let (dismiss, node) = (dismiss.clone(), node.clone());
        Callback::from(move |event: Event| {
            // the state decides whether it is open, so it is closed by drawing it closed
            event.prevent_default();
            // a file chooser that is cancelled sends the same event
            if event.target_dyn_into::<Node>() == node.get() {
                dismiss.emit(());
            }
        })
    };
    // a browser closes a dialog at the second Escape in a row whatever becomes of `cancel`, unless the key itself is taken
    let onkeydown = {
        let (dismiss, node, light) = (dismiss.clone(), node.clone(), props.light);
        Callback::from(move |event: KeyboardEvent| {
            // not a key of a list or of another dialog inside this one
            let is_own = || {
                let dialog = event.target_dyn_into::<Element>().and_then(|target| target.closest("dialog").ok()?);
                dialog == node.cast() && !event.default_prevented()
            };
            match event.key().as_str() {
                "Escape" if (sticky || light) && is_own() => dismiss.emit(()),
                "Tab" if light => {}
                _ => return,
            }
            event.prevent_default();
        })
    };
    let onclick = {
        let (onclose, node) = (props.onclose.clone(), node.clone());
        Callback::from(move |event: MouseEvent| {
            // the backdrop belongs to the dialog element itself; its content lies in elements of its own
            if !sticky && event.target_dyn_into::<Node>() == node.get() {
                onclose.emit(());
            }
        })
    };
    let close = dismiss.reform(|_: MouseEvent| ());
    let has_footer = props.footer != Html::default();
    let body = props.open.then(|| {
        html! {
            <div class="dialog-frame">
                <header class="dialog-head">
                    <h2>{ props.title.clone() }</h2>
                    <IconButton icon={Icon::Cross} label={t.frame.close()} onclick={close} />
                </header>
                <div class="dialog-body" tabindex={props.reading.then_some("0")} autofocus={props.reading}>{ props.children.clone() }</div>
                if is_asking {
                    <CloseWarning text={props.warning.clone()} onback={ask.reform(|()| false)} onclose={props.onclose.clone()} />
                }
                if has_footer {
                    <footer class="dialog-foot">{ props.footer.clone() }</footer>
                }
            </div>
        }
    });
    html! {
        <dialog
            ref={node}
            class={classes!("dialog", props.wide.then_some("wide"), props.class.clone())}
            aria-label={props.title.clone()}
            aria-modal={props.light.then_some("true")}
            {oncancel}
            {oninput}
            {onkeydown}
            {onclick}
        >
            { body.unwrap_or_default() }
        </dialog>
    }
}

/// Chromium gives the focus back to a text field with the caret at its start, so this puts the selection back.
fn close_and_keep_caret(dialog: &HtmlDialogElement, opener: Option<&Element>) {
    // a text area has the same properties as an input
    let field = opener.filter(|opener| opener.matches("input, textarea").unwrap_or(false));
    let field = field.map(|field| field.unchecked_ref::<HtmlInputElement>());
    let selection = || field?.selection_start().ok()?.zip(field?.selection_end().ok()?);
    let before = selection();
    dialog.close();
    if let Some((field, (start, end))) = field.zip(before).filter(|_| selection() != before) {
        field.set_selection_range(start, end).ok();
    }
}

/// What a veil would do: a click beside the dialog closes it and does nothing else, and nothing there takes the focus.
fn guard(dialog: &HtmlDialogElement, onclose: Callback<()>) -> Option<[EventListener; 4]> {
    let (document, inside) = (platform::document()?, dialog.clone());
    // afterwards: the listener would hear of that while it runs, which ends the page
    let refocus = Callback::from(move |()| {
        let inside = inside.clone();
        spawn_local(async move { platform::focus_first_in(&inside) });
    });
    let first = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    let kept =
        [("pointerdown", Callback::noop()), ("mousedown", Callback::noop()), ("click", onclose), ("focusin", refocus)];
    Some(kept.map(|(kind, then)| {
        let dialog = dialog.clone();
        EventListener::new_with_options(&document, kind, first, move |event| {
            if !dialog.contains(event.target().as_ref().and_then(|target| target.dyn_ref::<Node>())) {
                event.prevent_default();
                event.stop_propagation();
                then.emit(());
            }
        })
    }))
}

/// The browser begins with the first thing that takes the focus, which is the cross; nobody opens a dialog to close it.
fn begin(dialog: &HtmlDialogElement) {
    let active = platform::document().and_then(|document| document.active_element());
    if active.is_none_or(|active| active.closest(".dialog-head").is_ok_and(|head| head.is_some())) {
        platform::focus_first_in(dialog);
    }
}
