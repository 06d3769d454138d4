//! The dialog that takes a pairing code.

use contract::machine::PairMachine;
use contract::vault::Secret;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::moving::MoveDialog;
use crate::backend::{call, reset};
use crate::components::{Button, Dialog, Field, Icon, IconButton, Look, TextInput};
use crate::frame::context::use_frame;
use crate::frame::team::put_down;
use crate::route::{Route, use_go};

const COMMAND: &str = "sendoff-server machine";

/// Tells a pairing code from an invitation link. The engine checks it.
pub fn is_pairing_code(text: &str) -> bool {
    !text.contains("://") && text.split_once('/').is_some_and(|(_, letters)| letters.matches('-').count() == 8)
}

#[derive(Properties, PartialEq)]
pub struct Props {
    #[prop_or_default]
    pub code: String,
    pub onclose: Callback<()>,
}

#[component]
pub fn PairDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.machine;
    let go = use_go();
    let code = use_state_eq(|| props.code.clone());
    let busy = use_state_eq(|| false);
    let error = use_state_eq(|| None::<AttrValue>);
    let paired = use_state_eq(|| None);
    let onclose = props.onclose.clone();
    if let Some(organisation) = *paired {
        return html! { <MoveDialog organisation={Some(organisation)} {onclose} /> };
    }
    let copy = toaster.copies(COMMAND);
    let pair = {
        let shared = (code.clone(), busy.clone(), error.setter(), paired.setter(), onclose.clone(), toaster, go);
        Callback::from(move |()| {
            let (code, busy, error, paired, onclose, toaster, go) = shared.clone();
            if *busy {
                return;
            }
            busy.set(true);
            error.set(None);
            spawn_local(async move {
                // not `enter`, whose reset would close this dialog before its second step
                let reply = match put_down().await {
                    true => {
                        call(PairMachine { code: Secret((*code).clone()) }).await.map_err(|error| texts.error(&error))
                    }
                    false => Err(texts.team.unsaved().to_owned()),
                };
                busy.set(false);
                match reply {
                    Ok(machine) if machine.can_move => paired.set(Some(machine.organisation)),
                    Ok(machine) => {
                        onclose.emit(());
                        toaster.clear();
                        reset();
                        crate::state::browser::announce_other_workspace();
                        go.emit(Route::Today);
                        toaster.say(t.paired_with(&machine.address));
                    }
                    Err(sentence) => error.set(Some(sentence.into())),
                }
            });
        })
    };
    let footer = html! {
        <>
            <Button onclick={onclose.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
            <Button id="pair-go" look={Look::Go} busy={*busy} onclick={pair.reform(|_: MouseEvent| ())}>{ t.pair() }</Button>
        </>
    };
    html! {
        <Dialog open=true title={t.pair_machine()} {onclose} {footer}>
            <div class="stack">
                if props.code.is_empty() {
                    <p>{ t.run_command() }</p>
                    <div class="row">
                        <p class="mono path grow">{ COMMAND }</p>
                        <IconButton icon={Icon::Copy} label={texts.frame.copy()} onclick={copy} />
                    </div>
                }
                <Field id="pair-code" label={t.code()} hint={t.code_hint()} error={(*error).clone()}>
                    <TextInput id="pair-code" value={(*code).clone()} oninput={code.setter().to_callback()} placeholder="192.168.1.20:8443/7G2KD-…"
                        autofocus=true readonly={*busy} wrong={error.is_some()} onenter={pair} />
                </Field>
            </div>
        </Dialog>
    }
}
