pub use ui_state::screens::vault::protect::Choice;
use yew::prelude::*;

use super::secret::SecretField;
use crate::i18n::use_texts;

#[derive(Properties, PartialEq)]
pub struct ProtectProps {
    pub choice: Choice,
    pub onchange: Callback<Choice>,
    /// Enter in the last field.
    pub onenter: Callback<()>,
    /// Nothing else can be chosen now. The fields stay: one that is switched off loses the focus.
    #[prop_or_default]
    pub disabled: bool,
}

/// Who keeps the key of the vault.
#[component]
pub fn Protect(props: &ProtectProps) -> Html {
    let t = use_texts();
    let choice = &props.choice;
    let pick = |by_passphrase: bool| {
        let (onchange, choice) = (props.onchange.clone(), choice.clone());
        move |_: Event| onchange.emit(Choice { by_passphrase, ..choice.clone() })
    };
    let option = |by_passphrase: bool, name: &'static str, text: &'static str| {
        let on = choice.by_passphrase == by_passphrase;
        html! {
            <label class="choice">
                <input type="radio" name="protection" checked={on} disabled={props.disabled} onchange={pick(by_passphrase)} />
                <span><b>{ name }</b><span class="hint">{ text }</span></span>
            </label>
        }
    };
    let passphrase = {
        let (onchange, choice) = (props.onchange.clone(), choice.clone());
        Callback::from(move |passphrase: String| onchange.emit(Choice { passphrase, ..choice.clone() }))
    };
    let again = {
        let (onchange, choice) = (props.onchange.clone(), choice.clone());
        Callback::from(move |again: String| onchange.emit(Choice { again, ..choice.clone() }))
    };
    html! {
        <div class="stack">
            <div class="stack" role="radiogroup" aria-label={t.vault.make_text()}>
                { option(false, t.vault.by_keyring(), t.vault.by_keyring_text()) }
                { option(true, t.vault.by_passphrase(), t.vault.by_passphrase_text()) }
            </div>
            if choice.by_passphrase {
                <SecretField
                    id="passphrase"
                    label={t.vault.passphrase()}
                    hint={t.vault.passphrase_hint()}
                    value={choice.passphrase.clone()}
                    oninput={passphrase}
                    error={choice.too_short().then(|| AttrValue::from(t.vault.passphrase_short()))}
                />
                <SecretField
                    id="passphrase-again"
                    label={t.vault.passphrase_again()}
                    value={choice.again.clone()}
                    oninput={again}
                    error={choice.differs().then(|| AttrValue::from(t.vault.passphrase_differs()))}
                    onenter={props.onenter.clone()}
                />
            }
        </div>
    }
}
